#include "rpc/cluster/health/erasure.h"

#include "base/time_units.h"
#include "rpc/cluster/health/health_private.h"

#include <assert.h>

/* A node that was cut off may not know a new member, so the newest membership counts. A read-only
 * restore is the only member of its own cluster, and is ignored. */
static const group_status *newest_membership(const struct health_node *nodes, unsigned count)
{
    const group_status *newest = NULL;
    for (unsigned i = 0; i < count; i++) {
        const group_status *group = group_of(&nodes[i]);
        if (group != NULL && !nodes[i].status->look_only &&
            (newest == NULL || group->membership_index > newest->membership_index ||
                (group->membership_index == newest->membership_index &&
                    group->n_members > newest->n_members))) {
            newest = group;
        }
    }
    return newest;
}

static void note_if(bool is_so, struct erasure_member *member, Zhurnal__V1__ActObstacle obstacle)
{
    if (is_so) {
        assert(member->obstacle_count < ERASURE_OBSTACLES_MAX);
        member->obstacles[member->obstacle_count++] = obstacle;
    }
}

static void find_obstacles(struct erasure_member *member, uint64_t record_index)
{
    const Zhurnal__V1__ErasureStatus *erasure =
        member->status != NULL ? member->status->erasure : NULL;
    if (erasure == NULL) {
        note_if(true, member,
            member->status == NULL ? ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_SILENT
                                   : ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_OLD_VERSION);
        return;
    }
    note_if(erasure->log_index < record_index, member, ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_LOG);
    note_if(erasure->own_backups_index < record_index, member,
        ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_OWN_BACKUPS);
    note_if(erasure->other_copies_index < record_index, member,
        ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_OTHER_COPIES);
    note_if(
        erasure->files_index < record_index, member, ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_FILES);
}

static void check_copies(struct cluster_erasure *progress, uint64_t record_index)
{
    progress->is_complete &= !progress->copies.has_more;
    for (unsigned i = 0; i < progress->copies.count; i++) {
        const struct health_copy *copy = &progress->copies.at[i];
        if (copy->clean_index >= record_index) {
            continue;
        }
        progress->is_complete = false;
        progress->copy_obstacles[i] =
            copy->report == NULL || copy->silent_ms > COPY_OLD_HOURS * (int64_t)MS_IN_HOUR
            ? ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_SILENT
            : copy->report->failure[0] != '\0' || copy->report->left[0] != '\0'
            ? ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_OTHER_COPIES
            : ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_OWN_BACKUPS;
    }
}

void erasure_assess(struct cluster_erasure *progress, struct health_node *nodes, unsigned count,
    uint64_t record_index)
{
    assert(record_index > 0);

    health_find_old(nodes, count);
    const group_status *group = newest_membership(nodes, count);
    *progress = (struct cluster_erasure){.is_complete = group != NULL && group->n_members > 0 &&
            group->n_members <= ERASURE_MEMBERS_MAX};
    for (size_t i = 0; group != NULL && i < group->n_members && i < ERASURE_MEMBERS_MAX; i++) {
        struct erasure_member *member = &progress->members[progress->count++];
        const struct health_node *node = health_find(nodes, count, group->members[i]->node);
        member->node = group->members[i]->node;
        member->address = group->members[i]->address;
        member->status = node != NULL ? node->status : NULL;
        find_obstacles(member, record_index);
        progress->is_complete &= member->obstacle_count == 0;
    }
    health_find_copies(&progress->copies, nodes, count);
    check_copies(progress, record_index);
}

/* Warns of an erasure that a node has left unfinished for too long. The time counts from the
 * erasure record, so a node that returns with old data is reported as soon as it has caught up. */
void health_check_erasure(
    struct health *health, struct detail name, const node_status *status, int64_t now_ms)
{
    const Zhurnal__V1__ErasureStatus *erasure = status->erasure;
    if (erasure != NULL && !status->look_only && erasure->open_index > erasure->clean_index &&
        now_ms - erasure->open_ms >= ERASURE_WARN_DAYS * (int64_t)MS_IN_DAY) {
        warning(health, FINDING_ERASURE_LATE, name, detail_date(erasure->open_ms),
            detail_number(ERASURE_DUE_DAYS));
    }
}
