/* setup and member add say for what they wait. */
#include "cli/setup/member/member_follow.h"
#include "tests/lib/test.h"

#include <string.h>

enum { OLD = 0xa3, NEW = 0xa4 };

static void assert_waits(const struct member_following *following,
    const Zhurnal__V1__MemberStatus *member, const char *words)
{
    member_explain_wait(following, member);
    assert_non_null(strstr(say_last(), words));
}

static void each_step_of_a_replacement_has_its_sentence(void **state)
{
    struct leader_search cluster = {0};
    Zhurnal__V1__MemberStatus old = ZHURNAL__V1__MEMBER_STATUS__INIT, heir = old;
    Zhurnal__V1__MemberStatus *members[] = {&heir, &old};
    Zhurnal__V1__GroupStatus group = {.members = members, .n_members = 2}, *groups = &group;
    const Zhurnal__V1__StatusResponse status = {.groups = &groups, .n_groups = 1};
    struct member_following f = {
        .cluster = &cluster, .node = NEW, .replaced = OLD, .name = "d", .copied = 7, .total = 9};
    char **const obstacles[] = {&heir.unreachable, &heir.refused_by_member, &heir.refused_by_node};
    (void)state;
    cluster.status = &status;
    old.node = OLD;
    heir.node = NEW;
    heir.address = (char *)"d:7400";

    assert_waits(&f, NULL, "for a leader");
    for (size_t i = 0; i < sizeof obstacles / sizeof *obstacles; i++) {
        *obstacles[i] = (char *)"the cause";
        assert_waits(&f, &heir, "for the leader to reach d: the cause");
        *obstacles[i] = (char *)"";
    }
    assert_waits(&f, &heir, "for d to answer this computer at d:7400");
    f.seen = true;
    assert_waits(&f, &heir, "for d to copy the log: 7 of 9");
    f.copied = f.total;
    assert_waits(&f, &heir, "for d to become a voter: it has the log, and has confirmed 0 of 9");
    heir.voter = true;
    assert_waits(&f, &heir, "for the leader to remove a3");
    group.n_members = 1;
    assert_waits(&f, &heir, "for d to answer this computer");
    f.fetches = true;
    f.files_left = 2;
    assert_waits(&f, &heir, "for d to fetch the homework files: 2 left");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_step_of_a_replacement_has_its_sentence),
    };
    return cmocka_run_group_tests_name("cli/member_follow", tests, NULL, NULL);
}
