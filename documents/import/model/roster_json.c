/* Reads a roster from one JSON file: an object with an array of objects for each table. */
#include "documents/import/model/roster.h"

#include <string.h>
#include <strings.h>

enum { DEPTH_OF_ROWS = 2, ARRAY_MAX = 100 };

/* Scans the JSON for the line of each row, which jansson does not give. A row begins at a brace
 * that is nested two deep. The rows come in the same order as from jansson. */
struct lines {
    struct bytes rest;
    struct place place;
    unsigned depth;
    bool quoted, escaped;
};

static struct place next_row_place(struct lines *at)
{
    while (at->rest.size > 0) {
        const uint8_t c = *at->rest.data++;
        at->rest.size--;
        at->place.row += c == '\n' ? 1 : 0;
        if (at->quoted) {
            at->quoted = at->escaped || c != '"';
            at->escaped = !at->escaped && c == '\\';
        } else if (c == '"') {
            at->quoted = true;
        } else if (c == '}' || c == ']') {
            at->depth--;
        } else if ((c == '{' || c == '[') && at->depth++ == DEPTH_OF_ROWS && c == '{') {
            break;
        }
    }
    return at->place;
}

static const char *scalar_of(struct lists *l, const json_t *value)
{
    return json_is_string(value) ? job_format(l, "%s", json_string_value(value))
        : json_is_integer(value) ? job_format(l, "%" JSON_INTEGER_FORMAT, json_integer_value(value))
        : json_is_real(value)    ? job_format(l, "%g", json_real_value(value))
        : json_is_boolean(value) ? (json_is_true(value) ? "true" : "false")
                                 : "";
}

/* Returns a value as text: a number as written, true as "true", and an array joined with commas. */
static const char *text_of(struct lists *l, const json_t *value, struct place place)
{
    const char *text = scalar_of(l, value);
    if (json_is_object(value) || json_array_size(value) > ARRAY_MAX) {
        job_fault(l, place, "%s",
            SAY(l, "a value is an object, or an array that is too long",
                "Значение — объект или слишком длинный массив"));
        return "";
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        text =
            job_format(l, "%s%s%s", text, i > 0 ? "," : "", scalar_of(l, json_array_get(value, i)));
    }
    return text;
}

static enum roster_column column_of(enum roster_table table, const char *key)
{
    unsigned column = 0;
    while (column < ROSTER_COLUMN_COUNT &&
        (!roster_has_column(table, (enum roster_column)column) ||
            strcasecmp(roster_field((enum roster_column)column)->key, key) != 0)) {
        column++;
    }
    return (enum roster_column)column;
}

static void add_row(struct lists *l, enum roster_table table, struct place place, json_t *object,
    struct lookup *unread)
{
    struct roster_row *row = roster_add(l, table, place);
    const char *key;
    json_t *value;
    l->roster->has_guardians = true;
    json_object_foreach(object, key, value)
    {
        const enum roster_column column = column_of(table, key);
        if (column != ROSTER_COLUMN_COUNT) {
            row->fields[column] = text_of(l, value, place);
        } else if (lookup_claim(l, unread, LOOKUP_KEY(table, lookup_text(key), 0), row) == NULL) {
            notes_add(&l->notes, NOTE_NOT_READ, place,
                SAY(l, "not read: %s.%s", "Не прочитан столбец %s.%s"), roster_table_name(table),
                notes_excerpt(&l->notes, key));
        }
    }
}

static void add_table(struct lists *l, const char *name, json_t *rows, struct lines *lines)
{
    const enum roster_table table = roster_table_find(name);
    struct lookup unread = {0};
    if (table == ROSTER_TABLE_COUNT || !json_is_array(rows)) {
        job_fault(l, lines->place,
            SAY(l, "\"%s\" is not one of a school's tables, or is not an array",
                "«%s» — не таблица школы или не массив"),
            notes_excerpt(&l->notes, name));
    }
    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_t *object = json_array_get(rows, i);
        if (!json_is_object(object)) {
            job_fault(l, lines->place,
                SAY(l, "%s has items that are not objects", "В «%s» есть не только объекты"),
                notes_excerpt(&l->notes, name));
            continue;
        }
        const struct place place = next_row_place(lines);
        if (table != ROSTER_TABLE_COUNT) {
            add_row(l, table, place, object, &unread);
        }
    }
}

/* Counts the rows without building them, so that too many are refused in little memory. */
static bool is_within_limits(struct lists *l, struct lines lines)
{
    const size_t factor = l->options.is_large ? WORKBOOK_LARGE_FACTOR : 1;
    const size_t size = lines.rest.size;
    size_t rows = 0;
    for (; size <= WORKBOOK_FILE_MAX * factor && lines.rest.size > 0; rows++) {
        (void)next_row_place(&lines);
    }
    if (size <= WORKBOOK_FILE_MAX * factor && rows <= WORKBOOK_ROWS_MAX * factor + 1) {
        return true;
    }
    job_fault(l, (struct place){.file = lines.place.file},
        SAY(l, "the file has more than %zu MB or %zu rows: divide it, or use --large",
            "В файле больше %zu МБ или %zu строк. Разделите его на части"),
        (WORKBOOK_FILE_MAX >> 20) * factor, WORKBOOK_ROWS_MAX * factor);
    return false;
}

void roster_read_json(struct lists *l, const struct lists_file *file)
{
    static const char mark[] = "\xEF\xBB\xBF"; /* A byte order mark, as Notepad writes it. */
    const size_t skipped = file->content.size >= sizeof mark - 1 &&
            memcmp(file->content.data, mark, sizeof mark - 1) == 0
        ? sizeof mark - 1
        : 0;
    struct lines lines = {
        .rest = bytes_of(file->content.data + skipped, file->content.size - skipped),
        .place = {.file = file->name, .row = 1}};
    json_error_t failed;
    l->roster->is_set = true;
    if (!is_within_limits(l, lines)) {
        return;
    }
    l->json =
        json_loadb((const char *)lines.rest.data, lines.rest.size, JSON_REJECT_DUPLICATES, &failed);
    if (!json_is_object(l->json)) {
        lines.place.row = l->json == NULL && failed.line > 0 ? (uint32_t)failed.line : 1;
        job_fault(l, lines.place, SAY(l, "this is not a JSON object: %s", "Это не объект JSON: %s"),
            l->json == NULL ? failed.text : "[");
    }
    const char *name;
    json_t *rows;
    json_object_foreach(l->json, name, rows)
    {
        add_table(l, name, rows, &lines);
    }
    json_decref(l->json);
    l->json = NULL;
}
