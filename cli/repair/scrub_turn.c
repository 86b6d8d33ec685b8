#include "cli/repair/scrub_turn.h"

#include "base/numbers.h"
#include "rpc/cluster/health/machine_name.h"

/* A member decides to restart in the first 1/3 of its time slot (turn), and clocks may differ by
 * 1/6 of a slot. That leaves half a slot for its node to stop before the next member polls it. */
enum { DECISION_PARTS = 3, CLOCK_PARTS = 6 };

static const Zhurnal__V1__GroupStatus *own_group(const struct scrub_view *view)
{
    return view->nodes[0].status->groups[0];
}

uint64_t scrub_turn_erasure_record(const struct scrub_view *view)
{
    uint64_t erasure_record = 0;
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__StatusResponse *status = view->nodes[i].status;
        if (status != NULL && status->erasure != NULL && !view->nodes[i].is_old) {
            /* Use the scrubbed index too: a just started node has not found erasure records yet. */
            erasure_record = max_u64(erasure_record, status->erasure->act_index);
            erasure_record = max_u64(erasure_record, status->erasure->log_index);
        }
    }
    return erasure_record;
}

/* ---- turns ---- */

static int64_t round_of(const struct scrub_view *view, int64_t turn_ms)
{
    const size_t members = own_group(view)->n_members;
    return turn_ms * (int64_t)(members > 0 ? members : 1);
}

/* Returns when the latest turn of this machine's node began, at or before at_ms. */
static int64_t last_turn(const struct scrub_view *view, int64_t turn_ms, int64_t at_ms)
{
    const Zhurnal__V1__GroupStatus *group = own_group(view);
    int64_t offset_ms = 0;
    for (size_t i = 0; i < group->n_members; i++) {
        offset_ms += group->members[i]->node < view->nodes[0].status->node ? turn_ms : 0;
    }
    return at_ms - (at_ms - offset_ms) % round_of(view, turn_ms);
}

int64_t scrub_turn_next(const struct scrub_view *view, int64_t turn_ms, int64_t now_ms)
{
    return last_turn(view, turn_ms, now_ms) + round_of(view, turn_ms);
}

/* ---- which members are healthy ---- */

static const Zhurnal__V1__StatusResponse *answer_of(const struct scrub_view *view, uint64_t node)
{
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__StatusResponse *status = view->nodes[i].status;
        if (status != NULL && status->node == node && status->n_groups > 0 &&
            !view->nodes[i].is_old) {
            return status;
        }
    }
    return NULL;
}

/* Returns NULL if the member is healthy. Only faults that keep it from handling writes count. A
 * backup that fails, or a certificate that expires next month, must not delay an erasure. */
static const char *trouble_of(
    const struct scrub_view *view, const Zhurnal__V1__StatusResponse *status, int64_t turn_ms)
{
    if (status == NULL) {
        return "does not answer";
    }
    const Zhurnal__V1__GroupStatus *group = status->groups[0];
    if (group->role == ZHURNAL__V1__NODE_ROLE__NODE_ROLE_UNAVAILABLE) {
        return "is stopping or starting";
    }
    if (status->disk_full || group->parked[0] != '\0') {
        return "accepts no writes";
    }
    if (group->refill[0] != '\0' || group->doubt[0] != '\0' || group->damaged_index != 0) {
        return "lacks a part of its log";
    }
    if (group->rebuilding || group->pulling_to_index != 0 ||
        group->applied_index < scrub_turn_erasure_record(view)) {
        return "is catching up";
    }
    if (group->membership_index != own_group(view)->membership_index) {
        return "has a different list of members"; /* It would compute other restart times. */
    }
    if (view->count > 1 &&
        (status->machine_clock_ms < view->began_ms - turn_ms / CLOCK_PARTS ||
            status->machine_clock_ms > view->ended_ms + turn_ms / CLOCK_PARTS)) {
        return "has a clock that differs from this machine's";
    }
    return NULL;
}

int scrub_turn_check(const struct scrub_view *view, int64_t turn_ms, struct error *err)
{
    const Zhurnal__V1__GroupStatus *group = own_group(view);
    char name[MACHINE_NAME_SIZE];
    for (size_t i = 0; i < group->n_members; i++) {
        const uint64_t node = group->members[i]->node;
        const char *trouble = trouble_of(view, answer_of(view, node), turn_ms);
        if (trouble != NULL) {
            return error_set(
                err, STATUS_UNAVAILABLE, "%s %s", machine_name_of_node(group, node, name), trouble);
        }
    }
    if (view->health->leader == 0 || group->n_members == 0) {
        return error_set(err, STATUS_UNAVAILABLE, "the members do not agree on a leader");
    }
    if (view->health->behind > 0) {
        return error_set(err, STATUS_UNAVAILABLE, "a member lacks the newest entries");
    }
    const int64_t turn_began_ms = last_turn(view, turn_ms, view->began_ms);
    return group->n_members == 1 || view->ended_ms < turn_began_ms + turn_ms / DECISION_PARTS
        ? STATUS_OK
        : error_set(err, STATUS_BUSY, "it is not the turn of this node");
}
