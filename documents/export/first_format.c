/* Enrolments and roles, as release 0.3.0 computed them for an archive's tables. They are wrong for
 * some merged pupils and some roles. Never fix that: genuine archives would no longer verify. */
#include "documents/export/export_job.h"

struct held_spans first_format_enrolments(struct lists *l, uint64_t pupil)
{
    struct held_spans enrolments = {0};
    HOLDINGS_EACH (at, l, PUPIL_ENROLLED, pupil, 0) {
        if (held_is_in_force(at->thing)) {
            holdings_add_move(l, &enrolments, held_event(at->thing));
        }
    }
    return enrolments;
}

/* Returns the last day of a role, or 0 if the role has no end. */
static uint32_t until_dismissal(const struct lists *l, uint64_t person, const held_fact *grant)
{
    const Zhurnal__V1__RoleGranted *granted = held_event(grant)->role_granted;
    uint32_t to_day = granted->to_day;
    /* The first version of the current dismissal. Corrections keep its place in the order. */
    const held_fact *first = NULL;
    HOLDINGS_EACH (at, l, STAFF_DISMISSED, person, 0) {
        const Zhurnal__V1__StaffDismissed *e = held_event(at->thing)->staff_dismissed;
        first = first == NULL || held_event(at->thing)->replaces == NULL ? at->thing : first;
        if (held_is_in_force(at->thing) && (to_day == 0 || e->last_day < to_day) &&
            (e->back_day == 0 || granted->from_day < e->back_day || held_is_after(first, grant))) {
            to_day = e->last_day;
        }
    }
    return to_day;
}

bool first_format_has_role(const struct lists *l, uint64_t person, Zhurnal__V1__Role role)
{
    bool has = false;
    HOLDINGS_EACH (at, l, ROLE_GRANTED, person, (uint64_t)role) {
        const Zhurnal__V1__Event *e = held_event(at->thing);
        if (!held_is_in_force(at->thing)) {
            continue;
        }
        if (e->kind_case == KIND(ROLE_REVOKED)) {
            has = has && e->role_revoked->last_day >= l->today;
        } else {
            const uint32_t end = role == ROLE(HEAD) ? e->role_granted->to_day
                                                    : until_dismissal(l, person, at->thing);
            has = has || end == 0 || end >= l->today;
        }
    }
    return has;
}
