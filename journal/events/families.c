/* What passes between school and home: excused absences, messages, the signature in the diary. */
#include "journal/entry/kind.h"
#include "journal/facts/derive.h"
#include "journal/facts/people.h"
#include "journal/rules/judge.h"
#include "journal/rules/known.h"
#include "journal/rules/rights.h"

/* Roles by the generated names. */
#define ROLE(name) ZHURNAL__V1__ROLE__ROLE_##name

enum { RECIPIENTS_MAX = 1000 };

static uint64_t actor(const struct judgement *j)
{
    return j->entry->draft->actor->person;
}

static bool is_of_staff(uint32_t role)
{
    return role != ROLE(GUARDIAN) && role != ROLE(PUPIL);
}

static uint64_t class_on(struct judgement *j, uint64_t pupil, uint32_t day)
{
    const struct fact *enrolled = people_enrolment(j->facts, pupil, day);
    return enrolled != NULL ? enrolled->move.to : 0;
}

static uint64_t class_of(struct judgement *j, uint64_t pupil)
{
    return class_on(j, pupil, j->today);
}

/* ---- absences ---- */

static bool rule_absence_excused(struct judgement *j)
{
    const Zhurnal__V1__AbsenceExcused *excused = j->event->absence_excused;
    if (known_pupil(j, excused->pupil) == NULL || !rights_to_pupil(j, excused->pupil)) {
        return false;
    }
    if (excused->from_day == 0) {
        return judge_refuse(j, RULE_DAY_MISSING);
    }
    if (excused->absence_reason < ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_VALID ||
        excused->absence_reason > ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_NOT_VALID) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    return known_days(j, excused->from_day, excused->to_day);
}

static void derive_absence_excused(struct derivation *d)
{
    const Zhurnal__V1__AbsenceExcused *e = d->event->absence_excused;
    d->fact.excuse.pupil = e->pupil;
    d->fact.excuse.from_day = e->from_day;
    d->fact.excuse.to_day = e->to_day;
    d->fact.excuse.reason = derive_byte((uint32_t)e->absence_reason);
    derive_add(d);
}

static void rows_of_excuse(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PERSON, fact->excuse.pupil, 0);
}

static struct event_scope scope_of_excuse(const struct fact *fact)
{
    return (struct event_scope){.person = fact->excuse.pupil, .is_private = true};
}

static bool may_void_excuse(struct judgement *j)
{
    return rights_to_pupil(j, j->replaced->excuse.pupil);
}

const struct event_row event_absence_excused = {
    .kind = KIND(ABSENCE_EXCUSED),
    .level = 2,
    .by = BY_CLASS_TEACHER | BY_SECRETARY,
    .flags = EVENT_ANY_WRITER_CORRECTS | EVENT_IS_OF_LESSON | EVENT_IS_IMPORTED,
    .persons = {PERSONS_RECORD, PERSON_AT(excuse.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetPerson GetClass GetDiary ListAbsences",
    .needs = "the pupil",
    .meaning = "the reason of an absence: УП, Б or НП; stands beside the roll call and changes "
               "nothing in it",
    .russian = "Причина отсутствия",
    .rule = rule_absence_excused,
    .derive = derive_absence_excused,
    .stored_in = rows_of_excuse,
    .scope = scope_of_excuse,
    .same_key = event_key_is_row,
    .may_void = may_void_excuse,
};

/* ---- whom one may write to ---- */

static bool teaches_class(struct judgement *j, uint64_t class_id)
{
    const struct fact_list list = facts_of(j->facts, ROW_PAGES_OF, class_id, 0);
    for (size_t i = 0; i < list.count; i++) {
        if (list.at[i].kind == KIND(PAGE_OPENED) && list.at[i].gone_index == 0 &&
            people_teaching(j->facts, actor(j), list.at[i].page.page, j->today) != NULL) {
            return true;
        }
    }
    return false;
}

static bool may_write_to_class(struct judgement *j, uint64_t class_id)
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

static bool may_write_about(struct judgement *j, uint64_t pupil)
{
    uint64_t class_id = class_of(j, pupil);
    return (class_id != 0 && may_write_to_class(j, class_id)) ||
        ((int)j->entry->draft->actor->role == ROLE(SUBJECT_TEACHER) &&
            people_teaches_pupil(j->facts, actor(j), pupil, j->today));
}

static bool may_write_to_guardian(struct judgement *j, uint64_t guardian)
{
    const struct fact_list list = facts_of(j->facts, ROW_PERSON, guardian, 0);
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->kind == KIND(GUARDIAN_LINKED) && fact->gone_index == 0 &&
            fact->guardian.guardian == guardian &&
            people_guardian(j->facts, guardian, fact->guardian.pupil, j->today) != NULL &&
            may_write_about(j, fact->guardian.pupil)) {
            return true;
        }
    }
    return false;
}

static bool is_staff(struct judgement *j, uint64_t person)
{
    const struct fact_list list = facts_of(j->facts, ROW_PERSON, person, 0);
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        bool is_post = fact->kind == KIND(TEACHING_ASSIGNED) ||
            fact->kind == KIND(CLASS_TEACHER_ASSIGNED) || fact->kind == KIND(ROLE_GRANTED) ||
            fact->kind == KIND(ACTING_HEAD_APPOINTED) ||
            (fact->kind == KIND(SUBSTITUTION_SET) && fact->substitution.substitute == person);
        if (is_post && fact->gone_index == 0) {
            return true;
        }
    }
    return false;
}

/* The pupil whose guardian the fact makes the actor. 0: none, or the guardian is restricted. */
static uint64_t own_child(struct judgement *j, const struct fact *fact)
{
    uint64_t pupil = fact->kind == KIND(GUARDIAN_LINKED) ? fact->guardian.pupil : 0;
    const struct fact *link =
        pupil != 0 ? people_guardian(j->facts, actor(j), pupil, j->today) : NULL;
    return link != NULL && !link->guardian.restricted ? pupil : 0;
}

/* Whether the person is the class teacher of a child of the actor, or teaches that child. */
static bool has_own_child(struct judgement *j, uint64_t person)
{
    const struct fact_list list = facts_of(j->facts, ROW_PERSON, actor(j), 0);
    for (size_t i = 0; i < list.count; i++) {
        uint64_t pupil = own_child(j, &list.at[i]);
        uint64_t class_id = pupil != 0 ? class_of(j, pupil) : 0;
        if (class_id != 0 && people_class_teacher(j->facts, person, class_id, j->today) != NULL) {
            return true;
        }
        if (class_id != 0 && j->level >= LEVEL_OF_PROMISES &&
            people_teaches_pupil(j->facts, person, pupil, j->today)) {
            return true;
        }
    }
    return false;
}

/* ---- who received a message ---- */

/* Whoever has left the staff no longer has the letters of his work, not even as a parent. */
static bool has_left_work(struct judgement *j)
{
    return j->level >= LEVEL_OF_SECOND_YEAR && !people_is_at_work(j->facts, actor(j), j->today);
}

static bool stands_with(struct judgement *j, uint64_t of)
{
    const struct fact_row row = {
        .school = j->facts->school, .kind = ROW_MESSAGES, .a = of, .b = fact_month(j->named->day)};
    const struct fact *sent =
        of != 0 ? facts_find_in(facts_row(j->facts, &row), j->named->index, j->named->event) : NULL;
    return sent != NULL && !(sent->message.is_of_work && has_left_work(j));
}

/* By himself, through his class, or through a child. */
static bool received(struct judgement *j)
{
    uint64_t person = actor(j);
    uint32_t day = j->level >= LEVEL_OF_PLACES ? j->named->day : j->today;
    if (stands_with(j, person) || stands_with(j, class_on(j, person, day))) {
        return true;
    }
    const struct fact_list list = facts_of(j->facts, ROW_PERSON, person, 0);
    for (size_t i = 0; i < list.count; i++) {
        uint64_t pupil = own_child(j, &list.at[i]);
        if (pupil != 0 && (stands_with(j, pupil) || stands_with(j, class_on(j, pupil, day)))) {
            return true;
        }
    }
    return false;
}

static bool check_received(struct judgement *j)
{
    if (j->named == NULL || j->named->kind != KIND(MESSAGE_SENT)) {
        return judge_refuse(j, RULE_EVENT_UNKNOWN);
    }
    return received(j) || judge_refuse(j, RULE_NO_RECIPIENT);
}

/* ---- messages ---- */

static bool check_recipients(struct judgement *j, const Zhurnal__V1__MessageSent *sent)
{
    bool is_guardian = (int)j->entry->draft->actor->role == ROLE(GUARDIAN);
    bool may = sent->class_id == 0 || may_write_to_class(j, sent->class_id);
    for (size_t i = 0; may && i < sent->n_pupils; i++) {
        may = may_write_about(j, sent->pupils[i]);
    }
    for (size_t i = 0; may && i < sent->n_guardians; i++) {
        may = may_write_to_guardian(j, sent->guardians[i]);
    }
    for (size_t i = 0; may && i < sent->n_staff; i++) {
        may = is_guardian ? has_own_child(j, sent->staff[i]) : is_staff(j, sent->staff[i]);
    }
    return may || judge_refuse(j, RULE_NO_RECIPIENT);
}

static bool rule_message_sent(struct judgement *j)
{
    const Zhurnal__V1__MessageSent *sent = j->event->message_sent;
    int role = (int)j->entry->draft->actor->role;
    bool only_answers =
        role == ROLE(PUPIL) || (role == ROLE(GUARDIAN) && j->level < LEVEL_OF_LETTERS);
    size_t named = sent->n_pupils + sent->n_guardians + sent->n_staff + (sent->class_id != 0);
    if (sent->text_part == 0) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    if (is_of_staff((uint32_t)role) && has_left_work(j)) {
        return judge_refuse_about(j, RULE_ROLE_NOT_HELD, actor(j));
    }
    if (sent->reply_to != NULL) {
        return named == 0 ? check_received(j) : judge_refuse(j, RULE_NO_RECIPIENT);
    }
    if (only_answers || named == 0 || named > RECIPIENTS_MAX) {
        return judge_refuse(j, RULE_NO_RECIPIENT);
    }
    return check_recipients(j, sent);
}

static const Zhurnal__V1__EventRef *answered_message(const Zhurnal__V1__Event *event)
{
    return event->message_sent->reply_to;
}

static void add_for_each(struct derivation *d, const uint64_t *ids, size_t count, bool is_of_work)
{
    d->fact.message.is_of_work = is_of_work;
    for (size_t i = 0; i < count; i++) {
        d->fact.message.of = ids[i];
        derive_add(d);
    }
}

/* A message has a fact for its author, and one for each recipient. An answer goes to the author of
 * the message that it answers. */
static void derive_message_sent(struct derivation *d)
{
    const Zhurnal__V1__MessageSent *e = d->event->message_sent;
    d->fact.message.message = d->target.index;
    d->fact.message.message_event = (uint16_t)d->target.event;
    const struct fact *answered = d->target.fact;
    const bool answers_staff =
        answered != NULL && answered->kind == KIND(MESSAGE_SENT) && answered->message.is_of_work;
    add_for_each(d, &d->fact.author, 1, is_of_staff(d->target.role));
    add_for_each(d, &d->target.author, d->target.author != d->fact.author, answers_staff);
    add_for_each(d, &e->class_id, 1, false);
    add_for_each(d, e->pupils, e->n_pupils, false);
    add_for_each(d, e->guardians, e->n_guardians, false);
    add_for_each(d, e->staff, e->n_staff, true);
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
    .flags = EVENT_IS_ACT | EVENT_IS_KEPT,
    .persons = {PERSONS_RECORD, PERSON_AT(message.of), PERSON_AT(author)},
    .texts = TEXTS_OF_RECIPIENTS,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "ListMessages",
    .needs = "whom it is for",
    .meaning = "a message (сообщение) to guardians or staff; guardians write to the teachers "
               "of their child, and pupils only answer",
    .russian = "Сообщение",
    .rule = rule_message_sent,
    .refers_to = answered_message,
    .derive = derive_message_sent,
    .stored_in = rows_of_message,
    .scope = scope_of_message,
};

static bool rule_message_read(struct judgement *j)
{
    return check_received(j);
}

static const Zhurnal__V1__EventRef *read_message(const Zhurnal__V1__Event *event)
{
    return event->message_read->ref;
}

static void derive_message_read(struct derivation *d)
{
    d->fact.message.of = d->fact.author;
    d->fact.message.message = d->target.index;
    d->fact.message.message_event = (uint16_t)d->target.event;
    derive_add(d);
}

const struct event_row event_message_read = {
    .kind = KIND(MESSAGE_READ),
    .level = 2,
    .by = BY_ALL_WHO_RECORD | BY_FAMILY,
    .flags = EVENT_IS_ACT | EVENT_IS_KEPT,
    .persons = {PERSONS_NAMED, PERSON_AT(message.of), PERSON_AT(author)},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "ListMessages",
    .needs = "the message",
    .meaning = "its reader has seen it",
    .russian = "Прочтение сообщения",
    .rule = rule_message_read,
    .refers_to = read_message,
    .derive = derive_message_read,
    .stored_in = rows_of_message,
    .scope = scope_of_message,
};

static bool rule_diary_acknowledged(struct judgement *j)
{
    uint64_t pupil = j->event->diary_acknowledged->pupil;
    const struct fact *link = people_guardian(j->facts, actor(j), pupil, j->today);
    return known_day(j) &&
        ((link != NULL && !link->guardian.restricted) ||
            judge_refuse_about(j, RULE_NOT_OWN_PUPIL, pupil));
}

static void derive_diary_acknowledged(struct derivation *d)
{
    d->fact.message.of = d->event->diary_acknowledged->pupil;
    derive_add(d);
}

static struct event_scope scope_of_signature(const struct fact *fact)
{
    return (struct event_scope){.person = fact->message.of, .is_private = true};
}

const struct event_row event_diary_acknowledged = {
    .kind = KIND(DIARY_ACKNOWLEDGED),
    .level = 2,
    .by = BY_GUARDIAN,
    .flags = EVENT_IS_ACT | EVENT_IS_KEPT,
    .persons = {PERSONS_NAMED, PERSON_AT(message.of), PERSON_AT(author)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetDiary",
    .needs = "the pupil",
    .meaning = "the parent's signature under the week that `day` is in",
    .russian = "Подпись в дневнике",
    .rule = rule_diary_acknowledged,
    .derive = derive_diary_acknowledged,
    .stored_in = rows_of_message,
    .scope = scope_of_signature,
};
