/* When check says that a school has no working address, which records it names, and how it
 * judges what people get there. */
#include "rpc/cluster/health/served.h"
#include "tests/lib/health_line.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

enum { NODES = 3, PORTALS = 3, A = 0, B = 1, C = 2, NAME = PORTALS, SCHOOLS = 60, SIZE = 32 };

#define WORKS ZHURNAL__V1__PROBE_RESULT__PROBE_RESULT_WORKS
#define FAILS ZHURNAL__V1__PROBE_RESULT__PROBE_RESULT_FAILS
#define NEVER ZHURNAL__V1__PROBE_RESULT__PROBE_RESULT_NEVER_WORKED
#define OUT   "schools 77, 78 have no working address"

static const int64_t NOW_MS = INT64_C(1797465600000);
static const int64_t MINUTE_MS = 60000, DAY_MS = INT64_C(86400000);

struct portal {
    Zhurnal__V1__CallerStatus status;
    Zhurnal__V1__Principal principal;
    Zhurnal__V1__PortalReport report;
    Zhurnal__V1__PortalSchool school[2], *schools[2];
    Zhurnal__V1__PortalProbe probe[PORTALS + 1], *probes[PORTALS + 1];
    Zhurnal__V1__PortalOrders settings;
    char name[SIZE], caller[SIZE], sub_name[SIZE], ip[SIZE];
};

/* Three nodes, and three paired portals that serve the schools 77 and 78 under one name. */
static struct cluster {
    Zhurnal__V1__StatusResponse status[NODES];
    Zhurnal__V1__OrdersStatus settings;
    Zhurnal__V1__Configured configured;
    Zhurnal__V1__GroupStatus group, *groups;
    Zhurnal__V1__MemberStatus member[NODES], *members[NODES];
    struct portal portal[PORTALS];
    Zhurnal__V1__CallerStatus *callers[PORTALS];
    Zhurnal__V1__PortalOrders *portal_orders[PORTALS];
    uint64_t schools[SCHOOLS];
    char *revoked[SIZE];
    struct health_node nodes[NODES];
    struct health health;
} c;

static void make_portal(unsigned i)
{
    struct portal *p = &c.portal[i];
    *p = (struct portal){.status = ZHURNAL__V1__CALLER_STATUS__INIT,
        .principal = ZHURNAL__V1__PRINCIPAL__INIT,
        .report = ZHURNAL__V1__PORTAL_REPORT__INIT,
        .settings = ZHURNAL__V1__PORTAL_ORDERS__INIT};
    (void)snprintf(p->name, SIZE, "portal-%c", 'a' + i);
    (void)snprintf(p->sub_name, SIZE, "%c.journal.example:8443", 'a' + i);
    (void)snprintf(p->ip, SIZE, "192.0.2.%u", i + 1);
    p->principal.kind = ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FRONTEND;
    p->principal.name = p->settings.name = p->name;
    p->principal.certificate_sha256 =
        (ProtobufCBinaryData){.data = (uint8_t *)p->name, .len = SIZE};
    p->status.principal = &p->principal;
    p->status.portal = &p->report;
    p->status.reported_ms = p->status.last_ms = NOW_MS - 1;
    p->status.ends_ms = NOW_MS + 9000 * DAY_MS;
    p->report.address = (char *)"https://journal.example:8443/";
    p->report.sub_name = p->sub_name;
    p->report.schools = p->schools;
    p->report.probes = p->probes;
    for (size_t k = 0; k < 2; k++) {
        zhurnal__v1__portal_school__init(p->schools[p->report.n_schools++] = &p->school[k]);
        p->school[k].school = c.schools[k];
    }
    for (size_t k = 0; k <= PORTALS; k++) {
        zhurnal__v1__portal_probe__init(p->probes[p->report.n_probes++] = &p->probe[k]);
        p->probe[k].sub_name = k != NAME ? c.portal[k].sub_name : (char *)"";
        p->probe[k].ip = k != NAME && k != i ? c.portal[k].ip : (char *)"127.0.0.1";
        p->probe[k].result = WORKS;
    }
    p->settings.paired = true;
    p->settings.schools = c.schools;
    p->settings.n_schools = 2;
    c.callers[i] = &p->status;
    c.portal_orders[i] = &p->settings;
}

static int set_up(void **state)
{
    (void)state;
    c = (struct cluster){.group = ZHURNAL__V1__GROUP_STATUS__INIT,
        .groups = &c.group,
        .settings = ZHURNAL__V1__ORDERS_STATUS__INIT,
        .configured = ZHURNAL__V1__CONFIGURED__INIT};
    for (unsigned i = 0; i < SCHOOLS; i++) {
        c.schools[i] = 77 + i;
    }
    c.group.leader = 0xa1;
    c.group.level = 10;
    c.group.n_members = NODES;
    c.group.members = c.members;
    c.settings.revoked = c.revoked;
    c.settings.configured = &c.configured;
    c.settings.portal_orders = c.portal_orders;
    c.settings.n_portal_orders = PORTALS;
    for (unsigned i = 0; i < NODES; i++) {
        make_portal(i);
        zhurnal__v1__member_status__init(c.members[i] = &c.member[i]);
        zhurnal__v1__status_response__init(&c.status[i]);
        c.member[i].node = c.status[i].node = 0xa1 + i;
        c.status[i].n_groups = 1;
        c.status[i].groups = &c.groups;
        c.status[i].orders = &c.settings;
        c.status[i].callers = c.callers;
        c.status[i].n_callers = PORTALS;
        c.status[i].uptime_ms = DAY_MS;
        c.status[i].machine_clock_ms = NOW_MS;
        c.nodes[i] = (struct health_node){
            .endpoint = "localhost:7400", .status = &c.status[i], .error = "silent"};
    }
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    return 0;
}

static bool says(const char *words)
{
    health_check(&c.health, c.nodes, NODES, 0, NOW_MS);
    for (unsigned i = 0; i < c.health.line_count; i++) {
        if (strstr(health_line(&c.health, i), words) != NULL) {
            assert_true(
                (c.health.levels[i] == HEALTH_CRITICAL) == (strstr(words, "no working") != NULL));
            return true;
        }
    }
    return false;
}

static bool is_well(void)
{
    health_check(&c.health, c.nodes, NODES, 0, NOW_MS);
    health_hint(&c.health, c.nodes, NODES);
    return c.health.line_count == 0;
}

static void silence(unsigned i)
{
    c.portal[i].status.reported_ms = c.portal[i].status.last_ms = NOW_MS - 5 * MINUTE_MS;
}

static void end(unsigned i, uint64_t number, bool removed)
{
    c.portal[i].settings.ended_number = number;
    c.portal[i].settings.removed = removed;
    (void)snprintf(c.portal[i].caller, SIZE, "frontend portal-%c", 'a' + i);
    c.revoked[c.settings.n_revoked++] = c.portal[i].caller;
}

static void all_find(unsigned target, Zhurnal__V1__ProbeResult result)
{
    for (unsigned i = 0; i < PORTALS; i++) {
        c.portal[i].probe[target].result = result;
    }
}

static void forget_reports(void)
{
    for (unsigned i = 0; i < NODES; i++) {
        c.status[i].n_callers = 0;
    }
}

static void schools_are_out_only_with_their_last_portal(void **state)
{
    (void)state;
    assert_true(is_well());
    silence(A);
    assert_true(says("until a.journal.example is back, remove its A record of journal.example from "
                     "the DNS: 192.0.2.1"));
    all_find(B, FAILS);
    assert_true(says("does not work at b.journal.example:8443") && says(": 192.0.2.2"));
    assert_false(says("no working") || says("until c."));
    c.portal[C].school[1].fault = ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_WRONG_KEY;
    assert_true(says("school 78 has no working address"));
    silence(C);
    assert_true(says(OUT));
    assert_false(says("remove its A record"));
}

static void a_dead_machine_is_one_line(void **state)
{
    (void)state;
    (void)snprintf(c.portal[C].name, SIZE, "portal-00000000000000a3");
    c.nodes[C].endpoint = c.member[C].address = (char *)"c.example:7400";
    c.member[C].unreachable = (char *)"no answer";
    c.nodes[C].status = NULL;
    assert_true(says("c.example:7400 does not answer: silent. Start its node"));
    assert_int_equal(c.health.line_count, 1);
    silence(C);
    c.portal[C].school[0].waiting_notices = 4;
    assert_true(
        says("c.example:7400 does not answer: silent. Its portal is silent too, with 4 of"));
    assert_true(says("member replace. And until c.journal.example is back, remove its A record"));
    assert_int_equal(c.health.line_count, 1);
    assert_int_equal(c.health.problems, 1);
    silence(B);
    assert_true(says("the portal b.journal.example has not reported"));
}

static void a_node_alone_says_it_too(void **state)
{
    (void)state;
    c.nodes[1].status = c.nodes[2].status = NULL;
    c.group.leader = 0;
    silence(A);
    silence(B);
    assert_true(says(": 192.0.2.1") && says(": 192.0.2.2") && !says("no working"));
    assert_int_equal(served_count_out(&c.status[0]), 0);
    silence(C);
    assert_true(says(OUT));
    assert_int_equal(served_count_out(&c.status[0]), 2);
}

static void a_restart_or_a_new_certificate_is_no_outage(void **state)
{
    (void)state;
    c.settings.n_portal_orders = 1;
    c.portal[A].settings.n_schools = 3;
    assert_true(says("school 79 has no working address"));
    c.portal[A].settings.newest_begins_ms = NOW_MS - 61 * MINUTE_MS;
    assert_true(is_well());
    forget_reports();
    assert_true(is_well());
    c.portal[A].settings.newest_begins_ms = NOW_MS - DAY_MS;
    assert_true(says("schools 77, 78, 79 have no working address"));
    c.status[1].uptime_ms = MINUTE_MS / 2;
    assert_true(is_well());
}

static void the_last_portal_to_end_tells_whether_that_was_meant(void **state)
{
    (void)state;
    for (int is_restored = 0; is_restored < 2; is_restored++, forget_reports()) {
        end(A, 1, false);
        end(B, 2, true);
        end(C, 3, false);
        assert_true(says(OUT));
        end(C, 4, true);
        assert_true(is_well());
        end(A, 5, false);
        assert_true(says(OUT));
    }
}

static void a_record_is_named_until_its_machine_is_replaced_or_removed(void **state)
{
    (void)state;
    silence(A);
    end(A, 1, false);
    all_find(A, FAILS);
    assert_true(says(": 192.0.2.1"));
    end(A, 2, true);
    assert_true(is_well());
    end(A, 1, false);
    c.portal[C].report.sub_name = c.portal[A].sub_name;
    assert_true(says(": 192.0.2.1"));
    all_find(A, WORKS);
    assert_true(is_well());
}

static void the_word_of_the_other_machines_counts_first(void **state)
{
    (void)state;
    c.portal[A].probe[A].result = c.portal[B].probe[A].result = FAILS;
    assert_true(is_well());
    all_find(A, FAILS);
    c.portal[A].probe[A].result = WORKS;
    assert_true(says("does not work at a."));
    c.portal[B].probe[A].result = c.portal[C].probe[A].result = NEVER;
    assert_true(is_well());
}

static void the_shared_name_fails_for_all_only_if_no_machine_explains_it(void **state)
{
    (void)state;
    all_find(NAME, FAILS);
    assert_true(says(OUT) && says("the address https://journal.example:8443/ does not work ("));
    assert_false(says("record"));
    all_find(A, FAILS);
    assert_false(says("no working"));
}

static void an_address_that_has_never_worked_is_a_hint(void **state)
{
    (void)state;
    for (unsigned i = 0; i < PORTALS; i++) {
        c.portal[i].report.sub_name = (char *)"";
    }
    all_find(NAME, NEVER);
    assert_true(is_well());
    assert_int_equal(c.health.hint_count, 1);
    assert_string_equal(c.health.hints[0].kind, "unproven-address");
    assert_string_equal(
        strstr(c.health.hints[0].text, "https"), "https://journal.example:8443/ ()");
    c.portal[B].probe[NAME].result = FAILS;
    assert_true(says(OUT));
}

/* ---- what is not proven ---- */

static bool advises(const char *words)
{
    bool found = false;
    health_check(&c.health, c.nodes, NODES, 0, NOW_MS);
    health_advise(&c.health, c.nodes, NODES);
    for (unsigned i = 0; i < c.health.line_count; i++) {
        found |= strstr(health_line(&c.health, i), words) != NULL;
    }
    assert_int_equal(c.health.problems, 0); /* Else `status --wait` would wait for it. */
    return found;
}

static void set_to(const char *key, const char *value)
{
    static Zhurnal__V1__Setting setting = ZHURNAL__V1__SETTING__INIT, *list = &setting;
    setting.key = (char *)key;
    setting.value = (char *)value;
    c.settings.settings = &list;
    c.settings.n_settings = 1;
}

static void set_epoch(uint64_t epoch)
{
    for (unsigned i = 0; i < NODES; i++) {
        c.status[i].epoch = epoch;
    }
}

static void an_upgrade_alone_requires_nothing(void **state)
{
    static const char *const keys[] = {"require_address", "require_copy", "require_alerts"};
    (void)state;
    all_find(NAME, NEVER);
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        c.settings.n_settings = 0;
        c.settings.created_with_requirements = c.settings.restored_with_requirements = false;
        assert_false(advises(keys[i]));
        c.settings.restored_with_requirements = true;
        assert_int_equal(advises(keys[i]), i == 0);
        c.settings.created_with_requirements = true;
        assert_true(advises(keys[i]));
        set_to(keys[i], "off");
        assert_false(advises(keys[i]));
        set_to(keys[i], "on");
        c.settings.created_with_requirements = c.settings.restored_with_requirements = false;
        assert_true(advises(keys[i]));
    }
}

static void a_browser_proves_an_address_until_a_restore(void **state)
{
    (void)state;
    set_epoch(1);
    all_find(NAME, NEVER);
    all_find(B, NEVER);
    c.settings.created_with_requirements = true;
    assert_true(advises("https://journal.example:8443/ (), https://b.journal.example:8443/ ()"));
    c.portal[C].probe[NAME].browser_epoch = 1;
    assert_true(advises("this address yet: https://b.journal"));
    c.portal[B].probe[B].browser_epoch = 1;
    assert_false(advises("require_address"));
    c.settings.created_with_requirements = false;
    assert_true(is_well());
    assert_int_equal(c.health.hint_count, 0);
    set_epoch(2);
    assert_true(advises("https://journal.example:8443/ (), https://b.journal.example:8443/ ()"));
}

static void a_portal_that_has_just_started_keeps_its_proof(void **state)
{
    (void)state;
    set_epoch(1);
    c.settings.created_with_requirements = true;
    all_find(NAME, ZHURNAL__V1__PROBE_RESULT__PROBE_RESULT_UNSPECIFIED);
    assert_true(advises("require_address"));
    c.portal[A].probe[NAME].probed_epoch = 1;
    assert_false(advises("require_address"));
}

static void a_school_that_does_not_exist_misses_nothing(void **state)
{
    (void)state;
    for (unsigned i = 0; i < PORTALS; i++) {
        c.portal[i].school[0].fault = ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_UNKNOWN_SCHOOL;
    }
    assert_true(says("no such school") && !says("no working"));
    /* After the restore of an older backup, a burned portal has served the school. */
    c.portal[A].school[0].fault = ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_UNSPECIFIED;
    silence(A);
    assert_true(says("zhurnalctl school add") && !says("no working"));
}

static void many_schools_fit_into_the_line(void **state)
{
    (void)state;
    c.portal[A].settings.n_schools = SCHOOLS;
    assert_true(says(" more have no working address: zhurnalctl portal list"));
    assert_non_null(strstr(health_line(&c.health, 0), "NAME --anyway"));
}

/* ---- what people get ---- */

static void an_https_certificate_is_named_with_a_quarter_of_its_life_left(void **state)
{
    static const int64_t lives[] = {6, 45, 64, 90, 365, 1095};
    Zhurnal__V1__PortalReport *own = &c.portal[A].report;
    Zhurnal__V1__PortalProbe *probes = c.portal[A].probe;
    const struct {
        int64_t *begins_ms, *ends_ms;
        const char *words;
    } places[] = {
        {&own->https_begins_ms, &own->https_ends_ms, "that the portal a.journal.example shows"},
        {&probes[B].https_begins_ms, &probes[B].https_ends_ms, "that b.journal.example shows"},
        {&probes[NAME].https_begins_ms, &probes[NAME].https_ends_ms, "that journal.example shows"}};
    (void)state;
    for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
        for (size_t k = 0; k < sizeof lives / sizeof *lives; k++) {
            for (int64_t left = 1; left <= lives[k]; left++) {
                *places[i].ends_ms = NOW_MS + left * DAY_MS;
                *places[i].begins_ms = *places[i].ends_ms - lives[k] * DAY_MS;
                assert_true(4 * left <= lives[k] && left <= 90 ? says(places[i].words) : is_well());
            }
        }
    }
    probes[B].https_ends_ms = probes[NAME].https_ends_ms = NOW_MS + DAY_MS;
    probes[B].https_begins_ms = probes[NAME].https_begins_ms = NOW_MS - 89 * DAY_MS;
    assert_true(says(places[1].words) && c.health.line_count == 1);
}

/* Lets the node know only the school 77. */
static Zhurnal__V1__SchoolStatus *read_school(unsigned node, uint64_t index)
{
    static Zhurnal__V1__SchoolStatus school[NODES], *list[NODES];
    static Zhurnal__V1__SchoolsStatus all[NODES];
    school[node] = (Zhurnal__V1__SchoolStatus){.school = 77};
    list[node] = &school[node];
    all[node] =
        (Zhurnal__V1__SchoolsStatus){.index = index, .n_schools = 1, .schools = &list[node]};
    c.status[node].schools = &all[node];
    return &school[node];
}

#define ONLY_WHILE(field, bad, good, words)                   \
    do {                                                      \
        (field) = (bad);                                      \
        assert_true(says(words) && c.health.line_count == 1); \
        (field) = (good);                                     \
        assert_true(is_well());                               \
    } while (0)

static void a_crash_is_one_line(void **state)
{
    static char why[] = "why";
    Zhurnal__V1__Crash crash = ZHURNAL__V1__CRASH__INIT, *crashes = &crash;
    (void)state;
    crash.count = 2;
    crash.school = 77;
    crash.work = why;
    c.status[C].crashes = &crashes;
    ONLY_WHILE(c.status[C].n_crashes, 1, 0, "has crashed: 2 in all");
    crash.refused = true;
    ONLY_WHILE(c.status[C].n_crashes, 1, 0, "has crashed twice: why for school 77");
}

static void each_bad_result_is_one_line_while_it_lasts(void **state)
{
    static char why[] = "why", none[] = "", old[] = "0.2.0+1b7da76", later[] = "0.10.0";
    Zhurnal__V1__SchoolStatus *school = read_school(B, 10);
    struct portal *p = &c.portal[A];
    (void)state;
    read_school(A, 9)->overdue_ms = 1; /* This node is behind. */
    ONLY_WHILE(school->overdue_ms, NOW_MS - 2 * DAY_MS, 0, "has sent those of school 77 since");
    ONLY_WHILE(p->school[0].has_overdue, true, false, "overdue at the portal a.journal.example");
    ONLY_WHILE(p->school[0].lacking_channels, 1U << 1, 0, "it has no server for that");
    p->report.push_refusal = why;
    ONLY_WHILE(p->school[0].stuck_channels, 1U << 4, 0, "by push, and has 0 waiting: why");
    ONLY_WHILE(p->report.alert_failure, why, none, "cannot send alerts: why");
    ONLY_WHILE(c.status[C].reports_failure, why, none, "a3 cannot make reports: why");
    ONLY_WHILE(c.status[C].uploads_failure, why, none, "a3 cannot store uploads: why");
    ONLY_WHILE(c.status[C].lacks_inodes, true, false, "no free inodes");
    p->report.version = old;
    ONLY_WHILE(school->has_protection, true, false, "does not support two-factor");
    school->has_protection = true;
    ONLY_WHILE(p->report.version, old, later, "does not support two-factor");
}

static void a_portal_that_is_older_than_the_nodes_is_a_hint(void **state)
{
    (void)state;
    for (unsigned i = 0; i < NODES; i++) {
        c.status[i].version = (char *)"0.10.0";
    }
    /* The nodes of the fixture share their callers, so each would list the portal again. */
    c.status[B].n_callers = c.status[C].n_callers = 0;
    c.portal[A].report.version = (char *)"0.10.0";
    c.portal[C].report.version = (char *)"0.11.0";
    assert_true(is_well());
    assert_int_equal(c.health.hint_count, 0);
    c.portal[B].report.version = (char *)"0.9.0";
    assert_true(is_well());
    assert_int_equal(c.health.hint_count, 1);
    assert_string_equal(c.health.hints[0].kind, "old-portals");
    assert_string_equal(strchr(c.health.hints[0].text, ':'), ": b.journal.example has 0.9.0");
}

static void a_school_that_a_restore_has_lost_is_to_be_added(void **state)
{
    (void)state;
    (void)read_school(A, 1);
    c.portal[B].settings.n_schools = c.portal[C].settings.n_schools = 1;
    c.portal[B].report.n_schools = c.portal[C].report.n_schools = 1;
    end(A, 1, false);
    assert_true(says("lacks school 78") && says("school add") && c.health.line_count == 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(schools_are_out_only_with_their_last_portal),
        TEST_WITH_FIXTURE(a_dead_machine_is_one_line),
        TEST_WITH_FIXTURE(a_node_alone_says_it_too),
        TEST_WITH_FIXTURE(a_restart_or_a_new_certificate_is_no_outage),
        TEST_WITH_FIXTURE(the_last_portal_to_end_tells_whether_that_was_meant),
        TEST_WITH_FIXTURE(a_record_is_named_until_its_machine_is_replaced_or_removed),
        TEST_WITH_FIXTURE(the_word_of_the_other_machines_counts_first),
        TEST_WITH_FIXTURE(the_shared_name_fails_for_all_only_if_no_machine_explains_it),
        TEST_WITH_FIXTURE(an_address_that_has_never_worked_is_a_hint),
        TEST_WITH_FIXTURE(an_upgrade_alone_requires_nothing),
        TEST_WITH_FIXTURE(a_browser_proves_an_address_until_a_restore),
        TEST_WITH_FIXTURE(a_portal_that_has_just_started_keeps_its_proof),
        TEST_WITH_FIXTURE(a_school_that_does_not_exist_misses_nothing),
        TEST_WITH_FIXTURE(an_https_certificate_is_named_with_a_quarter_of_its_life_left),
        TEST_WITH_FIXTURE(a_crash_is_one_line),
        TEST_WITH_FIXTURE(each_bad_result_is_one_line_while_it_lasts),
        TEST_WITH_FIXTURE(a_portal_that_is_older_than_the_nodes_is_a_hint),
        TEST_WITH_FIXTURE(a_school_that_a_restore_has_lost_is_to_be_added),
        TEST_WITH_FIXTURE(many_schools_fit_into_the_line),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
