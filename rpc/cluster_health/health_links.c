/* Advice on the keys `links` and `prefer`, mostly from the round trips between the members. */
#include "base/node_name.h"
#include "base/time_units.h"
#include "rpc/cluster_health/health_private.h"

#include <inttypes.h>
#include <stdio.h>

enum {
    /* Within a town a round trip is shorter. A radio link or a mobile modem takes longer. */
    SLOW_TRIP_MS = 30,
};

struct trip {
    uint64_t from, to, us;
};

/* NULL: the node does not answer. */
static const node_status *status_of(const struct health_view *view, unsigned i)
{
    return group_of(&view->nodes[i]) != NULL ? view->nodes[i].status : NULL;
}

static bool is_any_slow(const struct health_view *view, bool slow)
{
    for (unsigned i = 0; i < view->count; i++) {
        if (status_of(view, i) != NULL && status_of(view, i)->slow_links == slow) {
            return true;
        }
    }
    return false;
}

static struct trip longest_trip(const struct health_view *view)
{
    struct trip longest = {0};
    for (unsigned i = 0; i < view->count; i++) {
        const group_status *group = group_of(&view->nodes[i]);
        for (size_t m = 0; group != NULL && m < group->n_members; m++) {
            const Zhurnal__V1__MemberStatus *member = group->members[m];
            if (member->round_trip_us > longest.us) {
                longest = (struct trip){.from = view->nodes[i].status->node,
                    .to = member->node,
                    .us = member->round_trip_us};
            }
        }
    }
    return longest;
}

void health_notice_slow_links(struct health_notice *notice, const struct health_view *view)
{
    char from[NODE_NAME_SIZE];
    char to[NODE_NAME_SIZE];
    const struct trip longest = longest_trip(view);
    if (longest.us / US_IN_MS >= SLOW_TRIP_MS && !is_any_slow(view, true)) {
        (void)snprintf(notice->text, sizeof notice->text,
            "a round trip from %s to %s takes %" PRIu64
            " ms. On such links a short stall causes a needless election. Run zhurnalctl set links "
            "slow, and restart the nodes one after another",
            node_name(longest.from, from), node_name(longest.to, to), longest.us / US_IN_MS);
    }
}

void health_notice_mixed_links(struct health_notice *notice, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count && is_any_slow(view, true); i++) {
        char name[NODE_NAME_SIZE];
        if (status_of(view, i) != NULL && !status_of(view, i)->slow_links) {
            health_notice_list(notice,
                "only some nodes have links = slow, so the others may still begin needless "
                "elections. Give all the same setting. It is missing on",
                "%s", node_name(status_of(view, i)->node, name));
        }
    }
}

/* How long a write waits for a majority if this node leads: the round trip to the farthest voter of
 * its nearest majority. 0: it cannot lead, is alone, or has not measured all voters. */
static uint64_t commit_us(const node_status *status)
{
    const group_status *group = status->groups[0];
    uint64_t least = UINT64_MAX;
    unsigned voters = 0;
    for (size_t m = 0; m < group->n_members; m++) {
        const Zhurnal__V1__MemberStatus *member = group->members[m];
        if (member->node == status->node ? !member->voter
                                         : member->voter && member->round_trip_us == 0) {
            return 0;
        }
        voters += member->voter ? 1 : 0;
    }
    for (size_t m = 0; m < group->n_members; m++) {
        const uint64_t us = group->members[m]->round_trip_us;
        unsigned within = 0;
        for (size_t other = 0; other < group->n_members; other++) {
            within += group->members[other]->voter && group->members[other]->round_trip_us <= us;
        }
        least = within > voters / 2 && us < least ? us : least;
    }
    return least != UINT64_MAX ? least : 0;
}

/* It does not depend on who leads now, because each election may choose another node. */
void health_notice_far_voter(struct health_notice *notice, const struct health_view *view)
{
    char near_name[NODE_NAME_SIZE];
    char far_name[NODE_NAME_SIZE];
    const node_status *near = NULL;
    const node_status *far = NULL;
    for (unsigned i = 0; i < view->count; i++) {
        const node_status *status = status_of(view, i);
        if (status != NULL && status->prefer != 0) {
            return;
        }
        if (status != NULL && commit_us(status) > 0) {
            near = near == NULL || commit_us(status) < commit_us(near) ? status : near;
            far = far == NULL || commit_us(status) > commit_us(far) ? status : far;
        }
    }
    const uint64_t near_ms = near != NULL ? commit_us(near) / US_IN_MS : 0;
    const uint64_t far_ms = far != NULL ? commit_us(far) / US_IN_MS : 0;
    if (far_ms >= 2 * near_ms + SLOW_TRIP_MS) {
        (void)snprintf(notice->text, sizeof notice->text,
            "a write waits %" PRIu64 " ms for a majority while %s leads, but %" PRIu64
            " ms while %s leads. Run zhurnalctl set prefer %" PRIx64,
            far_ms, node_name(far->node, far_name), near_ms, node_name(near->node, near_name),
            near->node);
    }
}

/* A node that is behind may not know a new member, so the word of any node counts. */
static bool is_any_member(const struct health_view *view, uint64_t node)
{
    for (unsigned i = 0; i < view->count; i++) {
        const group_status *group = group_of(&view->nodes[i]);
        for (size_t m = 0; group != NULL && m < group->n_members; m++) {
            if (group->members[m]->node == node) {
                return true;
            }
        }
    }
    return false;
}

void health_notice_unknown_prefer(struct health_notice *notice, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        char name[NODE_NAME_SIZE];
        const node_status *status = status_of(view, i);
        if (status != NULL && status->prefer != 0 && !is_any_member(view, status->prefer)) {
            (void)snprintf(notice->text, sizeof notice->text,
                "%s prefers %" PRIx64
                ", which is not a member, so any voter may become the leader. Run zhurnalctl set "
                "prefer with an id of zhurnalctl member list",
                node_name(status->node, name), status->prefer);
            return;
        }
    }
}

void health_notice_mixed_prefer(struct health_notice *notice, const struct health_view *view)
{
    const node_status *first = NULL;
    bool mixed = false;
    for (unsigned i = 0; i < view->count; i++) {
        const node_status *status = status_of(view, i);
        first = first != NULL ? first : status;
        mixed = mixed || (status != NULL && status->prefer != first->prefer);
    }
    for (unsigned i = 0; i < view->count && mixed; i++) {
        char name[NODE_NAME_SIZE];
        char preferred[NODE_NAME_SIZE];
        const node_status *status = status_of(view, i);
        if (status != NULL) {
            health_notice_list(notice,
                "the nodes do not agree on the setting prefer, so the preferred node may not "
                "become the leader. Give all the same setting:",
                "%s has %s", node_name(status->node, name),
                status->prefer != 0 ? node_name(status->prefer, preferred) : "none");
        }
    }
}
