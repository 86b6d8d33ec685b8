/* Which settings the round trips between the members call for. */
#include "rpc/cluster/health/health.h"
#include "tests/lib/test.h"

#include <string.h>

enum { NODES = 5, FIRST = 0xa1 };

static struct {
    Zhurnal__V1__StatusResponse status[NODES];
    Zhurnal__V1__GroupStatus group[NODES], *groups[NODES];
    Zhurnal__V1__MemberStatus member[NODES][NODES], *members[NODES][NODES];
    struct health_node nodes[NODES];
    struct health health;
    unsigned count;
} c;

/* Each site has a line to the district's network. A round trip takes the times of both lines. */
static void build(unsigned count, const unsigned *line_ms)
{
    c.count = count;
    for (unsigned i = 0; i < count; i++) {
        zhurnal__v1__status_response__init(&c.status[i]);
        zhurnal__v1__group_status__init(c.groups[i] = &c.group[i]);
        for (unsigned m = 0; m < count; m++) {
            zhurnal__v1__member_status__init(c.members[i][m] = &c.member[i][m]);
            c.member[i][m].node = FIRST + m;
            c.member[i][m].voter = true;
            c.member[i][m].round_trip_us = i == m ? 0 : UINT64_C(1000) * (line_ms[i] + line_ms[m]);
        }
        c.status[i].node = FIRST + i;
        c.status[i].n_groups = 1;
        c.status[i].groups = &c.groups[i];
        c.group[i].n_members = count;
        c.group[i].members = c.members[i];
        c.nodes[i] = (struct health_node){.endpoint = "localhost:7400", .status = &c.status[i]};
    }
}

/* Empty: there is no notice of this kind. */
static const char *hint(const char *kind)
{
    health_hint(&c.health, c.nodes, c.count);
    for (unsigned i = 0; i < c.health.hint_count; i++) {
        if (strcmp(c.health.hints[i].kind, kind) == 0) {
            assert_true(c.health.hints[i].is_of_links);
            return c.health.hints[i].text;
        }
    }
    return "";
}

static void the_links_of_a_town_need_no_setting(void **state)
{
    (void)state;
    build(3, (unsigned[]){1, 14, 15});
    assert_string_equal(hint("slow-links"), "");
    assert_int_equal(c.health.hint_count, 0);
}

static void a_long_round_trip_calls_for_slow_links_on_all_nodes(void **state)
{
    (void)state;
    build(3, (unsigned[]){30, 40, 45});
    assert_non_null(strstr(hint("slow-links"), "from a2 to a3 takes 85 ms"));
    assert_int_equal(c.health.hint_count, 1);
    c.status[1].slow_links = true;
    assert_non_null(strstr(hint("mixed-links"), "missing on a1, a3"));
    assert_int_equal(c.health.hint_count, 1);
    c.status[0].slow_links = true;
    c.nodes[2].status = NULL;
    assert_string_equal(hint("mixed-links"), "");
    assert_int_equal(c.health.hint_count, 0);
}

static void a_far_voter_calls_for_a_preferred_leader(void **state)
{
    (void)state;
    build(5, (unsigned[]){20, 250, 5, 10, 60});
    assert_non_null(strstr(hint("far-voter"),
        "waits 260 ms for a majority while a2 leads, but 25 ms while a3 leads. Run zhurnalctl set "
        "prefer a3"));
    c.status[4].prefer = FIRST;
    assert_string_equal(hint("far-voter"), "");
}

static void a_member_that_cannot_lead_or_has_not_measured_calls_for_nothing(void **state)
{
    (void)state;
    build(4, (unsigned[]){5, 5, 5, 250});
    c.member[3][0].round_trip_us = 0;
    assert_string_equal(hint("far-voter"), "");
    build(4, (unsigned[]){5, 5, 5, 250});
    assert_string_not_equal(hint("far-voter"), "");
    for (unsigned i = 0; i < c.count; i++) {
        c.member[i][3].voter = false;
    }
    assert_string_equal(hint("far-voter"), "");
    build(1, (unsigned[]){250});
    assert_string_equal(hint("far-voter"), "");
}

static void a_preferred_node_must_be_a_member_and_the_same_for_all(void **state)
{
    (void)state;
    build(3, (unsigned[]){1, 1, 1});
    c.status[0].prefer = c.status[1].prefer = FIRST + 2;
    assert_non_null(strstr(hint("mixed-prefer"), "a1 has a3, a2 has a3, a3 has none"));
    c.status[2].prefer = FIRST + 2;
    c.group[0].n_members = 2; /* This node is behind. */
    assert_string_equal(hint("mixed-prefer"), "");
    assert_int_equal(c.health.hint_count, 0);
    c.status[0].prefer = c.status[1].prefer = c.status[2].prefer = 0xb7;
    c.nodes[0].status = NULL;
    assert_non_null(strstr(hint("unknown-prefer"), "a2 prefers b7, which is not a member"));
    assert_int_equal(c.health.hint_count, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_links_of_a_town_need_no_setting),
        cmocka_unit_test(a_long_round_trip_calls_for_slow_links_on_all_nodes),
        cmocka_unit_test(a_far_voter_calls_for_a_preferred_leader),
        cmocka_unit_test(a_member_that_cannot_lead_or_has_not_measured_calls_for_nothing),
        cmocka_unit_test(a_preferred_node_must_be_a_member_and_the_same_for_all),
    };
    return cmocka_run_group_tests_name("rpc/cluster/health/links", tests, NULL, NULL);
}
