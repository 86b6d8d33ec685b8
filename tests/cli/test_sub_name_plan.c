/* Which machine gets which sub-name, and which records of DNS are printed for it. */
#include "cli/setup/dns/shared_name.h"
#include "tests/lib/certificates.h"
#include "tests/lib/test.h"

#include <stdio.h>

enum { MACHINES = 3, CLUSTER = 7 };

static void expect_letters(const char *const addresses[MACHINES], const char *letters)
{
    static struct district_directory district;
    static struct newcomer machines[MACHINES];
    for (size_t i = 0; i < MACHINES; i++) {
        (void)snprintf(machines[i].address, sizeof machines[i].address, "%s", addresses[i]);
    }
    for (size_t i = 0; i < MACHINES; i++) {
        struct newcomer_plan plan = {
            .site = "journal.example", .fellows = machines, .fellow_count = MACHINES};
        assert_int_equal(shared_name_plan(&district, &machines[i], &plan), EXIT_OK);
        assert_int_equal(plan.letter, letters[i]);
    }
}

static void other_hosts_get_the_letters_in_their_order(void **state)
{
    (void)state;
    expect_letters((const char *[]){"c.example:7400", "b.example:7400", "[::1]:7400"}, "abc");
}

static void a_host_that_is_a_sub_name_keeps_it(void **state)
{
    (void)state;
    expect_letters(
        (const char *[]){"b.journal.example:7400", "A.journal.example:7400", "e.journal.example:1"},
        "bae");
    expect_letters(
        (const char *[]){"x.example:7400", "a.journal.example.org:7400", "a.journal.example:7400"},
        "bca");
}

/* The machine that serves a.journal.example has an IP address, so the test looks up no name. */
static void expect_records(const char *other_member, const char *first, const char *second)
{
    static struct district_directory district;
    Zhurnal__V1__MemberStatus member = ZHURNAL__V1__MEMBER_STATUS__INIT, *members = &member;
    Zhurnal__V1__GroupStatus group = ZHURNAL__V1__GROUP_STATUS__INIT, *groups = &group;
    Zhurnal__V1__StatusResponse status = ZHURNAL__V1__STATUS_RESPONSE__INIT;
    struct authority *authority = certificates_authority(CLUSTER);
    member.node = 1;
    member.address = (char *)other_member;
    group.members = &members;
    status.groups = &groups;
    group.n_members = status.n_groups = district.inventory.machine_count = 1;
    district.cluster.status = &status;
    district.context.json = true;
    district.inventory.machines[0] = (struct paired_machine){
        .address = "127.0.0.2:7400", .portal = "portal", .site = "journal.example", .letter = 'a'};
    assert_int_equal(
        signed_settings_create(&district.settings.settings, authority_certificate(authority), NULL),
        STATUS_OK);
    json_t *records = shared_name_records(&district, NULL);
    assert_int_equal(json_array_size(records), second != NULL ? 2 : 1);
    for (size_t i = 0; i < json_array_size(records); i++) {
        assert_string_equal(json_string_value(json_object_get(json_array_get(records, i), "name")),
            i == 0 ? first : second);
    }
    json_decref(records);
    signed_settings_destroy(district.settings.settings);
    authority_destroy(authority);
}

static void no_record_moves_the_host_of_another_member(void **state)
{
    (void)state;
    expect_records("b.example:7400", "journal.example", "a.journal.example");
    expect_records("A.journal.example:7400", "journal.example", NULL);
    expect_records("journal.example:7400", "a.journal.example", NULL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(other_hosts_get_the_letters_in_their_order),
        cmocka_unit_test(a_host_that_is_a_sub_name_keeps_it),
        cmocka_unit_test(no_record_moves_the_host_of_another_member),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
