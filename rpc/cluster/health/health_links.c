/* Advice on the keys `links` and `prefer`, mostly from the round trips between the members. */
#include "base/time_units.h"
#include "rpc/cluster/health/health_private.h"

#include <inttypes.h>
#include <stdio.h>

enum {
    /* A round trip this long is slow: longer than in a town, as by radio or a mobile modem. */
    SLOW_TRIP_MS = 30,
};

struct trip {
    uint64_t from, to, us;
};

static const node_status *status_of(const struct health_view *view, unsigned i)
{
    return group_of(&view->nodes[i]) != NULL ? view->nodes[i].status : NULL;
}

/* Formats a node's id in the form that `set prefer` takes. */
static struct detail id_of(uint64_t node)
{
    char id[sizeof "0123456789abcdef"];
    (void)snprintf(id, sizeof id, "%" PRIx64, node);
    return detail_plain(id);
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

void health_hint_slow_links(struct health_hint *hint, const struct health_view *view)
{
    const struct trip longest = longest_trip(view);
    if (longest.us / US_IN_MS >= SLOW_TRIP_MS && !is_any_slow(view, true)) {
        hint_add(hint, FINDING_SLOW_LINKS, health_host(view, longest.from),
            health_host(view, longest.to), detail_number(longest.us / US_IN_MS));
    }
}

void health_hint_mixed_links(struct health_hint *hint, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count && is_any_slow(view, true); i++) {
        if (status_of(view, i) != NULL && !status_of(view, i)->slow_links) {
            hint_add(hint, FINDING_MIXED_LINKS, health_host(view, status_of(view, i)->node));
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

/* Finds a voter under which writes would be much slower. Any voter may be elected leader. */
void health_hint_far_voter(struct health_hint *hint, const struct health_view *view)
{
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
        hint_add(hint, FINDING_FAR_VOTER, detail_number(far_ms), health_host(view, far->node),
            detail_number(near_ms), health_host(view, near->node), id_of(near->node));
    }
}

/* A node that is behind may not know a new member, so it is enough if any node lists it. */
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

void health_hint_unknown_prefer(struct health_hint *hint, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        const node_status *status = status_of(view, i);
        if (status != NULL && status->prefer != 0 && !is_any_member(view, status->prefer)) {
            hint_add(hint, FINDING_UNKNOWN_PREFER, health_host(view, status->node),
                id_of(status->prefer));
            return;
        }
    }
}

void health_hint_mixed_prefer(struct health_hint *hint, const struct health_view *view)
{
    const node_status *first = NULL;
    bool mixed = false;
    for (unsigned i = 0; i < view->count; i++) {
        const node_status *status = status_of(view, i);
        first = first != NULL ? first : status;
        mixed = mixed || (status != NULL && status->prefer != first->prefer);
    }
    for (unsigned i = 0; i < view->count && mixed; i++) {
        const node_status *status = status_of(view, i);
        if (status != NULL) {
            hint_add(hint, FINDING_MIXED_PREFER,
                detail_phrase(PHRASE_HAS, health_host(view, status->node),
                    status->prefer != 0 ? health_host(view, status->prefer)
                                        : detail_phrase(PHRASE_NONE)));
        }
    }
}
