/* Finds which cell of a row in the tables of reports differs, and whom the row is about. */
#include "cli/audit/compare/differences.h"
#include "journal/reports/schema.h"
#include "journal/reports/table_rows.h"
#include "proto/short_names.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* Returns the kind of event in a table, such as `mark_set` for `mark_set_all`. 0: another table. */
static uint32_t kind_of_table(const char *table)
{
    char name[SCHEMA_NAME_SIZE];
    const char *end = strstr(table, "_all");
    (void)snprintf(name, sizeof name, "%.*s", end != NULL ? (int)(end - table) : 0, table);
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(&zhurnal__v1__event__descriptor, name);
    return field != NULL ? field->id : 0;
}

static void place_cell(struct cell_place *place, const char *column, uint64_t number)
{
    const struct {
        const char *column;
        uint64_t *id;
    } ids[] = {{"class_id", &place->class_id}, {"subject", &place->subject}, {"page", &place->page},
        {"lesson", &place->lesson}, {"pupil", &place->pupil}, {"period", &place->period},
        {"entry", &place->entry}};
    for (size_t i = 0; i < sizeof ids / sizeof *ids; i++) {
        *ids[i].id = strcmp(column, ids[i].column) == 0 ? number : *ids[i].id;
    }
    place->entry = strcmp(column, "id") == 0 ? number >> SCHEMA_EVENT_BITS : place->entry;
    place->day = strcmp(column, "day") == 0 ? (uint32_t)number : place->day;
    place->from_day = strcmp(column, "from_day") == 0 ? (uint32_t)number : place->from_day;
    place->to_day = strcmp(column, "to_day") == 0 ? (uint32_t)number : place->to_day;
}

static void add_row_text(char texts[WORDS_NAME_SIZE], struct table_cell cell)
{
    char text[WORDS_NAME_SIZE];
    const size_t used = strlen(texts);
    differences_set_text(
        text, sizeof text, cell.type == SQLITE_TEXT ? cell.bytes : bytes_of("", 0));
    if (text[0] != '\0' && used + strlen(", ") + strlen(text) < WORDS_NAME_SIZE) {
        (void)snprintf(texts + used, WORDS_NAME_SIZE - used, "%s%s", used > 0 ? ", " : "", text);
    }
}

/* An enum value such as EXEMPT is not treated as a text, because it is not personal data. */
static struct cell_value show_cell(struct table_cell cell)
{
    struct cell_value value = {.kind = cell.type == SQLITE_NULL ? CELL_NOTHING : CELL_PLAIN};
    if (cell.type == SQLITE_INTEGER) {
        (void)snprintf(value.text, sizeof value.text, "%" PRId64, cell.number);
    } else if (cell.type != SQLITE_NULL) {
        differences_set_text(value.text, sizeof value.text, cell.bytes);
        const size_t capitals = strspn(value.text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_");
        value.kind = capitals > 0 && value.text[capitals] == '\0' ? CELL_PLAIN : CELL_TEXT;
    }
    return value;
}

static void name_column(struct difference *d, const char *column)
{
    const bool is_mark = strcmp(column, "number") == 0 || strcmp(column, "mark_kind") == 0;
    (void)snprintf(d->place.field, sizeof d->place.field, "%s",
        is_mark && d->place.event_kind == KIND(FINAL_MARK_SET) ? "final_mark"
            : is_mark && d->place.event_kind == KIND(MARK_SET) ? "mark"
                                                               : column);
}

void table_differences_add(struct differences *found, struct row_pair pair, struct difference whole,
    struct bytes column_names)
{
    const Zhurnal__V1__StoredRow *other = pair.served != NULL ? pair.served : pair.named;
    struct row_reader names = row_reader_of(column_names);
    struct row_reader own = row_reader_of(field_bytes(pair.named->value));
    struct row_reader served = row_reader_of(field_bytes(other->value));
    struct table_cell name, a, b;
    whole.place.event_kind = kind_of_table(whole.place.table);
    if (whole.place.event_kind == KIND(FINAL_MARK_SET)) {
        whole.shown_in = SHOWN_IN_SHEET;
    }
    if (pair.named->key.len == 0) {
        name_column(&whole, pair.rebuilt == NULL && names.rest.size > 0 ? "index" : "columns");
        names.rest.size = 0;
    }
    for (bool is_first = true;
         table_rows_next_cell(&names, &name) && table_rows_next_cell(&own, &b); is_first = false) {
        char column[WORDS_SIZE];
        differences_set_text(column, sizeof column, name.bytes);
        place_cell(&whole.place, column, (uint64_t)b.number);
        add_row_text(whole.row_texts, b);
        if (is_first && pair.rebuilt != NULL) {
            whole.place.row = (uint64_t)b.number;
        }
        if (table_rows_next_cell(&served, &a) && whole.place.field[0] == '\0' &&
            (a.type != b.type || a.number != b.number || !bytes_equal(a.bytes, b.bytes))) {
            name_column(&whole, column);
            memcpy(whole.place.column, column, sizeof column);
            whole.served = show_cell(a);
            whole.rebuilt = show_cell(b);
        }
    }
    differences_add(found, &whole);
}
