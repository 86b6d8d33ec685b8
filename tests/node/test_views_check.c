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

static void small_views_are_read_at_one_mib_a_second(void **state)
{
    enum { SIZE_MIB = 5, LOOK_MS = 100 };
    const struct journal_options options = {.map_size = (size_t)16 * MIB};
    static struct journal journal;
    struct views_check check = {.journal = &journal};
    struct tmpdir dir;
    struct pool pool;
    uv_loop_t loop;
    uint64_t index;
    uint64_t now_ms = 0;
    (void)state;
    tmpdir_make(&dir);
    assert_int_equal(uv_loop_init(&loop), 0);
    pool_init(&pool, &loop);
    assert_int_equal(journal_open(&journal, dir.path, 1, &options, &index, NULL), STATUS_OK);
    fill_views(&journal, 2 * SIZE_MIB);
    while (check.scan.rounds == 0) {
        now_ms += LOOK_MS;
        views_check_look(&check, &pool, now_ms);
        assert_int_equal(uv_run(&loop, UV_RUN_DEFAULT), 0);
    }
    assert_in_range(now_ms, (SIZE_MIB - 1) * 1000, (SIZE_MIB + 1) * 1000);
    assert_false(journal_is_damaged(&journal));
    journal_close(&journal, true);
    assert_int_equal(uv_loop_close(&loop), 0);
    tmpdir_remove(&dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_round_takes_ten_minutes_unless_the_pace_is_at_a_limit),
        cmocka_unit_test(small_views_are_read_at_one_mib_a_second),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
