/* What passes between school and home: excused absences, messages, the signature in the diary. */
#include "node/journal/rules/families.h"

#include "node/journal/entry/kind.h"
#include "node/journal/facts/people.h"
#include "node/journal/rules/known.h"
#include "node/journal/rules/rules.h"

/* Roles by the generated names. */
#define ROLE(name) ZHURNAL__V1__ROLE__ROLE_##name

enum { RECIPIENTS_MAX = 1000 };

static uint64_t actor(const struct judgement *j)
{
    return j->entry->draft->actor->person;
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

bool families_check_pupil(struct judgement *j, uint64_t pupil)
{
    uint64_t class_id = class_of(j, pupil);
    return (int)j->entry->draft->actor->role != ROLE(CLASS_TEACHER) ||
        (class_id != 0 && people_class_teacher(j->facts, actor(j), class_id, j->today) != NULL) ||
        judge_refuse_about(j, RULE_NOT_OWN_PUPIL, pupil);
}

bool rule_absence_excused(struct judgement *j)
{
    const Zhurnal__V1__AbsenceExcused *excused = j->event->absence_excused;
    if (known_pupil(j, excused->pupil) == NULL || !families_check_pupil(j, excused->pupil)) {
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

/* Of a page of a group, or of the pupil's own. */
static bool teaches_pupil(struct judgement *j, uint64_t pupil)
{
    const struct fact_list list = facts_of(j->facts, ROW_PERSON, actor(j), 0);
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->kind != KIND(TEACHING_ASSIGNED) || fact->gone_index != 0 ||
            people_teaching(j->facts, actor(j), fact->post.of, j->today) == NULL) {
            continue;
        }
        const struct fact *page =
            people_in_force(facts_of(j->facts, ROW_PAGE, fact->post.of, 0), KIND(PAGE_OPENED));
        if (page != NULL && people_on_page(j->facts, page, pupil, j->today) != NULL) {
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
        ((int)j->entry->draft->actor->role == ROLE(SUBJECT_TEACHER) && teaches_pupil(j, pupil));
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

/* Whether the person is the class teacher of a child of the actor. */
static bool has_own_child(struct judgement *j, uint64_t person)
{
    const struct fact_list list = facts_of(j->facts, ROW_PERSON, actor(j), 0);
    for (size_t i = 0; i < list.count; i++) {
        uint64_t pupil = own_child(j, &list.at[i]);
        uint64_t class_id = pupil != 0 ? class_of(j, pupil) : 0;
        if (class_id != 0 && people_class_teacher(j->facts, person, class_id, j->today) != NULL) {
            return true;
        }
    }
    return false;
}

/* ---- who received a message ---- */

static bool stands_with(struct judgement *j, uint64_t of)
{
    const struct fact_row row = {
        .school = j->facts->school, .kind = ROW_MESSAGES, .a = of, .b = fact_month(j->named->day)};
    return of != 0 && facts_find(j->facts, &row, j->named->index, j->named->event) != NULL;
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

bool rule_message_sent(struct judgement *j)
{
    const Zhurnal__V1__MessageSent *sent = j->event->message_sent;
    int role = (int)j->entry->draft->actor->role;
    bool only_answers =
        role == ROLE(PUPIL) || (role == ROLE(GUARDIAN) && j->level < LEVEL_OF_LETTERS);
    size_t named = sent->n_pupils + sent->n_guardians + sent->n_staff + (sent->class_id != 0);
    if (sent->text_part == 0) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    if (sent->reply_to != NULL) {
        return named == 0 ? check_received(j) : judge_refuse(j, RULE_NO_RECIPIENT);
    }
    if (only_answers || named == 0 || named > RECIPIENTS_MAX) {
        return judge_refuse(j, RULE_NO_RECIPIENT);
    }
    return check_recipients(j, sent);
}

bool rule_message_read(struct judgement *j)
{
    return check_received(j);
}

bool rule_diary_acknowledged(struct judgement *j)
{
    uint64_t pupil = j->event->diary_acknowledged->pupil;
    const struct fact *link = people_guardian(j->facts, actor(j), pupil, j->today);
    return known_day(j) &&
        ((link != NULL && !link->guardian.restricted) ||
            judge_refuse_about(j, RULE_NOT_OWN_PUPIL, pupil));
}
