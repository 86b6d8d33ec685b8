/* The cluster makes progress and no node is left behind, although peers are slow, silent or
 * absent. */
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/test.h"

#include <inttypes.h>

/* New entries arrive faster than the network can confirm them, so there are always unconfirmed
 * ones. */
static void a_fast_stream_of_writes_is_committed(void **state)
{
    struct fixture *f = *state;
    const struct sim_options options = {
        .nodes = 3, .seed = 5, .fifo = true, .delay_max_ms = 30, .disk_max_ms = 5};
    struct sim_node *leader = begin_with_leader(&f->sim, &options);
    assert_non_null(leader);
    for (int i = 0; i < 1000; i++) {
        assert_true(sim_submit(leader, 1));
        sim_run(&f->sim, 5);
        uint64_t behind =
            status_of(&f->sim, leader->id).last_index - status_of(&f->sim, leader->id).commit_index;
        assert_true(behind < 40);
    }
    assert_true(f->sim.ack_count > 960);
    for (uint64_t id = 1; id <= 3; id++) {
        assert_true(status_of(&f->sim, id).applicable > 940);
    }
    assert_true(ends_well(&f->sim));
}

/* A leader that was cut off wrote many entries that nobody else has. The others have other terms at
 * these indexes. If the new leader went back one index at a time, it would need as many round
 * trips. */
static void a_long_uncommitted_tail_is_replaced_in_a_few_steps(void **state)
{
    enum { ENTRIES = 5000 };
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {
        .nodes = 3, .seed = 6, .asleep = true, .fifo = true, .delay_max_ms = 2};
    sim_begin(sim, &options, NULL);
    sim_disk_append(sim_node(sim, 3), 2, ENTRIES);
    for (uint64_t id = 1; id <= 2; id++) {
        sim_disk_append(sim_node(sim, id), 3, ENTRIES);
    }
    for (uint64_t id = 1; id <= 3; id++) {
        sim_disk_promise(sim_node(sim, id), 3);
        sim_start(sim_node(sim, id));
    }
    uint64_t sent = sim->count.entries_sent;
    uint64_t began_ms = sim->now_ms;
    while (sim_node(sim, 3)->applied <= ENTRIES && sim->now_ms < began_ms + 10000) {
        (void)sim_step(sim, began_ms + 10000);
    }
    print_message("%d entries replaced: %" PRIu64 " ms, %" PRIu64 " entries sent\n", ENTRIES,
        sim->now_ms - began_ms, sim->count.entries_sent - sent);
    assert_true(sim_node(sim, 3)->applied > ENTRIES);
    assert_true(sim->count.entries_sent - sent < (uint64_t)4 * ENTRIES);
    assert_true(ends_well(sim));
}

/* ---- a node that is far behind, or silent ---- */

/* It has missed one entry, more than a window, or so many that it pulls them. It was off for less
 * or more than a time-out. */
static void a_follower_that_starts_waits_for_no_heartbeat(void **state)
{
    enum { HEARTBEAT_MS = 1000, ELECTION_MS = 5000, SEEDS = 36 };
    static const unsigned missed[] = {1, 20, 150};
    struct sim *sim = &((struct fixture *)*state)->sim;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct sim_options options = {.nodes = 3,
            .seed = seed,
            .fifo = true,
            .delay_max_ms = 3,
            .inflight_entries = 16,
            .snapshot_each = 50,
            .heartbeat_ms = HEARTBEAT_MS,
            .election_ms = ELECTION_MS};
        struct sim_node *leader = begin_with_leader(sim, &options);
        assert_non_null(leader);
        struct sim_node *follower = sim_node(sim, leader->id % 3 + 1);
        uint64_t had = status_of(sim, follower->id).stored_index;
        sim_crash(follower);
        follower->life++; /* It stays off. */
        for (unsigned i = 0; i < missed[seed % 3]; i++) {
            assert_true(sim_submit(leader, 1));
            sim_run(sim, 10);
        }
        sim_run(sim, seed % 2 * 3 * ELECTION_MS + random_below(&sim->random, HEARTBEAT_MS));
        sim_start(follower);
        sim_run(sim, HEARTBEAT_MS / 4);
        const struct driver_status status = status_of(sim, follower->id);
        if (status.stored_index <= had && status.install_to == 0) {
            fail_msg("seed %" PRIu64 ": the follower still waits", seed);
        }
        assert_true(ends_well(sim));
    }
}

static void a_node_that_was_off_catches_up_by_a_pull(void **state)
{
    enum { ENTRIES = 100000, AT_ONCE = 64 };
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {
        .nodes = 3, .seed = 4, .fifo = true, .ahead_size = 64 << 20}; /* One pull fetches all. */
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    struct sim_node *off = sim_node(sim, leader->id % 3 + 1);
    sim_crash(off);
    off->life++; /* It stays off. */
    for (int i = 0; i < ENTRIES / AT_ONCE; i++) {
        assert_true(sim_submit(leader, AT_ONCE));
        sim_run(sim, 4);
    }
    sim_run(sim, 1000);
    assert_int_equal(status_of(sim, leader->id).marker, sim->committed.last);
    uint64_t installs = sim->count.installs;
    uint64_t sent = sim->count.entries_sent;
    uint64_t began_ms = sim->now_ms;
    sim_start(off);
    while (off->applied < sim->committed.last && sim->now_ms < began_ms + 10000) {
        (void)sim_step(sim, began_ms + 10000);
    }
    print_message("%d entries behind: %" PRIu64 " installs, %" PRIu64
                  " entries by AppendEntries, %" PRIu64 " ms\n",
        ENTRIES, sim->count.installs - installs, sim->count.entries_sent - sent,
        sim->now_ms - began_ms);
    assert_int_equal(off->applied, sim->committed.last);
    assert_true(sim->count.installs > installs);
    assert_true(sim->count.entries_sent - sent <= DRIVER_SNAPSHOT_EACH);
    assert_true(ends_well(sim));
}

/* The connection of this node is open and takes a few messages, but the node says nothing for a
 * minute. The others continue. */
static void a_silent_peer_is_not_flooded(void **state)
{
    enum { SECONDS = 60, WRITES_A_SECOND = 100, SIZE = 1000, BYTES_MAX = 1 << 20 };
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 3,
        .seed = 4,
        .fifo = true,
        .window = 64,
        .election_ms = 1000,
        .heartbeat_ms = 100};
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    struct sim_node *silent = sim_node(sim, leader->id % 3 + 1);
    struct sim_link *to = &sim->links[leader->id - 1][silent->id - 1];
    to->stalled = sim->links[silent->id - 1][leader->id - 1].stalled = true;
    uint64_t bytes = to->bytes;
    uint64_t sent = sim->count.entries_sent;
    for (uint64_t i = 0; i < (uint64_t)SECONDS * WRITES_A_SECOND; i++) {
        struct payload *payload = payload_create(NULL, SIZE);
        assert_non_null(payload);
        memcpy(payload->data, &i, sizeof i);
        assert_true(sim_submit_payload(leader, payload));
        sim_run(sim, 1000 / WRITES_A_SECOND);
    }
    print_message("a minute of silence under %d kB/s: %" PRIu64 " bytes were sent to it\n",
        WRITES_A_SECOND * SIZE / 1000, to->bytes - bytes);
    assert_int_equal(sim_leader(sim)->id, leader->id);
    assert_true(to->bytes - bytes < BYTES_MAX);
    /* The third node received each entry once. When this one is back, it receives each entry once
     * too. */
    to->stalled = sim->links[silent->id - 1][leader->id - 1].stalled = false;
    uint64_t began_ms = sim->now_ms;
    while (silent->applied < sim->committed.last && sim->now_ms < began_ms + 5000) {
        (void)sim_step(sim, began_ms + 5000);
    }
    assert_int_equal(silent->applied, sim->committed.last);
    uint64_t entries = (uint64_t)SECONDS * WRITES_A_SECOND;
    print_message("and back in %" PRIu64 " ms, %" PRIu64 " entries sent to two, %" PRIu64
                  " written\n",
        sim->now_ms - began_ms, sim->count.entries_sent - sent, entries);
    assert_true(sim->count.entries_sent - sent <= 2 * entries + entries / 10);
    assert_true(ends_well(sim));
}

/* The leader sends from an index that the follower has not reached, for what came before was lost
 * with the connection. It goes back to an older index while that attempt still waits to be sent.
 * The follower's refusal of the old attempt is lost too. */
static void a_follower_whose_refusal_is_lost_still_gets_its_entries(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {
        .nodes = 3, .seed = 2, .fifo = true, .window = 1, .flight_bytes = 100};
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    struct sim_node *follower = sim_node(sim, leader->id % 3 + 1);
    unsigned from = (unsigned)leader->id - 1;
    unsigned to = (unsigned)follower->id - 1;
    sim_net_cut(sim, from, to, true);
    assert_true(sim_submit(leader, 20));
    sim_net_cut(sim, from, to, false);
    while (!sim->links[from][to].connected) {
        sim_run(sim, 1);
    }
    sim->links[from][to].stalled = true; /* One message is on its way, the others wait. */
    sim_run(sim, SIM_HEARTBEAT_MS);
    assert_true(sim_submit(leader, 20));
    sim_run(sim, SIM_ELECTION_MS / 2);
    sim_net_cut(sim, to, from, true);
    sim->links[from][to].stalled = false;
    sim_run(sim, SIM_HEARTBEAT_MS);
    assert_true(ends_well(sim));
}

/* ---- time ---- */

/* If one message is lost, libraft no longer knows the state of an idle follower. */
static void a_lone_write_after_an_idle_minute_does_not_wait_for_a_heartbeat(void **state)
{
    enum { WRITES = 200, AT_MOST_MS = 25, MEAN_MS = 12 };
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 3,
        .seed = 6,
        .drop_permille = 5,
        .delay_max_ms = 5,
        .disk_max_ms = 3,
        .election_ms = 1000,
        .heartbeat_ms = 100};
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    uint64_t sum_ms = 0;
    uint64_t most_ms = 0;
    for (int i = 0; i < WRITES; i++) {
        sim_run(sim, 60000 / 4 + random_below(&sim->random, 100));
        leader = sim_leader(sim);
        assert_non_null(leader);
        sim->quiet = true; /* From here on no message is lost. */
        size_t answered = sim->ack_count;
        uint64_t began_ms = sim->now_ms;
        assert_true(sim_submit(leader, 1));
        while (sim->ack_count == answered && sim->now_ms < began_ms + 1000) {
            (void)sim_step(sim, began_ms + 1000);
        }
        uint64_t took_ms = sim->now_ms - began_ms;
        sum_ms += took_ms;
        most_ms = took_ms > most_ms ? took_ms : most_ms;
        sim->quiet = false;
    }
    print_message(
        "a lone write: %.1f ms, at most %" PRIu64 " ms\n", (double)sum_ms / WRITES, most_ms);
    assert_true(most_ms <= AT_MOST_MS);
    assert_true(sum_ms <= (uint64_t)WRITES * MEAN_MS);
    assert_true(ends_well(sim));
}

/* The follower needs old entries, which must be read from a slow disk. It must not believe that the
 * leader is gone. */
static void heartbeats_go_out_while_entries_are_read_from_disk(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {
        .nodes = 3, .seed = 9, .fifo = true, .tail_bytes = 1, .read_ms = 2000};
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    uint64_t term = status_of(sim, leader->id).term;
    struct sim_node *off = sim_node(sim, leader->id % 3 + 1);
    sim_crash(off);
    off->life++;
    for (int i = 0; i < 50; i++) {
        assert_true(sim_submit(leader, 8));
        sim_run(sim, 10);
    }
    sim_start(off);
    sim_run(sim, 2 * (uint64_t)SIM_HEARTBEAT_MS + 100);
    for (int i = 0; i < 100; i++) {
        sim_run(sim, SIM_HEARTBEAT_MS);
        assert_int_equal(status_of(sim, off->id).leader, leader->id);
    }
    assert_true(sim->count.cold_reads > 0);
    assert_int_equal(status_of(sim, leader->id).term, term);
    assert_true(ends_well(sim));
}

/* Writes more than stays in memory without a reason. Returns the first index. */
static uint64_t write_much(struct sim *sim, struct sim_node *leader)
{
    enum { SIZE = 4 << 10, COUNT = 2 * DRIVER_TAIL_MIN_BYTES / SIZE };
    uint64_t first = status_of(sim, leader->id).last_index + 1;
    for (uint64_t i = first; i < first + COUNT; i++) {
        struct payload *payload = payload_create(NULL, SIZE);
        assert_non_null(payload);
        memcpy(payload->data, &i, sizeof i);
        assert_true(sim_submit_payload(leader, payload));
        sim_run(sim, 10);
    }
    return first;
}

static void only_entries_that_must_still_be_sent_stay_in_memory(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    struct record record;
    const struct sim_options options = {.nodes = 3, .seed = 2, .fifo = true};
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    struct sim_link *slow = &sim->links[leader->id - 1][leader->id % 3];
    uint64_t everywhere = write_much(sim, leader);
    slow->stalled = true;
    uint64_t lacked = write_much(sim, leader);
    for (uint64_t id = 1; id <= options.nodes; id++) {
        const struct driver *driver = sim_node(sim, id)->driver;
        assert_false(driver_entry_in_memory(driver, everywhere, &record));
        assert_int_equal(driver_entry_in_memory(driver, lacked, &record), id == leader->id);
        assert_true(driver_entry_in_memory(driver, status_of(sim, id).last_index, &record));
    }
    slow->stalled = false;
    assert_true(ends_well(sim));
}

/* The event loop asks for the deadline after every event. */
static void asking_often_for_the_deadline_does_not_postpone_it(void **state)
{
    enum { ENOUGH = 200 }; /* Enough for sixty heartbeats to two followers, with answers. */
    struct fixture *f = *state;
    const struct sim_options options = {.nodes = 3, .seed = 2, .fifo = true};
    assert_non_null(begin_with_leader(&f->sim, &options));
    uint64_t messages = f->sim.count.messages;
    for (int ms = 0; ms < 60 * SIM_HEARTBEAT_MS; ms++) {
        sim_run(&f->sim, 1);
    }
    assert_true(f->sim.count.messages - messages > ENOUGH);
    assert_true(ends_well(&f->sim));
}

/* The follower receives everything, but all its answers are lost. */
static void a_follower_whose_answers_are_lost_delays_nobody_and_returns(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 3, .seed = 2, .fifo = true, .delay_max_ms = 3};
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    struct sim_node *mute = sim_node(sim, leader->id % 3 + 1);
    uint64_t elections = sim->count.elections;
    sim_net_cut(sim, (unsigned)mute->id - 1, (unsigned)leader->id - 1, true);
    for (int i = 0; i < 2000; i++) {
        assert_true(sim_submit(leader, 1));
        sim_run(sim, 1);
    }
    assert_int_equal(status_of(sim, mute->id).leader, leader->id);
    assert_int_equal(sim->count.elections, elections);
    assert_true(ends_well(sim));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_fast_stream_of_writes_is_committed),
        TEST_WITH_FIXTURE(a_long_uncommitted_tail_is_replaced_in_a_few_steps),
        TEST_WITH_FIXTURE(a_follower_that_starts_waits_for_no_heartbeat),
        TEST_WITH_FIXTURE(a_node_that_was_off_catches_up_by_a_pull),
        TEST_WITH_FIXTURE(a_silent_peer_is_not_flooded),
        TEST_WITH_FIXTURE(a_follower_whose_refusal_is_lost_still_gets_its_entries),
        TEST_WITH_FIXTURE(a_lone_write_after_an_idle_minute_does_not_wait_for_a_heartbeat),
        TEST_WITH_FIXTURE(heartbeats_go_out_while_entries_are_read_from_disk),
        TEST_WITH_FIXTURE(only_entries_that_must_still_be_sent_stay_in_memory),
        TEST_WITH_FIXTURE(asking_often_for_the_deadline_does_not_postpone_it),
        TEST_WITH_FIXTURE(a_follower_whose_answers_are_lost_delays_nobody_and_returns),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
