/* The error detail zhurnal.v1.EpochChanged: a client that follows the log has asked for another
 * epoch than the cluster's, as after a restore. Any thread. */
#ifndef RPC_EPOCH_CHANGED_H
#define RPC_EPOCH_CHANGED_H

#include "base/buffer.h"
#include "base/bytes.h"

struct epoch_changed {
    uint64_t epoch;         /* The cluster's epoch. Never 0. */
    uint64_t certain_index; /* The reader's records up to this index are still valid. */
};

/* Appends the whole google.rpc.Status, with FAILED_PRECONDITION. STATUS_OK or STATUS_NO_MEMORY. */
int epoch_changed_encode(
    const struct epoch_changed *changed, const char *sentence, struct buffer *out);

/* Returns false if the details have no EpochChanged. */
bool epoch_changed_decode(struct bytes details, struct epoch_changed *changed);

#endif
