/* Changes of membership, and machines that burn. */
#include "node/consensus/driver_private.h"
#include "storage/founding.h"
#include "tests/lib/sim/sim.h"

#include <assert.h>
#include <stdio.h>

enum { VOTERS_MIN = 3, REPLACE_ELECTIONS = 60 };

#define VOTER   ZHURNAL__PEER__V1__MEMBER_ROLE__MEMBER_ROLE_VOTER
#define STANDBY ZHURNAL__PEER__V1__MEMBER_ROLE__MEMBER_ROLE_STANDBY

/* Those of sim_pass_members() have no machine, and no bit. */
static unsigned bit_of(uint64_t node)
{
    return node <= SIM_NODES_MAX ? 1U << (node - 1) : 0;
}

static unsigned count_bits(unsigned bits)
{
    return (unsigned)__builtin_popcount(bits);
}

void sim_note_members(struct sim *sim, struct bytes payload)
{
    Zhurnal__Peer__V1__Membership *membership =
        zhurnal__peer__v1__membership__unpack(NULL, payload.size, payload.data);
    assert(membership != NULL);
    sim->members = sim->voters = sim->removed = 0;
    for (size_t i = 0; i < membership->n_members; i++) {
        sim->members |= bit_of(membership->members[i]->node);
        sim->voters |=
            membership->members[i]->role == VOTER ? bit_of(membership->members[i]->node) : 0;
    }
    for (size_t i = 0; i < membership->n_removed; i++) {
        sim->removed |= bit_of(membership->removed[i]);
    }
    sim->known |= sim->members | sim->removed;
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
}

/* ---- one change ---- */

/* Gives a member another role in the newest committed membership. */
static struct payload *encode(struct sim_node *node, uint64_t changed, bool voter)
{
    uint64_t index;
    struct payload *present = driver_committed_members(node->driver, &index);
    assert(present != NULL);
    Zhurnal__Peer__V1__Membership *membership =
        zhurnal__peer__v1__membership__unpack(NULL, present->size, present->data);
    assert(membership != NULL);
    for (size_t i = 0; i < membership->n_members; i++) {
        if (membership->members[i]->node == changed) {
            membership->members[i]->role = voter ? VOTER : STANDBY;
        }
    }
    struct payload *payload =
        payload_create(NULL, zhurnal__peer__v1__membership__get_packed_size(membership));
    assert(payload != NULL);
    zhurnal__peer__v1__membership__pack(membership, payload->data);
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
    payload_unref(present);
    return payload;
}

static void note_change(struct sim_node *node, int status)
{
    node->sim->count.changes += status == STATUS_OK;
    sim_trace_node(node, status == STATUS_OK ? "changes the membership" : "may not change it");
}

int sim_change(struct sim_node *node, uint64_t member, bool voter)
{
    const struct driver_entry entry = {
        .kind = RECORD_MEMBERSHIP, .payload = encode(node, member, voter)};
    uint64_t index;
    int status = driver_submit(node->driver, &entry, 1, &index);
    payload_unref(entry.payload);
    note_change(node, status);
    sim_settle(node);
    return status;
}

static int ask(struct sim_node *node, enum members_change_kind kind, uint64_t member,
    uint64_t replaces, struct error *err)
{
    char address[FOUNDING_ADDRESS_SIZE];
    unsigned port = kind == MEMBERS_MOVE ? 2 + random_below(&node->sim->random, 2) : 1;
    (void)snprintf(address, sizeof address, "node%u:%u", (unsigned)member, port);
    const struct members_change change = {.kind = kind,
        .node = member,
        .address = address,
        .replaces = replaces,
        .who = "operator",
        .why = ""};
    uint64_t index;
    int status = driver_change(node->driver, &change, &index, err);
    note_change(node, status);
    return status;
}

int sim_ask_change(struct sim_node *node, enum members_change_kind kind, uint64_t member,
    uint64_t replaces, struct error *err)
{
    int status = ask(node, kind, member, replaces, err);
    sim_settle(node);
    return status;
}

/* ---- machines that burn ---- */

/* One member at a time, and only of three voters or more. So the others can always go on, by the
 * newest membership or by one that is not committed yet. */
bool sim_may_burn(const struct sim *sim)
{
    return (sim->burned & sim->members) == 0 && count_bits(sim->voters) >= VOTERS_MIN;
}

void sim_burn(struct sim_node *node)
{
    struct sim *sim = node->sim;
    sim_trace_node(node, "burns");
    if (node->up) {
        sim_crash(node);
    }
    node->life++; /* It does not restart. */
    sim->burned |= bit_of(node->id);
}

/* ---- what an operator does ---- */

/* Returns 0 if all were members already. One more is kept for the end of the life. */
static uint64_t new_node(const struct sim *sim, unsigned kept)
{
    for (uint64_t id = 1; id + kept <= sim->options.nodes; id++) {
        if (((sim->known | sim->burned) & bit_of(id)) == 0) {
            return id;
        }
    }
    return 0;
}

/* Returns 0 if there is none. */
static uint64_t dead_member(const struct sim *sim)
{
    unsigned dead = sim->burned & sim->members;
    return dead != 0 ? (uint64_t)__builtin_ctz(dead) + 1 : 0;
}

static uint64_t some_member(struct sim *sim)
{
    uint64_t id = 0;
    while (id == 0 || (sim->members & bit_of(id)) == 0) {
        id = 1 + random_below(&sim->random, sim->options.nodes);
    }
    return id;
}

static int add_one(struct sim *sim, struct sim_node *leader)
{
    uint64_t dead = dead_member(sim);
    uint64_t replaced = random_below(&sim->random, 2) == 0 ? some_member(sim) : 0;
    uint64_t added = new_node(sim, 1);
    return added == 0 ? STATUS_NOT_FOUND
                      : ask(leader, MEMBERS_ADD, added, dead != 0 ? dead : replaced, NULL);
}

void sim_change_members(struct sim *sim)
{
    enum {
        ADD_UPTO = 4,
        REMOVE_UPTO = 5,
        MOVE_UPTO = 6,
        ROLE_UPTO = 8,
        ALL = 10,
        CRASH_ONE_OF = 4
    };
    struct sim_node *leader = sim_leader(sim);
    unsigned dice = random_below(&sim->random, ALL);
    int status = STATUS_NOT_LEADER;
    if (dice >= MOVE_UPTO) {
        struct sim_node *node = sim_node(sim, some_member(sim));
        if (sim_may_burn(sim)) {
            sim_burn(node);
        }
        return;
    }
    if (leader == NULL) {
        return;
    }
    if (dice < ADD_UPTO) {
        status = add_one(sim, leader);
    } else if (dice < REMOVE_UPTO) {
        status = ask(leader, MEMBERS_REMOVE, some_member(sim), 0, NULL);
    } else {
        status = ask(leader, MEMBERS_MOVE, some_member(sim), 0, NULL);
    }
    if (status == STATUS_OK && random_below(&sim->random, CRASH_ONE_OF) == 0) {
        sim_crash(leader); /* Before anything has left it. */
    } else {
        sim_settle(leader);
    }
}

/* ---- after the faults ---- */

static void insist(struct sim *sim, enum members_change_kind kind, uint64_t member)
{
    const uint64_t end_ms = sim->now_ms + REPLACE_ELECTIONS * (uint64_t)sim->options.election_ms;
    const int done = kind == MEMBERS_ADD ? STATUS_EXISTS : STATUS_NOT_FOUND;
    struct error err = {0};
    while (sim->violation[0] == '\0' && sim->now_ms < end_ms) {
        struct sim_node *leader = sim_leader(sim);
        if (leader != NULL && sim_ask_change(leader, kind, member, 0, &err) == done) {
            return;
        }
        sim_run(sim, sim->options.heartbeat_ms);
    }
    sim_violation(sim, "node %u does not come and go: %s", (unsigned)member, err.text);
}

void sim_pass_members(struct sim *sim)
{
    for (uint64_t i = 1; i <= DRIVER_PEERS_MAX + 1; i++) {
        insist(sim, MEMBERS_ADD, SIM_NODES_MAX + i);
        insist(sim, MEMBERS_REMOVE, SIM_NODES_MAX + i);
    }
}

/* A new machine takes the place of the dead one, or is one more. */
void sim_replace_the_dead(struct sim *sim)
{
    uint64_t end_ms = sim->now_ms + REPLACE_ELECTIONS * (uint64_t)sim->options.election_ms;
    uint64_t successor = new_node(sim, 0);
    struct error err = {0};
    assert(successor != 0);
    while (sim->violation[0] == '\0' && sim->now_ms < end_ms) {
        struct sim_node *leader = sim_leader(sim);
        if (leader != NULL && (sim->known & bit_of(successor)) == 0) {
            (void)sim_ask_change(leader, MEMBERS_ADD, successor, dead_member(sim), &err);
        }
        if ((sim->voters & bit_of(successor)) && dead_member(sim) == 0) {
            return;
        }
        sim_run(sim, sim->options.heartbeat_ms);
    }
    sim_violation(sim, "node %u does not take the place of node %u: %s", (unsigned)successor,
        (unsigned)dead_member(sim), err.text);
}
