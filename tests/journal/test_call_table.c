/* Each method of the contract has a complete row in journal/reads/calls.def. */
#include "tests/lib/contract.h"
#include "tests/lib/test.h"

#include <string.h>

static const struct {
    const char *service, *method, *english, *russian;
} rows[] = {
#define CALL(service, Method, method, unnamed, whose, english, russian) \
    {#service "Service", #Method, english, russian},
#define UNRECORDED(service, Method) {#service "Service", #Method, "-", "-"},
#include "journal/reads/calls.def"
};
enum { ROWS = sizeof rows / sizeof *rows };

static void every_method_has_one_row(void **state)
{
    const ProtobufCServiceDescriptor *service;
    const ProtobufCMethodDescriptor *method;
    unsigned methods = 0;
    (void)state;
    for (unsigned n = 0; (method = contract_method(n, &service)) != NULL; n++) {
        if (strcmp(service->package, "zhurnal.v1") != 0) {
            continue;
        }
        unsigned found = 0;
        for (size_t i = 0; i < ROWS; i++) {
            found += strcmp(rows[i].service, service->short_name) == 0 &&
                strcmp(rows[i].method, method->name) == 0;
        }
        if (found != 1) {
            fail_msg("journal/reads/calls.def needs one row for %s/%s, and has %u",
                service->short_name, method->name, found);
        }
        methods++;
    }
    assert_int_equal(methods, ROWS);
}

static void every_row_has_both_labels(void **state)
{
    (void)state;
    for (size_t i = 0; i < ROWS; i++) {
        if (rows[i].english[0] == '\0' || rows[i].russian[0] == '\0') {
            fail_msg("journal/reads/calls.def: give %s its English and its Russian label",
                rows[i].method);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_method_has_one_row),
        cmocka_unit_test(every_row_has_both_labels),
    };
    return cmocka_run_group_tests_name("journal/call_table", tests, NULL, NULL);
}
