/* Messages: who may send, answer and withdraw them. facts/messages.h says who reads them, and
 * facts/questions.h which answers to a question are in force. */
#include "journal/facts/messages.h"

#include "base/civil_day.h"
#include "journal/facts/conversations.h"
#include "journal/facts/derive.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/facts/questions.h"
#include "journal/rules/attached_files.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

enum { RECIPIENTS_MAX = 1000, QUESTION_DAYS_MAX = 366 };
enum { REMINDER_PAUSE_MS = 24 * 60 * 60 * 1000 }; /* A reminder may cost an SMS for each family. */

static uint64_t actor(const struct validation *j)
{
    return j->entry->draft->actor->person;
}

static uint64_t class_on(struct validation *j, uint64_t pupil, uint32_t day)
{
    const struct fact *enrolled = people_enrolment(j->facts, pupil, day);
    return enrolled != NULL ? enrolled->move.to : 0;
}

static uint64_t class_of(struct validation *j, uint64_t pupil)
{
    return class_on(j, pupil, j->today);
}

/* ---- whom one may write to ---- */

static bool teaches_class(struct validation *j, uint64_t class_id)
{
    FOR_EACH_FACT (opened, j->facts, ROW_PAGES_OF, class_id, KIND(PAGE_OPENED)) {
        if (people_teaching(j->facts, actor(j), opened->page.page, j->today) != NULL) {
            return true;
        }
    }
    return false;
}

static bool may_write_to_class(struct validation *j, uint64_t class_id)
{
    switch ((int)j->entry->draft->actor->role) {
    case ROLE(HEAD):
    case ROLE(DEPUTY):
        return true;
    case ROLE(CLASS_TEACHER):
        return people_class_teacher(j->facts, actor(j), class_id, j->today) != NULL;
    case ROLE(SUBJECT_TEACHER):
        return teaches_class(j, class_id);
    default:
        return false;
    }
}

static bool may_write_about(struct validation *j, uint64_t pupil)
{
    uint64_t class_id = class_of(j, pupil);
    return (class_id != 0 && may_write_to_class(j, class_id)) ||
        ((int)j->entry->draft->actor->role == ROLE(SUBJECT_TEACHER) &&
            people_teaches_pupil(j->facts, actor(j), pupil, j->today));
}

/* A guardian with restricted rights passes this check. From feature level 13 on,
 * check_conversations() refuses the message to him. */
static bool may_write_to_guardian(struct validation *j, uint64_t guardian)
{
    FOR_EACH_FACT (fact, j->facts, ROW_PERSON, guardian, KIND(GUARDIAN_LINKED)) {
        const struct guardian_link link =
            guardians_link_by_fact(j->facts, fact, guardian, j->today);
        if (guardians_is_listed(link) && may_write_about(j, link.pupil)) {
            return true;
        }
    }
    return false;
}

static bool is_staff(struct validation *j, uint64_t person)
{
    FOR_EACH_FACT (assignment, j->facts, ROW_PERSON, person, KIND(TEACHING_ASSIGNED),
        KIND(CLASS_TEACHER_ASSIGNED), KIND(ROLE_GRANTED), KIND(ACTING_HEAD_APPOINTED),
        KIND(SUBSTITUTION_SET)) {
        if (assignment->kind != KIND(SUBSTITUTION_SET) ||
            assignment->substitution.substitute == person) {
            return true;
        }
    }
    return false;
}

/* If the fact links the actor to a pupil and the link is open, returns that pupil. Otherwise 0. */
static uint64_t own_child(struct validation *j, const struct fact *fact)
{
    const struct guardian_link link = guardians_link_by_fact(j->facts, fact, actor(j), j->today);
    return link.state == LINK_OPEN ? link.pupil : 0;
}

static bool is_teacher_of(struct validation *j, uint64_t person, uint64_t pupil)
{
    uint64_t class_id = class_of(j, pupil);
    return class_id != 0 &&
        (people_class_teacher(j->facts, person, class_id, j->today) != NULL ||
            (j->level >= LEVEL_OF_PROMISES &&
                people_teaches_pupil(j->facts, person, pupil, j->today)));
}

static bool teaches_own_child(struct validation *j, uint64_t person)
{
    const uint64_t about = j->event->message_sent->about;
    FOR_EACH_FACT_WITH_HISTORY (fact, facts_with_history(j->facts, ROW_PERSON, actor(j), 0)) {
        uint64_t pupil = own_child(j, fact);
        if (pupil != 0 && (about == 0 || about == pupil) && is_teacher_of(j, person, pupil)) {
            return true;
        }
    }
    return false;
}

static bool may_write_to_staff(struct validation *j, uint64_t person)
{
    switch ((int)j->entry->draft->actor->role) {
    case ROLE(GUARDIAN):
        return teaches_own_child(j, person);
    case ROLE(PUPIL):
        return is_teacher_of(j, person, actor(j));
    default:
        return is_staff(j, person);
    }
}

/* ---- who received a message ---- */

/* A person who has left the staff loses access to his work messages, even if he is a parent. */
static bool has_left_work(struct validation *j)
{
    return j->level >= LEVEL_OF_SECOND_YEAR && !people_is_at_work(j->facts, actor(j), j->today);
}

static bool is_stored_for(struct validation *j, uint64_t of)
{
    const struct fact_row row = {
        .school = j->facts->school, .kind = ROW_MESSAGES, .a = of, .b = fact_month(j->named->day)};
    const struct fact *sent = of != 0
        ? facts_find_in(facts_row_with_history(j->facts, &row), j->named->index, j->named->event)
        : NULL;
    return sent != NULL && (sent->message.audience & (AUDIENCE_PERSON | AUDIENCE_GUARDIANS)) != 0 &&
        !(sent->message.is_of_work && has_left_work(j));
}

/* Whether the message went to the actor or his class. So a pupil may answer one to his family, even
 * if he may not read it. Below level 12 he can write nothing else; front ends rely on it. */
static bool has_received_himself(struct validation *j, uint32_t day)
{
    return is_stored_for(j, actor(j)) || is_stored_for(j, class_on(j, actor(j), day));
}

static bool has_received_for_child(struct validation *j, uint32_t day)
{
    FOR_EACH_FACT_WITH_HISTORY (fact, facts_with_history(j->facts, ROW_PERSON, actor(j), 0)) {
        uint64_t pupil = own_child(j, fact);
        if (pupil != 0 && (is_stored_for(j, pupil) || is_stored_for(j, class_on(j, pupil, day)))) {
            return true;
        }
    }
    return false;
}

/* Whether the caller's certificate is limited to roles that may not see the message. It is then
 * refused as a stranger's message would be, so the caller learns nothing. */
static bool is_hidden_from_key(struct validation *j)
{
    const struct message_reader reader = {.facts = j->facts, .person = actor(j), .today = j->today};
    return j->level >= LEVEL_OF_FAMILIES &&
        messages_key_hides(&reader, j->named, j->entry->principal->limited_roles,
            (uint32_t)j->entry->draft->actor->role);
}

/* Checks that the actor got the message that he answers. has_received_himself() lets a pupil answer
 * for his family, and messages_ways() adds a class teacher's copy of an announcement. */
static bool check_received(struct validation *j)
{
    if (j->named == NULL || j->named->kind != KIND(MESSAGE_SENT)) {
        return validator_refuse(j, RULE_EVENT_UNKNOWN);
    }
    const struct message_reader reader = {.facts = j->facts,
        .person = actor(j),
        .today = j->today,
        .is_of_level_12 = j->level < LEVEL_OF_FAMILIES};
    const uint32_t day = j->level >= LEVEL_OF_PLACES ? j->named->day : j->today;
    if (j->level >= LEVEL_OF_FAMILIES && messages_is_closed(&reader, j->named)) {
        return validator_refuse(j, RULE_CONVERSATION_CLOSED);
    }
    if (is_hidden_from_key(j)) {
        return validator_refuse(j, RULE_NO_RECIPIENT);
    }
    if (has_received_himself(j, day) || has_received_for_child(j, day) ||
        (j->level >= LEVEL_OF_SIGNATURES && messages_ways(&reader, j->named) != 0)) {
        return true;
    }
    const uint64_t child =
        j->level >= LEVEL_OF_FAMILIES ? merges_kept(j->facts, j->named->message.about) : 0;
    return validator_refuse(j,
        child != 0 && guardians_is_closed(guardians_link(j->facts, actor(j), child, j->today).state)
            ? RULE_CONVERSATION_CLOSED
            : RULE_NO_RECIPIENT);
}

/* ---- conversations between a guardian and the school ---- */

/* Returns the child that the message's other fields imply, or 0. */
static uint64_t implied_child(const struct derivation *d)
{
    const Zhurnal__V1__MessageSent *e = d->event->message_sent;
    const struct fact *answered = d->target.fact;
    if (d->target.role == ROLE(PUPIL)) {
        return d->fact.author;
    }
    if (answered != NULL) {
        return answered->kind == KIND(MESSAGE_SENT) ? answered->message.about : 0;
    }
    return e->n_pupils == 1 && e->class_id == 0 && e->n_guardians + e->n_staff == 0 ? e->pupils[0]
                                                                                    : 0;
}

struct conversation_check {
    struct validation *j;
    bool has_guardian, has_others, is_closed, is_of_stranger;
};

/* Checks the conversation with one recipient of the message. A derive_cb. */
static void note_addressee(void *arg, const struct fact *fact)
{
    struct conversation_check *check = arg;
    struct validation *j = check->j;
    struct conversation c;
    if (fact->message.of == 0) {
        return; /* The fact is for nobody, and will not be stored. */
    }
    if (!conversations_of(j->facts, fact, &c)) {
        check->has_others |= fact->message.of != fact->author;
        return;
    }
    check->has_guardian = true;
    check->is_of_stranger |=
        c.about != 0 && guardians_link(j->facts, c.guardian, c.about, j->today).state == LINK_NONE;
    check->is_closed |= conversations_blocks_message(j->facts, &c, j->today);
}

static void derive_message_sent(struct derivation *d);

/* Checks the very facts that the message would store, so that this rule and read calls agree. */
static bool check_conversations(struct validation *j)
{
    const uint64_t about = j->event->message_sent->about;
    const struct fact *named = j->named;
    struct conversation_check check = {.j = j};
    struct derivation d = {.facts = j->facts,
        .event = j->event,
        .target = {.role = (uint32_t)j->entry->draft->actor->role},
        .fact = {.index = j->index,
            .event = (uint16_t)j->number,
            .author = actor(j),
            .day = j->event->day,
            .recorded_at_ms = j->entry->recorded_at_ms},
        .add = note_addressee,
        .arg = &check};
    if (named != NULL) {
        d.target.index = named->index;
        d.target.event = named->event;
        d.target.author = named->author;
        d.target.fact = named;
    }
    const uint64_t implied = merges_kept(j->facts, implied_child(&d));
    derive_message_sent(&d);
    if (check.is_closed) {
        return validator_refuse(j, RULE_CONVERSATION_CLOSED);
    }
    const bool fits = implied != 0 ? about == implied : check.has_guardian && !check.has_others;
    return about == 0 || (fits && !check.is_of_stranger) ||
        validator_refuse(j, RULE_ABOUT_ANOTHER_CHILD);
}

/* A reply must not get around a closed conversation by naming another child, even if the guardian's
 * rights are restricted only later. */
static bool check_answered(struct validation *j)
{
    const uint64_t about = j->event->message_sent->about;
    const bool is_of_guardian = j->named->message.author_role == ROLE(GUARDIAN);
    struct conversation c = {.guardian = is_of_guardian ? j->named->author : actor(j),
        .teacher = is_of_guardian ? actor(j) : j->named->author,
        .about = merges_kept(j->facts, j->named->message.about),
        .sent = j->named};
    if (is_of_guardian && conversations_is_closed(j->facts, &c, j->today)) {
        return validator_refuse(j, RULE_CONVERSATION_CLOSED);
    }
    if (about == 0 || c.about != 0 || is_stored_for(j, about) ||
        is_stored_for(j, class_on(j, about, j->named->day))) {
        return true;
    }
    c.about = about;
    return conversations_fits_teacher(j->facts, &c, j->today) ||
        validator_refuse(j, RULE_ABOUT_ANOTHER_CHILD);
}

/* ---- messages ---- */

static bool check_recipients(struct validation *j, const Zhurnal__V1__MessageSent *sent)
{
    bool may = sent->class_id == 0 || may_write_to_class(j, sent->class_id);
    for (size_t i = 0; may && i < sent->n_pupils; i++) {
        may = may_write_about(j, sent->pupils[i]);
    }
    for (size_t i = 0; may && i < sent->n_guardians; i++) {
        may = may_write_to_guardian(j, sent->guardians[i]);
    }
    for (size_t i = 0; may && i < sent->n_staff; i++) {
        may = may_write_to_staff(j, sent->staff[i]);
    }
    return may || validator_refuse(j, RULE_NO_RECIPIENT);
}

/* Members of a family may not write to each other here. Otherwise a guardian who is restricted
 * later could continue to write to the child. */
static bool check_answer(struct validation *j)
{
    return check_received(j) &&
        (j->level < LEVEL_OF_SIGNATURES || j->named->message.is_of_work ||
            messages_is_of_staff((uint32_t)j->entry->draft->actor->role) ||
            validator_refuse(j, RULE_NO_RECIPIENT));
}

static bool is_good_question(const struct validation *j, const Zhurnal__V1__MessageSent *sent)
{
    bool has_texts = sent->n_choices > 0 && sent->n_choices <= QUESTIONS_CHOICES_MAX;
    for (size_t i = 0; i < sent->n_choices; i++) {
        has_texts = has_texts && sent->choices[i]->text_part != 0;
    }
    const bool is_for_families = (sent->class_id != 0) != (sent->n_pupils > 0) &&
        sent->n_pupils <= QUESTIONS_PUPILS_MAX && sent->n_guardians + sent->n_staff == 0;
    return has_texts && is_for_families && civil_day_exists(sent->answer_by_day) &&
        sent->answer_by_day >= j->today &&
        civil_day_number(sent->answer_by_day) - civil_day_number(j->today) <= QUESTION_DAYS_MAX;
}

static bool check_message(struct validation *j)
{
    const Zhurnal__V1__MessageSent *sent = j->event->message_sent;
    int role = (int)j->entry->draft->actor->role;
    bool only_answers = (role == ROLE(PUPIL) && j->level < LEVEL_OF_SIGNATURES) ||
        (role == ROLE(GUARDIAN) && j->level < LEVEL_OF_LETTERS);
    size_t named = sent->n_pupils + sent->n_guardians + sent->n_staff + (sent->class_id != 0);
    if (sent->text_part == 0 && (sent->n_attachments == 0 || sent->n_choices > 0)) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    if ((sent->n_choices > 0 || sent->answer_by_day != 0) && !is_good_question(j, sent)) {
        return validator_refuse(j, RULE_BAD_QUESTION);
    }
    if (messages_is_of_staff((uint32_t)role) && has_left_work(j)) {
        return validator_refuse_about(j, RULE_ROLE_NOT_HELD, actor(j));
    }
    if ((sent->for_pupils || sent->for_class_teacher) && sent->class_id == 0 &&
        sent->n_pupils == 0) {
        return validator_refuse(j, RULE_NO_RECIPIENT);
    }
    const bool has_conversations = j->level >= LEVEL_OF_FAMILIES;
    if (sent->reply_to != NULL) {
        return (named == 0 ? check_answer(j) : validator_refuse(j, RULE_NO_RECIPIENT)) &&
            (!has_conversations || (check_answered(j) && check_conversations(j)));
    }
    if (only_answers || named == 0 || named > RECIPIENTS_MAX) {
        return validator_refuse(j, RULE_NO_RECIPIENT);
    }
    /* Check this first: check_conversations() would reveal that a guardian is restricted. */
    if (messages_is_of_staff((uint32_t)role) ? sent->about != 0 && !may_write_about(j, sent->about)
                                             : has_conversations && sent->n_guardians > 0) {
        return validator_refuse(j, RULE_NO_RECIPIENT);
    }
    return (!has_conversations || check_conversations(j)) && check_recipients(j, sent);
}

/* A guardian's message with files must name a child, so that the child's erasure finds them. */
static bool rule_message_sent(struct validation *j)
{
    const Zhurnal__V1__MessageSent *sent = j->event->message_sent;
    const bool lacks_child = sent->n_attachments > 0 && sent->about == 0 &&
        (int)j->entry->draft->actor->role == ROLE(GUARDIAN);
    return check_message(j) && (!lacks_child || validator_refuse(j, RULE_BAD_FILES)) &&
        attached_files_check(j, sent->attachments, sent->n_attachments);
}

static const Zhurnal__V1__EventRef *answered_message(const Zhurnal__V1__Event *event)
{
    return event->message_sent->reply_to;
}

static void add_for_each(struct derivation *d, const uint64_t *ids, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        d->fact.message.of = ids[i];
        derive_add(d);
    }
}

/* Role 0 means any role of the staff. */
static void add_persons(struct derivation *d, const uint64_t *ids, size_t count, uint8_t role)
{
    d->fact.message.role = role;
    d->fact.message.is_of_work = messages_is_of_staff(role);
    d->fact.message.audience =
        role == ROLE(PUPIL) ? AUDIENCE_PERSON | AUDIENCE_GUARDIANS : AUDIENCE_PERSON;
    add_for_each(d, ids, count);
}

/* The pupils of a group may come from several classes. Each class gets one fact. */
static void add_class_teachers(struct derivation *d, const Zhurnal__V1__MessageSent *e)
{
    d->fact.message.audience = AUDIENCE_OF_CLASS | AUDIENCE_CLASS_TEACHER;
    for (size_t i = 0; i < e->n_pupils; i++) {
        uint64_t class_id =
            messages_class_of(d->facts, &d->fact, merges_kept(d->facts, e->pupils[i]));
        const struct fact_list row =
            facts_with_history(d->facts, ROW_MESSAGES, class_id, fact_month(d->fact.day));
        add_for_each(d, &class_id, facts_find_in(row, d->fact.index, d->fact.event) == NULL);
    }
}

static void add_families(struct derivation *d, const Zhurnal__V1__MessageSent *e)
{
    const uint8_t family =
        e->for_pupils ? AUDIENCE_GUARDIANS | AUDIENCE_PERSON : AUDIENCE_GUARDIANS;
    d->fact.message.role = ROLE(PUPIL);
    d->fact.message.is_of_work = false;
    d->fact.message.audience =
        (uint8_t)(family | AUDIENCE_OF_CLASS | (e->for_class_teacher ? AUDIENCE_CLASS_TEACHER : 0));
    add_for_each(d, &e->class_id, 1);
    d->fact.message.audience = family;
    add_for_each(d, e->pupils, e->n_pupils);
    if (e->for_class_teacher) {
        add_class_teachers(d, e);
    }
}

/* A message has a fact for its author, and one for each recipient. An answer goes to the author of
 * the message that it answers. Feature level 1 accepted an answer to any event, and such an answer
 * does not count as a work message. */
static void derive_message_sent(struct derivation *d)
{
    const Zhurnal__V1__MessageSent *e = d->event->message_sent;
    const struct fact *answered = d->target.fact;
    const uint8_t answered_role = answered != NULL && answered->kind == KIND(MESSAGE_SENT)
        ? answered->message.role
        : ROLE(GUARDIAN);
    d->fact.message.message = d->target.index;
    d->fact.message.message_event = (uint16_t)d->target.event;
    d->fact.message.about = e->about != 0 ? e->about : implied_child(d);
    d->fact.message.author_role = derive_byte(d->target.role);
    d->fact.message.is_for_families = e->class_id != 0 || e->n_pupils > 0;
    d->fact.message.choices = derive_byte((uint32_t)e->n_choices);
    d->fact.message.answer_by_day = e->answer_by_day;
    add_persons(d, &d->fact.author, 1, d->fact.message.author_role);
    add_persons(d, &d->target.author, d->target.author != d->fact.author, answered_role);
    add_families(d, e);
    add_persons(d, e->guardians, e->n_guardians, ROLE(GUARDIAN));
    add_persons(d, e->staff, e->n_staff, 0);
}

static void rows_of_message(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_MESSAGES, fact->message.of, fact_month(fact->day));
}

static struct event_scope scope_of_message(const struct fact *fact)
{
    (void)fact;
    return (struct event_scope){.is_message = true};
}

const struct event_row event_message_sent = {
    .kind = KIND(MESSAGE_SENT),
    .level = 1,
    .by = BY_STAFF | BY_FAMILY,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_RECORD, PERSON_AT(message.of), PERSON_AT(author)},
    .texts = TEXTS_OF_RECIPIENTS,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "ListMessages",
    .needs = "the recipients",
    .meaning = "a message (сообщение) to families or staff; a pupil and his guardians write to his "
               "teachers",
    .russian = "Сообщение",
    .rule = rule_message_sent,
    .refers_to = answered_message,
    .derive = derive_message_sent,
    .stored_in = rows_of_message,
    .scope = scope_of_message,
};

static bool rule_message_read(struct validation *j)
{
    return check_received(j);
}

static const Zhurnal__V1__EventRef *read_message(const Zhurnal__V1__Event *event)
{
    return event->message_read->ref;
}

static void name_message(struct derivation *d)
{
    d->fact.message.message_author = d->target.author;
    d->fact.message.message = d->target.index;
    d->fact.message.message_event = (uint16_t)d->target.event;
    d->fact.message.message_day = d->target.fact != NULL ? d->target.fact->day : 0;
}

static void derive_action(struct derivation *d)
{
    name_message(d);
    d->fact.message.of = d->fact.author;
    derive_add(d);
}

const struct event_row event_message_read = {
    .kind = KIND(MESSAGE_READ),
    .level = 2,
    .by = BY_ALL_WHO_RECORD | BY_FAMILY,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NAMED, PERSON_AT(message.of), PERSON_AT(author)},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "ListMessages",
    .needs = "the message",
    .meaning = "a recipient has seen the message",
    .russian = "Прочтение сообщения",
    .rule = rule_message_read,
    .refers_to = read_message,
    .derive = derive_action,
    .stored_in = rows_of_message,
    .scope = scope_of_message,
};

/* ---- what an author does with his message ---- */

static bool check_own_message(struct validation *j)
{
    if (j->named == NULL || j->named->kind != KIND(MESSAGE_SENT)) {
        return validator_refuse(j, RULE_EVENT_UNKNOWN);
    }
    if (j->named->author != actor(j) || (j->named->message.is_of_work && has_left_work(j)) ||
        is_hidden_from_key(j)) {
        return validator_refuse(j, RULE_NOT_OWN_MESSAGE);
    }
    return messages_withdrawal(j->facts, j->named) == NULL ||
        validator_refuse(j, RULE_MESSAGE_WITHDRAWN);
}

static void rows_of_action(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_MESSAGE_ACTIONS, fact->message.message, 0);
}

static bool rule_message_withdrawn(struct validation *j)
{
    return check_own_message(j) &&
        (j->entry->recorded_at_ms - j->named->recorded_at_ms <= MESSAGES_WITHDRAW_MS ||
            validator_refuse(j, RULE_TOO_LATE_TO_WITHDRAW));
}

static const Zhurnal__V1__EventRef *withdrawn_message(const Zhurnal__V1__Event *event)
{
    return event->message_withdrawn->ref;
}

const struct event_row event_message_withdrawn = {
    .kind = KIND(MESSAGE_WITHDRAWN),
    .level = LEVEL_OF_SIGNATURES,
    .by = BY_STAFF | BY_FAMILY,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_HAS_NO_LIMIT,
    .persons = {PERSONS_NAMED, PERSON_AT(message.of), PERSON_AT(author)},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "ListMessages",
    .needs = "the message",
    .meaning = "the author withdraws the message (отзыв) within 24 hours; the log keeps the text",
    .russian = "Отзыв сообщения",
    .rule = rule_message_withdrawn,
    .refers_to = withdrawn_message,
    .derive = derive_action,
    .stored_in = rows_of_action,
    .scope = scope_of_message,
};

static bool rule_reminder_sent(struct validation *j)
{
    if (!check_own_message(j)) {
        return false;
    }
    if (!j->named->message.is_for_families) {
        return validator_refuse(j, RULE_NO_RECIPIENT);
    }
    if (j->named->message.choices > 0 && j->today > j->named->message.answer_by_day) {
        return validator_refuse(j, RULE_QUESTION_CLOSED);
    }
    const struct fact *last = messages_reminder(j->facts, j->named);
    return last == NULL || j->entry->recorded_at_ms - last->recorded_at_ms >= REMINDER_PAUSE_MS ||
        validator_refuse(j, RULE_REMINDED_ALREADY);
}

static const Zhurnal__V1__EventRef *reminded_message(const Zhurnal__V1__Event *event)
{
    return event->reminder_sent->ref;
}

const struct event_row event_reminder_sent = {
    .kind = KIND(REMINDER_SENT),
    .level = LEVEL_OF_SIGNATURES,
    .by = BY_STAFF,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_HAS_NO_LIMIT,
    .persons = {PERSONS_NAMED, PERSON_AT(message.of), PERSON_AT(author)},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "ListMessages",
    .needs = "the message",
    .meaning = "the author reminds (напоминание) the families that have not read the message, or "
               "have not answered its question",
    .russian = "Напоминание о сообщении",
    .rule = rule_reminder_sent,
    .refers_to = reminded_message,
    .derive = derive_action,
    .stored_in = rows_of_action,
    .scope = scope_of_message,
};

/* ---- the answer to a question ---- */

static bool check_guardian(struct validation *j, const struct question *q, uint64_t pupil)
{
    if (!questions_has_guardian(q, actor(j), pupil, j->today)) {
        return validator_refuse_about(j, RULE_NOT_OWN_PUPIL, pupil);
    }
    /* This check comes first, because the later refusals would reveal another class's message. */
    if (!questions_asks(q, pupil)) {
        return validator_refuse_about(j, RULE_PUPIL_NOT_ASKED, pupil);
    }
    if (messages_withdrawal(j->facts, j->named) != NULL) {
        return validator_refuse(j, RULE_MESSAGE_WITHDRAWN);
    }
    if (q->is_late) {
        return validator_refuse(j, RULE_QUESTION_CLOSED);
    }
    return !questions_has_too_many_answers(q, actor(j), pupil) ||
        validator_refuse(j, RULE_TOO_MANY_ANSWERS);
}

static bool check_author(struct validation *j, const struct question *q, uint64_t pupil)
{
    return check_own_message(j) &&
        (questions_asks(q, pupil) || validator_refuse_about(j, RULE_PUPIL_NOT_ASKED, pupil));
}

static bool rule_choice_made(struct validation *j)
{
    const Zhurnal__V1__ChoiceMade *e = j->event->choice_made;
    /* No answer in the question's own entry: its choices' limits are stored only at the end. */
    if (j->named == NULL || j->named->kind != KIND(MESSAGE_SENT) || j->named->index == j->index) {
        return validator_refuse(j, RULE_EVENT_UNKNOWN);
    }
    const struct question q = questions_open(j->facts, j->named, j->today);
    const bool is_guardian = (int)j->entry->draft->actor->role == ROLE(GUARDIAN);
    if (!(is_guardian ? check_guardian(j, &q, e->pupil) : check_author(j, &q, e->pupil))) {
        return false;
    }
    if (e->choice > j->named->message.choices) {
        return validator_refuse(j, RULE_NO_SUCH_CHOICE);
    }
    return e->choice == 0 || q.places[e->choice - 1] == 0 ||
        questions_places_left(&q, e->choice) > 0 ||
        questions_choice_of(&q, e->pupil) == e->choice || validator_refuse(j, RULE_CHOICE_FULL);
}

static const Zhurnal__V1__EventRef *answered_question(const Zhurnal__V1__Event *event)
{
    return event->choice_made->ref;
}

static void derive_choice_made(struct derivation *d)
{
    const Zhurnal__V1__ChoiceMade *e = d->event->choice_made;
    name_message(d);
    d->fact.message.of = e->pupil;
    d->fact.message.choice = derive_byte(e->choice);
    d->fact.message.author_role = derive_byte(d->target.role);
    if (d->target.fact != NULL && d->target.fact->kind == KIND(MESSAGE_SENT)) {
        const struct question q = questions_open(
            d->facts, d->target.fact, deadlines_day_at(d->facts, d->fact.recorded_at_ms));
        d->fact.message.ends_answer =
            questions_answer_to_end(&q, merges_kept(d->facts, e->pupil), e->choice);
    }
    derive_add(d);
}

static void rows_of_choice(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_ANSWERS, fact->message.message, fact->message.message_event);
}

static struct event_scope scope_of_choice(const struct fact *fact)
{
    return (struct event_scope){.person = fact->message.of, .is_message = true};
}

const struct event_row event_choice_made = {
    .kind = KIND(CHOICE_MADE),
    .level = LEVEL_OF_FAMILIES,
    .by = BY_STAFF | BY_GUARDIAN,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_HAS_NO_LIMIT,
    .persons = {PERSONS_NAMED, PERSON_AT(message.of), PERSON_AT(author)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "ListMessages",
    .needs = "a message with choices",
    .meaning = "a guardian answers a question (ответ на вопрос) for a child, or its author records "
               "the family's answer; the last one holds",
    .russian = "Ответ на вопрос",
    .rule = rule_choice_made,
    .refers_to = answered_question,
    .derive = derive_choice_made,
    .stored_in = rows_of_choice,
    .scope = scope_of_choice,
};
