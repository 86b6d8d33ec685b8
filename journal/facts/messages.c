#include "journal/facts/messages.h"

#include "journal/facts/accounts.h"
#include "journal/facts/conversations.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "proto/short_names.h"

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

static bool reads_work(const struct message_reader *reader)
{
    return messages_reads_as_staff(reader->role, reader->barred_roles) &&
        (reader->reads_all || people_is_at_work(reader->facts, reader->person, reader->today));
}

/* The role is checked before the shift, because feature level 1 accepted any number as a role. */
bool messages_key_names_role(const struct message_reader *reader, uint64_t role)
{
    return reader->key_roles == 0 || (role <= ROLE(SYSTEM) && (reader->key_roles >> role & 1) != 0);
}

/* The roles and assignments that the person had on that day, or has got since, as 1 << role. */
static uint32_t assignments_since(struct facts *facts, uint64_t person, uint32_t day)
{
    const struct fact_list list = facts_with_history(facts, ROW_PERSON, person, 0);
    uint32_t roles = 0;
    FOR_EACH_FACT_IN (grant, facts, list, KIND(ROLE_GRANTED), KIND(ACTING_HEAD_APPOINTED)) {
        const uint32_t first_day = grant->role.from_day > day ? grant->role.from_day : day;
        if (people_rank_of_grant(grant) != RANK_OF_OTHERS &&
            people_role(facts, person, grant->role.role, first_day) != NULL) {
            roles |= 1U << grant->role.role;
        }
    }
    FOR_EACH_FACT_IN (
        assignment, facts, list, KIND(TEACHING_ASSIGNED), KIND(CLASS_TEACHER_ASSIGNED)) {
        const uint32_t last_day = people_assignment_end(facts, list, assignment);
        if (last_day == 0 || last_day >= day) {
            roles |= assignment->kind == KIND(TEACHING_ASSIGNED) ? 1U << ROLE(SUBJECT_TEACHER)
                                                                 : 1U << ROLE(CLASS_TEACHER);
        }
    }
    return roles;
}

/* Whether the roles of the reader's certificate allow this work message. A new message to a staff
 * member names no role, so the certificate must name all his staff roles from its day on. */
static bool key_reads_letter(const struct message_reader *reader, const struct fact *fact)
{
    /* Without a limited certificate his roles are not read. Rows count against an entry's memory
     * limit, so the rules of released feature levels must not read more of them. */
    if (fact->message.role != 0 || reader->key_roles == 0) {
        return messages_key_names_role(reader, fact->message.role);
    }
    return (assignments_since(reader->facts, reader->person, fact->day) & ~reader->key_roles) == 0;
}

static bool leads_class(const struct message_reader *reader, uint64_t class_id)
{
    return reads_work(reader) && messages_key_names_role(reader, ROLE(CLASS_TEACHER)) &&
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
    return fact->message.of == reader->person &&
        (!fact->message.is_of_work || (reads_work(reader) && key_reads_letter(reader, fact)));
}

/* Bits of enum message_way: how a reader gets a message, and which ways a closed link blocks. */
struct ways {
    unsigned open, closed;
};

/* An adult pupil may be his own guardian. He still counts as only one reader. */
static void add_ways_as_guardian(
    const struct message_reader *reader, const struct fact *fact, struct ways *ways)
{
    const bool is_for_pupil = (fact->message.audience & AUDIENCE_PERSON) != 0;
    FOR_EACH_CHILD (link, reader->facts, reader->person, reader->today) {
        if (has_pupil(reader->facts, fact, link.pupil)) {
            const bool was_closed = !reader->is_of_level_12 &&
                guardians_is_closed(
                    conversations_link_then(reader->facts, fact, link.guardian, link.pupil));
            *(was_closed ? &ways->closed : &ways->open) |=
                is_for_pupil && link.pupil != reader->person ? WAY_WITH_CHILD : WAY_AS_GUARDIAN;
        }
    }
}

bool messages_was_written_closed(struct facts *facts, const struct fact *fact)
{
    struct conversation c;
    return conversations_of(facts, fact, &c) && conversations_blocked_message(facts, &c);
}

/* In a closed conversation, the teacher keeps what the guardian wrote while it was open. */
static bool is_closed_to_addressee(const struct message_reader *reader, const struct fact *fact)
{
    struct conversation c;
    if (reader->is_of_level_12 || !conversations_of(reader->facts, fact, &c)) {
        return false;
    }
    return conversations_blocked_message(reader->facts, &c) ||
        (c.guardian == reader->person &&
            conversations_blocks_message(reader->facts, &c, reader->today));
}

static void add_ways(
    const struct message_reader *reader, const struct fact *fact, struct ways *ways)
{
    const unsigned audience = fact->message.audience;
    if ((audience & AUDIENCE_GUARDIANS) != 0 && reads_as(reader, ROLE(GUARDIAN))) {
        add_ways_as_guardian(reader, fact, ways);
    }
    if ((audience & AUDIENCE_PERSON) != 0 && is_addressee(reader, fact)) {
        *(is_closed_to_addressee(reader, fact) ? &ways->closed : &ways->open) |= WAY_IN_PERSON;
    }
    if ((audience & AUDIENCE_CLASS_TEACHER) != 0 && leads_class(reader, fact->message.of)) {
        ways->open |= WAY_AS_CLASS_TEACHER;
    }
}

unsigned messages_ways_by_fact(const struct message_reader *reader, const struct fact *fact)
{
    struct ways ways = {0};
    add_ways(reader, fact, &ways);
    return ways.open;
}

bool messages_is_closed_by_fact(const struct message_reader *reader, const struct fact *fact)
{
    struct ways ways = {0};
    add_ways(reader, fact, &ways);
    return ways.open == 0 && ways.closed != 0;
}

/* Calls each() for the person's own row, and for those of the classes in which he was a pupil. */
static bool each_row_of(struct facts *facts, uint64_t person, messages_row_cb each, void *arg)
{
    bool ok = each(arg, person);
    FOR_EACH_FACT (move, facts, ROW_PUPIL, person, KIND(PUPIL_ENROLLED), KIND(PUPIL_MOVED)) {
        ok = ok && each(arg, move->move.to);
    }
    return ok;
}

bool messages_each_row(const struct message_reader *reader, messages_row_cb each, void *arg)
{
    struct facts *facts = reader->facts;
    bool ok = each_row_of(facts, reader->person, each, arg);
    if (reads_as(reader, ROLE(GUARDIAN))) {
        FOR_EACH_CHILD (link, facts, reader->person, reader->today) {
            ok = ok && each_row_of(facts, link.pupil, each, arg);
        }
    }
    /* leads_class() checks that the assignment is in force. It gets voided ones too, because the
     * rows that it reads for them count against an entry's memory limit at feature level 12. */
    FOR_EACH_FACT_WITH_HISTORY (
        assignment, facts_with_history(facts, ROW_PERSON, reader->person, 0)) {
        if (assignment->kind == KIND(CLASS_TEACHER_ASSIGNED) &&
            leads_class(reader, assignment->assignment.of)) {
            ok = ok && each(arg, assignment->assignment.of);
        }
    }
    return ok;
}

struct search {
    const struct message_reader *reader;
    const struct fact *sent;
    struct ways ways;
};

/* A messages_row_cb. The caller decides whether the message must be in force. */
static bool search_row(void *arg, uint64_t of)
{
    struct search *s = arg;
    struct facts *facts = s->reader->facts;
    const uint32_t month = fact_month(s->sent->day);
    FOR_EACH_FACT_WITH_HISTORY (fact, facts_with_history(facts, ROW_MESSAGES, of, month)) {
        if (fact->index == s->sent->index && fact->event == s->sent->event) {
            add_ways(s->reader, fact, &s->ways);
        }
    }
    return true;
}

static struct ways find_ways(const struct message_reader *reader, const struct fact *sent)
{
    struct search search = {.reader = reader, .sent = sent};
    (void)messages_each_row(reader, search_row, &search); /* search_row() never stops early. */
    return search.ways;
}

unsigned messages_ways(const struct message_reader *reader, const struct fact *sent)
{
    return find_ways(reader, sent).open;
}

bool messages_is_closed(const struct message_reader *reader, const struct fact *sent)
{
    const struct ways ways = find_ways(reader, sent);
    return ways.open == 0 && ways.closed != 0;
}

/* ---- what has become of a message ---- */

static const struct fact *find_action(struct fact_list list, const struct fact *sent, uint16_t kind)
{
    for (size_t i = list.count; i > 0; i--) {
        const struct fact *action = &list.at[i - 1];
        if (action->kind == kind && action->message.message == sent->index &&
            action->message.message_event == sent->event) {
            return action;
        }
    }
    return NULL;
}

const struct fact *messages_withdrawal(struct facts *facts, const struct fact *sent)
{
    return find_action(facts_with_history(facts, ROW_MESSAGE_ACTIONS, sent->index, 0), sent,
        KIND(MESSAGE_WITHDRAWN));
}

const struct fact *messages_reminder(struct facts *facts, const struct fact *sent)
{
    return find_action(
        facts_with_history(facts, ROW_MESSAGE_ACTIONS, sent->index, 0), sent, KIND(REMINDER_SENT));
}

const struct fact *messages_of_action(struct facts *facts, const struct fact *action)
{
    const struct fact_row row = {.school = facts->school,
        .kind = ROW_MESSAGES,
        .a = merges_kept(facts, action->message.message_author),
        .b = fact_month(action->message.message_day)};
    return facts_find_in(facts_row_with_history(facts, &row), action->message.message,
        action->message.message_event);
}

bool messages_key_knows_action(const struct message_reader *reader, const struct fact *action)
{
    if (reader->key_roles == 0) {
        return true;
    }
    const struct fact *sent = messages_of_action(reader->facts, action);
    return sent != NULL && messages_ways(reader, sent) != 0;
}

bool messages_key_hides(
    const struct message_reader *reader, const struct fact *sent, uint32_t key_roles, uint32_t role)
{
    if (key_roles == 0) {
        return false;
    }
    /* A staff role of the certificate counts only if the person has it, as in a read call. */
    const uint32_t held = assignments_since(reader->facts, reader->person, reader->today) |
        1U << role | 1U << ROLE(GUARDIAN) | 1U << ROLE(PUPIL);
    struct message_reader limited = *reader;
    limited.key_roles = key_roles;
    limited.barred_roles = ~(key_roles & held);
    return messages_ways(reader, sent) != 0 && messages_ways(&limited, sent) == 0;
}

/* A staff member must not be able to write to a child and then hide the text from the parents. */
bool messages_is_withheld(const struct message_reader *reader, const struct fact *sent)
{
    return !reader->reads_all && messages_withdrawal(reader->facts, sent) != NULL &&
        !(messages_is_of_staff(sent->message.author_role) &&
            (messages_ways(reader, sent) & WAY_WITH_CHILD) != 0);
}

/* This avoids facts_walk, which would copy the person's rows again for each listed message. */
bool messages_is_read_by(struct facts *facts, const struct fact *sent, uint64_t person)
{
    struct fact_row row = {
        .school = facts->school, .kind = ROW_MESSAGES, .a = person, .b = fact_month(sent->day)};
    bool is_read = false;
    for (; !is_read && merges_next_row(facts, &row); row.b++) {
        is_read =
            find_action(facts_row_with_history(facts, &row), sent, KIND(MESSAGE_READ)) != NULL;
    }
    return is_read;
}

enum message_receipt messages_receipt(
    struct facts *facts, const struct fact *sent, uint64_t pupil, uint32_t today)
{
    bool has_signed_in = false;
    FOR_EACH_GUARDIAN (link, facts, pupil, today) {
        if (link.guardian == sent->author || messages_is_read_by(facts, sent, link.guardian)) {
            return RECEIPT_READ;
        }
        has_signed_in = has_signed_in || accounts_has_signed_in(facts, link.guardian);
    }
    return has_signed_in ? RECEIPT_UNREAD : RECEIPT_NEVER_SIGNED_IN;
}
