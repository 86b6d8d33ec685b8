/* The time that the voters' clocks agree on. Times of the tests are in seconds after START. */
#include "node/group/clock.h"
#include "tests/lib/test.h"

enum { A = 1, B, C };

static const int64_t S = 1000;
static const int64_t MINUTE = 60000;
static const int64_t HOUR = 3600000;
static const int64_t DAY = 86400000;

static const int64_t start_ms = 1795467600000;
static const int64_t month_ms = INT64_C(30) * 86400000;

/* Three voters, of whom A has the clock under test. Each has a clock that is off by so much. */
struct fixture {
    struct clock clock;
    struct clock_question question;
    int64_t now_ms; /* The true time. */
    int64_t boot_ms;
    int64_t off_ms[C + 1];
    bool silent[C + 1];
};

static void open_with(struct fixture *f, unsigned voters)
{
    *f = (struct fixture){.now_ms = start_ms, .boot_ms = 77 * S};
    clock_start(&f->clock, A);
    f->question = (struct clock_question){
        .voters = {A, B, C}, .voter_count = voters, .newest_ms = start_ms - HOUR};
}

static int set_up(void **state)
{
    static struct fixture f;
    open_with(&f, 3);
    *state = &f;
    return 0;
}

static void hear(struct fixture *f, uint64_t node, int64_t delay_ms)
{
    clock_heard(&f->clock, node, f->now_ms + f->off_ms[node] - delay_ms, f->boot_ms);
}

static struct clock_time ask(struct fixture *f)
{
    f->question.now = (struct clock_reading){f->now_ms + f->off_ms[A], f->boot_ms};
    return clock_now(&f->clock, &f->question);
}

static void pass(struct fixture *f, int64_t ms)
{
    f->now_ms += ms;
    f->boot_ms += ms;
    f->question.leads_ms += ms;
}

/* So much time passes. Each second all voters are heard, and the leader looks at the time. */
static struct clock_time run(struct fixture *f, int64_t ms)
{
    for (int64_t passed = 0; passed < ms; passed += S) {
        pass(f, S);
        for (uint64_t node = B; node <= f->question.voter_count; node++) {
            if (!f->silent[node]) {
                hear(f, node, 1);
            }
        }
        (void)ask(f);
    }
    return ask(f);
}

static void assert_time(
    const struct fixture *f, struct clock_time time, int64_t off_ms, enum clock_source source)
{
    assert_in_range(time.ms - f->now_ms - off_ms + S, 0, 2 * S);
    assert_int_equal(time.source, source);
}

static void a_leader_whose_clock_is_wrong_stamps_the_right_time(void **state)
{
    struct fixture *f = *state;
    f->off_ms[A] = month_ms;
    assert_time(f, run(f, S), 0, CLOCK_AGREED);
}

/* Clocks are compared with CLOCK_BOOTTIME. Distances from the own wall clock would stay as they
 * were for ten seconds after it jumps. */
static void a_leader_whose_clock_jumps_goes_on_with_the_right_time(void **state)
{
    struct fixture *f = *state;
    assert_time(f, run(f, 20 * S), 0, CLOCK_AGREED);
    f->off_ms[A] = month_ms;
    assert_time(f, ask(f), 0, CLOCK_AGREED);
    assert_time(f, run(f, 20 * S), 0, CLOCK_AGREED);
    f->off_ms[A] = 0;
    assert_time(f, ask(f), 0, CLOCK_AGREED);
}

static void delay_makes_no_clock_look_wrong(void **state)
{
    struct fixture *f = *state;
    f->off_ms[A] = month_ms;
    (void)run(f, 5 * S);
    pass(f, S);
    hear(f, B, 30 * S);
    hear(f, C, 30 * S);
    assert_time(f, ask(f), 0, CLOCK_AGREED);
}

/* The leader was elected by B, whose clock is three hours behind. C is heard a little later. */
static void a_new_leader_waits_for_a_majority_of_clocks(void **state)
{
    struct fixture *f = *state;
    f->off_ms[B] = -3 * HOUR;
    hear(f, B, 1);
    assert_int_equal(ask(f).source, CLOCK_WAITS_ON);
    pass(f, 300);
    hear(f, C, 1);
    assert_time(f, ask(f), 0, CLOCK_AGREED);
}

static void a_leader_that_hears_no_majority_gives_no_time(void **state)
{
    struct fixture *f = *state;
    (void)run(f, 20 * S);
    f->silent[B] = f->silent[C] = true;
    f->off_ms[A] = month_ms;
    assert_int_equal(run(f, 11 * S).source, CLOCK_WAITS_ON);
}

static void without_a_majority_time_goes_on_from_the_last_agreement(void **state)
{
    struct fixture *f = *state;
    (void)run(f, 12 * S);
    f->silent[C] = true;
    f->off_ms[B] = -HOUR;
    struct clock_time time = run(f, 30 * S);
    assert_time(f, time, 0, CLOCK_GOES_ON);
    assert_in_range(f->clock.agreed_boot_ms, 77 * S, f->boot_ms - 10 * S);
}

static void without_any_agreement_the_clock_nearest_to_the_log_is_the_time(void **state)
{
    struct fixture *f = *state;
    f->silent[C] = true;
    f->off_ms[B] = month_ms;
    assert_time(f, run(f, 5 * S), 0, CLOCK_NEAREST);
}

/* Counted on for a summer, the log's time has come to be three minutes ahead. The right clock is
 * behind the log then, and a rule that skips such clocks would take the wrong one. */
static void a_right_clock_that_is_behind_the_log_is_not_skipped(void **state)
{
    struct fixture *f = *state;
    f->silent[C] = true;
    f->off_ms[B] = 400 * DAY;
    f->question.newest_ms = start_ms + 3 * MINUTE;
    assert_time(f, run(f, 5 * S), 0, CLOCK_NEAREST);
}

/* All clocks showed the year 2000. They are set, and the old agreement is behind the log. */
static void an_agreement_that_is_behind_the_log_is_forgotten(void **state)
{
    struct fixture *f = *state;
    f->off_ms[A] = f->off_ms[B] = f->off_ms[C] = -9000 * DAY;
    struct clock_time time = run(f, 5 * S);
    assert_int_equal(time.source, CLOCK_AGREED);
    assert_true(time.ms < f->question.newest_ms - CLOCK_BEHIND_MS);
    f->off_ms[A] = 0;
    f->off_ms[B] = -HOUR;
    f->silent[C] = true;
    f->question.newest_ms = start_ms;
    assert_time(f, run(f, 20 * S), 0, CLOCK_NEAREST);
}

static void a_voter_that_is_alone_believes_a_jump_after_ten_minutes(void **state)
{
    struct fixture *f = *state;
    open_with(f, 1);
    assert_time(f, run(f, 5 * S), 0, CLOCK_AGREED);
    f->off_ms[A] = month_ms;
    assert_time(f, run(f, 9 * MINUTE), 0, CLOCK_GOES_ON);
    f->off_ms[A] = HOUR;
    assert_time(f, run(f, 9 * MINUTE), 0, CLOCK_GOES_ON);
    assert_time(f, run(f, 2 * MINUTE), HOUR, CLOCK_AGREED);
}

static void a_voter_that_is_alone_follows_slow_corrections(void **state)
{
    struct fixture *f = *state;
    open_with(f, 1);
    for (int i = 0; i < 100; i++) {
        f->off_ms[A] += 100;
        assert_int_equal(run(f, S).source, CLOCK_AGREED);
    }
    assert_time(f, ask(f), 10 * S, CLOCK_AGREED);
}

static void a_reset_takes_the_agreed_time_at_once(void **state)
{
    struct fixture *f = *state;
    int64_t ms;
    open_with(f, 1);
    (void)run(f, 5 * S);
    f->off_ms[A] = HOUR;
    assert_int_equal(run(f, 5 * S).source, CLOCK_GOES_ON);
    assert_true(clock_reset(&f->clock, &f->question, &ms));
    assert_int_equal(ms, f->now_ms + HOUR);
    assert_time(f, run(f, 5 * S), HOUR, CLOCK_AGREED);
}

static void a_reset_needs_a_majority_of_clocks(void **state)
{
    struct fixture *f = *state;
    int64_t ms;
    f->silent[C] = true;
    f->off_ms[B] = HOUR;
    (void)run(f, 5 * S);
    assert_false(clock_reset(&f->clock, &f->question, &ms));
}

static void a_member_is_named_with_the_distance_of_its_clock(void **state)
{
    struct fixture *f = *state;
    int64_t ahead_ms;
    f->off_ms[B] = month_ms;
    f->silent[C] = true;
    struct clock_time time = run(f, 5 * S);
    assert_true(clock_ahead(&f->clock, B, f->question.now, time.ms, &ahead_ms));
    assert_in_range(ahead_ms, month_ms - S, month_ms + S);
    assert_false(clock_ahead(&f->clock, C, f->question.now, time.ms, &ahead_ms));
}

static void a_time_that_no_clock_shows_is_ignored(void **state)
{
    struct fixture *f = *state;
    (void)run(f, 5 * S);
    clock_heard(&f->clock, B, INT64_MAX, f->boot_ms);
    clock_heard(&f->clock, C, INT64_MIN, f->boot_ms);
    clock_heard(&f->clock, C, 0, f->boot_ms);
    assert_time(f, ask(f), 0, CLOCK_AGREED);
}

static void members_that_come_and_go_leave_room(void **state)
{
    struct fixture *f = *state;
    for (uint64_t node = 100; node < 200; node++) {
        pass(f, S);
        clock_heard(&f->clock, node, f->now_ms, f->boot_ms);
    }
    f->off_ms[A] = month_ms;
    assert_time(f, run(f, S), 0, CLOCK_AGREED);
}

static bool is_agreed(struct fixture *f)
{
    int64_t ms;
    (void)ask(f);
    const bool is_so = clock_agreed(&f->clock, &f->question, &ms);
    assert_true(!is_so || (ms <= f->now_ms && ms > f->now_ms - S));
    return is_so;
}

static void one_clock_is_no_agreed_time_where_there_are_other_members(void **state)
{
    struct fixture *f = *state;
    f->off_ms[A] = month_ms;
    assert_false(is_agreed(f));
    hear(f, B, 1);
    assert_false(is_agreed(f));
    hear(f, C, 1);
    assert_true(is_agreed(f));
    pass(f, MINUTE);
    assert_false(is_agreed(f));
    clock_told(&f->clock, f->now_ms, f->boot_ms);
    pass(f, 5 * S);
    assert_true(is_agreed(f));
    pass(f, 5 * S);
    assert_false(is_agreed(f));

    open_with(f, 1);
    assert_true(is_agreed(f));
    f->question.standby_count = 1;
    assert_false(is_agreed(f));
    hear(f, B, 1);
    assert_true(is_agreed(f));
    f->question.newest_ms = f->now_ms + HOUR;
    assert_false(is_agreed(f));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(a_leader_whose_clock_is_wrong_stamps_the_right_time, set_up),
        cmocka_unit_test_setup(a_leader_whose_clock_jumps_goes_on_with_the_right_time, set_up),
        cmocka_unit_test_setup(delay_makes_no_clock_look_wrong, set_up),
        cmocka_unit_test_setup(a_new_leader_waits_for_a_majority_of_clocks, set_up),
        cmocka_unit_test_setup(a_leader_that_hears_no_majority_gives_no_time, set_up),
        cmocka_unit_test_setup(without_a_majority_time_goes_on_from_the_last_agreement, set_up),
        cmocka_unit_test_setup(
            without_any_agreement_the_clock_nearest_to_the_log_is_the_time, set_up),
        cmocka_unit_test_setup(a_right_clock_that_is_behind_the_log_is_not_skipped, set_up),
        cmocka_unit_test_setup(an_agreement_that_is_behind_the_log_is_forgotten, set_up),
        cmocka_unit_test_setup(a_voter_that_is_alone_believes_a_jump_after_ten_minutes, set_up),
        cmocka_unit_test_setup(a_voter_that_is_alone_follows_slow_corrections, set_up),
        cmocka_unit_test_setup(a_reset_takes_the_agreed_time_at_once, set_up),
        cmocka_unit_test_setup(a_reset_needs_a_majority_of_clocks, set_up),
        cmocka_unit_test_setup(a_member_is_named_with_the_distance_of_its_clock, set_up),
        cmocka_unit_test_setup(a_time_that_no_clock_shows_is_ignored, set_up),
        cmocka_unit_test_setup(one_clock_is_no_agreed_time_where_there_are_other_members, set_up),
        cmocka_unit_test_setup(members_that_come_and_go_leave_room, set_up),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
