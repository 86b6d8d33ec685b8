/* Shared by health.c, which judges the cluster, health_node.c, which judges each node, and
 * health_notice.c. */
#ifndef CLI_CLUSTER_HEALTH_PRIVATE_H
#define CLI_CLUSTER_HEALTH_PRIVATE_H

#include "cli/cluster/health.h"

typedef Zhurnal__V1__StatusResponse node_status;
typedef Zhurnal__V1__GroupStatus group_status;

/* NULL: the node does not answer, or belongs to the cluster as it was before a recovery. */
static inline const group_status *group_of(const struct health_node *node)
{
    bool counts = node->status != NULL && !node->is_old && node->status->n_groups > 0;
    return counts ? node->status->groups[0] : NULL;
}

/* The node may have lost the last entries that it confirmed. group->doubt says why. */
static inline bool is_in_doubt(const group_status *group)
{
    return group->doubt != NULL && group->doubt[0] != '\0';
}

/* Whether all members that a node names have answered. */
bool health_all_members_answer(const struct health_node *nodes, unsigned count);

/* Adds a line, unless it is there. */
void health_add(struct health *health, enum health_level level, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#define warning(health, ...)  health_add(health, HEALTH_WARNING, __VA_ARGS__)
#define problem(health, ...)  health_add(health, HEALTH_PROBLEM, __VA_ARGS__)
#define critical(health, ...) health_add(health, HEALTH_CRITICAL, __VA_ARGS__)

/* is_stranger: no member has the address of this endpoint. */
void health_judge_silent(struct health *health, const struct health_node *node, bool is_stranger);
void health_judge_machine(
    struct health *health, const char *name, const node_status *status, int64_t now_ms);
void health_judge_progress(
    struct health *health, const char *name, const group_status *group, uint64_t committed);
/* The leader says how the clocks of all members stand. */
void health_judge_clocks(struct health *health, const group_status *group, int64_t now_ms);

#endif
