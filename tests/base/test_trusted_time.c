/* The sure time under clocks that jump, with restarts and reboots. */
#include "base/integer.h"
#include "base/time_units.h"
#include "base/trusted_time.h"
#include "tests/lib/test.h"

enum { WEEK_HOURS = 7 * 24 };

static const int64_t DAY_MS = MS_IN_DAY;
static const int64_t START_MS = 1800000000000;

struct machine {
    struct trusted_time time;
    int64_t true_ms, boot_ms, wrong_ms;
    uint64_t index;
};

static struct trusted_time_reading reading(const struct machine *m)
{
    return (struct trusted_time_reading){m->true_ms + m->wrong_ms, m->boot_ms};
}

static int64_t lag_ms(const struct machine *m)
{
    return m->true_ms - trusted_time_ms(&m->time, reading(m));
}

/* The node is restarted each hour. */
static void live(struct machine *m, int64_t wrong_ms, unsigned hours)
{
    uint8_t bytes[TRUSTED_TIME_SIZE];
    m->wrong_ms = wrong_ms;
    trusted_time_note(&m->time, reading(m), m->index);
    for (unsigned i = 0; i < hours; i++) {
        m->true_ms += MS_IN_HOUR;
        m->boot_ms += MS_IN_HOUR;
        trusted_time_encode(&m->time, bytes);
        m->time = (struct trusted_time){0};
        assert_true(trusted_time_decode(&m->time, bytes));
        trusted_time_note(&m->time, reading(m), m->index);
    }
}

static void reboot(struct machine *m, int64_t off_ms)
{
    trusted_time_reboot(&m->time, m->boot_ms, MS_IN_S);
    m->boot_ms = MS_IN_S;
    m->true_ms += off_ms;
}

static struct machine started(int64_t wrong_ms)
{
    struct machine m = {.true_ms = START_MS, .boot_ms = 100 * DAY_MS};
    live(&m, wrong_ms, 1);
    return m;
}

/* Three wrong times in one week, in every order. An entry is recorded under the first one. */
static void no_week_of_wrong_clocks_makes_anything_older(void **state)
{
    (void)state;
    static const int64_t days[] = {0, 1, 9, 1500, 1510, -4, -9000};
    const size_t kinds = sizeof days / sizeof *days;
    for (size_t way = 0; way < 2 * kinds * kinds * kinds; way++) {
        struct machine m = started(0);
        live(&m, days[way / 2 % kinds] * DAY_MS, 0);
        const int64_t recorded_ms = reading(&m).shown_ms, true_ms = m.true_ms;
        m.index++;
        for (size_t step = 0, rest = way / 2; step < 3; step++, rest /= kinds) {
            if (way % 2 == 1) {
                reboot(&m, 0);
            }
            live(&m, days[rest % kinds] * DAY_MS, WEEK_HOURS / 3 - 1);
            assert_true(lag_ms(&m) >= 0);
            assert_int_equal(
                trusted_time_age_ms(&m.time, m.index, recorded_ms, m.boot_ms), m.true_ms - true_ms);
        }
        live(&m, 0, 2 * WEEK_HOURS + 2);
        assert_int_equal(lag_ms(&m), 0);
    }
}

static void short_jumps_never_add_up_and_delay_nothing(void **state)
{
    (void)state;
    struct machine m = started(0);
    const int64_t recorded_ms = m.true_ms;
    m.index++;
    for (unsigned i = 0; i < 2 * TRUSTED_TIME_JUMPS_MAX; i++) {
        live(&m, 400 * DAY_MS, WEEK_HOURS - 1);
        assert_int_equal(lag_ms(&m), 0);
        live(&m, 0, 0);
    }
    assert_int_equal(
        trusted_time_age_ms(&m.time, 1, recorded_ms, m.boot_ms), m.true_ms - recorded_ms);
    live(&m, -DAY_MS, 0);
    live(&m, 0, 0);
    assert_int_equal(lag_ms(&m), 0);
}

static void clocks_that_come_back_without_a_reset_end_the_week_too(void **state)
{
    (void)state;
    struct machine m = started(0);
    live(&m, 400 * DAY_MS, WEEK_HOURS - 1);
    trusted_time_note_back(&m.time);
    live(&m, 400 * DAY_MS, WEEK_HOURS - 1);
    assert_int_equal(lag_ms(&m), 0);
}

static void a_summer_without_power_counts_after_a_week(void **state)
{
    (void)state;
    struct machine m = started(0);
    reboot(&m, 90 * DAY_MS);
    live(&m, 0, 0);
    const int64_t recorded_ms = m.true_ms;
    live(&m, 0, WEEK_HOURS - 1);
    assert_int_equal(lag_ms(&m), 90 * DAY_MS);
    assert_int_equal(
        trusted_time_age_ms(&m.time, 1, recorded_ms, m.boot_ms), m.true_ms - recorded_ms);
    live(&m, 0, 1);
    assert_int_equal(lag_ms(&m), 0);
}

static void a_wrong_first_reading_is_gone_when_the_time_is_proven(void **state)
{
    (void)state;
    struct machine m = started(400 * DAY_MS);
    live(&m, 400 * DAY_MS, WEEK_HOURS - 3);
    assert_false(trusted_time_is_proven(&m.time, m.boot_ms));
    live(&m, 0, 1);
    live(&m, 400 * DAY_MS, 1);
    assert_true(trusted_time_is_proven(&m.time, m.boot_ms));
    assert_int_equal(lag_ms(&m), 0);
}

static void greet(const struct machine *from, struct machine *to)
{
    uint8_t bytes[TRUSTED_TIME_SIZE];
    trusted_time_tell(&from->time, from->boot_ms, bytes);
    trusted_time_hear(&to->time, to->boot_ms, bytes);
}

/* Two machines are off in turns, under right and wrong clocks. One that comes back may be a new
 * one, and may have a reading before it hears the other. */
static void no_time_is_lost_while_any_machine_runs(void **state)
{
    (void)state;
    for (unsigned way = 0; way < 8; way++) {
        const int64_t wrong_ms = way % 2 == 1 ? 400 * DAY_MS : 0;
        struct machine machines[] = {started(0), started(0)};
        const int64_t recorded_ms = machines[0].true_ms;
        machines[0].index = machines[1].index = 1;
        for (unsigned day = 1; day <= 4; day++) {
            struct machine *on = &machines[day % 2], *off = &machines[1 - day % 2];
            live(on, wrong_ms, 24);
            reboot(off, DAY_MS);
            if (way / 2 % 2 == 1) {
                off->time = (struct trusted_time){0};
            }
            if (way / 4 == 1) {
                live(off, wrong_ms, 0);
            }
            greet(off, on);
            greet(on, off);
            live(off, wrong_ms, 0);
            assert_int_equal(lag_ms(off), 0);
            assert_int_equal(
                trusted_time_age_ms(&off->time, 1, recorded_ms, off->boot_ms), day * DAY_MS);
        }
    }
}

/* The other node runs, or is stopped for two hours on a machine that stays on. */
static void a_list_that_lacks_a_jump_back_is_not_taken(void **state)
{
    (void)state;
    for (unsigned hours_stopped = 0; hours_stopped <= 2; hours_stopped += 2) {
        struct machine other = started(0), own = started(0);
        live(&other, 4 * DAY_MS, 1);
        live(&own, 4 * DAY_MS, 1);
        const int64_t recorded_ms = own.true_ms;
        live(&own, 0, 1);
        reboot(&own, MS_IN_HOUR);
        other.true_ms += (int64_t)hours_stopped * MS_IN_HOUR;
        other.boot_ms += (int64_t)hours_stopped * MS_IN_HOUR;
        other.index = hours_stopped;
        greet(&other, &own);
        live(&other, 0, 2 - hours_stopped);
        greet(&other, &own);
        assert_int_equal(trusted_time_age_ms(&own.time, 1, recorded_ms, own.boot_ms),
            hours_stopped > 0 ? MS_IN_HOUR : 2 * MS_IN_HOUR);
    }
}

static void bytes_with_an_impossible_number_are_not_taken(void **state)
{
    (void)state;
    const struct machine m = started(0);
    uint8_t bytes[TRUSTED_TIME_SIZE];
    for (size_t at = 0; at < sizeof bytes; at += sizeof(int64_t)) {
        struct trusted_time time = {0};
        trusted_time_tell(&m.time, m.boot_ms, bytes);
        put_u64_le(bytes + at, INT64_MAX);
        trusted_time_hear(&time, 0, bytes);
        assert_int_equal(trusted_time_age_ms(&time, 1, START_MS, 0), INT64_MAX);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_week_of_wrong_clocks_makes_anything_older),
        cmocka_unit_test(short_jumps_never_add_up_and_delay_nothing),
        cmocka_unit_test(clocks_that_come_back_without_a_reset_end_the_week_too),
        cmocka_unit_test(a_summer_without_power_counts_after_a_week),
        cmocka_unit_test(a_wrong_first_reading_is_gone_when_the_time_is_proven),
        cmocka_unit_test(no_time_is_lost_while_any_machine_runs),
        cmocka_unit_test(a_list_that_lacks_a_jump_back_is_not_taken),
        cmocka_unit_test(bytes_with_an_impossible_number_are_not_taken),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
