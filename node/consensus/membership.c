#include "node/consensus/membership.h"

#include "base/array.h"
#include "storage/founding.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void memberships_reset(struct memberships *m, uint64_t marked)
{
    free(m->newer);
    *m = (struct memberships){.marked = marked};
}

int memberships_add(struct memberships *m, uint64_t index)
{
    assert(index > m->marked && (m->count == 0 || index > m->newer[m->count - 1]));

    uint64_t *grown = array_grow(m->newer, (size_t)m->count + 1, sizeof *grown, &m->room);
    if (grown == NULL) {
        return STATUS_NO_MEMORY;
    }
    m->newer = grown;
    m->newer[m->count++] = index;
    return STATUS_OK;
}

void memberships_truncate(struct memberships *m, uint64_t index)
{
    while (m->count > 0 && m->newer[m->count - 1] >= index) {
        m->count--;
    }
    assert(m->confirmed <= m->count); /* What is committed is never truncated. */
}

void memberships_drop_unconfirmed(struct memberships *m)
{
    m->count = m->confirmed;
}

void memberships_mark(struct memberships *m, uint64_t marker)
{
    unsigned n = 0;
    while (n < m->confirmed && m->newer[n] <= marker) {
        m->marked = m->newer[n++];
    }
    m->count -= n;
    m->confirmed -= n;
    if (n > 0) {
        memmove(m->newer, m->newer + n, m->count * sizeof *m->newer);
    }
}

uint64_t memberships_upto(const struct memberships *m, uint64_t index)
{
    assert(index >= m->marked);

    uint64_t newest = m->marked;
    for (unsigned i = 0; i < m->count && m->newer[i] <= index; i++) {
        newest = m->newer[i];
    }
    return newest;
}

uint64_t memberships_committed(const struct memberships *m)
{
    return m->confirmed > 0 ? m->newer[m->confirmed - 1] : m->marked;
}

uint64_t memberships_unconfirmed(const struct memberships *m)
{
    return m->confirmed < m->count ? m->newer[m->confirmed] : 0;
}

/* A member whose role this version does not know becomes a spare, which takes no part. */
static int role_of(const Zhurnal__Peer__V1__Member *member)
{
    if (member->role == ZHURNAL__PEER__V1__MEMBER_ROLE__MEMBER_ROLE_VOTER) {
        return RAFT_VOTER;
    }
    bool standby = member->role == ZHURNAL__PEER__V1__MEMBER_ROLE__MEMBER_ROLE_STANDBY;
    return standby ? RAFT_STANDBY : RAFT_SPARE;
}

/* The core allows each address once. But a new node may take over the address of the node that it
 * replaces. So the core gets each address with the node's id before it. */
enum { ID_DIGITS = 16, ADDRESS_SIZE = ID_DIGITS + 1 + FOUNDING_ADDRESS_SIZE };

static int add_server(
    struct raft_configuration *configuration, const Zhurnal__Peer__V1__Member *member)
{
    char address[ADDRESS_SIZE];
    (void)snprintf(address, sizeof address, "%016" PRIx64 " %s", member->node, member->address);
    return raft_configuration_add(configuration, member->node, address, role_of(member));
}

const char *membership_address(const struct raft_server *server)
{
    return server->address + ID_DIGITS + 1;
}

int membership_decode(struct bytes payload, struct raft_configuration *configuration)
{
    raft_configuration_init(configuration);
    Zhurnal__Peer__V1__Membership *membership =
        zhurnal__peer__v1__membership__unpack(NULL, payload.size, payload.data);
    if (membership == NULL) {
        return STATUS_CORRUPT;
    }
    int rv = membership->n_members > 0 ? 0 : RAFT_MALFORMED;
    for (size_t i = 0; i < membership->n_members && rv == 0; i++) {
        const Zhurnal__Peer__V1__Member *member = membership->members[i];
        rv = member->node > 0 ? add_server(configuration, member) : RAFT_BADID;
    }
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
    if (rv != 0) {
        raft_configuration_close(configuration);
        return rv == RAFT_NOMEM ? STATUS_NO_MEMORY : STATUS_CORRUPT;
    }
    return STATUS_OK;
}

int membership_encode(struct bytes payload, struct raft_buffer *encoded)
{
    struct raft_configuration configuration;
    int status = membership_decode(payload, &configuration);
    if (status != STATUS_OK) {
        return status;
    }
    int rv = raft_configuration_encode(&configuration, encoded);
    raft_configuration_close(&configuration);
    return rv == 0 ? STATUS_OK : STATUS_NO_MEMORY;
}

const struct raft_server *membership_find(const struct raft_configuration *members, uint64_t node)
{
    for (unsigned i = 0; i < members->n; i++) {
        if (members->servers[i].id == node) {
            return &members->servers[i];
        }
    }
    return NULL;
}

bool membership_votes(const struct raft_configuration *members, uint64_t node)
{
    const struct raft_server *member = membership_find(members, node);
    return member != NULL && member->role == RAFT_VOTER;
}

unsigned membership_voters(const struct raft_configuration *members)
{
    unsigned voters = 0;
    for (unsigned i = 0; i < members->n; i++) {
        voters += members->servers[i].role == RAFT_VOTER;
    }
    return voters;
}

bool membership_is_valid(struct bytes payload)
{
    struct raft_configuration configuration;
    if (membership_decode(payload, &configuration) != STATUS_OK) {
        return false;
    }
    raft_configuration_close(&configuration);
    return true;
}
