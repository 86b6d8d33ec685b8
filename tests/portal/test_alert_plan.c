/* The e-mails to the administrator: three machines, each with a node and a portal, live through
 * losses, partitions, restarts and clocks that jump. Each life follows from its seed. */
#include "base/duration.h"
#include "base/time_units.h"
#include "portal/notifications/alert_faults.h"
#include "portal/notifications/alert_text.h"
#include "rpc/cluster/health/health_result.h"
#include "rpc/cluster/signed_settings/alert_board.h"
#include "tests/lib/certificates.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <stdio.h>

enum { MACHINES = 3, MAILS_MAX = 200, LIVES = 12, LINE_SIZE = 200 };
static const int64_t MINUTE = MS_IN_MINUTE, HOUR = MS_IN_HOUR, DAY = MS_IN_DAY;

struct machine {
    bool is_off, is_cut, has_no_mail;
    int64_t silent_since_ms;
    int64_t boot_ms; /* Its steady clock began then. */
    struct alert_board board;
    struct alert_plan plan;
    struct alert_heard heard;
    enum alert_step step; /* Under way. */
    struct alert_text text;
    struct alert_record_message file;
    int64_t saved_ms;
};

struct mail {
    enum alert_step step;
    enum check_level level;
    unsigned from;
    int64_t at_ms;
    struct alert_text text;
};

static struct {
    unsigned seed;
    struct random_stream random;
    int64_t now_ms, tick_ms;
    bool has_warning, is_server_down;
    bool is_unchecked; /* The nodes answer, but have no result yet. */
    unsigned crashed;  /* A further warning names the machine with this number. 0: there is none. */
    struct machine at[MACHINES];
    struct mail mails[MAILS_MAX];
    unsigned count;
} world;

static struct signed_settings *settings;

static void expect_at(bool holds, int line)
{
    if (!holds) {
        fail_msg("line %d, seed %u, %u e-mails", line, world.seed, world.count);
    }
}

#define expect(condition) expect_at(condition, __LINE__)

static unsigned below(unsigned bound)
{
    return random_below(&world.random, bound);
}

static int64_t clock_of(const struct machine *machine)
{
    return world.now_ms - machine->boot_ms;
}

static bool reaches(unsigned a, unsigned b)
{
    return !world.at[b].is_off && (a == b || (!world.at[a].is_cut && !world.at[b].is_cut));
}

/* The reasons and the times in the lines keep changing, as the real ones do. */
static void validate(unsigned node)
{
    struct check_result *result = &world.at[node].board.result;
    char line[LINE_SIZE], since[DURATION_SIZE];
    *result = (struct check_result){.level = CHECK_LEVEL_OK,
        .has_leader = reaches(node, (node + 1) % MACHINES) || reaches(node, (node + 2) % MACHINES)};
    if (!result->has_leader) {
        health_result_add(result, CHECK_LEVEL_CRITICAL, FINDING_OF(FINDING_NO_LEADER));
    }
    for (unsigned i = 0; i < MACHINES; i++) {
        const int64_t silent_ms = world.now_ms - world.at[i].silent_since_ms;
        if (!reaches(node, i)) {
            (void)snprintf(line, sizeof line, "10.0.0.%u:7400 does not answer: %s", i,
                below(2) ? "refused" : "no answer");
            check_result_add(result, CHECK_LEVEL_PROBLEM, line, NULL, NULL);
        }
        if (!reaches(node, i) && silent_ms > MINUTE) {
            (void)snprintf(line, sizeof line, "the portal p%u has not reported for %s: start it", i,
                duration_text(silent_ms, since));
            check_result_add(result, CHECK_LEVEL_PROBLEM, line, NULL, NULL);
        }
    }
    if (world.has_warning) {
        (void)snprintf(line, sizeof line, "a1 has only %u MiB of its disk left", below(999));
        check_result_add(result, CHECK_LEVEL_WARNING, line, NULL, NULL);
    }
    if (world.crashed != 0) {
        (void)snprintf(line, sizeof line, "m%u has crashed", world.crashed);
        check_result_add(result, CHECK_LEVEL_WARNING, line, NULL, NULL);
    }
    if (world.is_unchecked) {
        *result = (struct check_result){0};
    }
}

static void exchange(unsigned portal)
{
    static struct alert_board_answer answer;
    static struct alert_heard one;
    struct machine *machine = &world.at[portal];
    struct alert_record_message room;
    const char name[] = {'p', (char)('0' + portal), '\0'};
    const Zhurnal__V1__ExchangeOrdersResponse response = {.alerts = &answer.message};
    const Zhurnal__V1__AlertReport report = {.sender = machine->plan.sender,
        .can_send = true,
        .record = alert_record_write(&machine->plan.record, clock_of(machine), &room)};
    machine->heard = (struct alert_heard){0};
    for (unsigned i = 0; i < MACHINES; i++) {
        if (reaches(portal, i)) {
            alert_board_exchange(
                &world.at[i].board, settings, name, &report, clock_of(&world.at[i]), &answer);
            alert_heard_take(&one, i + 1, &response, clock_of(machine));
            alert_heard_join(&machine->heard, &one);
        }
    }
}

static void turn(unsigned portal)
{
    static const struct alert_origin origin = {
        "https://journal.example/", "p", "m", LANGUAGE_ENGLISH};
    struct machine *machine = &world.at[portal];
    struct alert_plan *plan = &machine->plan;
    const bool is_accepted = !machine->has_no_mail && !world.is_server_down;
    if (machine->step != ALERT_NONE) {
        alert_plan_done(plan, machine->step, is_accepted, clock_of(machine));
    }
    if (machine->step > ALERT_TRY_SERVER && is_accepted) {
        expect(world.count < MAILS_MAX);
        world.mails[world.count++] =
            (struct mail){machine->step, plan->record.level, portal, world.now_ms, machine->text};
    }
    exchange(portal);
    alert_plan_see(plan, &machine->heard, clock_of(machine));
    if (plan->record.number != machine->file.message.number ||
        world.now_ms - machine->saved_ms >= HOUR) {
        (void)alert_record_write(&plan->record, clock_of(machine), &machine->file);
        machine->saved_ms = world.now_ms;
    }
    machine->step = alert_plan_next(plan, clock_of(machine));
    if (machine->step != ALERT_NONE) {
        alert_text_write(&machine->text, plan, machine->step, &origin);
        plan->has_new_server = false;
    }
}

static void pass(int64_t ms)
{
    for (const int64_t end_ms = world.now_ms + ms; world.now_ms < end_ms;) {
        const unsigned first = below(MACHINES);
        world.now_ms += world.tick_ms;
        for (unsigned i = 0; i < MACHINES; i++) {
            if (!world.at[i].is_off && !world.at[i].is_cut) {
                world.at[i].silent_since_ms = world.now_ms;
            }
            validate(i);
        }
        for (unsigned i = 0; i < MACHINES; i++) {
            if (!world.at[(first + i) % MACHINES].is_off) {
                turn((first + i) % MACHINES);
            }
        }
    }
}

/* From its file. Its clock jumps by years, back or forth. */
static void boot(unsigned i)
{
    struct machine *machine = &world.at[i];
    machine->is_off = false;
    machine->boot_ms = world.now_ms - below(1000) * DAY;
    machine->board = (struct alert_board){0};
    machine->step = ALERT_NONE;
    const struct alert_record saved = alert_record_read(&machine->file.message, clock_of(machine));
    alert_plan_start(&machine->plan, &saved, clock_of(machine));
}

static void begin(unsigned seed, bool has_warning)
{
    memset(&world, 0, sizeof world);
    world.seed = seed;
    world.random.state = seed;
    world.tick_ms = (int64_t)10 * MS_IN_S;
    world.has_warning = has_warning;
    for (unsigned i = 0; i < MACHINES; i++) {
        world.at[i].plan.wait_ms = 2 * MINUTE;
        world.at[i].plan.sender = random_next(&world.random);
        world.at[i].plan.address_order = 1;
        boot(i);
    }
    pass(10 * MINUTE);
    expect(world.count == 1 && world.mails[0].step == ALERT_FIRST);
    expect(world.mails[0].at_ms < 3 * MINUTE);
    world.count = 0;
}

static bool says(unsigned mail, const char *format, unsigned machine)
{
    char text[LINE_SIZE];
    (void)snprintf(text, sizeof text, "%s%u", format, machine);
    return mail < world.count && strstr(world.mails[mail].text.body, text) != NULL;
}

/* ---- the lives ---- */

static void one_lost_machine_gives_one_alert_and_one_ok(void **state)
{
    (void)state;
    for (unsigned seed = 0; seed < LIVES; seed++) {
        const unsigned lost = seed % MACHINES;
        begin(seed, false);
        struct machine *machine = &world.at[lost];
        /* A machine that is cut off goes on trying to send. */
        machine->is_off = seed % 2 == 0;
        machine->is_cut = machine->has_no_mail = !machine->is_off;
        world.at[(lost + 1 + below(2)) % MACHINES].has_no_mail = below(2) == 0;
        pass(9 * MINUTE);
        expect(world.count == 1 && world.mails[0].level == CHECK_LEVEL_PROBLEM);
        expect(says(0, "10.0.0.", lost));
        for (unsigned hours = below(9); hours > 0; hours--) {
            boot((lost + 1 + below(2)) % MACHINES);
            pass(HOUR + below(MS_IN_HOUR) / 4);
        }
        if (machine->is_off) {
            boot(lost);
        }
        machine->is_cut = machine->has_no_mail = false;
        pass(29 * MINUTE);
        expect(world.count == 1);
        pass(7 * HOUR);
        expect(world.count == 2 && world.mails[1].level == CHECK_LEVEL_OK);
    }
}

static void the_loss_of_any_sender_is_told_after_one_wait(void **state)
{
    (void)state;
    for (unsigned lost = 0; lost < MACHINES; lost++) {
        begin(lost, false);
        world.at[lost].is_off = true;
        pass(5 * MINUTE / 2);
        expect(world.count == 1);
    }
}

static void broken_mail_is_known_without_an_alert_until_it_works(void **state)
{
    (void)state;
    begin(0, false);
    for (unsigned i = 0; i < MACHINES; i++) {
        world.at[i].has_no_mail = true;
        pass(HOUR + 5 * MINUTE);
        expect(world.at[i].plan.is_failing && !world.at[(i + 1) % MACHINES].plan.is_failing);
        world.at[i].has_no_mail = false;
        pass(3 * MINUTE);
        expect(!world.at[i].plan.is_failing && world.count == 0);
    }
}

static void set_mail(bool works)
{
    world.is_server_down = !works;
    for (unsigned i = 0; i < MACHINES; i++) {
        world.at[i].plan.has_new_server = true;
    }
}

static void new_settings_are_tried_at_once_also_while_an_e_mail_is_due(void **state)
{
    (void)state;
    begin(0, false);
    for (unsigned i = 0; i < MACHINES; i++) {
        world.at[i].plan.address_order++;
    }
    set_mail(false);
    pass(3 * MINUTE);
    for (unsigned i = 0; i < MACHINES; i++) {
        expect(world.at[i].plan.is_failing);
    }
    set_mail(true);
    pass(MINUTE / 2);
    for (unsigned i = 0; i < MACHINES; i++) {
        expect(!world.at[i].plan.is_failing);
    }
}

/* When it goes on, its clock has jumped past its turn, and it has not heard of the alert yet. */
static void a_machine_that_was_frozen_sends_no_old_news(void **state)
{
    (void)state;
    begin(0, false);
    world.at[2].is_off = true;
    pass(MINUTE);
    world.at[0].is_off = true;
    boot(2);
    pass(HOUR);
    expect(world.count == 1);
    alert_plan_see(&world.at[0].plan, &world.at[0].heard, clock_of(&world.at[0]));
    expect(alert_plan_next(&world.at[0].plan, clock_of(&world.at[0])) == ALERT_NONE);
    world.at[0].is_off = false;
    pass(7 * HOUR);
    expect(world.count == 2 && world.mails[1].level == CHECK_LEVEL_OK);
}

static void the_last_machine_tells_of_the_two_others(void **state)
{
    (void)state;
    for (unsigned last = 0; last < MACHINES; last++) {
        begin(last, false);
        world.at[(last + 1) % MACHINES].is_off = true;
        pass(10 * MINUTE);
        world.at[(last + 2) % MACHINES].is_off = true;
        pass(9 * MINUTE);
        expect(world.count == 2 && world.mails[1].level == CHECK_LEVEL_CRITICAL);
        pass(HOUR);
        boot(last);
        pass(HOUR);
        expect(world.count == 2);
    }
}

static void a_partition_costs_one_alert_for_each_side(void **state)
{
    (void)state;
    for (unsigned seed = 0; seed < LIVES / 2; seed++) {
        begin(seed, false);
        world.at[seed % MACHINES].is_cut = true;
        pass(HOUR);
        expect(world.count == 2);
        world.at[seed % MACHINES].is_cut = false;
        pass(7 * HOUR);
        expect(world.count == 3 && world.mails[2].level == CHECK_LEVEL_OK);
    }
}

static void a_loss_is_worse_than_a_standing_warning(void **state)
{
    (void)state;
    begin(0, true);
    for (unsigned round = 1; round <= 2; round++) {
        world.at[1].is_off = true;
        pass(9 * MINUTE);
        expect(world.count == 2 * round - 1);
        boot(1);
        pass(5 * HOUR);
        expect(world.count == 2 * round - 1);
        pass(2 * HOUR);
        expect(world.count == 2 * round && !says(world.count - 1, "10.0.0.", 1));
    }
}

static void a_second_loss_is_told_soon(void **state)
{
    (void)state;
    for (unsigned seed = 0; seed < LIVES; seed++) {
        const unsigned first = seed % MACHINES, second = (first + 1 + below(2)) % MACHINES;
        begin(seed, false);
        world.at[first].is_off = true;
        pass(20 * MINUTE);
        boot(first);
        pass(10 * MINUTE);
        world.at[second].is_off = true;
        pass(9 * MINUTE);
        expect(world.count == 2 && says(1, "10.0.0.", second));
    }
}

/* Two faults take turns beside a standing one. */
static void a_new_fault_is_told_soon_also_while_others_flap(void **state)
{
    (void)state;
    begin(0, true);
    for (unsigned round = 0; round < 20; round++) {
        world.crashed = 1 + round % 2;
        pass(10 * MINUTE);
    }
    expect(world.count == 2 && says(0, "WARNING: m", 1) && says(1, "WARNING: m", 2));
    world.crashed = 3;
    pass(3 * MINUTE);
    expect(world.count == 3 && says(2, "WARNING: m", 3));
}

static void ever_new_faults_cause_no_flood_and_none_is_left_out(void **state)
{
    (void)state;
    begin(0, true);
    for (world.crashed = 1; world.now_ms < DAY; world.crashed++) {
        pass(10 * MINUTE);
    }
    expect(world.count <= 4 * (ALERT_ADDITIONS_MAX + 1));
    expect(says(ALERT_ADDITIONS_MAX, "WARNING: m", ALERT_ADDITIONS_MAX + 1));
    expect(world.mails[ALERT_ADDITIONS_MAX].at_ms > 6 * HOUR);
}

static void a_new_portal_waits_for_the_first_result_of_the_nodes(void **state)
{
    (void)state;
    begin(0, false);
    world.is_unchecked = true;
    for (unsigned i = 0; i < MACHINES; i++) {
        struct machine *machine = &world.at[i];
        machine->plan.address_order++;
        boot(i);
        alert_plan_see(&machine->plan, &(struct alert_heard){0}, clock_of(machine));
    }
    pass(3 * MINUTE);
    world.is_unchecked = false;
    pass(10 * MINUTE);
    expect(world.count == 1 && world.mails[0].level == CHECK_LEVEL_OK);
    assert_null(strstr(world.mails[0].text.body, "no node answers"));
}

/* The worst link fails just when OK has been sent. */
static void a_flapping_link_causes_no_flood(void **state)
{
    (void)state;
    for (unsigned seed = 0; seed < LIVES / 2; seed++) {
        const int64_t good_ms = seed % 2 == 0 ? 45 * MINUTE : MINUTE;
        struct machine *machine = &world.at[seed % MACHINES];
        begin(seed, false);
        while (world.now_ms < DAY) {
            machine->is_cut = machine->has_no_mail = true;
            pass(10 * MINUTE + below(10) * MINUTE);
            machine->is_cut = machine->has_no_mail = false;
            pass(good_ms + below(10) * MINUTE);
        }
        expect(world.count == (seed % 2 == 0 ? 2 * ALERT_RELAPSES_MAX - 1 : 1));
        pass(7 * HOUR);
        expect(world.mails[world.count - 1].level == CHECK_LEVEL_OK);
    }
}

static void an_alert_waits_for_the_mail_server(void **state)
{
    (void)state;
    for (unsigned seed = 0; seed < LIVES; seed++) {
        begin(seed, false);
        world.is_server_down = world.at[seed % MACHINES].is_off = true;
        pass(HOUR + below(MS_IN_HOUR));
        world.is_server_down = false;
        pass(15 * MINUTE);
        expect(world.count == 1 && says(0, "10.0.0.", seed % MACHINES));
    }
}

static void the_sign_of_life_rotates_and_passes_over_broken_mail(void **state)
{
    (void)state;
    begin(0, false);
    world.tick_ms = MINUTE;
    world.at[1].has_no_mail = true;
    for (unsigned week = 0; week < MACHINES; week++) {
        pass(3 * DAY);
        boot(week);
        pass(4 * DAY + HOUR);
        expect(world.count == week + 1 && world.mails[week].step == ALERT_SIGN);
        expect(world.mails[week].from == (week == 0 ? 0 : 2));
        expect(
            (strstr(world.mails[week].text.body, "Another machine should") != NULL) == (week == 1));
    }
}

static void after_any_day_the_last_word_is_true(void **state)
{
    (void)state;
    for (unsigned seed = 0; seed < LIVES; seed++) {
        begin(seed, false);
        while (world.now_ms < DAY / 2) {
            const unsigned i = below(MACHINES);
            if (below(2) == 0) {
                boot(i);
            }
            world.at[i].is_off = world.at[i].is_off || below(6) == 0;
            world.at[i].is_cut = below(6) == 0;
            world.at[i].has_no_mail = below(4) == 0;
            pass(below(MS_IN_HOUR / 2));
        }
        for (unsigned i = 0; i < MACHINES; i++) {
            world.at[i].is_cut = world.at[i].has_no_mail = false;
            boot(i);
        }
        pass(7 * HOUR);
        expect(world.count <= 3 * ALERT_RELAPSES_MAX);
        expect(world.count > 0 && world.mails[world.count - 1].level == CHECK_LEVEL_OK);
    }
}

/* ---- lines ---- */

static bool is_same_fault(const char *a, const char *b)
{
    return alert_faults_of(a).hashes[0] == alert_faults_of(b).hashes[0];
}

static void a_fault_is_its_subject_and_not_its_numbers(void **state)
{
    (void)state;
    assert_true(is_same_fault("WARNING: the portal p has not reported for 90 s, with 1 of it: a\n",
        "WARNING: the portal p has not reported for 3 d, with 20 of it: b\n"));
    assert_true(
        is_same_fault("WARNING: screens took 4.8 s at a\n", "WARNING: screens took 3.1 s at a\n"));
    assert_false(is_same_fault("WARNING: 1 has no disk space\n", "WARNING: 2 has no disk space\n"));
    assert_false(is_same_fault("CRITICAL: school 7 has none\n", "CRITICAL: school 8 has none\n"));
    assert_false(
        is_same_fault("WARNING: at 10.0.0.1:7400 it is\n", "WARNING: at 10.0.0.2:7400 it is\n"));
}

static void any_lines_leave_room_for_the_advice_and_the_sender(void **state)
{
    static const char LETTERS[] = "  \n:,1sdab";
    const struct alert_origin origin = {"https://журнал.рф/", "p", "last", LANGUAGE_ENGLISH};
    struct alert_plan *plan = &world.at[0].plan;
    struct alert_text *text = &world.at[0].text;
    (void)state;
    begin(0, false);
    for (unsigned round = 0; round < 200; round++) {
        const unsigned size = below(CHECK_LINES_SIZE);
        plan->result = (struct check_result){.level = CHECK_LEVEL_CRITICAL};
        for (unsigned i = 0; i < size; i++) {
            plan->result.lines[i] = LETTERS[below(sizeof LETTERS - 1)];
        }
        alert_faults_copy_new(
            plan->untold, sizeof plan->untold, plan->result.lines, &plan->record.faults);
        alert_text_write(text, plan, ALERT_FIRST, &origin);
        assert_non_null(strstr(text->body, "on the machine last.\n"));
    }
    assert_string_equal(text->subject, "CRITICAL: zhurnal at xn--80alqgor.xn--p1ai (first e-mail)");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_lost_machine_gives_one_alert_and_one_ok),
        cmocka_unit_test(the_loss_of_any_sender_is_told_after_one_wait),
        cmocka_unit_test(broken_mail_is_known_without_an_alert_until_it_works),
        cmocka_unit_test(new_settings_are_tried_at_once_also_while_an_e_mail_is_due),
        cmocka_unit_test(a_machine_that_was_frozen_sends_no_old_news),
        cmocka_unit_test(the_last_machine_tells_of_the_two_others),
        cmocka_unit_test(a_partition_costs_one_alert_for_each_side),
        cmocka_unit_test(a_loss_is_worse_than_a_standing_warning),
        cmocka_unit_test(a_second_loss_is_told_soon),
        cmocka_unit_test(a_new_fault_is_told_soon_also_while_others_flap),
        cmocka_unit_test(ever_new_faults_cause_no_flood_and_none_is_left_out),
        cmocka_unit_test(a_new_portal_waits_for_the_first_result_of_the_nodes),
        cmocka_unit_test(a_flapping_link_causes_no_flood),
        cmocka_unit_test(an_alert_waits_for_the_mail_server),
        cmocka_unit_test(the_sign_of_life_rotates_and_passes_over_broken_mail),
        cmocka_unit_test(after_any_day_the_last_word_is_true),
        cmocka_unit_test(a_fault_is_its_subject_and_not_its_numbers),
        cmocka_unit_test(any_lines_leave_room_for_the_advice_and_the_sender),
    };
    struct authority *authority = certificates_authority(1);
    int failed =
        signed_settings_create(&settings, authority_certificate(authority), NULL) != STATUS_OK ||
        cmocka_run_group_tests(tests, NULL, NULL);
    signed_settings_destroy(settings);
    authority_destroy(authority);
    return failed;
}
