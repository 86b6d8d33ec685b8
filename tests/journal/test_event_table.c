/* Each row of the table of events is complete. A failure says what to add to the row. */
#include "journal/rules/decide.h"
#include "journal/rules/event_table.h"
#include "tests/lib/test.h"

enum { KINDS_FROM = 100 };

static const ProtobufCMessageDescriptor *const event = &zhurnal__v1__event__descriptor;
static unsigned faults;

static void demand(const char *name, bool holds, const char *advice)
{
    if (!holds) {
        print_error("the row event_%s in journal/events/: %s\n", name, advice);
        faults++;
    }
}

static bool has(const struct event_row *row, enum event_flag flag)
{
    return (row->flags & flag) != 0;
}

static bool is_text(const char *text)
{
    return text != NULL && text[0] != '\0';
}

static void check_description(const char *name, const struct event_row *row)
{
    demand(name, row->level >= 1 && row->level <= JOURNAL_LEVEL_MAX,
        "set .level to the feature level that is not released yet");
    demand(name, row->by != 0, "set .by to those who may record it");
    demand(name, row->persons.tie != 0,
        "set .persons to what a merge and a removal do to it, or to {PERSONS_NONE}");
    demand(name, row->texts != 0, "set .texts to whose texts it holds, or to TEXTS_OF_NOBODY");
    demand(name, row->after_signing != 0,
        "set .after_signing to what it does to a signed page, or to SIGNED_HARMLESS");
    demand(name, row->shown_by != NULL,
        "set .shown_by to the stored calls that show it, or to \"*\" or \"\"");
    demand(name, row->needs != NULL, "set .needs to what must stand first, or to \"\"");
    demand(name, is_text(row->meaning), "set .meaning to one sentence, with the Russian term");
    demand(name, is_text(row->russian), "set .russian to what a refusal calls it");
}

static void check_functions(const char *name, const struct event_row *row)
{
    demand(name, row->rule != NULL || has(row, EVENT_IS_OF_CLUSTER), "add .rule");
    if (has(row, EVENT_LEAVES_NO_FACT)) {
        demand(name, row->derive == NULL && row->stored_in == NULL && row->scope == NULL,
            "remove EVENT_LEAVES_NO_FACT, or else .derive, .stored_in and .scope");
        demand(name, has(row, EVENT_IS_ACT) && has(row, EVENT_IS_KEPT),
            "add EVENT_IS_ACT and EVENT_IS_KEPT: only a fact can be corrected or voided");
        return;
    }
    demand(name, row->derive != NULL, "add .derive, or the flag EVENT_LEAVES_NO_FACT");
    demand(name, row->stored_in != NULL, "add .stored_in, which lists the rows of its fact");
    demand(name, row->scope != NULL,
        "add .scope, which says who may read it; event_scope_of_school lets everybody");
    demand(name, (row->same_key == NULL) == has(row, EVENT_IS_ACT),
        "give it either .same_key (event_key_is_row, if the first row is the whole key) or the "
        "flag EVENT_IS_ACT");
    demand(name,
        row->may_void != NULL || has(row, EVENT_IS_KEPT) || has(row, EVENT_ANY_WRITER_CORRECTS),
        "add .may_void, or the flag EVENT_IS_KEPT or EVENT_ANY_WRITER_CORRECTS");
    demand(name, row->refers_to == NULL || has(row, EVENT_IS_ACT),
        "add EVENT_IS_ACT: an event with .refers_to cannot use Event.replaces");
}

static void every_kind_has_a_complete_row(void **state)
{
    (void)state;
    size_t kinds = 0;
    for (unsigned i = 0; i < event->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &event->fields[i];
        const struct event_row *row = event_table_find(field->id);
        if (field->id < KINDS_FROM) {
            assert_null(row);
            continue;
        }
        assert_non_null(row);
        demand(field->name, row->kind == field->id, "set .kind to KIND() of its own name");
        check_description(field->name, row);
        check_functions(field->name, row);
        kinds++;
    }
    assert_int_equal(faults, 0);
    assert_int_equal(kinds, events_count);
}

static void a_fact_of_an_unknown_kind_stands_in_no_row(void **state)
{
    (void)state;
    static const uint16_t kinds[] = {0, 99, UINT16_MAX};
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        const struct fact fact = {.kind = kinds[i], .ids = {1, 2}};
        struct fact_rows rows;
        event_table_rows(1, &fact, &rows);
        assert_int_equal(rows.count, 0);
        assert_false(event_table_same_key(1, &fact, &fact));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_kind_has_a_complete_row),
        cmocka_unit_test(a_fact_of_an_unknown_kind_stands_in_no_row),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
