/* The first start of a node that joins a running cluster.
 *
 * The machine has a certificate and an empty data directory. The node asks a member until an
 * operator has added it (zhurnalctl member add). Then it copies index 1 of the log and learns the
 * epoch, and makes its data directory from them. From there on it is a node like any other: it
 * starts, fetches the rest of the log, and gets a vote when it has caught up.
 *
 * Threads: one, before the loop runs. */
#ifndef NODE_MEMBERS_JOIN_H
#define NODE_MEMBERS_JOIN_H

#include "node/common/config.h"
#include "node/common/store.h"

enum { JOIN_PAUSE_MS = 1000, JOIN_SAY_AGAIN_MS = 10 * 60 * 1000 };

/* True if this start must join: the configuration names members, and there is no data yet. */
bool join_is_due(const struct node_config *config);

/* Locks the directory and fills it. Returns only when the node was added, or when waiting does not
 * help; err then says what to do. */
int join_take(struct store *store, const struct node_config *config, struct error *err);

#endif
