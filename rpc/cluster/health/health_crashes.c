/* The crashes that the nodes remember, and the work that they refuse because of them. */
#include "rpc/cluster/health/health_private.h"

static struct detail name_work(const Zhurnal__V1__Crash *crash)
{
    const struct detail work =
        crash->work[0] != '\0' ? detail_sent(crash->work) : detail_phrase(PHRASE_UNKNOWN_WORK);
    return crash->school != 0
        ? detail_phrase(PHRASE_WORK_FOR_SCHOOL, work, detail_number(crash->school))
        : work;
}

/* Reports a node's crashes. A stop before an entry that crashed it is reported elsewhere. */
static void check_node(struct health *health, struct detail host, const node_status *status)
{
    struct detail works = {.more = 0};
    uint64_t count = 0;
    int64_t last_ms = 0;
    for (size_t i = 0; i < status->n_crashes; i++) {
        const Zhurnal__V1__Crash *crash = status->crashes[i];
        if (crash->refused && crash->index == 0) {
            problem(health, FINDING_REFUSES_WORK, host, name_work(crash));
        } else {
            detail_add(&works, name_work(crash));
            count += crash->count;
            last_ms = crash->last_ms > last_ms ? crash->last_ms : last_ms;
        }
    }
    if (count > 0) {
        warning(health, FINDING_CRASHED, host, detail_number(count), detail_time(last_ms), works);
    }
}

void health_check_crashes(struct health *health, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        const node_status *status = view->nodes[i].status;
        if (status != NULL && !view->nodes[i].is_old && status->n_crashes > 0) {
            check_node(health, health_host(view, status->node), status);
        }
    }
}
