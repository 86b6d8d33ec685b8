#include "node/service/epoch.h"

#include "journal/facts/epochs.h"
#include "rpc/epoch_changed.h"

#include <inttypes.h>

uint64_t epoch_of(const struct service *service)
{
    return service->store->state.identity.epoch;
}

/* Finds up to which index a reader of epoch `asked` may keep its data. With 0 it discards all. So a
 * node that will know more soon, or has the old data itself, sends the reader to another node. */
static int find_certain(
    const struct service *service, uint64_t asked, uint64_t *certain, struct error *err)
{
    struct journal *journal = group_journal(service->group);
    struct txn txn;
    if (service->peers != NULL && peers_newer_epoch(service->peers) != 0) {
        return error_set(err, STATUS_UNAVAILABLE,
            "the cluster was restored or recovered, and this node has its old data: use another "
            "node");
    }
    txn_begin_read(&txn, &journal->views.env);
    bool has_begun = journal_progress(&txn, journal).epoch == epoch_of(service);
    *certain = epochs_certain(&txn, journal->state, asked);
    int status = txn.status;
    txn_abort(&txn);
    if (status != STATUS_OK) {
        return error_set(err, status, "this node cannot read the data: %s. Use another node",
            status_text(status));
    }
    return has_begun ? STATUS_OK
                     : error_set(err, STATUS_UNAVAILABLE,
                           "this node has not yet applied the first record of its epoch: use "
                           "another node, or try again soon");
}

static void refuse(struct rpc_call *call, uint64_t asked, const struct epoch_changed *changed)
{
    struct error err;
    struct buffer details;
    error_set(&err, STATUS_PRECONDITION,
        "the cluster was restored or recovered, and is in epoch %" PRIu64 ", not %" PRIu64
        ". What you have read is right up to index %" PRIu64
        ": forget the rest, and read on from there in the new epoch",
        changed->epoch, asked, changed->certain_index);
    buffer_init(&details);
    if (epoch_changed_encode(changed, err.text, &details) == STATUS_OK) {
        rpc_call_finish(call, GRPC_FAILED_PRECONDITION, err.text, buffer_bytes(&details));
    } else {
        error_no_memory(&err);
        rpc_call_fail(call, &err);
    }
    buffer_deinit(&details);
}

bool epoch_admit(struct rpc_call *call, uint64_t asked)
{
    const struct service *service = rpc_call_context(call);
    struct epoch_changed changed = {.epoch = epoch_of(service)};
    struct error err;
    if (asked == 0 || asked == changed.epoch) {
        return true;
    }
    if (find_certain(service, asked, &changed.certain_index, &err) == STATUS_OK) {
        refuse(call, asked, &changed);
    } else {
        rpc_call_fail(call, &err);
    }
    return false;
}
