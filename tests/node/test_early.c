/* A leader judges its entries while they are replicated. Nothing of that is seen before they are
 * committed, and nothing is left if they never are. */
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/sim/sim_group.h"
#include "tests/lib/solo.h"
#include "tests/lib/test.h"

static uint64_t applied(struct solo *solo)
{
    struct txn txn;
    txn_begin_read(&txn, &solo->journal.views.env);
    uint64_t index = journal_progress(&txn, &solo->journal).index;
    txn_abort(&txn);
    return index;
}

static void an_entry_is_validated_before_it_is_flushed_and_seen_after(void **state)
{
    static struct solo solo;
    struct solo_answer answer = {0};
    (void)state;
    solo_open(&solo, 1);
    solo_run(&solo, 10);
    uint64_t before = applied(&solo);
    solo_submit(&solo, solo_mark(&solo, 1, 5), &answer);
    solo_turn(&solo);
    assert_non_null(solo.writes);
    assert_non_null(solo.early);
    assert_int_equal(solo.early->index, before + 1);
    solo_turn(&solo);
    assert_false(solo.settled);
    assert_int_equal(applied(&solo), before);

    solo_run(&solo, 10);
    assert_int_equal(answer.count, 1);
    assert_int_equal(answer.index, before + 1);
    assert_int_equal(applied(&solo), before + 1);
    solo_close(&solo);
}

static void a_committed_entry_does_not_wait_long_for_the_next_ones(void **state)
{
    static struct solo solo;
    struct solo_answer answers[3] = {0};
    (void)state;
    solo_open(&solo, 1);
    solo_run(&solo, 10);
    for (uint8_t i = 0; i < 3; i++) {
        solo_submit(&solo, solo_mark(&solo, (uint8_t)(i + 1), 5), &answers[i]);
        solo_turn(&solo);
    }
    /* The first was judged alone. The other two are judged together, and the disk hangs between
     * them. */
    solo.hung = solo.writes->next;
    solo_run(&solo, 0);
    solo.hung = solo.hung->next;
    assert_non_null(solo.hung);
    solo_run(&solo, 0);
    assert_int_equal(answers[1].count, 0);
    assert_true(group_deadline(solo.group) <= solo.now_ms + 50); /* The loop wakes for it. */
    solo_run(&solo, 1000);
    assert_int_equal(answers[1].count, 1);
    assert_int_equal(answers[2].count, 0);
    solo.hung = NULL;
    solo_run(&solo, 10);
    assert_int_equal(answers[2].count, 1);
    solo_close(&solo);
}

/* The leader is cut off with entries that it has judged. The others record other ones. */
static void nothing_is_left_of_entries_that_are_never_committed(void **state)
{
    static struct sim_group groups;
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {
        .nodes = 3, .seed = 5, .fifo = true, .delay_max_ms = 5, .disk_max_ms = 5};
    sim_group_open(&groups, tmpdir_path(&f->dir, ""));
    sim_group_reset(&groups, options.seed);
    sim_begin(sim, &options, &groups.app);
    sim_run(sim, 10 * (uint64_t)SIM_ELECTION_MS);
    struct sim_node *leader = sim_leader(sim);
    assert_non_null(leader);
    for (uint64_t id = 1; id <= 3; id++) {
        if (id != leader->id) {
            sim_net_part(sim, leader, sim_node(sim, id), true);
        }
    }
    uint64_t called_off = groups.count.called_off;
    assert_true(sim_submit(leader, 3));
    sim_run(sim, 10 * (uint64_t)SIM_ELECTION_MS);
    assert_int_equal(groups.count.called_off, called_off + 1);

    struct sim_node *next = sim_leader(sim);
    assert_non_null(next);
    assert_ptr_not_equal(next, leader);
    assert_true(sim_submit(next, 3));
    sim_run(sim, 10 * (uint64_t)SIM_ELECTION_MS);
    assert_true(ends_well(sim)); /* All nodes have judged alike. */
    sim_group_close(&groups);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_entry_is_validated_before_it_is_flushed_and_seen_after),
        cmocka_unit_test(a_committed_entry_does_not_wait_long_for_the_next_ones),
        TEST_WITH_FIXTURE(nothing_is_left_of_entries_that_are_never_committed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
