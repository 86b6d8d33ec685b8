/* Compares what the members have computed from the same entries. */
#include "base/integer.h"
#include "node/group/group_private.h"

static struct compared *find(struct group *g, uint64_t node)
{
    for (unsigned i = 0; i < DRIVER_MEMBERS_MAX; i++) {
        if (g->compared[i].node == node) {
            return &g->compared[i];
        }
    }
    return NULL;
}

/* Returns the node's slot, a free one, or that of a former member. NULL: there is none now. */
static struct compared *place_of(struct group *g, uint64_t node)
{
    const Zhurnal__Peer__V1__Membership *membership;
    struct compared *place = find(g, node);
    place = place != NULL ? place : find(g, 0);
    if (place != NULL || driver_membership(g->driver, &membership) == 0) {
        return place;
    }
    for (unsigned i = 0; i < DRIVER_MEMBERS_MAX; i++) {
        if (!members_have(membership, g->compared[i].node)) {
            return &g->compared[i];
        }
    }
    return NULL;
}

static unsigned count(struct group *g, enum comparison result, unsigned *voters)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    unsigned member_count = driver_members(g->driver, members);
    unsigned n = 0;
    *voters = 0;
    for (unsigned i = 0; i < member_count; i++) {
        const struct compared *compared = find(g, members[i].node);
        *voters += members[i].voter;
        n += members[i].voter && compared != NULL && compared->result == result;
    }
    return n;
}

/* Followers hear only the leader. So the leader tells each one that differs from the majority. */
static void tell(struct group *g, const struct compared *compared)
{
    unsigned voters;
    bool most_agree = 1 + count(g, COMPARED_EQUAL, &voters) > voters / 2;
    bool wrong = most_agree && compared->result == COMPARED_DIFFERENT;
    driver_tell_difference(g->driver, compared->node, wrong ? compared->index : 0);
}

/* A running digest covers all entries before it. So after a difference all later ones differ, until
 * one of the nodes has computed everything anew. */
void group_compare(struct group *g, uint64_t from, const Zhurnal__Peer__V1__Frame *frame)
{
    struct compared *compared = place_of(g, from);
    for (size_t i = 0; i < g->digests.count && compared != NULL; i++) {
        const struct digest_at *own = &g->digests.at[i];
        if (own->index == frame->digest_index) {
            bool equal = get_u64_be(own->digest) == frame->digest;
            *compared = (struct compared){.node = from,
                .result = equal ? COMPARED_EQUAL : COMPARED_DIFFERENT,
                .index = own->index,
                .says_so = frame->differs_at > 0};
            tell(g, compared);
        }
    }
}

static bool most_differ(struct group *g)
{
    unsigned voters;
    return count(g, COMPARED_DIFFERENT, &voters) > voters / 2;
}

uint64_t group_differs(struct group *g)
{
    for (unsigned i = 0; i < DRIVER_MEMBERS_MAX; i++) {
        const struct compared *compared = &g->compared[i];
        if (compared->result == COMPARED_DIFFERENT && (compared->says_so || most_differ(g))) {
            return compared->index;
        }
    }
    return 0;
}
