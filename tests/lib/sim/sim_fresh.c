/* What nodes say of the age of their data, held against the true time of each commit. */
#include "tests/lib/sim/sim.h"

#include <inttypes.h>

enum { US_IN_MS = 1000, OFFSET_MAX_US = 4000000, FRESH_ELECTIONS = 10 };
enum { READS = 6, READS_APART_MS = 15 };

uint64_t sim_true_us(struct sim *sim)
{
    uint64_t now_us = sim->now_ms * US_IN_MS;
    sim->true_us = now_us > sim->true_us ? now_us : sim->true_us + 1;
    return sim->true_us;
}

/* The seed of the life is left alone: the clock must not change what else happens. */
void sim_boot(struct sim_node *node)
{
    struct random_stream random = {.state = node->sim->random.state ^ node->id};
    node->boot_offset_us = random_below(&random, OFFSET_MAX_US);
}

uint64_t sim_boot_us(struct sim_node *node)
{
    return sim_true_us(node->sim) + node->boot_offset_us;
}

void sim_hurry(struct sim_node *node)
{
    if (node->up) {
        driver_hurry(node->driver);
        sim_settle(node);
    }
}

static struct sim_node *find_candidate(struct sim *sim, uint64_t above_term)
{
    for (unsigned i = 0; i < sim->options.nodes; i++) {
        if (sim->nodes[i].up && driver_status(sim->nodes[i].driver).term > above_term) {
            return &sim->nodes[i];
        }
    }
    return NULL;
}

/* The leader keeps as many nodes as it can without having a majority. */
static void part_from_successor(struct sim_node *leader, const struct sim_node *successor)
{
    struct sim *sim = leader->sim;
    unsigned minority = 1U << (leader->id - 1);
    for (unsigned i = 0; i < sim->options.nodes; i++) {
        bool has_room = (unsigned)__builtin_popcount(minority) < (sim->options.nodes - 1) / 2;
        minority |= has_room && &sim->nodes[i] != successor ? 1U << i : 0;
    }
    for (unsigned a = 0; a < sim->options.nodes; a++) {
        for (unsigned b = 0; b < sim->options.nodes; b++) {
            if ((minority >> a & 1) != (minority >> b & 1)) {
                sim_net_cut(sim, a, b, true);
            }
        }
    }
}

/* After a time-out the old leader has nearly always stepped down before the new one is elected. Not
 * so when it has handed over. */
void sim_have_two_leaders(struct sim *sim)
{
    struct sim_node *leader = sim_leader(sim);
    if (leader == NULL) {
        return;
    }
    uint64_t term = driver_status(leader->driver).term;
    uint64_t end_ms = sim->now_ms + sim->options.election_ms;
    sim_net_repair(sim);
    sim_transfer(leader, 0);
    /* The time stands still after a violation. */
    while (find_candidate(sim, term) == NULL && sim->now_ms < end_ms && sim->violation[0] == '\0') {
        sim_rest(sim, 1);
    }
    struct sim_node *successor = find_candidate(sim, term);
    if (successor == NULL || successor == leader) {
        return;
    }
    part_from_successor(leader, successor);
    for (unsigned round = 0; round < READS; round++) {
        sim_rest(sim, READS_APART_MS);
        if (successor->up) {
            (void)sim_submit(successor, 1);
        }
        sim_hurry(&sim->nodes[random_below(&sim->random, sim->options.nodes)]);
    }
}

/* The node says that nothing after the index was committed before its stamp. */
static void check_claim(struct sim_node *node, uint64_t stamp, uint64_t index)
{
    struct sim *sim = node->sim;
    if (stamp == 0 || index >= sim->committed.last) {
        return;
    }
    uint64_t next_us = sim_log_at(&sim->committed, index + 1).committed_us + node->boot_offset_us;
    if (next_us < stamp) {
        sim_violation(sim,
            "node %" PRIu64 " understates the age of index %" PRIu64 " by %" PRIu64 " us", node->id,
            index, stamp - next_us);
    }
    sim->count.ages++;
}

/* A group's views outlive a restart, and need no old records. So they may be further than the
 * simulation, which applies all again. */
static uint64_t applied_by(const struct sim_node *node)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    unsigned count = node->sim->app->create != NULL ? driver_members(node->driver, members) : 0;
    for (unsigned i = 0; i < count; i++) {
        if (members[i].node == node->id) {
            return members[i].applied_index;
        }
    }
    return node->applied;
}

void sim_check_fresh(struct sim_node *node)
{
    const struct driver_fresh fresh = driver_fresh(node->driver);
    if (fresh.index > node->sim->committed.last) {
        sim_violation(node->sim, "node %" PRIu64 " awaits %" PRIu64 ", which is not committed",
            node->id, fresh.index);
    }
    check_claim(node, fresh.stamp, fresh.index);
    check_claim(node, fresh.applied, applied_by(node));
}

static struct sim_node *find_older(struct sim *sim, uint64_t than_us)
{
    for (unsigned i = 0; i < sim->options.nodes; i++) {
        struct sim_node *node = &sim->nodes[i];
        if (sim_has_all(sim, i) &&
            (!node->up || driver_fresh(node->driver).stamp < than_us + node->boot_offset_us)) {
            return node;
        }
    }
    return NULL;
}

void sim_await_fresh(struct sim *sim)
{
    uint64_t began_us = sim_true_us(sim);
    uint64_t end_ms = sim->now_ms + FRESH_ELECTIONS * (uint64_t)sim->options.election_ms;
    while (sim->violation[0] == '\0' && find_older(sim, began_us) != NULL) {
        if (!sim_step(sim, end_ms)) {
            sim_violation(sim, "node %" PRIu64 " does not learn how old its data is",
                find_older(sim, began_us)->id);
        }
    }
}
