/* When an act of erasure is complete, when check warns of it, and the notices about clear data. */
#include "rpc/cluster/health/erasure.h"
#include "tests/lib/health_line.h"
#include "tests/lib/test.h"

#include <string.h>

#define OBSTACLE(name) ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_##name

enum { NODES = 3, ACT = 70 };

static const int64_t NOW_MS = INT64_C(1797465600000); /* 2026-12-17 */
static const int64_t DAY_MS = INT64_C(24) * 60 * 60 * 1000;

/* Three nodes, a1 to a3, that have carried the act out. */
static struct {
    Zhurnal__V1__StatusResponse status[NODES];
    Zhurnal__V1__ErasureStatus marks[NODES];
    Zhurnal__V1__GroupStatus group[NODES], *groups[NODES];
    Zhurnal__V1__MemberStatus member[NODES + 1], *members[NODES + 1];
    struct health_node nodes[NODES];
    struct cluster_erasure progress;
    struct health health;
} c;

static int set_up(void **state)
{
    (void)state;
    for (unsigned i = 0; i <= NODES; i++) {
        zhurnal__v1__member_status__init(c.members[i] = &c.member[i]);
        c.member[i].node = 0xa1 + i;
    }
    for (unsigned i = 0; i < NODES; i++) {
        Zhurnal__V1__ErasureStatus *marks = &c.marks[i];
        zhurnal__v1__status_response__init(&c.status[i]);
        zhurnal__v1__group_status__init(c.groups[i] = &c.group[i]);
        zhurnal__v1__erasure_status__init(c.status[i].erasure = marks);
        marks->clean_index = marks->log_index = marks->files_index = marks->act_index = ACT;
        marks->own_backups_index = marks->other_copies_index = ACT;
        c.status[i].node = 0xa1 + i;
        c.status[i].n_groups = 1;
        c.status[i].groups = &c.groups[i];
        c.group[i].leader = 0xa1;
        c.group[i].n_members = NODES;
        c.group[i].members = c.members;
        c.nodes[i] = (struct health_node){.endpoint = "localhost:7400", .status = &c.status[i]};
    }
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    return 0;
}

static bool is_complete(uint64_t act_index)
{
    erasure_assess(&c.progress, c.nodes, NODES, act_index);
    return c.progress.is_complete;
}

static void assert_missing(unsigned member, Zhurnal__V1__ActObstacle obstacle)
{
    assert_false(is_complete(ACT));
    for (unsigned i = 0; i < c.progress.count; i++) {
        assert_int_equal(c.progress.members[i].obstacle_count, i == member);
    }
    assert_int_equal(c.progress.members[member].obstacles[0], obstacle);
}

static void each_mark_of_each_member_must_reach_the_act(void **state)
{
    static const Zhurnal__V1__ActObstacle obstacles[] = {
        OBSTACLE(LOG), OBSTACLE(OWN_BACKUPS), OBSTACLE(OTHER_COPIES), OBSTACLE(FILES)};
    (void)state;
    assert_true(is_complete(ACT));
    assert_false(is_complete(ACT + 1));
    for (unsigned i = 0; i < NODES; i++) {
        uint64_t *const marks[] = {&c.marks[i].log_index, &c.marks[i].own_backups_index,
            &c.marks[i].other_copies_index, &c.marks[i].files_index};
        for (unsigned j = 0; j < sizeof marks / sizeof *marks; j++) {
            *marks[j] = ACT - 1;
            assert_missing(i, obstacles[j]);
            assert_true(is_complete(ACT - 1));
            *marks[j] = ACT;
        }
    }
}

static void a_member_that_says_nothing_is_missing(void **state)
{
    (void)state;
    c.status[1].erasure = NULL;
    assert_missing(1, OBSTACLE(OLD_VERSION));
    c.nodes[1].status = NULL;
    assert_missing(1, OBSTACLE(SILENT));
    c.nodes[0].status = c.nodes[2].status = NULL;
    assert_false(is_complete(ACT));
}

static void the_newest_membership_counts(void **state)
{
    (void)state;
    c.group[2].n_members = NODES + 1;
    assert_missing(NODES, OBSTACLE(SILENT));
    c.group[1].membership_index++; /* a4 was removed again. */
    assert_true(is_complete(ACT));
}

static void a_node_of_an_older_epoch_does_not_speak_for_its_successor(void **state)
{
    (void)state;
    c.status[0].epoch = c.status[1].epoch = 2;
    assert_missing(2, OBSTACLE(SILENT));
}

static void a_copy_for_looking_completes_nothing(void **state)
{
    (void)state;
    c.status[0].look_only = true;
    c.group[0].n_members = 1;
    c.nodes[1].status = c.nodes[2].status = NULL;
    assert_false(is_complete(ACT));
}

static void validate(void)
{
    health_check(&c.health, c.nodes, NODES, 0, NOW_MS);
    health_hint(&c.health, c.nodes, NODES);
    assert_int_equal(c.health.problems, 0);
}

static void check_warns_when_an_open_act_is_20_days_old(void **state)
{
    (void)state;
    c.marks[1].clean_index = 0;
    c.marks[1].open_index = ACT;
    c.marks[1].open_ms = NOW_MS - 20 * DAY_MS + 1;
    validate();
    assert_int_equal(c.health.line_count, 0);
    c.marks[1].open_ms--;
    validate();
    assert_int_equal(c.health.line_count, 1);
    assert_string_equal(health_line(&c.health, 0),
        "a2 may still hold texts that were erased on 2026-11-27, and the law gives 30 days: "
        "zhurnalctl erasures says what to do");
    c.marks[1].clean_index = ACT;
    validate();
    assert_int_equal(c.health.line_count, 0);
}

static void clear_backups_and_disks_are_only_hints(void **state)
{
    (void)state;
    validate();
    assert_int_equal(c.health.hint_count, 0);
    for (unsigned i = 0; i < NODES; i++) {
        c.status[i].backup_clear = true;
    }
    c.status[2].disk_clear = (char *)"no dm-crypt above sda2";
    validate();
    assert_int_equal(c.health.line_count, 0);
    assert_int_equal(c.health.hint_count, 2);
    assert_string_equal(c.health.hints[0].kind, "no-recipient");
    assert_non_null(strstr(c.health.hints[0].text, ": a1, a2, a3"));
    assert_string_equal(c.health.hints[1].kind, "clear-disk");
    assert_non_null(strstr(c.health.hints[1].text, ": a3 (no dm-crypt above sda2)"));
}

/* ---- a copy in another building ---- */

static struct {
    Zhurnal__V1__Principal principal;
    Zhurnal__V1__OrdersStatus settings[NODES];
    Zhurnal__V1__CallerStatus seen[NODES], *list[NODES];
    Zhurnal__V1__CopyReport report[NODES];
} town;

/* All nodes have its report of an hour ago, and it is clean. */
static void add_copy(void)
{
    zhurnal__v1__principal__init(&town.principal);
    town.principal.kind = ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_WITNESS;
    town.principal.name = (char *)"backup-copy.town";
    for (unsigned i = 0; i < NODES; i++) {
        zhurnal__v1__orders_status__init(c.status[i].orders = &town.settings[i]);
        zhurnal__v1__caller_status__init(town.list[i] = &town.seen[i]);
        zhurnal__v1__copy_report__init(town.seen[i].copy = &town.report[i]);
        c.status[i].machine_clock_ms = NOW_MS;
        town.settings[i].copies = &town.list[i];
        town.settings[i].n_copies = 1;
        town.seen[i].principal = &town.principal;
        town.seen[i].begins_ms = NOW_MS - 100 * DAY_MS;
        town.seen[i].ends_ms = NOW_MS + 10000 * DAY_MS;
        town.seen[i].reported_ms = town.report[i].saved_ms = NOW_MS - DAY_MS / 24;
        town.report[i].clean_index = ACT;
    }
}

static void the_newest_report_of_a_copy_counts_by_the_clock_of_its_node(void **state)
{
    (void)state;
    add_copy();
    assert_true(is_complete(ACT));
    c.status[1].machine_clock_ms = town.seen[1].reported_ms = NOW_MS - DAY_MS;
    town.report[1].clean_index = ACT - 1;
    assert_false(is_complete(ACT));
    assert_int_equal(c.progress.copy_obstacles[0], OBSTACLE(OWN_BACKUPS));
    assert_true(is_complete(ACT - 1));
}

static void a_report_about_another_epoch_completes_nothing(void **state)
{
    (void)state;
    add_copy();
    for (unsigned i = 0; i < NODES; i++) {
        c.status[i].epoch = 2;
    }
    assert_false(is_complete(ACT));
}

static void a_silent_copy_counts_until_one_node_knows_that_it_is_retired(void **state)
{
    static char *revoked[] = {(char *)"witness backup-copy.town"};
    (void)state;
    add_copy();
    town.settings[0].n_copies = town.settings[1].n_copies = 0;
    town.seen[2].copy = NULL;
    assert_false(is_complete(ACT));
    assert_int_equal(c.progress.copy_obstacles[0], OBSTACLE(SILENT));
    town.settings[0].revoked = revoked;
    town.settings[0].n_revoked = 1;
    assert_true(is_complete(ACT));
}

static unsigned count_warnings(const char *words)
{
    unsigned count = 0;
    validate();
    for (unsigned i = 0; i < c.health.line_count; i++) {
        count += strstr(health_line(&c.health, i), words) != NULL;
    }
    return count;
}

static void check_warns_of_a_copy_that_is_old_or_whose_certificate_ends(void **state)
{
    (void)state;
    add_copy();
    town.report[0].saved_ms = NOW_MS - 2 * DAY_MS;
    assert_int_equal(count_warnings("copy"), 0);
    town.report[0].saved_ms--;
    assert_int_equal(count_warnings("the off-site copy town is 2 d old"), 1);
    town.report[0].saved_ms = NOW_MS + 3 * DAY_MS;
    assert_int_equal(count_warnings("the off-site copy town is"), 1);
    town.seen[0].begins_ms = NOW_MS - 700 * DAY_MS;
    town.seen[0].ends_ms = NOW_MS + 31 * DAY_MS;
    assert_int_equal(count_warnings("the certificate of the off-site copy town"), 1);
    health_check(&c.health, c.nodes, NODES, 0, NOW_MS + DAY_MS);
    assert_int_equal(c.health.problems, 1);
}

static void lost_entries_in_a_copy_are_a_warning_but_not_by_the_upgrade_alone(void **state)
{
    static const char WORDS[] = "copy town has entries that the log lacks: 7.backup may be their";
    (void)state;
    add_copy();
    town.report[0].left = (char *)"7.backup has entries that the log lacks: delete its chain";
    assert_int_equal(count_warnings("copy"), 0);
    const unsigned hints = c.health.hint_count;
    town.settings[1].restored_with_requirements = true;
    assert_int_equal(count_warnings(WORDS), 1);
    assert_int_equal(count_warnings("delete"), 0);
    assert_int_equal(c.health.hint_count, hints - 1);
    town.settings[1].restored_with_requirements = false;
    town.settings[1].created_with_requirements = true;
    assert_int_equal(count_warnings(WORDS), 1);
    town.report[0].left = (char *)"7.backup was saved or renamed by hand";
    assert_int_equal(count_warnings("copy"), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(each_mark_of_each_member_must_reach_the_act),
        TEST_WITH_FIXTURE(a_member_that_says_nothing_is_missing),
        TEST_WITH_FIXTURE(the_newest_membership_counts),
        TEST_WITH_FIXTURE(a_node_of_an_older_epoch_does_not_speak_for_its_successor),
        TEST_WITH_FIXTURE(a_copy_for_looking_completes_nothing),
        TEST_WITH_FIXTURE(check_warns_when_an_open_act_is_20_days_old),
        TEST_WITH_FIXTURE(clear_backups_and_disks_are_only_hints),
        TEST_WITH_FIXTURE(the_newest_report_of_a_copy_counts_by_the_clock_of_its_node),
        TEST_WITH_FIXTURE(a_report_about_another_epoch_completes_nothing),
        TEST_WITH_FIXTURE(a_silent_copy_counts_until_one_node_knows_that_it_is_retired),
        TEST_WITH_FIXTURE(check_warns_of_a_copy_that_is_old_or_whose_certificate_ends),
        TEST_WITH_FIXTURE(lost_entries_in_a_copy_are_a_warning_but_not_by_the_upgrade_alone),
    };
    return cmocka_run_group_tests_name("rpc/cluster/health/erasure", tests, NULL, NULL);
}
