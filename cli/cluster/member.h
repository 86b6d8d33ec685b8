/* The parts of zhurnalctl member. */
#ifndef CLI_CLUSTER_MEMBER_H
#define CLI_CLUSTER_MEMBER_H

#include "cli/client/leader.h"

/* Shows every member. Returns the exit code. */
int member_list(struct leader_search *cluster);

/* Shows how the new node copies the log, until it votes and the node that it replaces is removed
 * (0: it replaces none). Returns the exit code. */
int member_follow(struct leader_search *cluster, uint64_t node, uint64_t replaced);

/* Prints "Members: a1 a2 a4". */
void member_print_all(const struct leader_search *cluster);

#endif
