#include "journal/facts/messages.h"

#include "journal/entry/kind.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"

/* Roles by the generated names. */
#define ROLE(name) ZHURNAL__V1__ROLE__ROLE_##name

bool messages_is_of_staff(uint32_t role)
{
    return role != ROLE(GUARDIAN) && role != ROLE(PUPIL);
}

bool messages_reads_as_staff(uint32_t role, uint32_t barred_roles)
{
    const uint32_t of_family = 1U << ROLE(GUARDIAN) | 1U << ROLE(PUPIL);
    return messages_is_of_staff(role) && (barred_roles | of_family) != UINT32_MAX;
}

uint64_t messages_class_of(struct facts *facts, const struct fact *sent, uint64_t pupil)
{
    const struct fact *enrolled = people_enrolment(facts, pupil, sent->day);
    return enrolled != NULL ? enrolled->move.to : 0;
}

/* ---- who reads ---- */

static bool reads_as(const struct message_reader *reader, uint32_t role)
{
    return (reader->role == 0 || reader->role == role) && (reader->barred_roles >> role & 1) == 0;
}

/* Whether the fact is the GuardianLinked that holds today, and is not restricted. */
static bool is_open_link(struct facts *facts, const struct fact *fact, uint32_t today)
{
    const struct fact *link = fact->kind == KIND(GUARDIAN_LINKED)
        ? people_guardian(facts, fact->guardian.guardian, fact->guardian.pupil, today)
        : NULL;
    return link != NULL && link->index == fact->index && link->event == fact->event &&
        !link->guardian.restricted;
}

uint64_t messages_child(const struct message_reader *reader, const struct fact *fact)
{
    return reads_as(reader, ROLE(GUARDIAN)) && is_open_link(reader->facts, fact, reader->today) &&
            fact->guardian.guardian == reader->person
        ? fact->guardian.pupil
        : 0;
}

static bool reads_work(const struct message_reader *reader)
{
    return messages_reads_as_staff(reader->role, reader->barred_roles) &&
        (reader->reads_all || people_is_at_work(reader->facts, reader->person, reader->today));
}

static bool leads_class(const struct message_reader *reader, uint64_t class_id)
{
    return reads_work(reader) &&
        people_class_teacher(reader->facts, reader->person, class_id, reader->today) != NULL;
}

static bool has_pupil(struct facts *facts, const struct fact *fact, uint64_t pupil)
{
    const bool is_class = (fact->message.audience & AUDIENCE_OF_CLASS) != 0;
    return fact->message.of == (is_class ? messages_class_of(facts, fact, pupil) : pupil);
}

static bool is_addressee(const struct message_reader *reader, const struct fact *fact)
{
    if ((fact->message.audience & AUDIENCE_OF_CLASS) != 0) {
        return reads_as(reader, ROLE(PUPIL)) && has_pupil(reader->facts, fact, reader->person);
    }
    return fact->message.of == reader->person && (!fact->message.is_of_work || reads_work(reader));
}

/* A pupil of full age may be his own guardian. That makes him no second reader beside himself. */
static unsigned ways_as_guardian(const struct message_reader *reader, const struct fact *fact)
{
    const struct fact_list list = facts_with_history(reader->facts, ROW_PERSON, reader->person, 0);
    const bool is_for_pupil = (fact->message.audience & AUDIENCE_PERSON) != 0;
    unsigned ways = 0;
    for (size_t i = 0; i < list.count; i++) {
        uint64_t child = messages_child(reader, &list.at[i]);
        if (child != 0 && has_pupil(reader->facts, fact, child)) {
            ways |= is_for_pupil && child != reader->person ? WAY_WITH_CHILD : WAY_AS_GUARDIAN;
        }
    }
    return ways;
}

unsigned messages_ways_by_fact(const struct message_reader *reader, const struct fact *fact)
{
    const unsigned audience = fact->message.audience;
    unsigned ways = (audience & AUDIENCE_GUARDIANS) != 0 ? ways_as_guardian(reader, fact) : 0;
    if ((audience & AUDIENCE_PERSON) != 0 && is_addressee(reader, fact)) {
        ways |= WAY_IN_PERSON;
    }
    if ((audience & AUDIENCE_CLASS_TEACHER) != 0 && leads_class(reader, fact->message.of)) {
        ways |= WAY_AS_CLASS_TEACHER;
    }
    return ways;
}

/* The person's own row, and those of the classes in which he has been a pupil. */
static bool each_row_of(struct facts *facts, uint64_t person, messages_row_cb each, void *arg)
{
    const struct fact_list list = facts_with_history(facts, ROW_PUPIL, person, 0);
    bool ok = each(arg, person);
    for (size_t i = 0; ok && i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        bool is_begin = fact->kind == KIND(PUPIL_ENROLLED) || fact->kind == KIND(PUPIL_MOVED);
        ok = !is_begin || fact->gone_index != 0 || each(arg, fact->move.to);
    }
    return ok;
}

bool messages_each_row(const struct message_reader *reader, messages_row_cb each, void *arg)
{
    const struct fact_list list = facts_with_history(reader->facts, ROW_PERSON, reader->person, 0);
    bool ok = each_row_of(reader->facts, reader->person, each, arg);
    for (size_t i = 0; ok && i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        uint64_t child = messages_child(reader, fact);
        if (child != 0) {
            ok = each_row_of(reader->facts, child, each, arg);
        } else if (fact->kind == KIND(CLASS_TEACHER_ASSIGNED) &&
            leads_class(reader, fact->post.of)) {
            ok = each(arg, fact->post.of);
        }
    }
    return ok;
}

struct search {
    const struct message_reader *reader;
    const struct fact *sent;
    unsigned ways;
};

/* A messages_row_cb. */
static bool search_row(void *arg, uint64_t of)
{
    struct search *s = arg;
    const struct fact_list list =
        facts_with_history(s->reader->facts, ROW_MESSAGES, of, fact_month(s->sent->day));
    for (size_t i = 0; i < list.count; i++) {
        if (list.at[i].index == s->sent->index && list.at[i].event == s->sent->event) {
            s->ways |= messages_ways_by_fact(s->reader, &list.at[i]);
        }
    }
    return true;
}

unsigned messages_ways(const struct message_reader *reader, const struct fact *sent)
{
    struct search search = {.reader = reader, .sent = sent};
    return messages_each_row(reader, search_row, &search) ? search.ways : 0;
}

/* ---- what has become of a message ---- */

static const struct fact *find_act(struct fact_list list, const struct fact *sent, uint16_t kind)
{
    for (size_t i = list.count; i > 0; i--) {
        const struct fact *act = &list.at[i - 1];
        if (act->kind == kind && act->message.message == sent->index &&
            act->message.message_event == sent->event) {
            return act;
        }
    }
    return NULL;
}

const struct fact *messages_withdrawal(struct facts *facts, const struct fact *sent)
{
    return find_act(
        facts_with_history(facts, ROW_MESSAGE_ACTS, sent->index, 0), sent, KIND(MESSAGE_WITHDRAWN));
}

const struct fact *messages_reminder(struct facts *facts, const struct fact *sent)
{
    return find_act(
        facts_with_history(facts, ROW_MESSAGE_ACTS, sent->index, 0), sent, KIND(REMINDER_SENT));
}

const struct fact *messages_of_act(struct facts *facts, const struct fact *act)
{
    const struct fact_row row = {.school = facts->school,
        .kind = ROW_MESSAGES,
        .a = merges_kept(facts, act->message.message_author),
        .b = fact_month(act->message.message_day)};
    return facts_find_in(
        facts_row_with_history(facts, &row), act->message.message, act->message.message_event);
}

/* No member of the staff can write to a child and then hide it from the parents. */
bool messages_is_withheld(const struct message_reader *reader, const struct fact *sent)
{
    return !reader->reads_all && messages_withdrawal(reader->facts, sent) != NULL &&
        !(messages_is_of_staff(sent->message.author_role) &&
            (messages_ways(reader, sent) & WAY_WITH_CHILD) != 0);
}

/* A facts_walk would copy the person's rows anew for each message of a list. */
bool messages_is_read_by(struct facts *facts, const struct fact *sent, uint64_t person)
{
    struct fact_row row = {
        .school = facts->school, .kind = ROW_MESSAGES, .a = person, .b = fact_month(sent->day)};
    bool is_read = false;
    for (; !is_read && merges_next_row(facts, &row); row.b++) {
        is_read = find_act(facts_row_with_history(facts, &row), sent, KIND(MESSAGE_READ)) != NULL;
    }
    return is_read;
}

static bool has_chosen_password(struct facts *facts, uint64_t person)
{
    const struct fact_list list = facts_with_history(facts, ROW_ACCOUNT, person, 0);
    bool has = false;
    for (size_t i = 0; i < list.count && !has; i++) {
        has = !list.at[i].credential.one_time;
    }
    return has;
}

enum message_receipt messages_receipt(
    struct facts *facts, const struct fact *sent, uint64_t pupil, uint32_t today)
{
    const struct fact_list list = facts_with_history(facts, ROW_PERSON, pupil, 0);
    bool has_signed_in = false;
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *link = &list.at[i];
        if (!is_open_link(facts, link, today) || link->guardian.pupil != pupil) {
            continue;
        }
        uint64_t guardian = link->guardian.guardian;
        if (guardian == sent->author || messages_is_read_by(facts, sent, guardian)) {
            return RECEIPT_READ;
        }
        has_signed_in = has_signed_in || has_chosen_password(facts, guardian);
    }
    return has_signed_in ? RECEIPT_UNREAD : RECEIPT_NEVER_SIGNED_IN;
}
