/* Each row of the table of events is complete. A failure says what to add to the row. */
#include "journal/levels.h"
#include "journal/rules/event_table.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"
#include "tests/lib/test.h"

enum { KINDS_FROM = 100, LAST_LEVEL_OF_FIRST_SCHEMA = 9 };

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

/* 0: messages.def lacks the kind. */
static uint32_t level_of_message(uint32_t kind)
{
    for (size_t i = 0; i < levels_messages.count; i++) {
        const struct frozen_row *row = &levels_messages.rows[i];
        for (const uint32_t *number = row->fields; *number != 0; number++) {
            if (*number == kind && strcmp(row->message, event->short_name) == 0) {
                return row->level;
            }
        }
    }
    return 0;
}

/* test_costs.c keeps a new kind out of the released levels of messages.def. That file has the first
 * levels as one, because they were released together. */
static void check_level(const ProtobufCFieldDescriptor *field, const struct event_row *row)
{
    const uint32_t level = level_of_message(field->id);
    const uint32_t last = level == 1 ? LAST_LEVEL_OF_FIRST_SCHEMA : level;
    demand(field->name, level != 0, "add the rows that test_costs prints to messages.def");
    demand(field->name, level == 0 || (row->level >= level && row->level <= last),
        "set .level to that of its field in messages.def: the level that is not released yet");
}

static void check_description(const char *name, const struct event_row *row)
{
    demand(name, row->by != 0, "set .by to those who may record it");
    demand(name, row->flags != 0, "set .flags to those that it has, or to EVENT_HAS_NO_FLAGS");
    demand(name,
        row->level < LEVEL_OF_SIGNATURES ||
            (row->limit == LIMIT_NONE) == has(row, EVENT_HAS_NO_LIMIT),
        "give it either a .limit of time or the flag EVENT_HAS_NO_LIMIT");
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

static bool has_field(const ProtobufCFieldDescriptor *kind, const char *name)
{
    return protobuf_c_message_descriptor_get_field_by_name(kind->descriptor, name) != NULL;
}

/* An erasure also goes by the subject of a part, and that can hide a wrong value from
 * test_every_event.c. So the value is compared with the fields of the message here. */
static void check_texts(const ProtobufCFieldDescriptor *field, const struct event_row *row)
{
    const char *name = field->name;
    const bool is_name = has_field(field, "surname_part");
    const bool names_person = has_field(field, "pupil") || has_field(field, "person");
    demand(name, (row->texts == TEXTS_OF_NAME) == is_name,
        "set .texts to TEXTS_OF_NAME if it has a surname, and only then");
    demand(name, is_name || (row->texts == TEXTS_OF_PERSON) == names_person,
        "set .texts to TEXTS_OF_PERSON if it has a field `pupil` or `person`, and only then");
    demand(name, row->texts != TEXTS_OF_TARGET || row->refers_to != NULL,
        "change .texts, or add the .refers_to that TEXTS_OF_TARGET needs");
    demand(name, row->texts != TEXTS_OF_RECIPIENTS || field->id == KIND(MESSAGE_SENT),
        "change .texts: only a MessageSent has recipients");
}

/* All teachers of a pupil hear of what has only her as its scope. That is right for the orders of
 * the roster, but not for what else is recorded about her. */
static void check_scope(const char *name, const struct event_row *row)
{
    if (row->scope == NULL ||
        (row->persons.tie != PERSONS_RECORD && row->persons.tie != PERSONS_NAMED)) {
        return;
    }
    struct fact fact;
    memset(&fact, 1, sizeof fact); /* No id is 0, so the scope has each one that it can have. */
    fact.kind = row->kind;
    const struct event_scope scope = row->scope(&fact);
    demand(name,
        scope.page != 0 || scope.lesson != 0 || scope.is_message ||
            (scope.person != 0 && scope.is_private),
        "let its .scope name a page, or else the person with is_private or is_message");
}

static void check_functions(const char *name, const struct event_row *row)
{
    demand(name, row->rule != NULL || has(row, EVENT_IS_OF_CLUSTER), "add .rule");
    if (has(row, EVENT_LEAVES_NO_FACT)) {
        demand(name, row->derive == NULL && row->stored_in == NULL && row->scope == NULL,
            "remove EVENT_LEAVES_NO_FACT, or else .derive, .stored_in and .scope");
        demand(name, has(row, EVENT_IS_ACTION) && has(row, EVENT_IS_KEPT),
            "add EVENT_IS_ACT and EVENT_IS_KEPT: only a fact can be corrected or voided");
        return;
    }
    demand(name, row->derive != NULL, "add .derive, or the flag EVENT_LEAVES_NO_FACT");
    demand(name, row->stored_in != NULL, "add .stored_in, which lists the rows of its fact");
    demand(name, row->scope != NULL,
        "add .scope, which says who may read it; event_scope_of_school lets everybody");
    demand(name, (row->same_key == NULL) == has(row, EVENT_IS_ACTION),
        "give it either .same_key (event_key_is_row, if the first row is the whole key) or the "
        "flag EVENT_IS_ACT");
    demand(name,
        row->may_void != NULL || has(row, EVENT_IS_KEPT) || has(row, EVENT_ANY_WRITER_CORRECTS),
        "add .may_void, or the flag EVENT_IS_KEPT or EVENT_ANY_WRITER_CORRECTS");
    /* named_by() of journal.c lets a comment that refers to nothing correct another one. */
    demand(name,
        row->refers_to == NULL || has(row, EVENT_IS_ACTION) || row->kind == KIND(COMMENT_ADDED),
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
        check_level(field, row);
        check_description(field->name, row);
        check_texts(field, row);
        check_scope(field->name, row);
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
