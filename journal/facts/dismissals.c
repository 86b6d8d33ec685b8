/* Which assignments a dismissal ends: see people.h. */
#include "journal/facts/people.h"
#include "proto/short_names.h"
#include <zhurnal/v1/entry.pb-c.h>

struct assignment {
    uint64_t person;
    uint32_t from_day;
    bool is_of_founder;
};

static struct assignment assignment_of(const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(TEACHING_ASSIGNED):
    case KIND(CLASS_TEACHER_ASSIGNED):
        return (struct assignment){fact->assignment.person, fact->assignment.from_day, false};
    case KIND(SUBSTITUTION_SET):
        return (struct assignment){
            fact->substitution.substitute, fact->substitution.from_day, false};
    case KIND(ROLE_GRANTED):
    case KIND(ACTING_HEAD_APPOINTED):
        return (struct assignment){fact->role.person, fact->role.from_day,
            fact->role.role == ZHURNAL__V1__ROLE__ROLE_HEAD && fact->author == 0};
    default:
        return (struct assignment){0};
    }
}

uint64_t dismissals_holder(const struct fact *fact)
{
    return assignment_of(fact).person;
}

/* Dismissals are read from the school's row, because every entry of a teacher checks them: the
 * validator has that row in memory, while the teacher's own row is long. */
const struct fact *dismissals_next(struct facts *facts, uint64_t person, const struct fact *after)
{
    if (facts->until_level_10) {
        return NULL;
    }
    const struct fact_list list = facts_with_history(facts, ROW_SCHOOL, 0, 0);
    bool is_behind = after == NULL;
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (!is_behind) {
            is_behind = fact->index == after->index && fact->event == after->event;
        } else if (fact->kind == KIND(STAFF_DISMISSED) && fact->dismissal.person == person &&
            facts_in_force(facts, fact)) {
            return fact;
        }
    }
    return NULL;
}

static bool is_back(const struct fact *dismissal, uint32_t day)
{
    return dismissal->dismissal.back_day != 0 && dismissal->dismissal.back_day <= day;
}

bool dismissals_is_gone(struct facts *facts, uint64_t person, uint32_t day)
{
    for (const struct fact *at = dismissals_next(facts, person, NULL); at != NULL;
         at = dismissals_next(facts, person, at)) {
        if (at->dismissal.last_day < day && !is_back(at, day)) {
            return true;
        }
    }
    return false;
}

/* A correction keeps the position of what it corrects, so this compares positions, not indexes. */
static bool is_stored_before(
    struct facts *facts, const struct fact *assignment, const struct fact *dismissal)
{
    const struct fact_list list =
        facts_with_history(facts, ROW_PERSON, dismissal->dismissal.person, 0);
    const struct fact *first = facts_find_in(list, assignment->index, assignment->event);
    const struct fact *second = facts_find_in(list, dismissal->index, dismissal->event);
    return first == NULL || second == NULL || first < second;
}

uint32_t dismissals_cut(struct facts *facts, const struct fact *assignment, uint32_t to_day)
{
    const struct assignment of = assignment_of(assignment);
    for (const struct fact *at = dismissals_next(facts, of.person, NULL);
         at != NULL && !of.is_of_founder; at = dismissals_next(facts, of.person, at)) {
        if ((to_day == 0 || at->dismissal.last_day < to_day) &&
            (!is_back(at, of.from_day) || is_stored_before(facts, assignment, at))) {
            to_day = at->dismissal.last_day;
        }
    }
    return to_day;
}

bool dismissals_allow(struct facts *facts, const struct fact *assignment, uint32_t day)
{
    const struct assignment of = assignment_of(assignment);
    if (of.is_of_founder || dismissals_next(facts, of.person, NULL) == NULL) {
        return true;
    }
    const uint32_t end = dismissals_cut(facts, assignment, 0);
    return (end == 0 || (day <= end && of.from_day <= end)) &&
        !dismissals_is_gone(facts, of.person, day);
}
