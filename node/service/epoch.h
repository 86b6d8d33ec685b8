/* An index names a record only within an epoch: a restore or a recovery gives the indexes of lost
 * records to new ones. So Replay, WatchChanges and Status send the epoch, and compare the one that
 * a caller sends back.
 *
 * Threads: the loop. */
#ifndef NODE_SERVICE_EPOCH_H
#define NODE_SERVICE_EPOCH_H

#include "node/service/service.h"

/* Returns this node's epoch. It stays the same while the node runs, and is never 0. */
uint64_t epoch_of(const struct service *service);

/* True if the reader names this node's epoch, or none. Otherwise the call has failed: with
 * EpochChanged, or with UNAVAILABLE where another node knows better. */
bool epoch_admit(struct rpc_call *call, uint64_t asked);

#endif
