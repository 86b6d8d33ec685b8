#include "node/upkeep/crash_check.h"

#include "base/links.h"
#include "node/common/logline.h"
#include "storage/crash_note.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <inttypes.h>

enum { PAUSE_MS = 500 };

static void on_answer(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    struct crash_check *check = rpc_stream_user(stream);
    const Zhurnal__V1__StatusResponse *status = (const void *)message;
    (void)encoded;
    if (status->n_groups == 0 || status->epoch != check->service->store->state.identity.epoch ||
        !crash_note_awaits_others()) {
        return;
    }
    if (status->groups[0]->crashed_index == check->index) {
        log_warn("member %" PRIx64 " has crashed at the same entry, so this node keeps its views: "
                 "index=%" PRIu64,
            status->node, check->index);
        crash_note_decide(CRASH_REFUSED);
    } else if (status->groups[0]->applied_index >= check->index) {
        check->is_applied_elsewhere = true;
    }
}

static void on_end(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct crash_check *check = rpc_stream_user(stream);
    (void)result; /* The next round asks again. */
    check->open_calls--;
}

static void ask(struct crash_check *check, uint64_t node)
{
    const struct service *service = check->service;
    const Zhurnal__V1__StatusRequest request = ZHURNAL__V1__STATUS_REQUEST__INIT;
    const struct rpc_stream_options options = {
        .timeout_ms = links_timers(service->config->slow_links)->call_ms,
        .on_message = on_answer,
        .on_status = on_end,
        .user = check};
    struct rpc_channel *channel =
        service->peers != NULL ? peers_channel(service->peers, node) : NULL;
    if (channel != NULL && rpc_unary_start(channel, &options, &request.base) != NULL) {
        check->open_calls++;
    }
}

/* Asks for a rebuild only after all calls have ended: the last one may report the same crash. */
bool crash_check_turn(struct crash_check *check, const struct service *service, uint64_t now_ms)
{
    if (check->open_calls > 0 || now_ms < check->next_ms) {
        return false;
    }
    check->service = service;
    check->next_ms = now_ms + PAUSE_MS;
    /* The only voter writes without the others, so it must not wait for them. */
    const bool is_alone = !group_has_other_voter(service->group);
    crash_note_set_alone(is_alone);
    if (!crash_note_awaits_others() || group_status(service->group).parked != APPLY_CRASHED) {
        return false;
    }
    if (is_alone || check->is_applied_elsewhere) {
        return true;
    }
    struct driver_member members[DRIVER_MEMBERS_MAX];
    const unsigned count = driver_members(group_driver(service->group), members);
    check->index = crash_note_index();
    for (unsigned i = 0; i < count; i++) {
        if (members[i].node != service->store->state.identity.node) {
            ask(check, members[i].node);
        }
    }
    return false;
}
