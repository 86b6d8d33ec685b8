/* The problems that status finds in a cluster. */
#include "rpc/cluster/health/health.h"
#include "rpc/tls/tls.h"
#include "tests/lib/health_line.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

enum { NODES = 3, COMMITTED = 100, DIGEST_SIZE = 32, DIGESTS = 2 };

static const int64_t NOW_MS = INT64_C(1797465600000); /* 2026-12-17 */
static const int64_t MINUTE_MS = 60000;
static const int64_t DAY_MS = INT64_C(24) * 60 * 60 * 1000;

/* Three nodes, a1 to a3. They follow a1 and have applied the same log. */
struct cluster {
    Zhurnal__V1__StatusResponse status[NODES];
    Zhurnal__V1__GroupStatus group[NODES], *groups[NODES];
    Zhurnal__V1__MemberStatus member[NODES][NODES], *members[NODES][NODES];
    Zhurnal__V1__DigestAt digest[NODES][DIGESTS], *digests[NODES][DIGESTS];
    struct health_node nodes[NODES];
    struct health health;
};

static struct cluster cluster;
static uint8_t same[DIGEST_SIZE], other[DIGEST_SIZE];

static void set_digest(ProtobufCBinaryData *out, const uint8_t *digest)
{
    *out = (ProtobufCBinaryData){.data = (uint8_t *)digest, .len = DIGEST_SIZE};
}

static void fill(struct cluster *c, unsigned i)
{
    static const char *const endpoints[NODES] = {
        "localhost:7401", "localhost:7402", "localhost:7403"};
    zhurnal__v1__status_response__init(&c->status[i]);
    zhurnal__v1__group_status__init(&c->group[i]);
    c->status[i].node = 0xa1 + i;
    c->status[i].certificate_ends_ms = NOW_MS + 400 * DAY_MS;
    c->groups[i] = &c->group[i];
    c->status[i].n_groups = 1;
    c->status[i].groups = &c->groups[i];
    c->group[i].leader = 0xa1;
    c->group[i].committed_index = c->group[i].applied_index = COMMITTED;
    set_digest(&c->group[i].digest, same);
    for (unsigned j = 0; j < NODES; j++) {
        zhurnal__v1__member_status__init(&c->member[i][j]);
        c->member[i][j].node = 0xa1 + j;
        c->members[i][j] = &c->member[i][j];
    }
    c->group[i].n_members = NODES;
    c->group[i].members = c->members[i];
    for (unsigned j = 0; j < DIGESTS; j++) {
        zhurnal__v1__digest_at__init(&c->digest[i][j]);
        c->digest[i][j].index = UINT64_C(16) * (j + 1);
        set_digest(&c->digest[i][j].digest, same);
        c->digests[i][j] = &c->digest[i][j];
    }
    c->group[i].n_digests = DIGESTS;
    c->group[i].digests = c->digests[i];
    c->nodes[i] = (struct health_node){.endpoint = endpoints[i], .status = &c->status[i]};
}

static int set_up(void **state)
{
    (void)state;
    memset(other, 0xff, sizeof other);
    for (unsigned i = 0; i < NODES; i++) {
        fill(&cluster, i);
    }
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    return 0;
}

static void validate(void)
{
    health_check(&cluster.health, cluster.nodes, NODES, COMMITTED, NOW_MS);
}

/* A line may go on with its action. */
static void assert_begins(const char *line, const char *expected)
{
    if (strncmp(line, expected, strlen(expected)) != 0) {
        assert_string_equal(line, expected);
    }
}

/* There must be so many problems, each with a line, and this must be the first line. */
static void assert_problem(unsigned problems, const char *line)
{
    validate();
    assert_begins(health_line(&cluster.health, 0), line);
    assert_int_equal(cluster.health.problems, problems);
    assert_int_equal(cluster.health.line_count, problems);
}

static void all_is_well(void **state)
{
    (void)state;
    validate();
    assert_int_equal(cluster.health.problems, 0);
    assert_int_equal(cluster.health.line_count, 0);
    assert_int_equal(cluster.health.answers, NODES);
    assert_int_equal(cluster.health.leader, 0xa1);
}

static void give_hosts(const char *a1, const char *a2, const char *a3)
{
    for (unsigned i = 0; i < NODES; i++) {
        cluster.member[i][0].address = (char *)a1;
        cluster.member[i][1].address = (char *)a2;
        cluster.member[i][2].address = (char *)a3;
    }
}

static void a_node_is_named_by_its_host(void **state)
{
    (void)state;
    give_hosts("a.example:7400", "b.example:7400", "b.example:7401");
    cluster.status[0].disk_full = true;
    cluster.group[0].applied_index--;
    assert_problem(1, "a.example has no disk space");
    cluster.group[0].applied_index++;
    cluster.status[2].disk_full = true;
    assert_problem(1, "a.example, b.example (a3) have no disk space");
    cluster.status[0].disk_full = cluster.status[2].disk_full = false;
    cluster.group[1].refill = (char *)"has lost data and waits for a1, a3";
    assert_problem(1, "b.example (a2) has lost data and waits for a.example, b.example (a3).");
}

static void without_a_leader_the_slow_disk_is_named(void **state)
{
    char line[FINDING_LINE_SIZE];
    (void)state;
    give_hosts("a.example:7400", "b.example:7400", "c.example:7400");
    cluster.group[0].leader = cluster.group[1].leader = 0;
    cluster.nodes[2].status = NULL;
    cluster.nodes[2].error = "no answer";
    validate();
    assert_int_equal(cluster.health.no_leader.key, FINDING_NO_LEADER);
    cluster.status[1].slowest_flush_ms = 2000;
    validate();
    (void)finding_text(&cluster.health.no_leader, LANGUAGE_ENGLISH, line);
    assert_begins(line, "no node leads, and writes are refused: the disk of b.example is too slow");
    assert_null(strstr(line, "network"));
    /* A node that is alone could not be elected with a quick disk either. */
    cluster.nodes[0] = cluster.nodes[2];
    validate();
    assert_int_equal(cluster.health.no_leader.key, FINDING_NO_LEADER);
}

static void a_dead_node_is_a_problem(void **state)
{
    (void)state;
    cluster.nodes[2].status = NULL;
    cluster.nodes[2].error = "cannot reach localhost:7403: connection refused";
    assert_problem(1, "localhost:7403 does not answer: connection refused");
    assert_int_equal(cluster.health.answers, 2);
    cluster.nodes[2].error = "something else";
    assert_problem(1, "localhost:7403 does not answer: something else");
}

static void a_damaged_log_is_a_problem(void **state)
{
    (void)state;
    cluster.group[1].damaged_index = 20;
    assert_problem(1,
        "a2 has a damaged log at index 20, and none of the others that run has this record: start "
        "those that are off");
    cluster.group[1].n_members = 1;
    assert_problem(1,
        "a2 has a damaged log at index 20, and can make no backups: repair the record from an "
        "older backup, with zhurnalctl backup mend");
}

/* The guard against a wrong name must not call a node failing of which `status` says nothing. */
static void assert_failing(const char *fault)
{
    assert_string_equal(
        health_fault_of_member(&cluster.member[0][1], cluster.nodes[1].status), fault);
    validate();
    assert_int_not_equal(cluster.health.problems, 0);
    (void)set_up(NULL);
}

static void a_member_is_failing_only_if_it_does_not_recover_by_itself(void **state)
{
    (void)state;
    cluster.group[1].rebuilding = true;
    assert_null(health_fault_of_member(&cluster.member[0][1], &cluster.status[1]));
    (void)set_up(NULL);
    cluster.nodes[1] = (struct health_node){.endpoint = "localhost:7402", .error = "refused"};
    assert_failing("does not answer");
    cluster.status[1].disk_full = true;
    assert_failing("has no disk space");
    cluster.group[1].crashed_index = 7;
    assert_failing("has stopped applying entries");
    cluster.group[1].differs_index = 7;
    assert_failing("has a damaged log");
    cluster.group[1].leader = 0;
    cluster.member[0][1].unreachable = (char *)"no answer";
    assert_failing("is cut off from the leader");
}

static void a_disk_that_damaged_records_is_a_warning(void **state)
{
    (void)state;
    cluster.group[1].mended_records = 3;
    validate();
    assert_int_equal(cluster.health.problems, 0);
    assert_begins(health_line(&cluster.health, 0),
        "the disk of a2 has damaged 3 records, which were copied again: replace the disk");
}

static void the_endpoint_of_a_removed_node_is_only_a_warning(void **state)
{
    (void)state;
    cluster.nodes[2].status = NULL;
    cluster.nodes[2].error = "connection refused";
    cluster.group[0].n_members = cluster.group[1].n_members = NODES - 1;
    validate();
    assert_int_equal(cluster.health.problems, 0);
    assert_begins(health_line(&cluster.health, 0),
        "localhost:7403 does not answer, but all members do: its node was removed. Leave it out of "
        "the "
        "endpoints");
}

/* Another one took its place, and nobody changed the endpoints. */
static void an_endpoint_that_is_no_members_is_named(void **state)
{
    static char addresses[NODES][16] = {"localhost:7401", "localhost:7402", "four:7400"};
    (void)state;
    cluster.nodes[2].status = NULL;
    cluster.nodes[2].error = "connection refused";
    for (unsigned i = 0; i < NODES; i++) {
        for (unsigned j = 0; j < NODES; j++) {
            cluster.member[i][j].address = addresses[j];
        }
    }
    assert_problem(1,
        "localhost:7403 does not answer: connection refused. No member has this address: use the "
        "addresses from zhurnalctl member list");
}

static void a_missing_leader_is_a_problem(void **state)
{
    (void)state;
    cluster.group[1].leader = 0;
    validate();
    assert_int_equal(cluster.health.leader, 0);
    assert_int_equal(cluster.health.problems, 1);
    cluster.group[1].leader = 0xa2;
    validate();
    assert_int_equal(cluster.health.leader, 0);
}

/* The cluster works, so the first line must not say that it has no leader. */
static void a_node_without_the_leader_of_the_others_is_named(void **state)
{
    (void)state;
    cluster.group[1].leader = 0;
    assert_problem(1, "a2 does not follow a1");
    assert_int_equal(cluster.health.leads, 0xa1);
    cluster.group[2].leader = 0xa3;
    validate();
    assert_int_equal(cluster.health.leads, 0);
}

/* Two nodes with emptied directories have founded the cluster anew. Only the third has the journal.
 */
static void a_leader_that_lacks_committed_entries_is_critical(void **state)
{
    (void)state;
    cluster.group[2].leader = 0;
    cluster.group[2].committed_index = COMMITTED + 1;
    assert_problem(2, "a3 does not follow a1");
    assert_begins(health_line(&cluster.health, 1),
        "a1 leads, but lacks entries that a3 has: 100 of 101. Keep the data of a3: it may be the "
        "only complete journal");
    assert_int_equal(cluster.health.levels[1], HEALTH_CRITICAL);
    cluster.group[0].last_index = COMMITTED + 1; /* It has the entry, and will commit it. */
    assert_problem(1, "a3 does not follow a1");
}

/* a1 was recovered alone. Then a2 and a3 came back, with all their data. */
static void two_clusters_after_a_recovery_are_critical(void **state)
{
    (void)state;
    cluster.status[0].epoch = 7;
    cluster.status[1].epoch = cluster.status[2].epoch = 1;
    cluster.group[0].n_members = 1;
    cluster.group[1].leader = cluster.group[2].leader = 0xa2;
    cluster.group[1].applied_index = cluster.group[2].applied_index = COMMITTED - 10;
    set_digest(&cluster.group[1].digest, other);
    assert_problem(1,
        "two clusters accept writes: the one that was recovered, and a2, a3 with the old data. "
        "Stop a2, a3: what is recorded there is missing in the journal. But if the recovered one "
        "is only for reading old data, stop that one, and create it again with backup restore "
        "--look");
    assert_int_equal(cluster.health.levels[0], HEALTH_CRITICAL);
    assert_int_equal(cluster.health.leads, 0xa1);
    assert_int_equal(cluster.health.answers, NODES);
    cluster.group[1].leader = cluster.group[2].leader = 0;
    validate();
    assert_int_equal(cluster.health.levels[0], HEALTH_PROBLEM);
}

/* The endpoints name only the old nodes, but a1 has told them. */
static void old_nodes_alone_say_that_there_are_two_clusters(void **state)
{
    (void)state;
    cluster.status[1].newer_epoch = 7;
    validate();
    assert_int_equal(cluster.health.levels[0], HEALTH_CRITICAL);
    assert_non_null(strstr(health_line(&cluster.health, 0), "two clusters accept writes"));
}

static void a_refusal_is_reported_once(void **state)
{
    (void)state;
    static char why[] = "its data directory was replaced";
    cluster.member[0][2].refused_by_node = why;
    cluster.member[2][0].refused_by_member = why;
    assert_problem(1, "a1 refuses a3: its data directory was replaced");
}

static void an_unreachable_node_is_a_problem(void **state)
{
    (void)state;
    static char why[] = "connection refused";
    cluster.member[0][1].unreachable = why;
    assert_problem(1, "a1 cannot reach a2: connection refused");
}

static void digests_are_compared_at_a_common_index(void **state)
{
    (void)state;
    cluster.group[2].applied_index = COMMITTED + 1;
    set_digest(&cluster.group[2].digest, other);
    validate(); /* No other node has applied this index. */
    assert_int_equal(cluster.health.problems, 0);
    set_digest(&cluster.digest[2][1].digest, other);
    assert_problem(2, "a1 and a3 hold different journals: their digests differ at index 32");
    fill(&cluster, 2);
    set_digest(&cluster.group[2].digest, other);
    assert_problem(2, "a1 and a3 hold different journals: their digests differ at index 100");
}

static void a_node_that_is_behind_is_a_problem(void **state)
{
    (void)state;
    static char why[] = "no room";
    Zhurnal__V1__GroupStatus *group = &cluster.group[1];
    group->applied_index = COMMITTED - 1;
    assert_problem(1, "a2 is behind: it has applied index 99 of 100");
    assert_int_equal(cluster.health.behind, 1);
    cluster.status[1].slowest_flush_ms = 812;
    validate();
    assert_int_equal(cluster.health.problems, 1);
    assert_int_equal(cluster.health.behind, 1);
    assert_begins(health_line(&cluster.health, 1),
        "a2 is behind: it has applied index 99 of 100. Look at its slow disk first");
    cluster.status[1].slowest_flush_ms = 0;
    group->rebuilding = true;
    assert_problem(1, "a2 rebuilds its views: it answers no reads until that is done");
    assert_int_equal(cluster.health.behind, 0);
    group->pulling_to_index = COMMITTED;
    assert_problem(1, "a2 is catching up to index 100");
    group->parked = why;
    assert_problem(1, "a2 has stopped applying entries: no room");
}

static void a_full_disk_is_a_problem(void **state)
{
    (void)state;
    cluster.status[1].disk_full = true;
    assert_problem(1, "a2 has no disk space for its log or its views: it accepts no writes");
}

static void let_all_vote(void)
{
    for (unsigned i = 0; i < NODES; i++) {
        for (unsigned j = 0; j < NODES; j++) {
            cluster.member[i][j].voter = true;
        }
    }
}

/* a3 leads, but a1 is full and a2 off: a1 cannot confirm what a3 sends. */
static void a_leader_without_a_majority_that_records_is_critical(void **state)
{
    (void)state;
    static char why[] = "connection refused";
    let_all_vote();
    cluster.group[0].leader = cluster.group[2].leader = 0xa3;
    cluster.status[0].disk_full = true;
    cluster.nodes[1].status = NULL;
    cluster.nodes[1].error = why;
    cluster.member[2][1].unreachable = why;
    validate();
    assert_begins(health_line(&cluster.health, 0),
        "no write is confirmed: only 1 of 3 voters can record entries. To go on, free disk space "
        "on a1, or start a2");
    assert_int_equal(cluster.health.levels[0], HEALTH_CRITICAL);
    cluster.member[2][1].unreachable = (char *)protobuf_c_empty_string; /* It is no endpoint. */
    validate();
    assert_null(strstr(health_line(&cluster.health, 0), "no write is confirmed"));
}

static void an_uncertain_node_says_whom_it_waits_for(void **state)
{
    (void)state;
    static char uncertainty[] = "is uncertain about the end of its log and waits for a3";
    cluster.group[1].doubt = uncertainty;
    validate();
    assert_begins(health_line(&cluster.health, 0),
        "a2 is uncertain about the end of its log and waits for a3");
    assert_int_equal(cluster.health.line_count, 1);
}

/* One hypervisor was put back to a snapshot, with two of three nodes. */
static void a_majority_that_lost_data_does_not_heal(void **state)
{
    (void)state;
    static char resync[] = "has lost data and waits for a leader to copy it from";
    let_all_vote();
    for (unsigned i = 0; i < NODES; i++) {
        cluster.group[i].leader = 0;
    }
    cluster.group[0].refill = resync;
    cluster.member[2][0].refills = true; /* a1 says it better itself. */
    validate();
    assert_begins(
        health_line(&cluster.health, 0), "a1 has lost data and waits for a leader to copy it from");
    assert_int_equal(cluster.health.line_count, 1);
    cluster.group[1].refill = resync;
    validate();
    assert_begins(health_line(&cluster.health, 0),
        "most members have lost data, so no leader can be elected, and this will not fix itself. "
        "Let a3 continue alone, and add the others again: zhurnalctl recover");
    assert_int_equal(cluster.health.levels[0], HEALTH_CRITICAL);
}

static void an_uncertain_node_waits_in_vain_for_one_that_lost_data(void **state)
{
    (void)state;
    static char resync[] = "has lost data and waits for a leader to copy it from";
    static char uncertainty[] = "is uncertain about the end of its log and waits for a1";
    let_all_vote();
    for (unsigned i = 0; i < NODES; i++) {
        cluster.group[i].leader = 0;
    }
    cluster.group[0].refill = resync;
    cluster.group[1].doubt = uncertainty;
    cluster.group[2].last_index++;
    validate();
    assert_begins(health_line(&cluster.health, 0),
        "most members have lost data or are uncertain about the end of their log, so no leader can "
        "be elected, and this will not fix itself. Let a3 continue alone, and add the others "
        "again: zhurnalctl recover");
    assert_int_equal(cluster.health.levels[0], HEALTH_CRITICAL);
}

static void a_slow_disk_is_only_a_warning(void **state)
{
    (void)state;
    cluster.status[1].slowest_flush_ms = 812;
    validate();
    assert_int_equal(cluster.health.problems, 0);
    assert_begins(health_line(&cluster.health, 0),
        "the disk of a2 is slow: a write took 812 ms in the last ten minutes");
}

static void an_old_backup_is_a_problem(void **state)
{
    (void)state;
    cluster.status[1].backup_every_ms = DAY_MS;
    cluster.status[1].backup_ms = NOW_MS - 2 * DAY_MS;
    validate();
    assert_int_equal(cluster.health.problems, 0);
    cluster.status[1].backup_ms = NOW_MS - 3 * DAY_MS;
    assert_problem(1, "the newest backup of a2 is from 2026-12-14 00:00 UTC: its log says why");
    cluster.status[1].backup_ms = 0;
    validate();
    assert_int_equal(cluster.health.problems, 0);
    cluster.status[1].uptime_ms = 3 * DAY_MS;
    assert_problem(1, "a2 has made no backup: its log says why");
}

static void a_backup_that_fails_is_a_warning_at_once(void **state)
{
    (void)state;
    static char why[] = "cannot make /var/lib/zhurnal-backup: permission denied";
    cluster.status[1].backup_every_ms = DAY_MS;
    cluster.status[1].backup_failure = why;
    validate();
    assert_int_equal(cluster.health.problems, 0);
    assert_begins(health_line(&cluster.health, 0),
        "a2 cannot save a backup: cannot make /var/lib/zhurnal-backup: permission denied");
}

static void a_node_that_alone_saves_unencrypted_is_named(void **state)
{
    (void)state;
    cluster.status[2].backup_clear = true;
    validate();
    assert_int_equal(cluster.health.line_count, 0);
    cluster.status[0].backup_encrypted = cluster.status[1].backup_encrypted = true;
    validate();
    assert_int_equal(cluster.health.problems, 0);
    assert_int_equal(cluster.health.line_count, 1);
    assert_begins(health_line(&cluster.health, 0),
        "a3 saves the whole journal unencrypted, and other nodes encrypt it: copy the recipient "
        "line under [backup] from their configuration, restart it, and delete its old backups");
}

/* a3 is new, and got the example configuration. */
static void all_nodes_must_refuse_the_same_callers(void **state)
{
    (void)state;
    static char caller[] = "operator duty";
    static char *refused[] = {caller};
    for (unsigned i = 0; i < 2; i++) {
        cluster.status[i].n_refuses = 1;
        cluster.status[i].refuses = refused;
    }
    validate();
    assert_begins(health_line(&cluster.health, 0),
        "a3 accepts the caller operator duty, whom other nodes refuse: add refuse = operator duty "
        "under "
        "[tls] of its configuration, and restart it");
}

static void a_certificate_that_expires_within_30_days_is_a_problem(void **state)
{
    (void)state;
    cluster.status[0].certificate_ends_ms = NOW_MS + 30 * DAY_MS;
    assert_problem(1,
        "the certificate of a1 expires on 2027-01-16: issue a new one by zhurnalctl cert issue, or "
        "prolong it by cert renew");
    cluster.status[0].certificate_ends_ms = NOW_MS - DAY_MS;
    assert_problem(
        1, "the certificate of a1 expired on 2026-12-16: issue a new one by zhurnalctl cert issue");
    cluster.status[0].certificate_ends_ms = NOW_MS + 31 * DAY_MS;
    validate();
    assert_int_equal(cluster.health.problems, 0);
}

/* Then nobody can connect to it. */
static void an_expired_certificate_of_a_silent_node_is_critical(void **state)
{
    (void)state;
    cluster.nodes[2].status = NULL;
    cluster.nodes[2].error = "cannot reach localhost:7403: " TLS_PEER_EXPIRED;
    assert_problem(1,
        "the certificate of the node at localhost:7403 has expired: issue a new one by zhurnalctl "
        "cert "
        "issue");
    assert_int_equal(cluster.health.levels[0], HEALTH_CRITICAL);
}

static void a_disk_that_is_nearly_full_is_a_problem(void **state)
{
    (void)state;
    cluster.status[2].disk_size_bytes = UINT64_C(100) << 30;
    cluster.status[2].disk_left_bytes = UINT64_C(1) << 30;
    validate();
    assert_int_equal(cluster.health.problems, 0);
    cluster.status[2].disk_left_bytes = UINT64_C(12) << 20;
    assert_problem(1,
        "a3 has only 12 MiB of its disk left: free some space, or it will stop accepting writes");
    cluster.status[2].disk_full = true;
    assert_problem(1, "a3 has no disk space for its log or its views: it accepts no writes");
}

static void the_clocks_of_the_cluster_may_differ_from_this_machine_by_a_minute(void **state)
{
    (void)state;
    cluster.group[0].clock_ms = NOW_MS + MINUTE_MS;
    validate();
    assert_int_equal(cluster.health.problems, 0); /* The answer may have been on its way. */
    cluster.group[0].clock_ms = NOW_MS - 2 * DAY_MS;
    assert_problem(1,
        "the clocks of the cluster show 2026-12-15 00:00 UTC, that of this machine 2026-12-17 "
        "00:00 UTC: check the time synchronisation of both");
}

static void a_clock_that_is_off_is_named_by_the_leader_alone(void **state)
{
    (void)state;
    for (unsigned i = 0; i < NODES; i++) {
        cluster.member[i][1].clock_ahead_ms = (int64_t)(30 + i) * DAY_MS;
    }
    validate();
    assert_int_equal(cluster.health.problems, 0); /* Not heard. */
    cluster.member[0][1].clock_heard = cluster.member[2][1].clock_heard = true;
    assert_problem(1, "the clock of a2 is 30 d ahead: set it, and check its time synchronisation");
    cluster.member[0][1].clock_ahead_ms = -3000;
    assert_problem(1, "the clock of a2 is 3 s behind: set it, and check its time synchronisation");
    cluster.member[0][1].clock_ahead_ms = -2000;
    validate();
    assert_int_equal(cluster.health.problems, 0);
}

/* Two clocks are a month ahead, and a3 alone is right. */
static void a_clock_that_agrees_with_this_machine_is_not_blamed(void **state)
{
    (void)state;
    cluster.group[0].clock_ms = NOW_MS + 30 * DAY_MS;
    cluster.member[0][2].clock_heard = true;
    cluster.member[0][2].clock_ahead_ms = -30 * DAY_MS;
    validate();
    assert_begins(health_line(&cluster.health, 0),
        "the clock of a3 agrees with this machine, and the others are 30 d ahead: find out which "
        "clock is right before you set one");
}

static void without_a_majority_of_clocks_the_last_agreement_is_named(void **state)
{
    (void)state;
    cluster.group[0].clock_untrusted = true;
    cluster.group[0].clock_agreed_ms = NOW_MS;
    assert_problem(1,
        "no majority of the clocks agrees, and the time of new entries is marked as untrusted: "
        "time is counted from 2026-12-17 00:00 UTC");
    cluster.group[0].n_members = 1;
    assert_problem(1,
        "the clock has jumped, and the time of new entries is marked as untrusted: time is counted "
        "from 2026-12-17 00:00 UTC. The node trusts the clock after ten minutes");
}

/* Both have just started, and the third is off. */
static void if_the_clocks_never_agreed_all_of_them_are_named(void **state)
{
    (void)state;
    cluster.group[0].clock_untrusted = true;
    cluster.group[0].clock_ms = NOW_MS;
    cluster.member[0][0].clock_heard = cluster.member[0][1].clock_heard = true;
    cluster.member[0][1].clock_ahead_ms = -60 * MINUTE_MS;
    assert_problem(1,
        "no majority of the clocks agrees, and the time of new entries is marked as untrusted: a1 "
        "shows 2026-12-17 00:00 UTC, a2 shows 2026-12-16 23:00 UTC");
}

static void an_entry_of_the_future_is_reported_once_with_both_cures(void **state)
{
    (void)state;
    for (unsigned i = 0; i < NODES; i++) {
        cluster.group[i].clock_ms = NOW_MS;
        cluster.group[i].newest_ms = NOW_MS + 30 * DAY_MS;
    }
    assert_problem(1,
        "the newest entry is 30 d ahead of the clocks, and writes are refused. If the clocks are "
        "wrong, set them. If they are right: zhurnalctl clock reset");
}

static void more_problems_than_lines_are_counted(void **state)
{
    (void)state;
    enum { MANY = HEALTH_LINES_MAX + 5 };
    static struct health_node nodes[MANY];
    static char endpoints[MANY][16];
    for (unsigned i = 0; i < MANY; i++) {
        snprintf(endpoints[i], sizeof endpoints[i], "node%u:7400", i);
        nodes[i] = (struct health_node){.endpoint = endpoints[i], .error = "gone"};
    }
    health_check(&cluster.health, nodes, MANY, 0, NOW_MS);
    assert_int_equal(cluster.health.line_count, HEALTH_LINES_MAX);
    assert_int_equal(cluster.health.problems, MANY + 1); /* The missing leader is one more. */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(all_is_well),
        TEST_WITH_FIXTURE(a_node_is_named_by_its_host),
        TEST_WITH_FIXTURE(without_a_leader_the_slow_disk_is_named),
        TEST_WITH_FIXTURE(a_dead_node_is_a_problem),
        TEST_WITH_FIXTURE(a_damaged_log_is_a_problem),
        TEST_WITH_FIXTURE(a_member_is_failing_only_if_it_does_not_recover_by_itself),
        TEST_WITH_FIXTURE(a_disk_that_damaged_records_is_a_warning),
        TEST_WITH_FIXTURE(the_endpoint_of_a_removed_node_is_only_a_warning),
        TEST_WITH_FIXTURE(an_endpoint_that_is_no_members_is_named),
        TEST_WITH_FIXTURE(a_missing_leader_is_a_problem),
        TEST_WITH_FIXTURE(a_node_without_the_leader_of_the_others_is_named),
        TEST_WITH_FIXTURE(a_leader_that_lacks_committed_entries_is_critical),
        TEST_WITH_FIXTURE(two_clusters_after_a_recovery_are_critical),
        TEST_WITH_FIXTURE(old_nodes_alone_say_that_there_are_two_clusters),
        TEST_WITH_FIXTURE(a_refusal_is_reported_once),
        TEST_WITH_FIXTURE(an_unreachable_node_is_a_problem),
        TEST_WITH_FIXTURE(digests_are_compared_at_a_common_index),
        TEST_WITH_FIXTURE(a_node_that_is_behind_is_a_problem),
        TEST_WITH_FIXTURE(a_full_disk_is_a_problem),
        TEST_WITH_FIXTURE(a_leader_without_a_majority_that_records_is_critical),
        TEST_WITH_FIXTURE(an_uncertain_node_says_whom_it_waits_for),
        TEST_WITH_FIXTURE(a_majority_that_lost_data_does_not_heal),
        TEST_WITH_FIXTURE(an_uncertain_node_waits_in_vain_for_one_that_lost_data),
        TEST_WITH_FIXTURE(a_slow_disk_is_only_a_warning),
        TEST_WITH_FIXTURE(an_old_backup_is_a_problem),
        TEST_WITH_FIXTURE(a_backup_that_fails_is_a_warning_at_once),
        TEST_WITH_FIXTURE(a_node_that_alone_saves_unencrypted_is_named),
        TEST_WITH_FIXTURE(all_nodes_must_refuse_the_same_callers),
        TEST_WITH_FIXTURE(a_certificate_that_expires_within_30_days_is_a_problem),
        TEST_WITH_FIXTURE(an_expired_certificate_of_a_silent_node_is_critical),
        TEST_WITH_FIXTURE(a_disk_that_is_nearly_full_is_a_problem),
        TEST_WITH_FIXTURE(the_clocks_of_the_cluster_may_differ_from_this_machine_by_a_minute),
        TEST_WITH_FIXTURE(a_clock_that_is_off_is_named_by_the_leader_alone),
        TEST_WITH_FIXTURE(a_clock_that_agrees_with_this_machine_is_not_blamed),
        TEST_WITH_FIXTURE(without_a_majority_of_clocks_the_last_agreement_is_named),
        TEST_WITH_FIXTURE(if_the_clocks_never_agreed_all_of_them_are_named),
        TEST_WITH_FIXTURE(an_entry_of_the_future_is_reported_once_with_both_cures),
        TEST_WITH_FIXTURE(more_problems_than_lines_are_counted),
    };
    return cmocka_run_group_tests_name("rpc/cluster/health/health", tests, NULL, NULL);
}
