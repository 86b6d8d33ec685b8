/* What the nodes have read in the journal about each school. */
#include "rpc/cluster/health/health_private.h"

/* Returns the newest list of schools, or NULL. A node that is behind has an outdated one. */
static const Zhurnal__V1__SchoolsStatus *newest(const struct health_view *view)
{
    const Zhurnal__V1__SchoolsStatus *best = NULL;
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__SchoolsStatus *all =
            group_of(&view->nodes[i]) != NULL ? view->nodes[i].status->schools : NULL;
        if (all != NULL && (best == NULL || all->index > best->index)) {
            best = all;
        }
    }
    return best;
}

static const Zhurnal__V1__SchoolStatus *find(const struct health_view *view, uint64_t school)
{
    const Zhurnal__V1__SchoolsStatus *all = newest(view);
    for (size_t i = 0; all != NULL && i < all->n_schools; i++) {
        if (all->schools[i]->school == school) {
            return all->schools[i];
        }
    }
    return NULL;
}

bool health_lacks_school(const struct health_view *view, uint64_t school)
{
    return newest(view) != NULL && find(view, school) == NULL;
}

bool health_has_protection(const struct health_view *view, uint64_t school)
{
    const Zhurnal__V1__SchoolStatus *found = find(view, school);
    return found != NULL && found->has_protection;
}

/* Reports overdue notifications. Alerts ignore what follows a line's first colon, so the schools
 * stand there, and one more school causes no new alert. */
void health_check_overdue(struct health *health, const struct health_view *view)
{
    const Zhurnal__V1__SchoolsStatus *all = newest(view);
    struct detail overdue = {0};
    int64_t first_ms = INT64_MAX;
    for (size_t i = 0; all != NULL && i < all->n_schools; i++) {
        const int64_t due_ms = all->schools[i]->overdue_ms;
        if (due_ms != 0) {
            detail_add(&overdue, detail_number(all->schools[i]->school));
            first_ms = due_ms < first_ms ? due_ms : first_ms;
        }
    }
    if (first_ms != INT64_MAX) {
        warning(health, FINDING_OVERDUE, overdue, detail_time(first_ms));
    }
}
