/* The pace at which the views are scanned. The test is the clock. */
#include "base/integer.h"
#include "node/upkeep/views_check.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

enum { MIB = 1 << 20, ROUND_S = 600 };

static void a_round_takes_ten_minutes_unless_the_pace_is_at_a_limit(void **state)
{
    (void)state;
    assert_int_equal(views_check_pace(0), MIB);
    assert_int_equal(views_check_pace(500 * (uint64_t)MIB), MIB);
    for (uint64_t size = ROUND_S * (uint64_t)MIB; size < 16ULL * ROUND_S * MIB; size += size / 7) {
        assert_int_equal(
            size / views_check_pace(size), ROUND_S - 1); /* And the last, short piece. */
    }
    assert_int_equal(views_check_pace(16ULL * ROUND_S * MIB), 16 * MIB);
    assert_int_equal(views_check_pace(UINT64_MAX), 16 * MIB);
}

/* Each school is one part, with half a MiB. */
static void fill_views(struct journal *journal, unsigned schools)
{
    static const uint8_t value[MIB / 2];
    uint8_t key[FACTS_KEY_SIZE] = {0};
    struct txn txn;
    journal_begin(&txn, journal);
    for (unsigned school = 1; school <= schools; school++) {
        put_u64_be(key, school);
        checked_put(&txn, journal->facts, bytes_of(key, sizeof key), bytes_of(value, sizeof value));
    }
    assert_int_equal(journal_commit(&txn, journal), STATUS_OK);
}

enum { SIZE_MIB = 5 };
static struct {
    struct journal journal;
    struct views_check check;
    struct tmpdir dir;
    struct pool pool;
    uv_loop_t loop;
} f;

static int set_up(void **state)
{
    const struct journal_options options = {.map_size = (size_t)16 * MIB};
    uint64_t index;
    (void)state;
    tmpdir_make(&f.dir);
    assert_int_equal(uv_loop_init(&f.loop), 0);
    pool_init(&f.pool, &f.loop);
    assert_int_equal(journal_open(&f.journal, f.dir.path, 1, &options, &index, NULL), STATUS_OK);
    f.check = (struct views_check){.journal = &f.journal};
    fill_views(&f.journal, 2 * SIZE_MIB);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    assert_false(journal_is_damaged(&f.journal));
    journal_close(&f.journal, true);
    assert_int_equal(uv_loop_close(&f.loop), 0);
    tmpdir_remove(&f.dir);
    return 0;
}

static void look(uint64_t now_ms)
{
    views_check_poll(&f.check, &f.pool, now_ms);
    assert_int_equal(uv_run(&f.loop, UV_RUN_DEFAULT), 0);
}

static void small_views_are_read_at_one_mib_a_second(void **state)
{
    enum { POLL_MS = 100 };
    uint64_t now_ms = 0;
    (void)state;
    while (f.check.scan.rounds == 0) {
        now_ms += POLL_MS;
        look(now_ms);
    }
    assert_in_range(now_ms, (SIZE_MIB - 1) * 1000, (SIZE_MIB + 1) * 1000);
}

/* As a start does with views that it keeps. */
static void forget_checks(void)
{
    struct txn txn;
    txn_begin_read(&txn, &f.journal.views.env);
    sums_open(&txn, f.journal.facts.sums);
    txn_abort(&txn);
}

static void a_slow_check_after_a_start_explains_waiting_jobs_while_it_makes_progress(void **state)
{
    enum { PART_MS = POOL_STUCK_MS - 1 };
    uint64_t now_ms = PART_MS;
    (void)state;
    forget_checks();
    assert_true(scan_count_unchecked(&f.journal) > SIZE_MIB);
    for (; !scan_has_checked_all(&f.journal); now_ms += PART_MS) {
        look(now_ms);
        assert_true(views_check_delays_jobs(&f.check, now_ms + PART_MS));
        assert_false(views_check_delays_jobs(&f.check, now_ms + POOL_STUCK_MS));
    }
    look(now_ms);
    look(now_ms + POOL_STUCK_MS); /* No job waits for the later rounds. */
    assert_false(views_check_delays_jobs(&f.check, now_ms + POOL_STUCK_MS));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_round_takes_ten_minutes_unless_the_pace_is_at_a_limit),
        cmocka_unit_test_setup_teardown(
            small_views_are_read_at_one_mib_a_second, set_up, tear_down),
        cmocka_unit_test_setup_teardown(
            a_slow_check_after_a_start_explains_waiting_jobs_while_it_makes_progress, set_up,
            tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
