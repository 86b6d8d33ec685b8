#include "journal/rules/presence.h"

#include "journal/facts/guardians.h"
#include "journal/facts/people.h"
#include "proto/short_names.h"

static uint32_t later_of(uint32_t a, uint32_t b)
{
    return a > b ? a : b;
}

/* The summer between two years belongs to the earlier year, whose pupils wait to be promoted. */
static bool is_past_year(struct facts *facts, uint64_t year, uint32_t today)
{
    uint32_t own_first_day = UINT32_MAX, newest_first_day = 0;
    FOR_EACH_FACT (fact, facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (fact->year.year == year) {
            own_first_day = fact->year.first_day;
        } else if (fact->year.first_day <= today) {
            newest_first_day = later_of(newest_first_day, fact->year.first_day);
        }
    }
    return own_first_day < newest_first_day;
}

static bool is_past_class(struct facts *facts, uint64_t class_id, uint32_t today)
{
    const struct fact_list list = facts_with_history(facts, ROW_CLASS, class_id, 0);
    const struct fact *closed = facts_newest_in(facts, list, KIND(CLASS_CLOSED));
    const struct fact *formed = facts_newest_in(facts, list, KIND(CLASS_FORMED));
    return (closed != NULL && closed->day < today) ||
        (formed != NULL && is_past_year(facts, formed->class_formed.year, today));
}

static bool is_past_page(struct facts *facts, uint64_t page, uint32_t today)
{
    const struct fact *opened = facts_newest(facts, ROW_PAGE, page, KIND(PAGE_OPENED));
    return opened != NULL && is_past_year(facts, opened->page.year, today);
}

/* A pupil's class changes only on the days of his moves. Trying the day of a voided move too does
 * no harm. */
static bool has_class(struct facts *facts, uint64_t pupil, uint32_t today)
{
    const struct fact_list list = facts_with_history(facts, ROW_PUPIL, pupil, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        const struct fact *enrolled = people_enrolment_in(facts, list, later_of(today, fact->day));
        if (enrolled != NULL && !is_past_class(facts, enrolled->move.to, today)) {
            return true;
        }
    }
    return false;
}

static bool keeps_here(
    struct facts *facts, uint64_t person, const struct fact *fact, uint32_t today)
{
    switch (fact->kind) {
    case KIND(ROLE_GRANTED):
    case KIND(ACTING_HEAD_APPOINTED):
        return people_role(facts, person, fact->role.role, later_of(today, fact->role.from_day)) !=
            NULL;
    case KIND(TEACHING_ASSIGNED):
        return !is_past_page(facts, fact->assignment.of, today) &&
            people_teaching(facts, person, fact->assignment.of,
                later_of(today, fact->assignment.from_day)) != NULL;
    case KIND(CLASS_TEACHER_ASSIGNED):
        return !is_past_class(facts, fact->assignment.of, today) &&
            people_class_teacher(facts, person, fact->assignment.of,
                later_of(today, fact->assignment.from_day)) != NULL;
    case KIND(SUBSTITUTION_SET):
        return fact->substitution.substitute == person &&
            (fact->substitution.to_day == 0 || fact->substitution.to_day >= today) &&
            dismissals_allow(facts, fact, later_of(today, fact->substitution.from_day));
    case KIND(GUARDIAN_LINKED):
        return guardians_is_listed(
                   guardians_link_by_fact(facts, fact, person, later_of(today, fact->day))) &&
            has_class(facts, fact->guardian.pupil, today);
    default:
        return false;
    }
}

bool presence_in_school(struct facts *facts, uint64_t person, uint32_t today)
{
    FOR_EACH_FACT (fact, facts, ROW_PERSON, person, ANY_KIND) {
        if (keeps_here(facts, person, fact, today)) {
            return true;
        }
    }
    return has_class(facts, person, today);
}
