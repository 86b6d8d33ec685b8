/* Who is in the school: persons, roles, posts, pupils in classes and groups, guardians. */
#include "node/journal/facts/people.h"

#include "node/journal/entry/kind.h"
#include "node/journal/rules/known.h"
#include "node/journal/rules/rules.h"

/* Roles by the generated names. */
#define ROLE(name) ZHURNAL__V1__ROLE__ROLE_##name

static bool check_end(struct judgement *j, uint32_t last_day)
{
    return last_day != 0 || judge_refuse(j, RULE_DAY_MISSING);
}

/* What ends must stand on its last day. A correction of that day speaks of something that did. */
static bool check_standing(struct judgement *j, const struct fact *fact, uint64_t about)
{
    return fact != NULL || j->replaced != NULL || judge_refuse_about(j, RULE_NOTHING_TO_END, about);
}

/* ---- persons ---- */

/* A role may have been granted before. */
bool rule_person_registered(struct judgement *j)
{
    uint64_t person = j->event->person_registered->person;
    const struct fact *holder =
        people_in_force(facts_of(j->facts, ROW_PERSON, person, 0), KIND(PERSON_REGISTERED));
    if (person == 0) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    return (holder == NULL || judge_replaces(j, holder) || judge_refuse_clash(j, holder)) &&
        known_as_free(j, person);
}

bool rule_person_updated(struct judgement *j)
{
    return known_person(j, j->event->person_updated->person) != NULL;
}

/* ---- roles ---- */

/* The founder appoints heads; the head appoints the office. */
static bool check_granter(struct judgement *j, uint32_t role)
{
    bool is_founder =
        (int)j->entry->principal->kind == ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FOUNDER;
    switch (role) {
    case ROLE(HEAD):
        return is_founder || judge_refuse(j, RULE_FOUNDER_ONLY);
    case ROLE(DEPUTY):
    case ROLE(SECRETARY):
    case ROLE(TECH):
        return !is_founder || judge_refuse(j, RULE_ROLE_MAY_NOT);
    default:
        return event_table_giving(role) != 0
            ? judge_refuse_about(j, RULE_ROLE_FOLLOWS, event_table_giving(role))
            : judge_refuse(j, RULE_VALUE_MISSING);
    }
}

/* The person need not be registered yet: somebody must have the right to register the first. */
bool rule_role_granted(struct judgement *j)
{
    const Zhurnal__V1__RoleGranted *granted = j->event->role_granted;
    uint32_t role = (uint32_t)granted->role;
    if (j->level >= LEVEL_OF_PROMISES && event_table_is_idle(j->event)) {
        return true;
    }
    if (!check_granter(j, role) || !known_days(j, granted->from_day, granted->to_day)) {
        return false;
    }
    if (granted->person == 0 || granted->class_id != 0) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    uint32_t day = granted->from_day != 0 ? granted->from_day : j->today;
    const struct fact *holder = people_role(j->facts, granted->person, role, day);
    return holder == NULL || holder->kind != KIND(ROLE_GRANTED) || judge_replaces(j, holder) ||
        judge_refuse_clash(j, holder);
}

bool rule_role_revoked(struct judgement *j)
{
    const Zhurnal__V1__RoleRevoked *revoked = j->event->role_revoked;
    uint32_t role = (uint32_t)revoked->role;
    return check_granter(j, role) && check_end(j, revoked->last_day) &&
        check_standing(
            j, people_role(j->facts, revoked->person, role, revoked->last_day), revoked->person);
}

/* An acting head appoints none: he could prolong his own days for ever. So could a head whom the
 * founder has dismissed from a later day on, by appointing himself. */
static bool prolongs_himself(struct judgement *j)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    if (actor == NULL) {
        return false;
    }
    const struct fact *head = people_role(j->facts, actor->person, ROLE(HEAD), j->today);
    return (head != NULL && head->kind == KIND(ACTING_HEAD_APPOINTED)) ||
        (j->level >= LEVEL_OF_LEAVERS && actor->person == j->event->acting_head_appointed->person);
}

bool rule_acting_head_appointed(struct judgement *j)
{
    const Zhurnal__V1__ActingHeadAppointed *appointed = j->event->acting_head_appointed;
    if (prolongs_himself(j)) {
        return judge_refuse(j, RULE_FOUNDER_ONLY);
    }
    if (appointed->person == 0) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    if (appointed->from_day == 0 || appointed->to_day == 0) {
        return judge_refuse(j, RULE_DAY_MISSING);
    }
    return known_days(j, appointed->from_day, appointed->to_day);
}

/* ---- posts ---- */

/* A person is not given a post that he holds on its first day. */
static bool check_post(struct judgement *j, const struct fact *holder)
{
    return holder == NULL || judge_replaces(j, holder) || judge_refuse_clash(j, holder);
}

bool rule_teaching_assigned(struct judgement *j)
{
    const Zhurnal__V1__TeachingAssigned *assigned = j->event->teaching_assigned;
    return known_person(j, assigned->teacher) != NULL && known_page(j, assigned->page) != NULL &&
        known_days(j, assigned->from_day, assigned->to_day) &&
        check_post(
            j, people_teaching(j->facts, assigned->teacher, assigned->page, assigned->from_day));
}

bool rule_teaching_ended(struct judgement *j)
{
    const Zhurnal__V1__TeachingEnded *ended = j->event->teaching_ended;
    return known_page(j, ended->page) != NULL && check_end(j, ended->last_day) &&
        check_standing(j, people_teaching(j->facts, ended->teacher, ended->page, ended->last_day),
            ended->teacher);
}

bool rule_class_teacher_assigned(struct judgement *j)
{
    const Zhurnal__V1__ClassTeacherAssigned *assigned = j->event->class_teacher_assigned;
    return known_person(j, assigned->teacher) != NULL &&
        known_class(j, assigned->class_id, assigned->from_day) != NULL &&
        known_days(j, assigned->from_day, assigned->to_day) &&
        check_post(j,
            people_class_teacher(
                j->facts, assigned->teacher, assigned->class_id, assigned->from_day));
}

bool rule_class_teacher_ended(struct judgement *j)
{
    const Zhurnal__V1__ClassTeacherEnded *ended = j->event->class_teacher_ended;
    return known_class(j, ended->class_id, 0) != NULL && check_end(j, ended->last_day) &&
        check_standing(j,
            people_class_teacher(j->facts, ended->teacher, ended->class_id, ended->last_day),
            ended->teacher);
}

/* ---- pupils in classes ---- */

/* From level 9 on a pupil may leave before a day for which his move was recorded already: in
 * August, for example, before the school year. */
static bool may_forestall(const struct judgement *j, const struct fact *move)
{
    return j->level >= LEVEL_OF_PRESENCE && j->event->kind_case == KIND(PUPIL_LEFT) &&
        move->kind == KIND(PUPIL_MOVED);
}

/* Movements are recorded in the order of their days: one that is dated back before another would
 * change what that one says. */
static bool check_later_moves(struct judgement *j, uint64_t pupil)
{
    if (j->replaced != NULL) {
        return true; /* A correction keeps the day. */
    }
    const struct fact_list list = facts_of(j->facts, ROW_PUPIL, pupil, 0);
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        bool is_move = fact->kind == KIND(PUPIL_ENROLLED) || fact->kind == KIND(PUPIL_LEFT) ||
            fact->kind == KIND(PUPIL_MOVED);
        if (is_move && fact->gone_index == 0 && fact->day > j->event->day &&
            !may_forestall(j, fact) && !people_is_forestalled(j->facts, list, fact)) {
            return judge_refuse_clash(j, fact);
        }
    }
    return true;
}

bool rule_pupil_enrolled(struct judgement *j)
{
    const Zhurnal__V1__PupilEnrolled *enrolled = j->event->pupil_enrolled;
    uint32_t day = j->event->day;
    if (!known_day(j) || known_person(j, enrolled->pupil) == NULL ||
        known_class(j, enrolled->class_id, day) == NULL) {
        return false;
    }
    const struct fact *holder = people_enrolment(j->facts, enrolled->pupil, day);
    if (holder != NULL && j->replaced == NULL) {
        j->verdict->first_index = holder->index;
        return judge_refuse_about(j, RULE_ENROLLED_ELSEWHERE, enrolled->pupil);
    }
    return check_later_moves(j, enrolled->pupil);
}

static bool check_in_class(struct judgement *j, uint64_t pupil, uint64_t class_id)
{
    if (known_person(j, pupil) == NULL || known_class(j, class_id, 0) == NULL) {
        return false;
    }
    if (j->replaced != NULL) {
        return true; /* It was checked when the movement was first recorded, and ids stay. */
    }
    const struct fact *enrolled = people_enrolment(j->facts, pupil, j->event->day);
    return (enrolled != NULL && enrolled->move.to == class_id) ||
        judge_refuse_about(j, RULE_NOT_IN_CLASS, pupil);
}

/* An order may be dated back before his last move: then it names the class of today. */
static bool has_moved_since(struct judgement *j, const Zhurnal__V1__PupilLeft *left)
{
    const struct fact *now = people_enrolment(j->facts, left->pupil, j->today);
    return j->level >= LEVEL_OF_PRESENCE && now != NULL && now->move.to == left->class_id &&
        now->day > j->event->day && people_enrolment(j->facts, left->pupil, j->event->day) != NULL;
}

bool rule_pupil_left(struct judgement *j)
{
    const Zhurnal__V1__PupilLeft *left = j->event->pupil_left;
    return known_day(j) &&
        (has_moved_since(j, left) || check_in_class(j, left->pupil, left->class_id)) &&
        check_later_moves(j, left->pupil);
}

bool rule_pupil_moved(struct judgement *j)
{
    const Zhurnal__V1__PupilMoved *moved = j->event->pupil_moved;
    if (!known_day(j) || !check_in_class(j, moved->pupil, moved->from_class) ||
        known_class(j, moved->to_class, j->event->day) == NULL) {
        return false;
    }
    if (moved->from_class == moved->to_class) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    return check_later_moves(j, moved->pupil);
}

/* ---- groups ---- */

bool rule_group_joined(struct judgement *j)
{
    const Zhurnal__V1__GroupJoined *joined = j->event->group_joined;
    if (!known_day(j) || known_group(j, joined->group) == NULL ||
        known_pupil(j, joined->pupil) == NULL) {
        return false;
    }
    return check_post(j, people_in_group(j->facts, joined->group, joined->pupil, j->event->day));
}

bool rule_group_left(struct judgement *j)
{
    const Zhurnal__V1__GroupLeft *left = j->event->group_left;
    return known_day(j) && known_group(j, left->group) != NULL &&
        (j->replaced != NULL ||
            people_in_group(j->facts, left->group, left->pupil, j->event->day) != NULL ||
            judge_refuse_about(j, RULE_NOT_IN_CLASS, left->pupil));
}

/* ---- plans and guardians ---- */

bool rule_individual_plan_set(struct judgement *j)
{
    const Zhurnal__V1__IndividualPlanSet *set = j->event->individual_plan_set;
    return known_pupil(j, set->pupil) != NULL && known_subject(j, set->subject) != NULL &&
        known_days(j, set->from_day, set->to_day);
}

bool rule_exemption_set(struct judgement *j)
{
    const Zhurnal__V1__ExemptionSet *set = j->event->exemption_set;
    return known_pupil(j, set->pupil) != NULL && known_subject(j, set->subject) != NULL &&
        known_days(j, set->from_day, set->to_day);
}

/* Linked again it says the link anew, with or without the right to read. */
bool rule_guardian_linked(struct judgement *j)
{
    const Zhurnal__V1__GuardianLinked *linked = j->event->guardian_linked;
    if (!known_day(j) || known_person(j, linked->guardian) == NULL ||
        known_person(j, linked->pupil) == NULL) {
        return false;
    }
    bool is_self = linked->guardian_kind == ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_SELF;
    bool is_kind = linked->guardian_kind >= ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT &&
        linked->guardian_kind <= ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_SELF;
    return (is_kind && is_self == (linked->guardian == linked->pupil)) ||
        judge_refuse(j, RULE_VALUE_MISSING);
}

bool rule_guardian_unlinked(struct judgement *j)
{
    const Zhurnal__V1__GuardianUnlinked *unlinked = j->event->guardian_unlinked;
    return known_day(j) && known_person(j, unlinked->pupil) != NULL &&
        check_standing(j,
            people_guardian(j->facts, unlinked->guardian, unlinked->pupil, j->event->day),
            unlinked->guardian);
}
