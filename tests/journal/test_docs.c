/* What the documents say is what the code does: every rule and every event has its row. Run from
 * the project's root, as make does. */
#include "base/grpc_code.h"
#include "journal/rules/verdict.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

enum { FILE_MAX = 64 << 10, ROW_MAX = 128, KINDS_FROM = 100 };

static char text[FILE_MAX];

static void read_document(const char *path)
{
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    size_t size = fread(text, 1, sizeof text - 1, file);
    text[size] = '\0';
    fclose(file);
    assert_true(size < sizeof text - 1);
}

static void assert_row(uint32_t number, const char *name)
{
    char row[ROW_MAX];
    (void)snprintf(row, sizeof row, "\n| %u | %s |", (unsigned)number, name);
    if (strstr(text, row) == NULL) {
        fail_msg("no row for %u %s", (unsigned)number, name);
    }
}

static const struct {
    uint32_t number;
    const char *name;
    enum grpc_code code;
} rules[] = {
#define RULE(name, grpc, english, russian) {RULE_##name, #name, grpc},
#include "journal/rules/refusals.def"
#undef RULE
};
/* The first row is RULE_UNSPECIFIED, which refuses nothing. */
enum { RULES_FROM = 1, RULES = sizeof rules / sizeof *rules };

static void every_rule_is_listed_with_its_status(void **state)
{
    (void)state;
    read_document("docs/api/rules.md");
    for (size_t i = RULES_FROM; i < RULES; i++) {
        char cells[ROW_MAX / 2];
        (void)snprintf(
            cells, sizeof cells, "%s | %s", rules[i].name, grpc_code_name((int)rules[i].code));
        assert_row(rules[i].number, cells);
    }
}

static void every_status_of_a_rule_is_explained(void **state)
{
    (void)state;
    read_document("docs/api/README.md");
    for (size_t i = RULES_FROM; i < RULES; i++) {
        char cell[ROW_MAX];
        int code = (int)rules[i].code;
        (void)snprintf(cell, sizeof cell, "\n| %s (%d) |", grpc_code_name(code), code);
        if (strstr(text, cell) == NULL) {
            fail_msg("the table of statuses lacks %s", grpc_code_name(code));
        }
    }
}

/* school_registered → SchoolRegistered: the message's own name. */
static void every_event_is_listed(void **state)
{
    (void)state;
    read_document("docs/api/events.md");
    const ProtobufCMessageDescriptor *event = &zhurnal__v1__event__descriptor;
    for (unsigned i = 0; i < event->n_fields; i++) {
        if (event->fields[i].id > KINDS_FROM) {
            const ProtobufCMessageDescriptor *kind = event->fields[i].descriptor;
            assert_row(event->fields[i].id, kind->short_name);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_rule_is_listed_with_its_status),
        cmocka_unit_test(every_status_of_a_rule_is_explained),
        cmocka_unit_test(every_event_is_listed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
