/* Nodes that lose what they had flushed: a log is gone, or a snapshot of a machine is put back. */
#include "tests/lib/sim/sim.h"

#include <assert.h>
#include <stdlib.h>

enum { ANSWER_ELECTIONS = 2, CATCH_UP_ELECTIONS = 4, ELECT_ELECTIONS = 8 };

void sim_copy_take(struct sim_copy *copy, struct sim_node *node)
{
    struct log_reader reader;
    memcpy(copy->file, node->file.flushed, sizeof copy->file);
    log_reader_open(&reader, &node->log);
    copy->bounds = log_bounds(&reader);
    size_t count = log_read_range(
        &reader, 1, (size_t)copy->bounds.last_index, LOG_BATCH_BYTES, &copy->records);
    assert(count == copy->bounds.last_index);
    int status = log_reader_close(&reader);
    assert(status == STATUS_OK);
}

void sim_copy_put_back(struct sim_copy *copy, struct sim_node *node)
{
    assert(!node->up);

    const struct log_write write = {.records = copy->records,
        .count = (size_t)copy->bounds.last_index,
        .committed = copy->bounds.committed,
        .membership_index = copy->bounds.membership_index,
        .last_stamp_ms = copy->bounds.last_stamp_ms,
        .write_term = copy->bounds.write_term};
    sim_disk_clear(node);
    int status = log_write(&node->log, &write);
    assert(status == STATUS_OK);
    node->disk.last = 0;
    for (size_t i = 0; i < write.count; i++) {
        sim_log_set(&node->disk, i + 1, sim_entry_of(&copy->records[i]));
    }
    memcpy(node->file.flushed, copy->file, sizeof copy->file);
    memcpy(node->file.written, copy->file, sizeof copy->file);
    node->promised_term = node->promised_vote = 0;
    node->lost = node->restored = true;
    sim_copy_free(copy);
}

void sim_copy_free(struct sim_copy *copy)
{
    free(copy->records);
    copy->records = NULL;
}

void sim_lose_log(struct sim_node *node)
{
    assert(!node->up);

    sim_disk_clear(node);
    node->disk.last = 0;
    node->lost = true;
    int status = state_mark(&node->state, node->state.loss | STATE_LOG_LOST);
    assert(status == STATUS_OK);
}

void sim_lose_state(struct sim_node *node)
{
    assert(!node->up);

    const struct state_identity identity = node->state.identity;
    const struct file_io io = sim_file_io(&node->file);
    int status = state_format(&node->state, &io, &identity, 0);
    assert(status == STATUS_OK);
    node->promised_term = node->promised_vote = 0;
    node->lost = true;
}

/* ---- by chance ---- */

static unsigned lost_nodes(const struct sim *sim)
{
    unsigned n = 0;
    for (unsigned i = 0; i < sim->options.nodes; i++) {
        n += sim->nodes[i].lost;
    }
    return n;
}

static void take_down(struct sim_node *node)
{
    if (node->up) {
        sim_crash(node);
    }
}

static void start_all(struct sim *sim)
{
    for (unsigned i = 0; i < sim->options.nodes; i++) {
        if (!sim->nodes[i].up) {
            sim_start(&sim->nodes[i]);
        }
    }
}

static unsigned starts_of_others(const struct sim *sim, const struct sim_node *node)
{
    unsigned starts = 0;
    for (unsigned i = 0; i < sim->options.nodes; i++) {
        starts += &sim->nodes[i] != node ? sim->nodes[i].life : 0;
    }
    return starts;
}

static void take_copy(struct sim *sim, struct sim_node *node)
{
    sim_copy_free(&sim->copy);
    sim_copy_take(&sim->copy, node);
    sim->copied = node;
    sim->copied_after = starts_of_others(sim, node);
}

static void rest_for_elections(struct sim *sim, unsigned elections)
{
    sim_rest(sim, elections * (uint64_t)sim->options.election_ms);
}

/* Returns NULL if there is none after a while. */
static struct sim_node *await_leader(struct sim *sim)
{
    for (unsigned i = 0; i < ELECT_ELECTIONS && sim_leader(sim) == NULL; i++) {
        rest_for_elections(sim, 1);
    }
    return sim_leader(sim);
}

static void note_lost(struct sim_node *node)
{
    bool whole = node->up && node->state.loss == STATE_WHOLE;
    node->lost = !whole || node->disk.last < node->sim->committed.last;
}

/* Nobody can tell that a node was put back, unless those who remember more are there when it
 * starts. So the others are up, and faults pause: until they have answered, if all of them
 * remember, and otherwise until the node has caught up. */
static void put_back(struct sim *sim, struct sim_node *node)
{
    bool remembered = sim->copied_after == starts_of_others(sim, node);
    take_down(node);
    sim_copy_put_back(&sim->copy, node);
    sim_net_repair(sim);
    sim->quiet = true;
    start_all(sim);
    rest_for_elections(sim, remembered ? ANSWER_ELECTIONS : CATCH_UP_ELECTIONS);
    note_lost(node);
}

static void cut_off(struct sim *sim, const struct sim_node *node)
{
    for (unsigned i = 0; i < sim->options.nodes; i++) {
        sim_net_part(sim, node, &sim->nodes[i], true);
    }
}

/* One node goes back to an old copy, and one more has missed what happened since. Together they may
 * be a majority that knows nothing of it. */
struct amnesia {
    struct sim_node *node, *late;
    struct sim_node *leader; /* Neither of them. */
};

/* False: it cannot be played now. */
static bool begin_amnesia(struct sim *sim, struct amnesia *amnesia)
{
    sim_net_repair(sim);
    start_all(sim);
    amnesia->late = &sim->nodes[amnesia->node->id % sim->options.nodes];
    amnesia->leader = await_leader(sim);
    if (amnesia->leader == NULL || amnesia->leader == amnesia->late ||
        amnesia->leader == amnesia->node || !amnesia->node->up ||
        amnesia->node->state.loss != STATE_WHOLE) {
        return false;
    }
    take_copy(sim, amnesia->node);
    cut_off(sim, amnesia->late);
    return true;
}

static void go_back(struct sim *sim, const struct amnesia *amnesia)
{
    take_down(amnesia->node);
    sim_copy_put_back(&sim->copy, amnesia->node);
    sim->count.losses++;
}

/* Until the leader has told the node what it remembers of it. The third node is cut off, so nothing
 * else happens. False: the leader was not heard in time. */
static bool let_them_talk(struct sim *sim, const struct amnesia *amnesia)
{
    const struct sim_link *link = &sim->links[amnesia->leader->id - 1][amnesia->node->id - 1];
    uint64_t before = link->answers;
    for (unsigned ms = 0; ms < CATCH_UP_ELECTIONS * sim->options.election_ms; ms++) {
        if (link->answers > before) {
            return true;
        }
        sim_rest(sim, 1);
    }
    return false;
}

static void end_amnesia(struct sim *sim, const struct amnesia *amnesia)
{
    sim_net_repair(sim);
    rest_for_elections(sim, CATCH_UP_ELECTIONS);
    if (amnesia->node->lost) {
        note_lost(amnesia->node);
    }
}

/* The node elects a leader, and forgets its vote. The leader is restarted, so it remembers nothing.
 */
static void forget_a_vote(struct sim *sim, struct sim_node *node)
{
    struct amnesia amnesia = {.node = node};
    if (!begin_amnesia(sim, &amnesia)) {
        return;
    }
    take_down(amnesia.leader);
    amnesia.leader = await_leader(sim);
    if (amnesia.leader != NULL && amnesia.leader != node && amnesia.leader != amnesia.late &&
        sim->violation[0] == '\0') {
        take_down(amnesia.leader);
        go_back(sim, &amnesia);
        sim_net_part(sim, node, amnesia.late, false);
        sim_start(amnesia.leader);
        sim_start(node);
        rest_for_elections(sim, CATCH_UP_ELECTIONS);
    }
    end_amnesia(sim, &amnesia);
}

/* The node and the leader record entries, and the node forgets them. The leader can just tell it
 * before it is cut off itself. */
static void forget_entries(struct sim *sim, struct sim_node *node)
{
    struct amnesia amnesia = {.node = node};
    if (!begin_amnesia(sim, &amnesia)) {
        return;
    }
    if (sim_submit(amnesia.leader, 1)) {
        rest_for_elections(sim, 1);
    }
    if (sim->violation[0] == '\0' && sim_leader(sim) == amnesia.leader) {
        go_back(sim, &amnesia);
        sim_start(node);
        if (let_them_talk(sim, &amnesia)) {
            cut_off(sim, amnesia.leader);
            sim_net_part(sim, node, amnesia.late, false);
            rest_for_elections(sim, ELECT_ELECTIONS);
        }
    }
    end_amnesia(sim, &amnesia);
}

void sim_forget_some(struct sim *sim)
{
    enum { COPY, LOSE_LOG, LOSE_STATE, PUT_BACK, FORGET_A_VOTE, FORGET_ENTRIES, ALL };
    struct sim_node *node = &sim->nodes[random_below(&sim->random, sim->options.nodes)];
    unsigned most = (sim->options.nodes - 1) / 2;
    unsigned dice = random_below(&sim->random, ALL);
    if (dice == COPY && node->state.loss == STATE_WHOLE && !node->file.broken) {
        take_copy(sim, node);
    } else if (dice == LOSE_LOG && (node->lost || lost_nodes(sim) < most)) {
        take_down(node);
        sim_lose_log(node);
        sim->count.losses++;
    } else if (dice == LOSE_STATE && (node->lost || lost_nodes(sim) < most)) {
        take_down(node);
        sim_lose_state(node);
        sim->count.losses++;
    } else if (dice == PUT_BACK && sim->copy.records != NULL && lost_nodes(sim) == 0) {
        put_back(sim, sim->copied);
        sim->count.losses++;
    } else if (dice == FORGET_A_VOTE && lost_nodes(sim) == 0) {
        forget_a_vote(sim, node);
    } else if (dice == FORGET_ENTRIES && lost_nodes(sim) == 0) {
        forget_entries(sim, node);
    }
}
