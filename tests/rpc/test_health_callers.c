/* What status and check say of callers, portals and orders. */
#include "rpc/cluster/health/health.h"
#include "tests/lib/health_line.h"
#include "tests/lib/test.h"

#include <string.h>

enum { NODES = 2, CALLERS = 4, SCHOOL = 77 };

static const int64_t NOW_MS = INT64_C(1797465600000); /* 2026-12-17 */
static const int64_t MINUTE_MS = 60000;
static const int64_t DAY_MS = INT64_C(24) * 60 * 60 * 1000;

struct caller {
    Zhurnal__V1__CallerStatus status;
    Zhurnal__V1__Principal principal;
    Zhurnal__V1__PortalReport report;
    Zhurnal__V1__PortalSchool school, *schools;
    uint64_t number;
    uint8_t hash;
};

/* Two healthy nodes, a1 and a2. */
static struct cluster {
    Zhurnal__V1__StatusResponse status[NODES];
    Zhurnal__V1__OrdersStatus settings[NODES];
    Zhurnal__V1__GroupStatus group, *groups;
    Zhurnal__V1__MemberStatus member[NODES], *members[NODES];
    Zhurnal__V1__CallerStatus *lists[NODES][CALLERS];
    struct caller callers[CALLERS];
    unsigned caller_count;
    struct health_node nodes[NODES];
    struct health health;
} c;

static int set_up(void **state)
{
    (void)state;
    c = (struct cluster){.group = ZHURNAL__V1__GROUP_STATUS__INIT, .groups = &c.group};
    c.group.leader = 0xa1;
    c.group.level = 10;
    c.group.n_members = NODES;
    c.group.members = c.members;
    for (unsigned i = 0; i < NODES; i++) {
        zhurnal__v1__member_status__init(&c.member[i]);
        zhurnal__v1__orders_status__init(&c.settings[i]);
        zhurnal__v1__status_response__init(&c.status[i]);
        c.member[i].node = c.status[i].node = 0xa1 + i;
        c.members[i] = &c.member[i];
        c.status[i].n_groups = 1;
        c.status[i].groups = &c.groups;
        c.status[i].orders = &c.settings[i];
        c.status[i].callers = c.lists[i];
        c.status[i].uptime_ms = DAY_MS;
        c.status[i].machine_clock_ms = NOW_MS;
        c.nodes[i] = (struct health_node){.endpoint = "localhost:7400", .status = &c.status[i]};
    }
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    return 0;
}

/* A certificate of two years with so many days left. */
static struct caller *certificate(const char *name, uint64_t school, int64_t days_left)
{
    struct caller *caller = &c.callers[c.caller_count++];
    *caller = (struct caller){.status = ZHURNAL__V1__CALLER_STATUS__INIT,
        .principal = ZHURNAL__V1__PRINCIPAL__INIT,
        .number = school,
        .hash = (uint8_t)c.caller_count};
    caller->principal.kind = ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FRONTEND;
    caller->principal.name = (char *)name;
    caller->principal.n_schools = school != 0;
    caller->principal.schools = &caller->number;
    caller->principal.certificate_sha256 = (ProtobufCBinaryData){.data = &caller->hash, .len = 1};
    caller->status.principal = &caller->principal;
    caller->status.ends_ms = NOW_MS + days_left * DAY_MS;
    caller->status.begins_ms = caller->status.ends_ms - 730 * DAY_MS;
    return caller;
}

/* ago_ms 0: it is connected. */
static struct caller *seen_at(unsigned node, struct caller *caller, int64_t ago_ms)
{
    caller->status.connected = ago_ms == 0;
    caller->status.last_ms = NOW_MS - ago_ms;
    c.lists[node][c.status[node].n_callers++] = &caller->status;
    return caller;
}

static struct caller *reporting(struct caller *caller)
{
    zhurnal__v1__portal_report__init(&caller->report);
    zhurnal__v1__portal_school__init(&caller->school);
    caller->school.school = caller->number;
    caller->schools = &caller->school;
    caller->report.n_schools = 1;
    caller->report.schools = &caller->schools;
    caller->status.portal = &caller->report;
    caller->status.reported_ms = caller->status.last_ms;
    return caller;
}

/* There must be one line, with these words. NULL: there must be none. */
static void assert_line(const char *words, enum health_level level)
{
    health_check(&c.health, c.nodes, NODES, 0, NOW_MS);
    health_hint(&c.health, c.nodes, NODES);
    if (c.health.line_count != (words != NULL) ||
        (words != NULL && strstr(health_line(&c.health, 0), words) == NULL)) {
        fail_msg("%u lines. The first: %s", c.health.line_count, health_line(&c.health, 0));
    }
    assert_true(words == NULL || c.health.levels[0] == level);
}

/* The first line says that this school is out, and the second one why. */
static void assert_out_because(const char *school, const char *words)
{
    health_check(&c.health, c.nodes, NODES, 0, NOW_MS);
    assert_int_equal(c.health.line_count, 2);
    assert_non_null(strstr(health_line(&c.health, 0), school));
    assert_int_equal(c.health.levels[0], HEALTH_CRITICAL);
    assert_non_null(strstr(health_line(&c.health, 1), words));
    assert_int_equal(c.health.levels[1], HEALTH_PROBLEM);
}

static void assert_well(void)
{
    assert_line(NULL, HEALTH_WARNING);
}

static void assert_only_hint(const char *kind)
{
    assert_well();
    assert_int_equal(c.health.hint_count, 1);
    assert_string_equal(c.health.hints[0].kind, kind);
}

/* ---- certificates ---- */

static void a_certificate_in_use_gets_worse_towards_its_end(void **state)
{
    (void)state;
    struct caller *portal = seen_at(1, certificate("portal", SCHOOL, 147), 0);
    assert_well();
    portal->status.ends_ms -= 2 * DAY_MS;
    assert_line("frontend portal (school 77) expires on 2027-05-11", HEALTH_WARNING);
    portal->status.ends_ms = NOW_MS + 30 * DAY_MS;
    assert_line("expires", HEALTH_PROBLEM);
    portal->status.ends_ms = NOW_MS;
    assert_line("expired", HEALTH_CRITICAL);
}

static void a_long_certificate_is_named_half_a_year_ahead(void **state)
{
    (void)state;
    c.status[0].authority_begins_ms = NOW_MS - 10000 * DAY_MS;
    c.status[0].authority_ends_ms = NOW_MS + 181 * DAY_MS;
    assert_well();
    c.status[0].authority_ends_ms -= 2 * DAY_MS;
    assert_line("the certificate of the CA expires", HEALTH_WARNING);
}

static void only_the_certificate_that_was_shown_last_counts(void **state)
{
    (void)state;
    struct caller *old = seen_at(0, certificate("portal", SCHOOL, 20), MINUTE_MS);
    (void)seen_at(1, certificate("portal", SCHOOL + 1, 700), 0);
    assert_line("(school 77) expires", HEALTH_PROBLEM);
    (void)seen_at(1, certificate("portal", SCHOOL, 700), 0);
    assert_well();
    old->status.connected = true; /* A second machine with the same name. */
    assert_line("(school 77) expires", HEALTH_PROBLEM);
}

static void a_certificate_that_nobody_uses_is_no_warning(void **state)
{
    (void)state;
    struct caller *import = seen_at(0, certificate("import", SCHOOL, -1), 8 * DAY_MS);
    assert_well();
    import->status.expired_ms = NOW_MS - MINUTE_MS;
    assert_line("frontend import (school 77) expired", HEALTH_CRITICAL);
}

static void that_of_a_person_is_a_hint(void **state)
{
    (void)state;
    seen_at(0, certificate("duty", 0, 20), DAY_MS)->principal.kind =
        ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_OPERATOR;
    assert_only_hint("ending-certificates");
}

/* ---- portals ---- */

static void a_silent_portal_is_named_until_it_is_revoked(void **state)
{
    static char revoked[] = "frontend portal";
    static char *list[] = {revoked};
    (void)state;
    (void)reporting(seen_at(0, certificate("portal", SCHOOL, 700), 5 * MINUTE_MS));
    (void)reporting(seen_at(0, certificate("portal", SCHOOL + 1, 700), 0));
    assert_out_because("school 77 has", "the portal portal (school 77) has not reported for 5 min");
    for (unsigned i = 0; i < NODES; i++) {
        c.settings[i].revoked = list;
        c.settings[i].n_revoked = 1;
    }
    assert_well();
}

static void a_portal_that_reports_elsewhere_is_not_silent(void **state)
{
    (void)state;
    struct caller *before = reporting(seen_at(0, certificate("portal", SCHOOL, 700), DAY_MS));
    c.status[1].uptime_ms = MINUTE_MS / 2;
    assert_well();
    c.status[1].uptime_ms = DAY_MS;
    health_check(&c.health, c.nodes, 1, 0, NOW_MS);
    assert_int_equal(c.health.line_count, 0);
    reporting(seen_at(1, certificate("portal", SCHOOL, 700), 0))->hash = before->hash;
    assert_well();
}

static void a_front_end_that_never_reports_is_not_silent(void **state)
{
    (void)state;
    (void)seen_at(0, certificate("portal", SCHOOL, 700), DAY_MS);
    assert_well();
}

static void a_wrong_clock_of_a_node_silences_no_portal(void **state)
{
    (void)state;
    (void)reporting(seen_at(1, certificate("portal", SCHOOL, 700), DAY_MS));
    c.status[1].machine_clock_ms = NOW_MS - DAY_MS;
    assert_well();
}

static void a_paired_portal_must_report(void **state)
{
    (void)state;
    Zhurnal__V1__CallerStatus *expected = &certificate("portal-00000000000000a1", 0, 700)->status;
    c.settings[0].portals = &expected;
    c.settings[0].n_portals = 1;
    assert_line("portal-00000000000000a1 has not reported", HEALTH_PROBLEM);
    (void)reporting(seen_at(1, certificate("portal-00000000000000a1", SCHOOL, 700), 0));
    assert_well();
}

/* "school-a1" may be a name that somebody has chosen, and says nothing of the machine. */
static void a_paired_portal_is_called_by_its_host(void **state)
{
    static const char *const NAMES[][2] = {
        {"portal-00000000000000a1", "the portal a.example has not"},
        {"school-00000000000000a1", "the portal a.example has not"},
        {"school-00000001000000a1", "the portal a.example has not"},
        {"school-a1", "the portal school-a1 has not"},
    };
    (void)state;
    c.member[0].address = (char *)"a.example:7400";
    for (size_t i = 0; i < sizeof NAMES / sizeof *NAMES; i++) {
        c.caller_count = 0;
        Zhurnal__V1__CallerStatus *expected = &certificate(NAMES[i][0], 0, 700)->status;
        c.settings[0].portals = &expected;
        c.settings[0].n_portals = 1;
        assert_line(NAMES[i][1], HEALTH_PROBLEM);
    }
}

static void what_a_portal_reports_is_named_until_it_is_repaired(void **state)
{
    (void)state;
    struct caller *portal = reporting(seen_at(0, certificate("portal", SCHOOL + 1, 700), 0));
    portal->report.https_ends_ms = NOW_MS + 13 * DAY_MS;
    assert_line("shows to browsers expires on 2026-12-30", HEALTH_PROBLEM);
    portal->report.https_ends_ms = 0;
    portal->school.fault = ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_WRONG_KEY;
    assert_out_because("school 78 has", "wrong portal.key for school 78");
    portal->school.school = SCHOOL;
    portal->school.fault = ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_WRONG_SCHOOL;
    assert_out_because("school 77 has", "should serve school 77, but its certificate is not for");
    portal->status.connected = false;
    portal->status.last_ms = portal->status.reported_ms = NOW_MS - 1;
    (void)reporting(seen_at(0, certificate("portal", SCHOOL, 700), 0));
    assert_well();
}

static void a_stuck_channel_is_a_warning_and_a_silent_portal_has_its_notices_named(void **state)
{
    (void)state;
    struct caller *portal = reporting(seen_at(0, certificate("portal", SCHOOL, 700), 0));
    portal->school.waiting_notices = 12;
    portal->school.paused_channels = 1 << ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_SMS;
    assert_well();
    portal->school.stuck_channels = portal->school.paused_channels;
    assert_line("cannot send notifications by SMS, and has 12 waiting", HEALTH_WARNING);
    portal->status.connected = false;
    portal->status.last_ms = portal->status.reported_ms = NOW_MS - 5 * MINUTE_MS;
    assert_out_because(
        "school 77 has", "not reported for 5 min, with 12 of its notifications unsent: start it");
}

/* ---- orders ---- */

static void a_node_that_lacks_a_revocation_is_named(void **state)
{
    static char revoked[] = "operator duty";
    static char *list[] = {revoked};
    (void)state;
    c.settings[0].revoked = list;
    c.settings[0].n_revoked = 1;
    assert_line("a2 does not know that operator duty is revoked", HEALTH_PROBLEM);
    c.status[1].orders = NULL;
    assert_line("upgrade it", HEALTH_PROBLEM);
    c.status[1].refuses = list;
    c.status[1].n_refuses = 1;
    assert_well();
}

static void a_removed_node_is_a_warning_only_with_a_long_certificate(void **state)
{
    (void)state;
    Zhurnal__V1__CallerStatus *removed = &certificate("00000000000000a3", 0, 700)->status;
    c.settings[0].removed = &removed;
    c.settings[0].n_removed = 1;
    assert_only_hint("removed-node");
    removed->ends_ms += 10000 * DAY_MS;
    assert_line("cert revoke node 00000000000000a3", HEALTH_WARNING);
    assert_line("the node a3 was removed", HEALTH_WARNING);
    removed->host = (char *)"2001:db8::3";
    assert_line("the node [2001:db8::3] was removed", HEALTH_WARNING);
    removed->host = (char *)"c.example";
    assert_line("the node c.example was removed", HEALTH_WARNING);
    c.member[0].address = (char *)"c.example:7400";
    assert_line("the node c.example (a3) was removed", HEALTH_WARNING);
    c.group.pulling_to_index = 1;
    health_check(&c.health, c.nodes, NODES, 0, NOW_MS);
    for (unsigned i = 0; i < c.health.line_count; i++) {
        assert_null(strstr(health_line(&c.health, i), "cert revoke"));
    }
}

static void an_unencrypted_backup_is_a_hint_where_the_configuration_names_the_key(void **state)
{
    static uint8_t key[32];
    (void)state;
    c.status[0].backup_recipient = (ProtobufCBinaryData){.data = key, .len = sizeof key};
    c.status[0].clear_backups = 1;
    assert_only_hint("clear-backups");
    c.settings[0].recipient = c.status[0].backup_recipient;
    assert_line("not encrypted", HEALTH_WARNING);
}

static void orders_that_the_level_keeps_out_of_the_log_are_a_hint(void **state)
{
    (void)state;
    c.settings[0].unrecorded = 1;
    c.group.level = 9;
    assert_only_hint("unrecorded-orders");
}

/* ---- settings ---- */

static void older_programs_and_files_are_named_only_where_a_setting_suffers(void **state)
{
    Zhurnal__V1__Configured file = ZHURNAL__V1__CONFIGURED__INIT;
    Zhurnal__V1__Setting setting = ZHURNAL__V1__SETTING__INIT, *list = &setting;
    (void)state;
    struct caller *portal = reporting(seen_at(0, certificate("portal", SCHOOL, 700), 0));
    file.keys = (char *)"[node] prefer_after = 1 s\n[notices] spool = /a\n";
    c.settings[0].configured = &file;
    assert_well();
    assert_int_equal(c.health.hint_count, 0);
    setting.key = (char *)"prefer";
    c.settings[0].settings = &list;
    c.settings[0].n_settings = 1;
    assert_only_hint("pending-settings");
    assert_non_null(strstr(c.health.hints[0].text, ": upgrade a2"));
    c.settings[1].configured = &file;
    setting.key = (char *)"mail";
    assert_only_hint("pending-settings");
    assert_non_null(strstr(c.health.hints[0].text, ": upgrade the portal portal"));
    portal->status.configured = &file;
    assert_well();
    assert_int_equal(c.health.hint_count, 0);
    file.keys = (char *)"[notices] netrc = /a\n";
    assert_only_hint("overridden-settings");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_certificate_in_use_gets_worse_towards_its_end),
        TEST_WITH_FIXTURE(a_long_certificate_is_named_half_a_year_ahead),
        TEST_WITH_FIXTURE(only_the_certificate_that_was_shown_last_counts),
        TEST_WITH_FIXTURE(a_certificate_that_nobody_uses_is_no_warning),
        TEST_WITH_FIXTURE(that_of_a_person_is_a_hint),
        TEST_WITH_FIXTURE(a_silent_portal_is_named_until_it_is_revoked),
        TEST_WITH_FIXTURE(a_portal_that_reports_elsewhere_is_not_silent),
        TEST_WITH_FIXTURE(a_front_end_that_never_reports_is_not_silent),
        TEST_WITH_FIXTURE(a_wrong_clock_of_a_node_silences_no_portal),
        TEST_WITH_FIXTURE(a_paired_portal_must_report),
        TEST_WITH_FIXTURE(a_paired_portal_is_called_by_its_host),
        TEST_WITH_FIXTURE(what_a_portal_reports_is_named_until_it_is_repaired),
        TEST_WITH_FIXTURE(a_stuck_channel_is_a_warning_and_a_silent_portal_has_its_notices_named),
        TEST_WITH_FIXTURE(a_node_that_lacks_a_revocation_is_named),
        TEST_WITH_FIXTURE(a_removed_node_is_a_warning_only_with_a_long_certificate),
        TEST_WITH_FIXTURE(an_unencrypted_backup_is_a_hint_where_the_configuration_names_the_key),
        TEST_WITH_FIXTURE(orders_that_the_level_keeps_out_of_the_log_are_a_hint),
        TEST_WITH_FIXTURE(older_programs_and_files_are_named_only_where_a_setting_suffers),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
