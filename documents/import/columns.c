#include "documents/import/columns.h"

#include <stdlib.h>
#include <string.h>

enum {
    DECIMAL = 10,
    COLUMNS_SHOWN = 60,
    /* The most data rows that are shown of one sheet. The same limit applies to other rows. */
    ROWS_SHOWN = 300,
    ROWS_SHOWN_IN_ALL = 3000,
    ROWS_SHOWN_AT_LEAST = 3,
};

/* ---- the user's choices ---- */

/* Reads `count` numbers from a key such as "column-1-4". */
static bool read_key(const char *key, const char *name, size_t count, uint32_t numbers[2])
{
    if (strncmp(key, name, strlen(name)) != 0) {
        return false;
    }
    const char *at = key + strlen(name);
    for (size_t i = 0; i < count; i++) {
        char *end = NULL;
        unsigned long number = *at == '-' ? strtoul(at + 1, &end, DECIMAL) : 0;
        if (number == 0 || number > UINT32_MAX) {
            return false;
        }
        numbers[i] = (uint32_t)number;
        at = end;
    }
    return *at == '\0';
}

struct table_choices columns_choices(
    const json_t *answers, const struct workbook *book, struct notes *notes)
{
    json_t *object = (json_t *)(uintptr_t)answers; /* jansson iterates only over mutable objects. */
    struct table_choice *at =
        arena_alloc(notes->arena, (json_object_size(object) + 1) * sizeof *at);
    size_t count = 0;
    for (void *i = json_object_iter(object); at != NULL && i != NULL;
         i = json_object_iter_next(object, i)) {
        const char *key = json_object_iter_key(i);
        struct table_choice choice = {.key = json_string_value(json_object_iter_value(i))};
        uint32_t numbers[2] = {0};
        if (read_key(key, "column", 2, numbers)) {
            choice.column = numbers[1];
        } else if (read_key(key, "row", 2, numbers)) {
            choice.row = numbers[1];
        } else if (!read_key(key, "sheet", 1, numbers)) {
            continue;
        }
        if (choice.key != NULL && numbers[0] <= book->count) {
            choice.sheet = &book->sheets[numbers[0] - 1];
            at[count++] = choice;
        }
    }
    return (struct table_choices){at, count};
}

/* ---- what the screen shows ---- */

struct description {
    const struct columns_source *source;
    struct notes *notes;
    size_t rows_shown;
    bool has_failed;
};

static void append(struct description *description, json_t *array, json_t *value)
{
    if (json_array_append_new(array, value) != 0) {
        description->has_failed = true;
    }
}

static size_t width_of(const struct table *table)
{
    return table->sheet->width < COLUMNS_SHOWN ? table->sheet->width : COLUMNS_SHOWN;
}

static json_t *describe_row(struct description *description, const struct table *table, size_t row)
{
    static const char *const kinds[] = {[TABLE_DATA] = "data",
        [TABLE_TITLE] = "title",
        [TABLE_HEADER] = "header",
        [TABLE_TOTAL] = "total",
        [TABLE_HEADING] = "heading",
        [TABLE_OTHER] = "other",
        [TABLE_LINE] = "header"};
    const struct columns_source *source = description->source;
    json_t *cells = json_array();
    json_t *read = json_array();
    for (size_t column = 0; column < width_of(table); column++) {
        const char *text = sheet_text(table->sheet, row, column);
        bool is_shown = source->shown != NULL && table->kinds[row] == TABLE_DATA;
        const char *shown =
            is_shown ? source->shown(table, row, column, source->arg, description->notes) : "";
        append(description, cells, json_string(notes_excerpt(description->notes, text)));
        append(description, read, json_string(shown));
    }
    return json_pack("{s:I, s:s, s:o, s:o}", "number", (json_int_t)table->sheet->rows[row].number,
        "kind", kinds[table->kinds[row]], "cells", cells, "read", read);
}

static json_t *describe_table(struct description *description, const struct table *table)
{
    json_t *fields = json_array();
    json_t *columns = json_array();
    json_t *rows = json_array();
    for (size_t i = 0; i < table->form->count; i++) {
        const struct table_field *field = &table->form->fields[i];
        append(description, fields, json_pack("[s, s]", field->key, field->label));
    }
    for (size_t column = 0; column < width_of(table); column++) {
        int field = table->fields[column];
        append(description, columns,
            json_string(field != TABLE_NOT_READ ? table->form->fields[field].key : ""));
    }
    size_t most = description->rows_shown < ROWS_SHOWN_IN_ALL ? ROWS_SHOWN : ROWS_SHOWN_AT_LEAST;
    size_t data = 0;
    size_t others = 0;
    for (size_t row = table->begin; row < table->end; row++) {
        size_t *count = table->kinds[row] == TABLE_DATA ? &data : &others;
        if (++*count <= most) {
            append(description, rows, describe_row(description, table, row));
            description->rows_shown++;
        }
    }
    return json_pack("{s:o, s:o, s:o, s:I}", "fields", fields, "columns", columns, "rows", rows,
        "dataRows", (json_int_t)data);
}

json_t *columns_describe(const struct columns_source *source, struct notes *notes)
{
    struct description description = {.source = source, .notes = notes};
    json_t *sheets = json_array();
    for (size_t i = 0; i < source->book->count; i++) {
        const struct sheet *sheet = &source->book->sheets[i];
        json_t *table = NULL;
        for (size_t k = 0; k < source->table_count && table == NULL; k++) {
            if (sheet_whole(source->tables[k].sheet) == sheet) {
                table = describe_table(&description, &source->tables[k]);
                description.has_failed |= table == NULL;
            }
        }
        if (table != NULL || sheet->row_count > 0) {
            append(&description, sheets,
                json_pack("{s:I, s:s*, s:b, s:o*}", "number", (json_int_t)i + 1, "title",
                    sheet->title, "hidden", sheet->is_hidden, "table", table));
        }
    }
    if (description.has_failed) {
        json_decref(sheets);
        return NULL;
    }
    return sheets;
}
