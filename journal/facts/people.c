#include "journal/facts/people.h"

#include "base/civil_day.h"
#include "journal/facts/days.h"
#include "proto/short_names.h"
#include <zhurnal/v1/entry.pb-c.h>

/* Both days are included. A to_day of 0 means no end. */
static bool covers(uint32_t from_day, uint32_t to_day, uint32_t day)
{
    return from_day <= day && (to_day == 0 || day <= to_day);
}

/* ---- assignments ---- */

/* An end that was recorded before feature level 8 has no first day: it ended all assignments that
 * had been given, also those that begin later. */
bool people_ends_assignment(
    const struct facts *facts, const struct fact *fact, const struct fact *assigned)
{
    uint16_t ended = assigned->kind == KIND(TEACHING_ASSIGNED) ? KIND(TEACHING_ENDED)
                                                               : KIND(CLASS_TEACHER_ENDED);
    return fact->kind == ended && facts_in_force(facts, fact) &&
        fact->assignment.person == assigned->assignment.person &&
        fact->assignment.of == assigned->assignment.of &&
        (fact->assignment.from_day == 0 ||
            assigned->assignment.from_day <= fact->assignment.to_day);
}

/* An end does not affect an assignment that was recorded after it. */
static bool has_ended(
    const struct facts *facts, struct fact_list list, const struct fact *assigned, uint32_t day)
{
    FOR_EACH_FACT_IN (fact, facts, facts_from(list, assigned), ANY_KIND) {
        if (people_ends_assignment(facts, fact, assigned) && fact->assignment.to_day < day) {
            return true;
        }
    }
    return false;
}

/* `list` is the row of the page or of the class. */
static const struct fact *find_assignment(
    struct facts *facts, struct fact_list list, uint16_t assigned, uint64_t person, uint32_t day)
{
    FOR_EACH_FACT_IN (fact, facts, list, assigned) {
        if (fact->assignment.person == person &&
            covers(fact->assignment.from_day, fact->assignment.to_day, day) &&
            !has_ended(facts, list, fact, day) && dismissals_allow(facts, fact, day)) {
            return fact;
        }
    }
    return NULL;
}

const struct fact *people_teaching(
    struct facts *facts, uint64_t person, uint64_t page, uint32_t day)
{
    return find_assignment(
        facts, facts_with_history(facts, ROW_PAGE, page, 0), KIND(TEACHING_ASSIGNED), person, day);
}

const struct fact *people_class_teacher(
    struct facts *facts, uint64_t person, uint64_t class_id, uint32_t day)
{
    return find_assignment(facts, facts_with_history(facts, ROW_CLASS, class_id, 0),
        KIND(CLASS_TEACHER_ASSIGNED), person, day);
}

uint32_t people_assignment_end(
    struct facts *facts, struct fact_list list, const struct fact *assigned)
{
    uint32_t end = assigned->assignment.to_day;
    FOR_EACH_FACT_IN (fact, facts, facts_from(list, assigned), ANY_KIND) {
        if (people_ends_assignment(facts, fact, assigned) &&
            (end == 0 || fact->assignment.to_day < end)) {
            end = fact->assignment.to_day;
        }
    }
    return dismissals_cut(facts, assigned, end);
}

/* The last day of an absence that includes this day; 0: there is none. */
static uint32_t end_of_absence(const struct facts *facts, struct fact_list list, uint32_t day)
{
    uint32_t end = 0;
    FOR_EACH_FACT_IN (fact, facts, list, KIND(STAFF_AWAY)) {
        if (fact->away.from_day <= day && day <= fact->away.to_day && end < fact->away.to_day) {
            end = fact->away.to_day;
        }
    }
    return end;
}

bool people_away(struct facts *facts, uint64_t person, uint32_t from_day, uint32_t to_day)
{
    const struct fact_list list = facts_with_history(facts, ROW_PERSON, person, 0);
    uint32_t end = end_of_absence(facts, list, from_day);
    while (end != 0 && end < to_day) { /* A longer absence may consist of several events. */
        end = end_of_absence(facts, list, civil_day_add(end, 1));
    }
    return end != 0 && to_day != 0;
}

static bool opens(struct facts *facts, const struct fact *fact, uint64_t page, uint32_t day)
{
    uint64_t held = fact->substitution.held_page;
    uint64_t replaced = fact->substitution.page;
    if (held != 0 || replaced != 0) {
        return (held != 0 ? held : replaced) == page;
    }
    return people_teaching(facts, fact->substitution.absent, page, day) != NULL;
}

const struct fact *people_substitution(
    struct facts *facts, uint64_t person, uint64_t page, uint32_t day, uint8_t slot)
{
    FOR_EACH_FACT_BACKWARDS (fact, facts, ROW_PERSON, person, KIND(SUBSTITUTION_SET)) {
        if (fact->substitution.substitute == person &&
            covers(fact->substitution.from_day, fact->substitution.to_day, day) &&
            (fact->slot == 0 || slot == 0 || fact->slot == slot) && opens(facts, fact, page, day) &&
            dismissals_allow(facts, fact, day)) {
            return fact;
        }
    }
    return NULL;
}

/* ---- roles ---- */

/* An end that was recorded before feature level 9 has no first day: it ended all grants, also those
 * that begin later. */
bool people_revokes(const struct fact *revoked, const struct fact *granted)
{
    return revoked->kind == KIND(ROLE_REVOKED) && revoked->role.role == granted->role.role &&
        (revoked->role.from_day == 0 || granted->role.from_day <= revoked->role.to_day);
}

static bool is_revoked(
    const struct facts *facts, struct fact_list list, const struct fact *granted, uint32_t day)
{
    FOR_EACH_FACT_IN (fact, facts, facts_from(list, granted), ANY_KIND) {
        if (people_revokes(fact, granted) && fact->role.to_day < day) {
            return true;
        }
    }
    return false;
}

static bool grants_role_on(
    const struct facts *facts, struct fact_list list, const struct fact *fact, uint32_t day)
{
    return (fact->kind == KIND(ROLE_GRANTED) || fact->kind == KIND(ACTING_HEAD_APPOINTED)) &&
        covers(fact->role.from_day, fact->role.to_day, day) && !is_revoked(facts, list, fact, day);
}

const struct fact *people_role(struct facts *facts, uint64_t person, uint32_t role, uint32_t day)
{
    const struct fact_list list = facts_with_history(facts, ROW_PERSON, person, 0);
    FOR_EACH_FACT_BACKWARDS_IN (
        fact, facts, list, KIND(ROLE_GRANTED), KIND(ACTING_HEAD_APPOINTED)) {
        if (grants_role_on(facts, list, fact, day) && fact->role.role == role &&
            dismissals_allow(facts, fact, day)) {
            return fact;
        }
    }
    return NULL;
}

/* A grant may name any role, such as a pupil's, because feature level 1 did not check that. */
enum people_rank people_rank_of_grant(const struct fact *grant)
{
    switch (grant->role.role) {
    case ZHURNAL__V1__ROLE__ROLE_HEAD:
        return grant->kind == KIND(ROLE_GRANTED) ? RANK_OF_HEAD : RANK_OF_OFFICE;
    case ZHURNAL__V1__ROLE__ROLE_DEPUTY:
    case ZHURNAL__V1__ROLE__ROLE_SECRETARY:
    case ZHURNAL__V1__ROLE__ROLE_TECH:
        return RANK_OF_OFFICE;
    default:
        return RANK_OF_OTHERS;
    }
}

enum people_rank people_rank_from(struct facts *facts, uint64_t person, uint32_t day)
{
    const struct fact_list list = facts_with_history(facts, ROW_PERSON, person, 0);
    enum people_rank highest = RANK_OF_OTHERS;
    FOR_EACH_FACT_IN (fact, facts, list, ANY_KIND) {
        uint32_t first = fact->role.from_day > day ? fact->role.from_day : day;
        /* Dismissals are ignored: voiding one would give the role back to the account. */
        if (grants_role_on(facts, list, fact, first) && people_rank_of_grant(fact) > highest) {
            highest = people_rank_of_grant(fact);
        }
    }
    return highest;
}

enum people_rank people_rank_to_dismiss(struct facts *facts, uint64_t person, uint32_t day)
{
    const struct fact_list list = facts_with_history(facts, ROW_PERSON, person, 0);
    enum people_rank highest = RANK_OF_OTHERS;
    FOR_EACH_FACT_IN (fact, facts, list, ANY_KIND) {
        uint32_t first = fact->role.from_day > day ? fact->role.from_day : day;
        if (highest != RANK_OF_HEAD && grants_role_on(facts, list, fact, first) &&
            people_rank_of_grant(fact) != RANK_OF_OTHERS) {
            highest = fact->role.role == ZHURNAL__V1__ROLE__ROLE_HEAD && fact->author == 0
                ? RANK_OF_HEAD
                : RANK_OF_OFFICE;
        }
    }
    return highest;
}

/* ---- who is at work ---- */

/* An assignment gives rights this many days before it begins, to prepare lessons, and after it
 * ends, because the time limits of the last lessons still run. Verdicts depend on it. */
enum { MARGIN_DAYS = 14 };

bool people_assignment_is_near(uint32_t from_day, uint32_t to_day, uint32_t today)
{
    return from_day <= civil_day_add(today, MARGIN_DAYS) &&
        (to_day == 0 || to_day >= civil_day_add(today, -MARGIN_DAYS));
}

bool people_is_at_work(struct facts *facts, uint64_t person, uint32_t today)
{
    const struct fact_list list = facts_with_history(facts, ROW_PERSON, person, 0);
    FOR_EACH_FACT_IN (fact, facts, list, ANY_KIND) {
        bool found;
        if (fact->kind == KIND(TEACHING_ASSIGNED) || fact->kind == KIND(CLASS_TEACHER_ASSIGNED)) {
            found = people_assignment_is_near(
                fact->assignment.from_day, people_assignment_end(facts, list, fact), today);
        } else if (fact->kind == KIND(SUBSTITUTION_SET)) {
            found = fact->substitution.substitute == person &&
                people_assignment_is_near(
                    fact->substitution.from_day, fact->substitution.to_day, today);
        } else {
            found = grants_role_on(facts, list, fact, today) &&
                people_rank_of_grant(fact) != RANK_OF_OTHERS;
        }
        if (found && dismissals_allow(facts, fact, today)) {
            return true;
        }
    }
    return false;
}

/* ---- pupils ---- */

/* PupilLeft and GroupLeft name the pupil's last day there. All other moves name the first day. */
static bool has_effect(const struct fact *fact, uint32_t day)
{
    return fact->move.to == 0 ? fact->day < day : fact->day <= day;
}

static bool is_later(const struct fact *fact, const struct fact *than)
{
    return than == NULL || fact->day >= than->day;
}

const struct fact *people_forestalling(
    const struct facts *facts, struct fact_list list, const struct fact *move)
{
    FOR_EACH_FACT_IN (fact, facts, facts_from(list, move), KIND(PUPIL_LEFT)) {
        if (fact->move.for_good && fact->day < move->day) {
            return fact;
        }
    }
    return NULL;
}

const struct fact *people_enrolment(struct facts *facts, uint64_t pupil, uint32_t day)
{
    return people_enrolment_in(facts, facts_with_history(facts, ROW_PUPIL, pupil, 0), day);
}

const struct fact *people_enrolment_in(
    const struct facts *facts, struct fact_list list, uint32_t day)
{
    const struct fact *last = NULL;
    FOR_EACH_FACT_IN (fact, facts, list, ANY_KIND) {
        if (fact_is_class_move(fact) && has_effect(fact, day) &&
            (is_later(fact, last) || fact->move.for_good)) {
            last = fact;
        }
    }
    return last != NULL && last->move.to != 0 ? last : NULL;
}

uint64_t people_entered(const struct fact *fact)
{
    bool is_move = fact->kind == KIND(PUPIL_ENROLLED) || fact->kind == KIND(PUPIL_MOVED) ||
        fact->kind == KIND(GROUP_JOINED);
    return is_move ? fact->move.to : fact->kind == KIND(PERSONS_MERGED) ? fact->merge.owner : 0;
}

/* A pupil who leaves the school leaves all groups, and does not rejoin them automatically. */
static bool has_left_since(
    struct facts *facts, uint64_t pupil, const struct fact *joined, uint32_t day)
{
    const struct fact_list list = facts_with_history(facts, ROW_PUPIL, pupil, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (fact->kind == KIND(PUPIL_LEFT) && facts_in_force(facts, fact) &&
            fact->move.pupil == pupil && has_effect(fact, day) && fact->day >= joined->day) {
            return true;
        }
        if (fact->index == joined->index && fact->event == joined->event &&
            people_is_forestalled(facts, list, fact)) {
            return true;
        }
    }
    return false;
}

/* Whether the pupil left the school before this move, which is from a group's row, took effect. */
static bool is_forestalled_in_group(struct facts *facts, const struct fact *move)
{
    const struct fact_list list = facts_with_history(facts, ROW_PUPIL, move->move.pupil, 0);
    for (const struct fact *fact = list.at; fact < list.at + list.count; fact++) {
        if (fact->index == move->index && fact->event == move->event && fact->kind == move->kind) {
            return people_is_forestalled(facts, list, fact);
        }
    }
    return false;
}

/* From feature level 10 on, a group move that was planned for a day after the pupil left the school
 * is ignored. Otherwise it could remove him from a group that he has joined again. */
const struct fact *people_in_group(
    struct facts *facts, uint64_t group, uint64_t pupil, uint32_t day)
{
    const struct fact *last = NULL;
    FOR_EACH_FACT (fact, facts, ROW_GROUP, group, KIND(GROUP_JOINED), KIND(GROUP_LEFT)) {
        if (fact->move.pupil == pupil && has_effect(fact, day) && is_later(fact, last) &&
            (facts->until_level_9 || !is_forestalled_in_group(facts, fact))) {
            last = fact;
        }
    }
    return last != NULL && last->move.to != 0 && !has_left_since(facts, pupil, last, day) ? last
                                                                                          : NULL;
}

static const struct fact *year_of(struct facts *facts, const struct fact *group)
{
    FOR_EACH_FACT (fact, facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (group != NULL && fact->year.year == group->group.year) {
            return fact;
        }
    }
    return NULL;
}

/* A pupil's class is taken from the year's first day at the earliest: a group may be formed in
 * August, when its pupils are still in last year's classes. */
bool people_group_is_of_class(struct facts *facts, uint64_t group, uint64_t class_id, uint32_t day)
{
    const struct fact_list list = facts_with_history(facts, ROW_GROUP, group, 0);
    const struct fact *formed = facts_newest_in(facts, list, KIND(GROUP_FORMED));
    const struct fact *year = year_of(facts, formed);
    bool is_own = year != NULL && !formed->group.is_across && day <= year->year.last_day;
    FOR_EACH_FACT_IN (fact, facts, list, KIND(GROUP_JOINED)) {
        if (is_own) {
            uint32_t begin = year->year.first_day > fact->day ? year->year.first_day : fact->day;
            const struct fact *enrolled = people_enrolment(facts, fact->move.pupil, begin);
            is_own = enrolled != NULL && enrolled->move.to == class_id;
        }
    }
    return is_own;
}

/* The first day of the first school year that begins after this day; 0: there is none. */
static uint32_t next_year_after(const struct facts *facts, struct fact_list years, uint32_t day)
{
    uint32_t next = 0;
    FOR_EACH_FACT_IN (fact, facts, years, KIND(SCHOOL_YEAR_OPENED)) {
        if (fact->year.first_day > day && (next == 0 || fact->year.first_day < next)) {
            next = fact->year.first_day;
        }
    }
    return next;
}

uint32_t people_plan_end(struct facts *facts, const struct fact *plan)
{
    uint32_t day = plan->plan.from_day != 0 ? plan->plan.from_day : plan->day;
    uint32_t year_end = 0;
    if (plan->plan.to_day != 0 || facts->until_level_8) {
        return plan->plan.to_day;
    }
    const struct fact_list years = facts_with_history(facts, ROW_YEARS, 0, 0);
    FOR_EACH_FACT_IN (fact, facts, years, KIND(SCHOOL_YEAR_OPENED)) {
        if (fact->year.last_day >= day && (year_end == 0 || fact->year.last_day < year_end)) {
            year_end = fact->year.last_day;
        }
    }
    uint32_t next = year_end != 0 ? next_year_after(facts, years, year_end) : 0;
    return next != 0 ? next - 1 : 0;
}

bool people_has_own_plan(
    struct facts *facts, uint64_t pupil, uint64_t subject, uint32_t from_day, uint32_t to_day)
{
    FOR_EACH_FACT (fact, facts, ROW_PUPIL, pupil, KIND(INDIVIDUAL_PLAN_SET)) {
        if (fact->plan.subject == subject && fact->plan.from_day <= to_day &&
            covers(0, people_plan_end(facts, fact), from_day)) {
            return true;
        }
    }
    return false;
}

bool people_keeps_page(struct facts *facts, uint64_t person, uint64_t page, uint32_t today)
{
    const struct fact *opened = facts_newest(facts, ROW_PAGE, page, KIND(PAGE_OPENED));
    if (opened == NULL || opened->page.owner_kind != ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        return false;
    }
    const struct fact *year = days_find_year(facts, opened->page.year);
    if (year == NULL || !people_assignment_is_near(0, year->year.last_day, today)) {
        return false;
    }
    FOR_EACH_FACT (fact, facts, ROW_PUPIL, opened->page.owner, KIND(INDIVIDUAL_PLAN_SET)) {
        const bool is_over = fact->plan.subject == opened->page.subject && fact->plan.to_day != 0 &&
            fact->plan.to_day < today;
        const struct fact *assignment =
            is_over ? people_teaching(facts, person, page, fact->plan.to_day) : NULL;
        if (assignment != NULL && dismissals_allow(facts, assignment, today)) {
            return true;
        }
    }
    return false;
}

const struct fact *people_on_page(
    struct facts *facts, const struct fact *page, uint64_t pupil, uint32_t day)
{
    const struct fact *enrolled = people_enrolment(facts, pupil, day);
    if (enrolled == NULL) {
        return NULL; /* A pupil who has left the school is on no page, whatever his groups were. */
    }
    switch ((int)page->page.owner_kind) {
    case ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL:
        return page->page.owner == pupil ? page : NULL;
    case ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP:
        enrolled = people_in_group(facts, page->page.owner, pupil, day);
        break;
    default:
        enrolled = enrolled->move.to == page->page.owner ? enrolled : NULL;
    }
    return enrolled != NULL && !people_has_own_plan(facts, pupil, page->page.subject, day, day)
        ? enrolled
        : NULL;
}

bool people_teaches_pupil(struct facts *facts, uint64_t person, uint64_t pupil, uint32_t day)
{
    FOR_EACH_FACT (fact, facts, ROW_PERSON, person, KIND(TEACHING_ASSIGNED)) {
        if (people_teaching(facts, person, fact->assignment.of, day) == NULL) {
            continue;
        }
        const struct fact *page =
            facts_newest(facts, ROW_PAGE, fact->assignment.of, KIND(PAGE_OPENED));
        if (page != NULL && people_on_page(facts, page, pupil, day) != NULL) {
            return true;
        }
    }
    return false;
}
