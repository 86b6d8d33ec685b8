/* Each method of the contract has a complete row in journal/reads/calls.def, and no call gives a
 * private text to those who may only read the roster. */
#include "proto/codec/encode.h"
#include "tests/lib/contract.h"
#include "tests/lib/planted.h"
#include "tests/lib/test.h"

#include <stdbool.h>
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

/* ---- the pupil's own teacher ---- */

static unsigned private_texts;

static bool is_private(const struct event_row *row)
{
    struct fact fact;
    fact_clear(&fact);
    fact.kind = row->kind;
    return row->scope != NULL && row->scope(&fact).is_private;
}

static bool is_for_persons(const struct read_call *call)
{
    return strcmp(call->callers, "front_ends") != 0;
}

static void check_answer(void *p, const struct answered *answered)
{
    struct bytes bytes;
    assert_true(encode_message(answered->reply, answered->arena, &bytes));
    if (bytes.size > 0 &&
        memmem(bytes.data, bytes.size, PLANTED_PERSONAL, strlen(PLANTED_PERSONAL)) != NULL) {
        planted_fault(p, "%s shows her private text to her teacher: ask read_rights_to_private()",
            answered->call->name);
    }
}

static void ask_as_teacher(struct planted *p)
{
    if (!is_private(p->row)) {
        return;
    }
    for (unsigned step = 0; step < PLANTED_STEPS; step++) {
        if (planted_take_step(p, step)) {
            struct every_request every = planted_requests(p, TEACHER);
            every.is_asked = is_for_persons;
            every.check = check_answer;
            every_request_ask(&every);
            private_texts += p->personal_texts;
        }
    }
}

/* A teacher reads the roster of his pupils. So a call that asks only for that right refuses all
 * strangers of test_every_event.c, and still tells too much. */
static void no_call_shows_a_private_text_to_a_subject_teacher(void **state)
{
    (void)state;
    (void)planted_each(ask_as_teacher);
    assert_int_equal(planted_faults, 0);
    assert_true(private_texts > 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_method_has_one_row),
        cmocka_unit_test(every_row_has_both_labels),
        cmocka_unit_test(no_call_shows_a_private_text_to_a_subject_teacher),
    };
    return cmocka_run_group_tests_name("journal/call_table", tests, examples_read, examples_forget);
}
