/* Finds the current nodes, for commands that must reach every node. An old copy of the district's
 * directory names nodes that were replaced since, and lacks their successors. Threads: one. */
#ifndef CLI_CLIENT_PRESENT_NODES_H
#define CLI_CLIENT_PRESENT_NODES_H

#include "cli/common/command.h"

/* If the endpoints come from the district's directory and lead to a leader, this adds the cluster's
 * members, and drops the other endpoints that do not answer.
 *
 * With fetches_signed_settings the directory also gets the leader's signed settings. After a
 * restore, only they can name a machine that is newer than the backup. */
void present_nodes_find(struct context *context, bool fetches_signed_settings);

#endif
