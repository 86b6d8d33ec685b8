/* When changed days are claimed. The portal looks four times a minute. */
#include "base/time_units.h"
#include "portal/notifications/days_wait.h"
#include "tests/lib/test.h"

enum { LOOK_S = 15, NEVER = 24 * 60 * 60, DAY = 20261123 };

/* The journal's newest entry that may change a day, and the difference up to it. */
struct journal {
    int at_s;
    uint64_t today, later, closing;
};

/* The second at which a portal that starts at from_s claims. */
static int claim_s(struct journal (*journal_at)(int s), int from_s)
{
    struct days_wait wait = {0};
    for (int s = from_s; s < NEVER; s += LOOK_S) {
        const struct journal journal = journal_at(s);
        const uint64_t index = 10 + (uint64_t)journal.at_s;
        Zhurnal__V1__PendingDays pending = {.progress_index = 1,
            .index = index > wait.seen_index ? index : 0,
            .first_age_ms = (int64_t)s * MS_IN_S,
            .age_ms = (int64_t)(s - journal.at_s) * MS_IN_S,
            .today_hash = journal.today,
            .later_hash = journal.later,
            .closing_hash = journal.closing};
        assert_true(days_wait_note_entries(&wait,
            &(Zhurnal__V1__ListNoticesResponse){.through_index = index, .pending_days = &pending},
            (int64_t)s * MS_IN_S));
        days_wait_note_hashes(&wait, &pending, DAY);
        if (days_wait_is_over(&wait, (int64_t)s * MS_IN_S, MS_IN_MINUTE)) {
            return s;
        }
    }
    return NEVER;
}

static struct journal frost_today(int s)
{
    (void)s;
    return (struct journal){.today = 1, .closing = 1};
}

static struct journal frost_tomorrow(int s)
{
    (void)s;
    return (struct journal){.later = 1, .closing = 1};
}

static struct journal frost_and_more_work(int s)
{
    return (struct journal){.at_s = s, .later = 1 + (uint64_t)s, .closing = 1};
}

static struct journal endless_work_on_today(int s)
{
    return (struct journal){.at_s = s, .today = 1 + (uint64_t)s};
}

static struct journal endless_work_on_later_days(int s)
{
    return (struct journal){.at_s = s, .later = 1 + (uint64_t)s};
}

static struct journal undone_within_a_minute(int s)
{
    return s < 55 ? (struct journal){.today = 1} : (struct journal){.at_s = 55};
}

static struct journal work_that_changes_no_day(int s)
{
    return (struct journal){.at_s = s};
}

static void frost_is_claimed_in_time_also_by_a_portal_that_starts_later(void **state)
{
    (void)state;
    assert_int_equal(claim_s(frost_today, 0), 60);
    assert_int_equal(claim_s(frost_tomorrow, 0), 600);
    assert_int_equal(claim_s(frost_tomorrow, 540), 600);
    assert_int_equal(claim_s(frost_and_more_work, 0), 600);
}

static void a_timetable_is_awaited_but_not_for_ever(void **state)
{
    (void)state;
    assert_int_equal(claim_s(endless_work_on_today, 0), 5 * 60);
    assert_int_equal(claim_s(endless_work_on_later_days, 0), 2 * 60 * 60);
}

static void nothing_to_tell_is_claimed_four_times_a_day(void **state)
{
    (void)state;
    assert_int_equal(claim_s(undone_within_a_minute, 0), 6 * 60 * 60);
    assert_int_equal(claim_s(work_that_changes_no_day, 0), 6 * 60 * 60);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(frost_is_claimed_in_time_also_by_a_portal_that_starts_later),
        cmocka_unit_test(a_timetable_is_awaited_but_not_for_ever),
        cmocka_unit_test(nothing_to_tell_is_claimed_four_times_a_day),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
