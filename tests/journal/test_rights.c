/* The matrix of roles and events, whole: each event is really recorded in each role, and the answer
 * compared with rights.txt, which was written by hand. rights_events.json has one valid event of
 * each kind. Run from the project's root, as make does. */
#include "base/grpc_code.h"
#include "journal/verdicts.h"
#include "proto/short_names.h"
#include "tests/lib/event_examples.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LINE_SIZE = 256 };

/* ---- the table ---- */

struct line {
    char event[LINE_SIZE];
    bool may[EXAMPLE_AUTHORS];
};

static struct line lines[EXAMPLES_MAX];
static size_t line_count;

static void read_cells(char *at, struct line *line)
{
    static const char space[] = " \n";
    char *rest;
    for (size_t c = 0; c < EXAMPLE_AUTHORS; c++) {
        const char *cell = strtok_r(c == 0 ? at : NULL, space, &rest);
        assert_non_null(cell);
        if (line == NULL) {
            assert_string_equal(cell, example_authors[c].name);
        } else {
            assert_true(strcmp(cell, "x") == 0 || strcmp(cell, ".") == 0);
            line->may[c] = cell[0] == 'x';
        }
    }
    assert_null(strtok_r(NULL, space, &rest));
}

static int read_table(void **state)
{
    char text[LINE_SIZE];
    FILE *file = fopen("tests/journal/rights.txt", "r");
    assert_non_null(file);
    while (fgets(text, sizeof text, file) != NULL) {
        size_t size = strcspn(text, " \n");
        if (text[0] == '#' || text[0] == '\n') {
            continue;
        }
        if (size == 0) {
            read_cells(text, NULL);
            continue;
        }
        struct line *line = &lines[line_count++];
        assert_true(line_count < EXAMPLES_MAX);
        memcpy(line->event, text, size);
        read_cells(text + size, line);
    }
    (void)fclose(file);
    return examples_read(state);
}

static const struct line *find_line(uint32_t kind)
{
    for (size_t i = 0; i < line_count; i++) {
        if (strcmp(lines[i].event, event_table_name(kind)) == 0) {
            return &lines[i];
        }
    }
    fail_msg("add a line to tests/journal/rights.txt that says who may record %s",
        event_table_name(kind));
    return NULL;
}

/* ---- recording ---- */

static enum rule record_as(
    struct example_school *s, Zhurnal__V1__Event *event, size_t column, uint64_t person)
{
    (void)examples_draft(s, event, column, person);
    return rules_end_as(s->f, example_authors[column].certificate);
}

static void assert_denied(struct example_school *s, const Zhurnal__V1__Event *event, size_t column)
{
    if (verdict_grpc_code(&s->f->verdict) != GRPC_PERMISSION_DENIED) {
        fail_msg("%s by %s is not denied, but: %s", event_table_name((uint32_t)event->kind_case),
            example_authors[column].name, s->f->sentence);
    }
}

/* Refused entries change nothing, so one school does for all of them. */
static void refuse_others(Zhurnal__V1__Event *event, const struct line *line)
{
    struct example_school s;
    examples_open_school(&s, (int)event->kind_case);
    for (size_t c = 0; c < EXAMPLE_AUTHORS; c++) {
        if (!line->may[c]) {
            (void)record_as(&s, event, c, example_authors[c].person);
            assert_denied(&s, event, c);
        } else if (c < EXAMPLE_ROLES) {
            assert_int_equal(record_as(&s, event, c, STRANGER), RULE_ROLE_NOT_HELD);
        }
    }
    examples_close_school(&s);
}

/* A fact whose `derive` forgets the id or derive_add() is stored nowhere. A printout leaves a fact
 * only if somebody asked for it. */
static void assert_stored(struct rules_fixture *f, uint32_t kind)
{
    bool is_expected = (event_table_find(kind)->flags & EVENT_LEAVES_NO_FACT) == 0 &&
        kind != KIND(PRINTOUT_ISSUED);
    struct txn txn;
    struct verdicts_draft draft;
    txn_begin_read(&txn, &f->journal.views.env);
    bool is_stored = verdicts_get_draft(&txn, f->journal.verdicts, f->ledger.last, &draft) &&
        draft.places.size > 0;
    txn_abort(&txn);
    if (is_expected && !is_stored) {
        fail_msg("%s was accepted and left no fact: its .derive must fill the ids that its "
                 ".stored_in reads, and call derive_add()",
            event_table_name(kind));
    }
}

static void accept_from(Zhurnal__V1__Event *event, size_t column)
{
    struct example_school s;
    examples_open_school(&s, (int)event->kind_case);
    if (record_as(&s, event, column, example_authors[column].person) != 0) {
        fail_msg("%s is refused: %s", example_authors[column].name, s.f->sentence);
    }
    assert_stored(s.f, (uint32_t)event->kind_case);
    examples_close_school(&s);
}

/* R29, R31, R42 */
static void every_role_records_what_it_may_and_nothing_else(void **state)
{
    const struct event_row *row = *(const struct event_row *const *)*state;
    const struct line *line = find_line(row->kind);
    size_t i = 0;
    while (i < example_count && examples[i]->kind_case != row->kind) {
        i++;
    }
    assert_true(i < example_count);
    refuse_others(examples[i], line);
    for (size_t c = 0; c < EXAMPLE_AUTHORS; c++) {
        if (line->may[c]) {
            accept_from(examples[i], c);
        }
    }
}

static void the_matrix_has_every_event_once(void **state)
{
    (void)state;
    for (size_t k = 0; k < events_count; k++) {
        const struct event_row *row = events_table[k];
        size_t samples = 0;
        for (size_t i = 0; i < example_count; i++) {
            samples += examples[i]->kind_case == row->kind;
        }
        if (samples != 1) {
            fail_msg("tests/journal/rights_events.json needs one valid %s, and has %zu",
                event_table_name(row->kind), samples);
        }
        (void)find_line(row->kind);
    }
    assert_int_equal(line_count, events_count);
    assert_int_equal(example_count, events_count);
}

/* Each kind of event has a case of its own, so that CASE=MarkSet runs it alone. */
int main(void)
{
    static char names[EXAMPLES_MAX][LINE_SIZE];
    struct CMUnitTest tests[EXAMPLES_MAX + 1] = {cmocka_unit_test(the_matrix_has_every_event_once)};
    for (size_t k = 0; k < events_count && k < EXAMPLES_MAX; k++) {
        (void)snprintf(names[k], LINE_SIZE, "%s_is_recorded_by_those_who_may_and_nobody_else",
            event_table_name(events_table[k]->kind));
        tests[k + 1] = (struct CMUnitTest){.name = names[k],
            .test_func = every_role_records_what_it_may_and_nothing_else,
            .initial_state = (void *)&events_table[k]};
    }
    return _cmocka_run_group_tests(
        "journal/rights", tests, events_count + 1, read_table, examples_forget);
}
