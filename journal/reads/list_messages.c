/* ListMessages: what the actor has sent and received. */
#include "journal/facts/conversations.h"
#include "journal/facts/people.h"
#include "journal/model/addressees.h"
#include "journal/model/attachments.h"
#include "journal/reads/calls.h"
#include "journal/reads/message_persons.h"
#include "journal/reads/message_question.h"
#include "journal/reads/message_readers.h"
#include "journal/rules/event_table.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { LIMIT_USUAL = 50, LIMIT_MAX = 500, QUESTIONS_LISTED_MAX = 20, TOKEN_SIZE = 32 };

/* ---- which messages are listed ---- */

struct message_list {
    struct source *source;
    struct message_reader actor;
    const struct fact **at; /* The MessageSent facts through which the actor reads. */
    size_t n_at;
    const struct fact **reads; /* The actor's own MessageRead facts. */
    size_t n_reads;
};

/* The messages of a closed conversation are still listed, without their texts. */
static bool is_listed(const struct message_list *list, const struct fact *fact)
{
    return messages_ways_by_fact(&list->actor, fact) != 0 ||
        (fact->message.audience == AUDIENCE_PERSON &&
            messages_is_closed_by_fact(&list->actor, fact));
}

static bool add_row(void *arg, uint64_t of)
{
    struct message_list *list = arg;
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list facts;
    bool ok = true;
    facts_walk_open(&walk, &list->source->facts, ROW_MESSAGES, of, 0);
    while (ok && facts_walk_next(&walk, &row, &facts)) {
        FOR_EACH_FACT_IN (
            fact, &list->source->facts, facts, KIND(MESSAGE_SENT), KIND(MESSAGE_READ)) {
            if (fact->kind == KIND(MESSAGE_SENT) && is_listed(list, fact)) {
                ok = ok && SOURCE_ADD(list->source, list, at, fact);
            } else if (fact->kind == KIND(MESSAGE_READ) && of == list->actor.person) {
                ok = ok && SOURCE_ADD(list->source, list, reads, fact);
            }
        }
    }
    facts_walk_close(&walk);
    return ok;
}

/* ---- one message ---- */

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

/* Whether the actor reads in a role in which he can also write. */
static bool may_write(const struct read_rights *access)
{
    const unsigned writers = event_table_find(KIND(MESSAGE_SENT))->by;
    bool may = false;
    for (size_t i = 0; i < access->count && !may; i++) {
        const uint32_t role = (uint32_t)access->grants[i]->role;
        may = (access->role == 0 || access->role == role) && (writers >> role & 1) != 0;
    }
    return may;
}

static bool is_closed(const struct read_rights *access, const struct fact *fact)
{
    struct conversation c;
    return conversations_of(access->facts, fact, &c) &&
        conversations_is_closed(access->facts, &c, access->today);
}

/* Sets the state of the message, such as withdrawn, and what the actor can do with it. */
static void put_state(
    struct reading *reading, const struct fact *fact, unsigned ways, Zhurnal__V1__Message *message)
{
    const struct read_rights *access = &reading->access;
    const struct fact *withdrawal = messages_withdrawal(access->facts, fact);
    const struct fact *reminder = messages_reminder(access->facts, fact);
    const bool is_own = fact->author == access->person;
    const bool is_guardian = (ways & (WAY_AS_GUARDIAN | WAY_WITH_CHILD)) != 0;
    if (withdrawal != NULL) {
        message->withdrawn_at_ms = withdrawal->recorded_at_ms;
    } else if (is_own && source_level(&reading->source) >= LEVEL_OF_SIGNATURES) {
        message->withdraw_until_ms = fact->recorded_at_ms + MESSAGES_WITHDRAW_MS;
    }
    if (reminder != NULL &&
        (is_own || (is_guardian && message->read_at_ms == 0) ||
            message_question_is_open(reading, fact))) {
        message->reminded_at_ms = reminder->recorded_at_ms;
    }
    message->looks_on = ways != 0 && (ways & (WAY_IN_PERSON | WAY_AS_GUARDIAN)) == 0 &&
        !(is_guardian && message->announcement);
    message->may_answer = !is_own && ways != 0 && may_write(access) && !is_closed(access, fact) &&
        (messages_is_of_staff(fact->message.author_role)
                ? people_is_at_work(access->facts, fact->author, access->today)
                : !message->looks_on);
}

static bool put_content(struct source *source, const struct fact *fact,
    const Zhurnal__V1__MessageSent *sent, unsigned ways, Zhurnal__V1__Message *message)
{
    struct attached_files files = {0};
    if (message->text_withheld) {
        message->text =
            source_copy(source, ways == 0 ? MESSAGES_CLOSED_TEXT : MESSAGES_WITHDRAWN_TEXT);
        return message->text != NULL;
    }
    message->only_files = sent->text_part == 0 && sent->n_attachments > 0;
    message->text = message->only_files
        ? source_copy(source, "Сообщение с файлом")
        : source_stated_part(source, fact, sent->text_part, &message->text_state);
    const bool ok =
        sent->n_attachments == 0 || attachments_list(source, (struct fact_list){0}, fact, &files);
    message->files = files.at;
    message->n_files = files.n_at;
    return ok && message->text != NULL;
}

static Zhurnal__V1__Message *read_message(struct reading *reading, const struct message_list *list,
    const struct fact *fact, bool with_persons)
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
    const unsigned ways = messages_ways(&list->actor, fact);
    const bool is_read_as_author =
        fact->author == reading->access.person && (ways & WAY_IN_PERSON) != 0;
    message->ref = source_ref(source, fact);
    message->recorded_at_ms = fact->recorded_at_ms;
    message->author = fact->author;
    message->author_role = (Zhurnal__V1__Role)fact->message.author_role;
    message->text_withheld = ways == 0 || messages_is_withheld(&list->actor, fact);
    message->reply_to = sent->reply_to;
    message->class_id = sent->class_id;
    const size_t families = sent->about != 0 ? sent->n_guardians > 0 : sent->n_guardians;
    message->announcement = sent->class_id != 0 || sent->n_pupils + families + sent->n_staff > 1;
    message->for_pupils = sent->for_pupils;
    message->for_class_teacher = sent->for_class_teacher;
    message->read_at_ms = read_at_ms(list, fact);
    message->author_name = source_person_name(source, fact->author);
    put_state(reading, fact, ways, message);
    return message->ref != NULL && message->author_name != NULL &&
            put_content(source, fact, sent, ways, message) &&
            message_persons_put_pupils(reading, fact, sent, message) &&
            (!with_persons ||
                (message_readers_put(reading, fact, message) &&
                    message_persons_put(reading, fact, ways, message))) &&
            message_question_put(reading, fact, sent, message) &&
            (!is_read_as_author || put_staff_names(source, sent, message))
        ? message
        : NULL;
}

/* ---- the call ---- */

static int by_time(const void *left, const void *right)
{
    const struct fact *a = *(const struct fact *const *)left;
    const struct fact *b = *(const struct fact *const *)right;
    return a->index != b->index ? (a->index < b->index) - (a->index > b->index)
                                : (a->event < b->event) - (a->event > b->event);
}

/* The token names the last message of the previous answer, as "index.event". */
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

static bool is_unread(const struct message_list *list, const struct fact *fact)
{
    return fact->author != list->actor.person && read_at_ms(list, fact) == 0 &&
        messages_ways_by_fact(&list->actor, fact) != 0 && !messages_is_withheld(&list->actor, fact);
}

/* Sorts the list, and keeps one fact of each message. */
static void put_in_order(struct message_list *list, bool unread_only)
{
    size_t count = 0;
    if (list->n_at > 1) {
        qsort(list->at, list->n_at, sizeof *list->at, by_time);
    }
    for (size_t i = 0; i < list->n_at; i++) {
        if ((count == 0 || by_time(&list->at[count - 1], &list->at[i]) != 0) &&
            (!unread_only || is_unread(list, list->at[i]))) {
            list->at[count++] = list->at[i];
        }
    }
    list->n_at = count;
}

static int by_last_day(const void *left, const void *right)
{
    const uint32_t a = (*(const struct fact *const *)left)->message.answer_by_day;
    const uint32_t b = (*(const struct fact *const *)right)->message.answer_by_day;
    return a != b ? (a > b) - (a < b) : by_time(left, right);
}

struct questions {
    bool (*is_wanted)(struct reading *reading, const struct fact *fact);
    int (*order)(const void *left, const void *right);
    Zhurnal__V1__Message **at;
    size_t n_at;
};

/* A message may be in the list several times, once for each child. */
static bool read_questions(
    struct reading *reading, const struct message_list *list, struct questions *questions)
{
    struct message_list found = {0};
    bool ok = true;
    for (size_t i = 0; ok && i < list->n_at; i++) {
        ok = !questions->is_wanted(reading, list->at[i]) ||
            SOURCE_ADD(list->source, &found, at, list->at[i]);
    }
    if (ok && found.n_at > 1) {
        qsort(found.at, found.n_at, sizeof *found.at, questions->order);
    }
    for (size_t i = 0; ok && i < found.n_at && questions->n_at < QUESTIONS_LISTED_MAX; i++) {
        if (i > 0 && by_time(&found.at[i - 1], &found.at[i]) == 0) {
            continue;
        }
        Zhurnal__V1__Message *message = read_message(reading, list, found.at[i], false);
        if (message != NULL && !reading_has_room(reading, &message->base)) {
            break;
        }
        ok = SOURCE_ADD(list->source, questions, at, message);
    }
    return ok;
}

static bool put_questions(struct reading *reading, const struct message_list *list,
    Zhurnal__V1__ListMessagesResponse *out)
{
    struct questions open = {.is_wanted = message_question_is_open, .order = by_last_day};
    struct questions changed = {.is_wanted = message_question_is_changed, .order = by_time};
    const bool ok = read_questions(reading, list, &open) && read_questions(reading, list, &changed);
    out->open_questions = open.at;
    out->n_open_questions = open.n_at;
    out->changed_questions = changed.at;
    out->n_changed_questions = changed.n_at;
    return ok;
}

int reads_list_messages(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ListMessagesRequest *asked = request;
    Zhurnal__V1__ListMessagesResponse *out = reply;
    struct message_list list = {.source = &reading->source, .actor = addressees_actor(reading)};
    if (reading->access.person == 0) {
        return error_set(reading->err, STATUS_INVALID,
            "messages are listed for one person: name him in actor.person");
    }
    if (!messages_each_row(&list.actor, add_row, &list) ||
        (asked->unread_only && asked->token[0] == '\0' && !put_questions(reading, &list, out))) {
        return reading_no_memory(reading);
    }
    put_in_order(&list, asked->unread_only);
    bool ok = true;
    size_t limit = asked->limit != 0 ? asked->limit : LIMIT_USUAL;
    limit = limit < LIMIT_MAX ? limit : LIMIT_MAX;
    size_t start = find_start(&list, asked->token);
    size_t end = list.n_at - start > limit ? start + limit : list.n_at;
    for (size_t i = start; ok && i < end; i++) {
        Zhurnal__V1__Message *message =
            read_message(reading, &list, list.at[i], asked->with_persons);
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
