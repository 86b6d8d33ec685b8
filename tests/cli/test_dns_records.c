/* What setup says of the records of a shared name, and which names can be shared. */
#include "base/status.h"
#include "cli/setup/dns/dns_records.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <stdio.h>

#define ALL_WRONG \
    "no sub-name of j resolves to its machine: set all records, and remove the old ones\n"

static struct dns_addresses addresses_of(const char *words)
{
    struct dns_addresses addresses = {0};
    char word[INET6_ADDRSTRLEN];
    for (int used = 0; sscanf(words, "%45s%n", word, &used) == 1; words += used) {
        dns_addresses_add(&addresses, word);
    }
    return addresses;
}

static void each_wrong_record_is_named(void **state)
{
    static const struct {
        const char *own[2], *found[2], *of_name, *faults;
    } cases[] = {
        {{"192.0.2.1", "192.0.2.2"}, {"192.0.2.1", "192.0.2.2"}, "192.0.2.2 192.0.2.1", ""},
        {{"192.0.2.1", "192.0.2.2"}, {"", ""}, "", ALL_WRONG},
        {{"192.0.2.3", "192.0.2.4"}, {"192.0.2.1", "192.0.2.2"}, "192.0.2.1 192.0.2.2", ALL_WRONG},
        {{"192.0.2.1", "192.0.2.2"}, {"192.0.2.1", ""}, "",
            "j has no address\nb.j has no address\n"},
        {{"192.0.2.1", "192.0.2.2"}, {"192.0.2.1", "192.0.2.2"}, "192.0.2.1",
            "j does not resolve to 192.0.2.2, the address of b.j\n"},
        /* A machine was replaced. */
        {{"192.0.2.1", "192.0.2.4"}, {"192.0.2.1", "192.0.2.2"}, "192.0.2.1 192.0.2.2",
            "b.j resolves to 192.0.2.2, but its machine is at 192.0.2.4\n"
            "j does not resolve to 192.0.2.4, the address of b.j\n"
            "j also resolves to 192.0.2.2, which is none of the machines: remove it\n"},
        /* The nodes call each other inside a VPN. */
        {{"10.0.0.1", "172.31.0.2"}, {"192.0.2.1", "192.0.2.2"}, "192.0.2.1 192.0.2.2", ""},
        {{"10.0.0.1", "10.0.0.2"}, {"192.0.2.1", ""}, "192.0.2.1 192.0.2.2",
            "b.j has no address\n"},
        {{"10.0.0.1", "10.0.0.2"}, {"192.0.2.1", "192.0.2.1"}, "192.0.2.1",
            "a.j and b.j both resolve to 192.0.2.1, but each machine needs its own\n"},
        {{"192.0.2.1", ""}, {"192.0.2.1 2001:db8::1", "192.0.2.2"}, "192.0.2.1 192.0.2.2",
            "j does not resolve to 2001:db8::1, the address of a.j\n"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct dns_machine machines[2] = {{.sub_name = "a.j"}, {.sub_name = "b.j"}};
        const struct dns_addresses found = addresses_of(cases[i].of_name);
        struct buffer faults = {0};
        for (size_t k = 0; k < 2; k++) {
            machines[k].own = addresses_of(cases[i].own[k]);
            machines[k].found = addresses_of(cases[i].found[k]);
        }
        dns_records_check(&faults, "j", &found, machines, 2);
        assert_int_equal(buffer_append(&faults, "", 1), STATUS_OK);
        assert_string_equal((const char *)faults.bytes, cases[i].faults);
        buffer_deinit(&faults);
    }
}

static void networks_end_where_they_do(void **state)
{
    (void)state;
    assert_true(dns_is_private("172.16.0.0") && dns_is_private("fd00::1") && dns_is_private("::1"));
    assert_false(
        dns_is_private("172.32.0.0") || dns_is_private("2001:db8::1") || dns_is_private(""));
    assert_true(dns_is_loopback("127.3.0.1"));
    assert_false(dns_is_loopback("10.0.0.1"));
    assert_true(sub_name_is_local("localhost:8443") && sub_name_is_local("j.localhost"));
    assert_false(sub_name_is_local("mylocalhost") || sub_name_is_local("localhost.example"));
}

static void each_name_that_fits_has_sub_names_below_it(void **state)
{
    static const char signs[] = "ab1.-.:A_ {";
    struct random_stream seed = {1};
    unsigned fitting = 0;
    (void)state;
    for (unsigned round = 0; round < 100000; round++) {
        char name[8] = "";
        char sub_name[SITE_NAME_SIZE];
        for (size_t i = random_next(&seed) % sizeof name; i-- > 0;) {
            name[i] = signs[random_next(&seed) % strlen(signs)];
        }
        if (sub_name_fits_below(name)) {
            fitting++;
            assert_null(strpbrk(name, "A_ {"));
            assert_null(strstr(name, ".."));
            assert_int_equal(sub_name_letter(sub_name_of('c', name, sub_name), name), 'c');
            assert_true(sub_name_fits_below(sub_name) && sub_name_is_below(sub_name, name));
            assert_false(sub_name_is_below(name, name));
        }
    }
    assert_true(fitting > 100);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_wrong_record_is_named),
        cmocka_unit_test(networks_end_where_they_do),
        cmocka_unit_test(each_name_that_fits_has_sub_names_below_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
