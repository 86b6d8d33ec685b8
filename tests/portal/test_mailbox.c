/* Three portals and one mailbox, by a made-up clock: its daily limit, and a provider's block. */
#include "base/file.h"
#include "base/time_units.h"
#include "portal/notifications/email.h"
#include "portal/notifications/mailbox.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { PORTALS = 3, LIMIT = 100, FOR_NOTIFICATIONS = 90, STEPS = 2500 };

static struct sender {
    struct portal_config config;
    struct mailbox *mailbox;
    struct mailbox_report at_node; /* Its last report. */
} senders[PORTALS];
static char directory[] = "/tmp/zhurnal-mailbox-XXXXXX";
static int64_t now_ms;

static void start(struct sender *s)
{
    mailbox_destroy(s->mailbox);
    s->mailbox = mailbox_create();
    assert_non_null(s->mailbox);
    mailbox_configure(s->mailbox, &s->config, now_ms);
}

static int set_up(void **state)
{
    (void)state;
    now_ms = INT64_C(1800000000000);
    memcpy(directory + sizeof directory - sizeof "XXXXXX", "XXXXXX", sizeof "XXXXXX");
    assert_non_null(mkdtemp(directory));
    for (unsigned i = 0; i < PORTALS; i++) {
        struct sender *s = &senders[i];
        memset(s, 0, sizeof *s);
        (void)snprintf(s->config.settings, sizeof s->config.settings, "%s/%u", directory, i);
        (void)snprintf(s->config.smtp, sizeof s->config.smtp, "smtps://mail.example");
        (void)snprintf(s->config.sender, sizeof s->config.sender, "journal@school.example");
        s->config.daily_limit = LIMIT;
        start(s);
    }
    return 0;
}

static int tear_down(void **state)
{
    char path[CONFIG_TEXT_SIZE + sizeof ".mailbox"];
    (void)state;
    for (unsigned i = 0; i < PORTALS; i++) {
        mailbox_destroy(senders[i].mailbox);
        (void)snprintf(path, sizeof path, "%s.mailbox", senders[i].config.settings);
        (void)file_remove(path, NULL);
    }
    return rmdir(directory);
}

/* As a node does it. */
static void exchange(struct sender *s)
{
    assert_non_null(mailbox_report(s->mailbox, &s->at_node, now_ms));
    for (unsigned i = 0; i < PORTALS; i++) {
        if (&senders[i] != s && senders[i].at_node.message.mailbox != 0) {
            mailbox_hear(s->mailbox, &senders[i].at_node.message, now_ms);
        }
    }
    mailbox_confirm(s->mailbox, s->at_node.message.number, now_ms);
}

/* Returns how many have gone. */
static unsigned send_all(struct sender *s, enum mailbox_use use)
{
    unsigned sent = 0;
    exchange(s);
    for (unsigned i = 0; i < 3 * LIMIT; i++) {
        const enum mailbox_state state = mailbox_take(s->mailbox, use, now_ms);
        sent += state == MAILBOX_OPEN;
        if (state == MAILBOX_ASKING) {
            exchange(s);
        }
    }
    exchange(s);
    return sent;
}

static void notices_leave_room_for_codes_and_codes_for_alerts(void **state)
{
    (void)state;
    assert_int_equal(send_all(&senders[0], MAILBOX_NOTIFICATION), FOR_NOTIFICATIONS);
    assert_true(senders[0].at_node.message.is_full);
    assert_int_equal(send_all(&senders[1], MAILBOX_NOTIFICATION), 0);
    assert_int_equal(send_all(&senders[1], MAILBOX_CODE), 8);
    assert_int_equal(send_all(&senders[2], MAILBOX_ALERT), 2);
    mailbox_give_back(senders[2].mailbox, now_ms);
    assert_int_equal(send_all(&senders[2], MAILBOX_ALERT), 1);
    now_ms += MS_IN_DAY;
    assert_int_equal(send_all(&senders[1], MAILBOX_NOTIFICATION), 0);
    now_ms += MAILBOX_PERIOD_MS;
    assert_int_equal(send_all(&senders[1], MAILBOX_NOTIFICATION), FOR_NOTIFICATIONS);
}

static void what_one_portal_has_not_used_goes_to_another(void **state)
{
    (void)state;
    assert_int_equal(mailbox_ask(senders[0].mailbox, now_ms), MAILBOX_ASKING);
    exchange(&senders[0]);
    assert_int_equal(mailbox_take(senders[0].mailbox, MAILBOX_NOTIFICATION, now_ms), MAILBOX_OPEN);
    now_ms += MS_IN_MINUTE;
    assert_true(mailbox_has_news(senders[0].mailbox, now_ms));
    exchange(&senders[0]);
    assert_int_equal(send_all(&senders[1], MAILBOX_NOTIFICATION), FOR_NOTIFICATIONS - 1);
}

/* The portals send, report and are killed in any order. */
static void no_24_hours_have_more_than_the_limit(void **state)
{
    static int64_t sent_ms[STEPS];
    struct random_stream random = {.state = 1};
    size_t sent = 0;
    (void)state;
    for (unsigned i = 0; i < STEPS; i++) {
        struct sender *s = &senders[random_below(&random, PORTALS)];
        const unsigned step = random_below(&random, 100);
        now_ms += i % 500 == 0 ? 13 * MS_IN_HOUR : random_below(&random, 200);
        if (step == 0) {
            start(s);
        } else if (step < 20) {
            exchange(s);
        } else if (mailbox_take(s->mailbox, MAILBOX_NOTIFICATION, now_ms) == MAILBOX_OPEN) {
            assert_true(
                sent < FOR_NOTIFICATIONS || now_ms - sent_ms[sent - FOR_NOTIFICATIONS] > MS_IN_DAY);
            sent_ms[sent++] = now_ms;
        }
    }
    assert_true(sent > (size_t)2 * FOR_NOTIFICATIONS);
}

static void all_portals_wait_out_a_block_also_after_a_restart(void **state)
{
    (void)state;
    mailbox_block(senders[0].mailbox, MAILBOX_BLOCK_MAX_MS, now_ms);
    start(&senders[0]);
    now_ms += MS_IN_DAY;
    for (unsigned i = 0; i < PORTALS; i++) {
        assert_int_equal(send_all(&senders[i], MAILBOX_ALERT), 0);
        assert_int_equal(mailbox_ask(senders[i].mailbox, now_ms), MAILBOX_BLOCKED);
    }
    senders[1].config.daily_limit--;
    mailbox_configure(senders[1].mailbox, &senders[1].config, now_ms);
    assert_int_equal(mailbox_ask(senders[1].mailbox, now_ms), MAILBOX_BLOCKED);
    senders[1].config.password[0] = 'x';
    mailbox_configure(senders[1].mailbox, &senders[1].config, now_ms);
    exchange(&senders[1]);
    assert_int_equal(mailbox_take(senders[1].mailbox, MAILBOX_CODE, now_ms), MAILBOX_OPEN);
    now_ms += MS_IN_HOUR;
    assert_int_equal(mailbox_take(senders[2].mailbox, MAILBOX_CODE, now_ms), MAILBOX_OPEN);
}

static void a_block_by_a_wrong_clock_stops_nobody_else(void **state)
{
    (void)state;
    mailbox_block(senders[0].mailbox, MAILBOX_BLOCK_MAX_MS, now_ms + MS_IN_DAY);
    assert_non_null(mailbox_report(senders[0].mailbox, &senders[0].at_node, now_ms + MS_IN_DAY));
    exchange(&senders[1]);
    assert_false(mailbox_has_news(senders[1].mailbox, now_ms));
    assert_int_equal(mailbox_take(senders[1].mailbox, MAILBOX_CODE, now_ms), MAILBOX_OPEN);
}

static void a_block_keeps_its_length_when_the_clock_is_set_back(void **state)
{
    struct mailbox *mailbox = senders[0].mailbox;
    (void)state;
    mailbox_block(mailbox, MAILBOX_PERIOD_MS, now_ms + MS_IN_DAY);
    assert_int_equal(mailbox_take(mailbox, MAILBOX_CODE, now_ms), MAILBOX_BLOCKED);
    assert_int_equal(mailbox_take(mailbox, MAILBOX_CODE, now_ms + MAILBOX_PERIOD_MS), MAILBOX_OPEN);
}

static void only_an_answer_about_the_sender_is_a_block(void **state)
{
    (void)state;
    assert_true(email_block_ms("554 5.7.1 [2] Message rejected under suspicion of SPAM; "
                               "https://ya.cc/1IrBc") > MS_IN_DAY);
    assert_true(email_block_ms("550 5.4.5 Daily sending quota exceeded. - gsmtp") > MS_IN_DAY);
    assert_in_range(
        email_block_ms("451 Ratelimit exceeded for mailbox a@mail.ru. Try again later."), 1,
        MS_IN_HOUR);
    assert_int_equal(email_block_ms("554 5.7.1 <a@b.example>: Relay access denied"), 0);
    assert_int_equal(email_block_ms("552 5.2.2 Mailbox size limit exceeded"), 0);
    assert_int_equal(email_block_ms("450 4.2.1 The recipient has exceeded message rate limit"), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(notices_leave_room_for_codes_and_codes_for_alerts),
        TEST_WITH_FIXTURE(what_one_portal_has_not_used_goes_to_another),
        TEST_WITH_FIXTURE(no_24_hours_have_more_than_the_limit),
        TEST_WITH_FIXTURE(all_portals_wait_out_a_block_also_after_a_restart),
        TEST_WITH_FIXTURE(a_block_by_a_wrong_clock_stops_nobody_else),
        TEST_WITH_FIXTURE(a_block_keeps_its_length_when_the_clock_is_set_back),
        cmocka_unit_test(only_an_answer_about_the_sender_is_a_block),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
