/* When `zhurnalctl scrub` may restart its node. */
#include "cli/repair/scrub_turn.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <string.h>

enum { NODES = 5, TURN_MS = 60000, ACT = 50, POLL_MS = 300 };

static const int64_t NOW_MS = 1790000000000;

struct cluster {
    unsigned count;
    Zhurnal__V1__MemberStatus members[NODES], *member_list[NODES];
    Zhurnal__V1__GroupStatus groups[NODES], *group_list[NODES];
    Zhurnal__V1__ErasureStatus erasures[NODES];
    Zhurnal__V1__StatusResponse answers[NODES];
    struct health_node nodes[NODES];
    struct health health;
};

/* The ids do not stand in their order. */
static struct cluster *well_cluster(unsigned count)
{
    static const uint64_t ids[NODES] = {0xa3, 0xa1, 0xff, 0xa2, 0x07};
    static struct cluster c;
    c = (struct cluster){.count = count, .health.leader = ids[0]};
    for (unsigned i = 0; i < count; i++) {
        zhurnal__v1__member_status__init(&c.members[i]);
        zhurnal__v1__group_status__init(&c.groups[i]);
        zhurnal__v1__erasure_status__init(&c.erasures[i]);
        zhurnal__v1__status_response__init(&c.answers[i]);
        c.members[i].node = c.answers[i].node = ids[i];
        c.member_list[i] = &c.members[i];
        c.group_list[i] = &c.groups[i];
        c.groups[i].members = c.member_list;
        c.groups[i].n_members = count;
        c.groups[i].applied_index = c.erasures[i].act_index = ACT;
        c.answers[i].groups = &c.group_list[i];
        c.answers[i].n_groups = 1;
        c.answers[i].erasure = &c.erasures[i];
    }
    return &c;
}

/* What the machine of this node sees at the true time now_ms. Each clock is so much ahead. */
static struct scrub_view look_of(
    struct cluster *c, unsigned own, int64_t now_ms, const int64_t ahead_ms[NODES])
{
    for (unsigned i = 0; i < c->count; i++) {
        c->answers[i].machine_clock_ms = now_ms + ahead_ms[i];
        c->nodes[i] = (struct health_node){.status = &c->answers[(own + i) % c->count]};
    }
    return (struct scrub_view){.nodes = c->nodes,
        .count = c->count,
        .health = &c->health,
        .began_ms = now_ms + ahead_ms[own] - POLL_MS,
        .ended_ms = now_ms + ahead_ms[own]};
}

static const int64_t exact[NODES];

static struct scrub_view look_in_turn(struct cluster *c)
{
    const struct scrub_view early = look_of(c, 0, NOW_MS, exact);
    return look_of(c, 0, scrub_turn_next(&early, TURN_MS, NOW_MS) + POLL_MS, exact);
}

/* All machines look about once a second, for two rounds. */
static unsigned count_restarts(struct cluster *c, const int64_t ahead_ms[NODES])
{
    unsigned restarts = 0;
    unsigned last = NODES;
    int64_t last_ms = 0;
    for (int64_t now_ms = NOW_MS; now_ms < NOW_MS + INT64_C(2) * NODES * TURN_MS; now_ms += 997) {
        for (unsigned own = 0; own < c->count; own++) {
            const struct scrub_view view = look_of(c, own, now_ms, ahead_ms);
            if (scrub_turn_check(&view, TURN_MS, NULL) == STATUS_OK) {
                assert_true(own == last || now_ms - last_ms >= TURN_MS / 2 - POLL_MS);
                restarts += own != last;
                last = own;
                last_ms = now_ms;
            }
        }
    }
    return restarts;
}

static void two_restarts_are_nearly_half_a_turn_apart_whatever_the_clocks_show(void **state)
{
    (void)state;
    struct random_stream random = {.state = 1};
    unsigned restarts = 0;
    for (unsigned round = 0; round < 200; round++) {
        struct cluster *c = well_cluster(2 + random_below(&random, NODES - 1));
        int64_t ahead_ms[NODES] = {0};
        for (unsigned i = 0; i < c->count; i++) {
            ahead_ms[i] = random_below(&random, round % 2 == 0 ? TURN_MS / 6 : TURN_MS);
        }
        restarts += count_restarts(c, ahead_ms);
    }
    assert_true(restarts > 900);
}

static void each_member_gets_its_turn_within_one_round(void **state)
{
    (void)state;
    struct cluster *c = well_cluster(NODES);
    for (unsigned own = 0; own < NODES; own++) {
        struct scrub_view view = look_of(c, own, NOW_MS, exact);
        const int64_t next_ms = scrub_turn_next(&view, TURN_MS, NOW_MS);
        assert_in_range(next_ms - NOW_MS, 1, NODES * TURN_MS);
        view = look_of(c, own, next_ms + POLL_MS, exact);
        assert_int_equal(scrub_turn_check(&view, TURN_MS, NULL), STATUS_OK);
        view.ended_ms += TURN_MS / 3; /* The answers were slow. */
        assert_int_equal(scrub_turn_check(&view, TURN_MS, NULL), STATUS_BUSY);
    }
}

static void a_single_node_needs_no_turn(void **state)
{
    (void)state;
    const struct scrub_view view = look_of(well_cluster(1), 0, NOW_MS + TURN_MS / 2, exact);
    assert_int_equal(scrub_turn_check(&view, TURN_MS, NULL), STATUS_OK);
}

/* Returns the words for the trouble, or NULL if there is none with this number. */
static const char *make_trouble(struct cluster *c, unsigned number)
{
    static char why[] = "some reason";
    Zhurnal__V1__GroupStatus *group = &c->groups[1];
    switch (number) {
    case 0:
        return c->nodes[1].status = NULL, "a1 does not answer";
    case 1:
        return c->nodes[1].is_old = true, "a1 does not answer";
    case 2:
        return group->role = ZHURNAL__V1__NODE_ROLE__NODE_ROLE_UNAVAILABLE, "a1 is stopping";
    case 3:
        return c->answers[1].disk_full = true, "a1 accepts no writes";
    case 4:
        return group->parked = why, "a1 accepts no writes";
    case 5:
        return group->refill = why, "a1 lacks a part";
    case 6:
        return group->doubt = why, "a1 lacks a part";
    case 7:
        return group->damaged_index = 3, "a1 lacks a part";
    case 8:
        return group->rebuilding = true, "a1 is catching up";
    case 9:
        return group->pulling_to_index = ACT, "a1 is catching up";
    case 10:
        return c->groups[0].applied_index = c->erasures[0].act_index = 1, "a3 is catching up";
    case 11:
        return group->membership_index = 9, "a1 has a different list of members";
    case 12:
        return c->answers[1].machine_clock_ms += TURN_MS / 5, "a1 has a clock that differs";
    case 13:
        return c->health.leader = 0, "do not agree on a leader";
    case 14:
        return c->health.behind = 1, "lacks the newest entries";
    default:
        return NULL;
    }
}

static void no_node_is_restarted_while_a_member_is_not_well(void **state)
{
    (void)state;
    const char *words = "";
    for (unsigned number = 0; words != NULL; number++) {
        struct error err = {0};
        struct cluster *c = well_cluster(3);
        const struct scrub_view view = look_in_turn(c);
        words = make_trouble(c, number);
        assert_int_equal(scrub_turn_erasure_record(&view), ACT);
        assert_int_equal(
            scrub_turn_check(&view, TURN_MS, &err), words != NULL ? STATUS_UNAVAILABLE : STATUS_OK);
        assert_true(words == NULL || strstr(err.text, words) != NULL);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(two_restarts_are_nearly_half_a_turn_apart_whatever_the_clocks_show),
        cmocka_unit_test(each_member_gets_its_turn_within_one_round),
        cmocka_unit_test(a_single_node_needs_no_turn),
        cmocka_unit_test(no_node_is_restarted_while_a_member_is_not_well),
    };
    return cmocka_run_group_tests_name("cli/scrub_turn", tests, NULL, NULL);
}
