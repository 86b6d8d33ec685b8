/* When a message is tried again, by a made-up clock. */
#include "base/time_units.h"
#include "portal/notifications/message.h"
#include "portal/notifications/pacing.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <stdio.h>

static const struct courier_answer SENT = {.outcome = COURIER_SENT};
static const struct courier_answer DENIED = {.outcome = COURIER_DENIED, .code = 550};
static const struct courier_answer DOWN = {.outcome = COURIER_DOWN};
static const struct courier_answer WRONG = {.outcome = COURIER_WRONG_ADDRESS};
static const struct portal_config CONFIG = {
    .smtp = "smtp://mail.example", .sms = "https://sms.example"};

static int set_up(void **state)
{
    static struct pacing pacing;
    pacing = (struct pacing){.retry_ms = MS_IN_MINUTE};
    *state = &pacing;
    return 0;
}

static int tear_down(void **state)
{
    pacing_deinit(*state);
    return 0;
}

static struct pacing_key parent(unsigned number)
{
    char address[COURIER_ADDRESS_SIZE];
    (void)snprintf(address, sizeof address, "p%u@example.org", number);
    return pacing_key_of(&CONFIG, COURIER_EMAIL, address);
}

static void no_refusal_delays_another_address(void **state)
{
    struct random_stream random = {.state = 1};
    uint64_t now_ms = 1;
    for (unsigned i = 0; i < 5000; i++) {
        const struct pacing_key bad = parent(1 + random_below(&random, 200));
        now_ms += random_below(&random, MS_IN_MINUTE);
        if (pacing_is_due(*state, bad, now_ms)) {
            (void)pacing_note(
                *state, bad, random_below(&random, 4) == 0 ? &WRONG : &DENIED, now_ms);
        }
        assert_true(pacing_is_due(*state, parent(0), now_ms));
        assert_false(pacing_has_failed(*state, parent(0)));
    }
}

static void a_refused_address_waits_longer_each_time(void **state)
{
    static const uint64_t minutes[] = {1, 2, 4, 8, 16, 32, 64, 64};
    uint64_t now_ms = 1;
    for (size_t i = 0; i < sizeof minutes / sizeof *minutes; i++) {
        assert_int_equal(pacing_note(*state, parent(1), &DENIED, now_ms), PACING_AGAIN);
        now_ms += minutes[i] * MS_IN_MINUTE;
        assert_false(pacing_is_due(*state, parent(1), now_ms - 1));
        assert_true(pacing_is_due(*state, parent(1), now_ms));
    }
    assert_false(pacing_is_failing(*state, COURIER_EMAIL));
    assert_int_equal(pacing_note(*state, parent(1), &SENT, now_ms), PACING_ENDED);
    assert_false(pacing_has_failed(*state, parent(1)));
}

static void an_sms_that_may_have_gone_out_is_not_repeated_for_days(void **state)
{
    static struct message message;
    static struct item older, joined;
    (void)state;
    message = (struct message){.items = {&older, &joined}, .summary.count = 1};
    for (unsigned i = 1; i < PACING_UNCLEAR_ATTEMPTS_MAX; i++) {
        assert_false(message_note_unclear(&message));
    }
    message.summary.count = 2;
    assert_true(message_note_unclear(&message));
    assert_int_equal(message.summary.count, 1);
    assert_ptr_equal(message.items[0], &older);

    message.items[0] = &joined; /* It has had one attempt, and keeps the others. */
    for (unsigned i = 2; i <= PACING_UNCLEAR_ATTEMPTS_MAX; i++) {
        assert_int_equal(message_note_unclear(&message), i == PACING_UNCLEAR_ATTEMPTS_MAX);
    }
}

static void many_addresses_that_fail_without_a_reason_are_not_to_blame(void **state)
{
    const struct courier_answer later = {.outcome = COURIER_LATER};
    uint64_t now_ms = 1;
    for (unsigned i = 1; i <= PACING_REFUSALS_MAX; i++) {
        (void)pacing_note(*state, parent(i), &later, now_ms++);
        assert_false(pacing_is_to_blame(*state, parent(i)));
        (void)pacing_note(*state, parent(0), &SENT, now_ms++);
        assert_int_equal(pacing_is_to_blame(*state, parent(1)), i < PACING_REFUSALS_MAX);
    }
}

static void a_server_that_is_away_is_left_alone(void **state)
{
    uint64_t now_ms = 1, pause_ms = PACING_PAUSE_MS;
    for (unsigned i = 1; i < 15; i++) {
        assert_int_equal(pacing_note(*state, parent(i), &DOWN, now_ms), PACING_AGAIN);
        assert_true(
            pacing_is_due(*state, pacing_key_of(&CONFIG, COURIER_SMS, "+79281234567"), now_ms));
        now_ms += pause_ms;
        assert_false(pacing_is_due(*state, parent(0), now_ms - 1));
        assert_true(pacing_is_due(*state, parent(0), now_ms));
        assert_true(pacing_is_avoided(*state, COURIER_EMAIL, now_ms));
        pause_ms = 2 * pause_ms < PACING_PAUSE_MAX_MS ? 2 * pause_ms : PACING_PAUSE_MAX_MS;
    }
    (void)pacing_note(*state, parent(0), &SENT, now_ms);
    assert_false(pacing_is_failing(*state, COURIER_EMAIL));
}

static void a_server_that_fails_at_one_address_gets_no_long_pause(void **state)
{
    for (uint64_t now_ms = 1; now_ms < MS_IN_DAY; now_ms += MS_IN_HOUR) {
        (void)pacing_note(*state, parent(1), &DOWN, now_ms);
        assert_true(pacing_is_due(*state, parent(0), now_ms + PACING_PAUSE_MS));
    }
}

static void a_server_that_refuses_all_is_named_and_no_address_rests(void **state)
{
    uint64_t now_ms = 1;
    (void)pacing_note(*state, parent(0), &SENT, now_ms);
    for (; now_ms < 2 * (uint64_t)PACING_GIVE_UP_MS; now_ms += 2 * (uint64_t)MS_IN_HOUR) {
        for (unsigned i = 0; i < PACING_REFUSALS_MAX; i++) {
            assert_int_equal(pacing_note(*state, parent(i), &DENIED, now_ms), PACING_AGAIN);
        }
        assert_true(pacing_is_failing(*state, COURIER_EMAIL));
        assert_int_equal(pacing_is_avoided(*state, COURIER_EMAIL, now_ms), now_ms == 1);
    }
}

static void an_address_rests_if_it_keeps_failing_while_others_work(void **state)
{
    uint64_t now_ms = 1;
    for (; now_ms < PACING_GIVE_UP_MS; now_ms += 2 * (uint64_t)MS_IN_HOUR) {
        assert_int_equal(pacing_note(*state, parent(1), &DENIED, now_ms), PACING_AGAIN);
        (void)pacing_note(*state, parent(0), &SENT, now_ms + 1);
    }
    assert_int_equal(pacing_note(*state, parent(1), &DENIED, now_ms), PACING_REST);
    assert_true(pacing_rests(*state, parent(1), now_ms + MS_IN_DAY - 1));
    assert_false(pacing_rests(*state, parent(1), now_ms + MS_IN_DAY));

    assert_int_equal(pacing_note(*state, parent(2), &WRONG, now_ms), PACING_REST);
    pacing_forget(*state, parent(2));
    assert_false(pacing_rests(*state, parent(2), now_ms));
    assert_true(pacing_rests(*state, parent(1), now_ms));
}

static void three_refusals_of_new_addresses_count_whatever_their_words(void **state)
{
    static const enum courier_outcome outcomes[] = {
        COURIER_ADDRESS_BUSY, COURIER_REFUSED, COURIER_WRONG_ADDRESS, COURIER_DENIED};
    unsigned next = 1;
    for (size_t i = 0; i < sizeof outcomes / sizeof *outcomes; i++) {
        const struct courier_answer answer = {.outcome = outcomes[i]};
        enum pacing_verdict verdict = PACING_AGAIN;
        for (unsigned k = 0; k < PACING_REFUSALS_MAX; k++, next++) {
            assert_false(pacing_is_failing(*state, COURIER_EMAIL));
            (void)pacing_note(*state, parent(next), &answer, 1);
            verdict = pacing_note(*state, parent(next), &answer, 2);
        }
        assert_true(pacing_is_failing(*state, COURIER_EMAIL));
        assert_int_equal(pacing_drops_all(*state, COURIER_EMAIL, 3), verdict != PACING_AGAIN);
        assert_false(pacing_drops_all(*state, COURIER_EMAIL, 2 + MS_IN_DAY));
        (void)pacing_note(*state, parent(0), &SENT, 3);
        assert_false(pacing_drops_all(*state, COURIER_EMAIL, 3));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(no_refusal_delays_another_address),
        TEST_WITH_FIXTURE(a_refused_address_waits_longer_each_time),
        TEST_WITH_FIXTURE(an_sms_that_may_have_gone_out_is_not_repeated_for_days),
        TEST_WITH_FIXTURE(many_addresses_that_fail_without_a_reason_are_not_to_blame),
        TEST_WITH_FIXTURE(a_server_that_is_away_is_left_alone),
        TEST_WITH_FIXTURE(a_server_that_fails_at_one_address_gets_no_long_pause),
        TEST_WITH_FIXTURE(a_server_that_refuses_all_is_named_and_no_address_rests),
        TEST_WITH_FIXTURE(an_address_rests_if_it_keeps_failing_while_others_work),
        TEST_WITH_FIXTURE(three_refusals_of_new_addresses_count_whatever_their_words),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
