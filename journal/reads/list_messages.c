/* ListMessages: what the actor has sent and received. */
#include "journal/reads/list_messages.h"

#include "journal/entry/kind.h"
#include "journal/facts/people.h"
#include "journal/reads/calls.h"
#include "journal/reads/shared/pages.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* Roles by the generated names. */
#define ROLE(name) ZHURNAL__V1__ROLE__ROLE_##name

enum { LIMIT_USUAL = 50, LIMIT_MAX = 500, TOKEN_SIZE = 32 };

/* ---- which ---- */

static bool has_message(const struct message_list *list, const struct fact *fact)
{
    for (size_t i = 0; i < list->n_at; i++) {
        if (list->at[i]->index == fact->index && list->at[i]->event == fact->event) {
            return true;
        }
    }
    return false;
}

/* What stands in a pupil's own row is for his guardians, unless he wrote it, or it answers him. */
static bool is_for_guardians(struct reading *reading, const struct fact *fact)
{
    uint64_t person = reading->access.person;
    return fact->author != person && fact->message.message == 0 &&
        source_find(&reading->source, facts_of(&reading->source.facts, ROW_PUPIL, person, 0),
            KIND(PUPIL_ENROLLED)) != NULL;
}

/* What a person or a class received on one of the days. */
static bool add_row(struct reading *reading, uint64_t of, struct day_span days,
    struct message_list *list, bool is_own)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list facts;
    bool ok = true;
    const bool reads_work = !is_own || read_rights_to_work_letters(&reading->access);
    facts_walk_open(&walk, &reading->source.facts, ROW_MESSAGES, of, fact_month(days.from));
    while (ok && facts_walk_next(&walk, &row, &facts) && row.b <= fact_month(days.to)) {
        for (size_t i = 0; ok && i < facts.count; i++) {
            const struct fact *fact = &facts.at[i];
            if (fact->day < days.from || fact->day > days.to ||
                !source_holds(&reading->source, fact)) {
                continue;
            }
            if (fact->kind == KIND(MESSAGE_SENT) && !has_message(list, fact) &&
                !(is_own && is_for_guardians(reading, fact)) &&
                (reads_work || !fact->message.is_of_work)) {
                ok = SOURCE_ADD(&reading->source, list, at, fact);
            } else if (fact->kind == KIND(MESSAGE_READ) && is_own) {
                ok = SOURCE_ADD(&reading->source, list, reads, fact);
            }
        }
    }
    facts_walk_close(&walk);
    return ok;
}

static bool is_child(const struct read_rights *access, const Zhurnal__V1__Grant *grant)
{
    return grant->role == (int)ROLE(GUARDIAN) &&
        (access->role == 0 || access->role == ROLE(GUARDIAN));
}

/* To the child's guardians by name, and to those of the class in which the child was that day. */
static bool add_child(struct reading *reading, uint64_t pupil, struct message_list *list)
{
    const struct day_span always = {0, READING_LAST_DAY};
    const struct fact_list person = facts_of(&reading->source.facts, ROW_PUPIL, pupil, 0);
    bool ok = add_row(reading, pupil, always, list, false);
    for (size_t i = 0; ok && i < person.count; i++) {
        const struct fact *fact = &person.at[i];
        bool is_begin = fact->kind == KIND(PUPIL_ENROLLED) || fact->kind == KIND(PUPIL_MOVED);
        struct day_span stay;
        if (is_begin && pages_stay_in(&reading->source, pupil, fact->move.to, always, &stay)) {
            ok = add_row(reading, fact->move.to, stay, list, false);
        }
    }
    return ok;
}

bool list_messages_find(struct reading *reading, struct message_list *list)
{
    const struct day_span always = {0, READING_LAST_DAY};
    const struct read_rights *access = &reading->access;
    bool ok = add_row(reading, access->person, always, list, true);
    for (size_t i = 0; ok && i < access->count; i++) {
        ok = !is_child(access, access->grants[i]) ||
            add_child(reading, access->grants[i]->pupil, list);
    }
    return ok;
}

/* ---- one message ---- */

static bool names(const Zhurnal__V1__MessageSent *sent, uint64_t pupil)
{
    for (size_t i = 0; i < sent->n_pupils; i++) {
        if (sent->pupils[i] == pupil) {
            return true;
        }
    }
    return false;
}

/* Of a guardian's letter: the author's children in the teacher's class, or on his pages. */
static size_t find_children(struct reading *reading, const struct fact *fact, uint64_t teacher,
    bool is_class_teacher, uint64_t *pupils)
{
    struct facts *now = reading->access.facts;
    const struct fact_list list = facts_of(now, ROW_PERSON, fact->author, 0);
    size_t count = 0;
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *link = &list.at[i];
        if (link->kind != KIND(GUARDIAN_LINKED) || link->gone_index != 0 ||
            link->guardian.guardian != fact->author) {
            continue;
        }
        uint64_t pupil = link->guardian.pupil;
        const struct fact *enrolled = people_enrolment(now, pupil, fact->day);
        if (enrolled != NULL &&
            (is_class_teacher
                    ? people_class_teacher(now, teacher, enrolled->move.to, fact->day) != NULL
                    : people_teaches_pupil(now, teacher, pupil, fact->day)) &&
            read_rights_to_person(&reading->access, READ_RIGHTS_ROSTER, pupil)) {
            pupils[count++] = pupil;
        }
    }
    return count;
}

/* Pupils whom the message names and the actor knows; of one to a class, the actor's own children.
 */
static bool put_pupils(struct reading *reading, const struct fact *fact,
    const Zhurnal__V1__MessageSent *sent, Zhurnal__V1__Message *message)
{
    const struct read_rights *access = &reading->access;
    const struct day_span day = {fact->day, fact->day};
    size_t count = 0;
    size_t links = facts_of(access->facts, ROW_PERSON, fact->author, 0).count;
    message->pupils = arena_alloc(
        reading->source.arena, (sent->n_pupils + access->count + links + 1) * sizeof(uint64_t));
    if (message->pupils == NULL) {
        return false;
    }
    for (size_t i = 0; i < sent->n_pupils; i++) {
        if (read_rights_to_person(access, READ_RIGHTS_ROSTER, sent->pupils[i])) {
            message->pupils[count++] = sent->pupils[i];
        }
    }
    for (size_t i = 0; i < access->count && sent->class_id != 0; i++) {
        uint64_t pupil = access->grants[i]->pupil;
        struct day_span stay;
        if (is_child(access, access->grants[i]) && !names(sent, pupil) &&
            pages_stay_in(&reading->source, pupil, sent->class_id, day, &stay)) {
            message->pupils[count++] = pupil;
        }
    }
    if (sent->n_staff == 1) {
        uint64_t *rest = message->pupils + count;
        size_t led = find_children(reading, fact, sent->staff[0], true, rest);
        count += led > 0 ? led : find_children(reading, fact, sent->staff[0], false, rest);
    }
    message->n_pupils = count;
    return true;
}

static bool put_staff_names(
    struct source *source, const Zhurnal__V1__MessageSent *sent, Zhurnal__V1__Message *message)
{
    bool ok = true;
    for (size_t i = 0; ok && i < sent->n_staff; i++) {
        char *name = source_person_name(source, sent->staff[i]);
        ok = SOURCE_ADD(source, message, staff_names, name);
    }
    return ok;
}

static int64_t read_at_ms(const struct message_list *list, const struct fact *sent)
{
    for (size_t i = 0; i < list->n_reads; i++) {
        if (list->reads[i]->message.message == sent->index &&
            list->reads[i]->message.message_event == sent->event) {
            return list->reads[i]->recorded_at_ms;
        }
    }
    return 0;
}

static Zhurnal__V1__Message *read_message(
    struct reading *reading, const struct message_list *list, const struct fact *fact)
{
    static const Zhurnal__V1__MessageSent erased = ZHURNAL__V1__MESSAGE_SENT__INIT;
    struct source *source = &reading->source;
    Zhurnal__V1__Message *message = source_new(source, &zhurnal__v1__message__descriptor);
    if (message == NULL) {
        return NULL;
    }
    const Zhurnal__V1__Event *event = source_event(source, fact);
    const Zhurnal__V1__MessageSent *sent =
        event->kind_case == KIND(MESSAGE_SENT) ? event->message_sent : &erased;
    message->ref = source_ref(source, fact);
    message->recorded_at_ms = fact->recorded_at_ms;
    message->author = fact->author;
    message->text = source_stated_part(source, fact, sent->text_part, &message->text_state);
    message->reply_to = sent->reply_to;
    message->class_id = sent->class_id;
    message->read_at_ms = read_at_ms(list, fact);
    message->author_name = source_person_name(source, fact->author);
    return message->ref != NULL && message->text != NULL && message->author_name != NULL &&
            put_pupils(reading, fact, sent, message) &&
            (fact->author != reading->access.person || put_staff_names(source, sent, message))
        ? message
        : NULL;
}

/* ---- the call ---- */

/* Newest first. */
static int by_time(const void *left, const void *right)
{
    const struct fact *a = *(const struct fact *const *)left;
    const struct fact *b = *(const struct fact *const *)right;
    return a->index != b->index ? (a->index < b->index) - (a->index > b->index)
                                : (a->event < b->event) - (a->event > b->event);
}

/* The token names the last message of the answer before: «index.event». */
static size_t find_start(const struct message_list *list, const char *token)
{
    char *rest = NULL;
    struct fact last = {.index = strtoull(token, &rest, 10)};
    last.event = *rest == '.' ? (uint16_t)strtoul(rest + 1, NULL, 10) : 0;
    const struct fact *key = &last;
    size_t start = 0;
    while (token[0] != 0 && start < list->n_at && by_time(&list->at[start], &key) <= 0) {
        start++;
    }
    return start;
}

static void keep_unread(struct message_list *list, uint64_t person)
{
    size_t count = 0;
    for (size_t i = 0; i < list->n_at; i++) {
        if (list->at[i]->author != person && read_at_ms(list, list->at[i]) == 0) {
            list->at[count++] = list->at[i];
        }
    }
    list->n_at = count;
}

int reads_list_messages(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ListMessagesRequest *asked = request;
    Zhurnal__V1__ListMessagesResponse *out = reply;
    struct message_list list = {0};
    if (reading->access.person == 0) {
        return error_set(reading->err, STATUS_INVALID,
            "messages are listed for one person: name him in actor.person");
    }
    bool ok = list_messages_find(reading, &list);
    if (asked->unread_only) {
        keep_unread(&list, reading->access.person);
    }
    if (list.n_at > 1) {
        qsort(list.at, list.n_at, sizeof *list.at, by_time);
    }
    size_t limit = asked->limit != 0 ? asked->limit : LIMIT_USUAL;
    limit = limit < LIMIT_MAX ? limit : LIMIT_MAX;
    size_t start = find_start(&list, asked->token);
    size_t end = list.n_at - start > limit ? start + limit : list.n_at;
    for (size_t i = start; ok && i < end; i++) {
        Zhurnal__V1__Message *message = read_message(reading, &list, list.at[i]);
        if (message != NULL && !reading_has_room(reading, &message->base)) {
            end = i;
            break;
        }
        ok = SOURCE_ADD(&reading->source, out, messages, message);
    }
    if (ok && end < list.n_at) {
        out->next_token = arena_alloc(reading->source.arena, TOKEN_SIZE);
        ok = out->next_token != NULL &&
            snprintf(out->next_token, TOKEN_SIZE, "%" PRIu64 ".%u", list.at[end - 1]->index,
                (unsigned)list.at[end - 1]->event) > 0;
    }
    return ok ? STATUS_OK : reading_no_memory(reading);
}
