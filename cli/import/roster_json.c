/* One JSON file: an object with an array of objects for each table. */
#include "cli/import/roster.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { DEPTH_OF_ROWS = 2, FIELD_MAX = 4096 };

/* jansson does not tell where a value stands. Rows begin with the braces inside two others, in the
 * order in which jansson gives them. */
struct lines {
    FILE *file;
    unsigned line;
    unsigned depth;
    bool quoted;
};

static unsigned next_row_line(struct lines *at)
{
    for (int c = getc(at->file); c != EOF; c = getc(at->file)) {
        at->line += c == '\n' ? 1 : 0;
        if (at->quoted) {
            if (c == '\\') {
                (void)getc(at->file);
            }
            at->quoted = c != '"';
        } else if (c == '"') {
            at->quoted = true;
        } else if (c == '}' || c == ']') {
            at->depth--;
        } else if (c == '{' || c == '[') {
            if (at->depth++ == DEPTH_OF_ROWS && c == '{') {
                return at->line;
            }
        }
    }
    return at->line;
}

/* A number as it is written, true as "true", and the texts of an array with spaces between them. */
static const char *text_of(struct roster *roster, const json_t *value)
{
    char text[FIELD_MAX] = "";
    if (json_is_string(value)) {
        return arena_copy(&roster->arena, json_string_value(value), json_string_length(value));
    }
    if (json_is_integer(value)) {
        (void)snprintf(text, sizeof text, "%" JSON_INTEGER_FORMAT, json_integer_value(value));
    } else if (json_is_real(value)) {
        (void)snprintf(text, sizeof text, "%g", json_real_value(value));
    } else if (json_is_boolean(value)) {
        (void)snprintf(text, sizeof text, "%s", json_is_true(value) ? "true" : "false");
    }
    for (size_t i = 0, used = 0; i < json_array_size(value) && used < sizeof text; i++) {
        const char *part = text_of(roster, json_array_get(value, i));
        int written = snprintf(
            text + used, sizeof text - used, "%s%s", i > 0 ? " " : "", part != NULL ? part : "");
        used += written > 0 ? (size_t)written : 0;
    }
    return arena_copy(&roster->arena, text, strlen(text));
}

static int add_row(
    struct roster *roster, enum roster_table table, const char *file, unsigned line, json_t *object)
{
    struct roster_row *row = roster_add(roster, table);
    const char *key;
    json_t *value;
    if (row == NULL) {
        return STATUS_NO_MEMORY;
    }
    row->file = file;
    row->line = line;
    json_object_foreach(object, key, value)
    {
        enum roster_column column = roster_column_find(key, strlen(key));
        if (column == ROSTER_COLUMN_COUNT) {
            roster_leave_out(roster, table, key);
            continue;
        }
        row->fields[column] = text_of(roster, value);
        if (row->fields[column] == NULL) {
            return STATUS_NO_MEMORY;
        }
    }
    return STATUS_OK;
}

static enum roster_table find_table(const char *name)
{
    unsigned table = 0;
    while (table < ROSTER_TABLE_COUNT &&
        strcmp(roster_table_name((enum roster_table)table), name) != 0) {
        table++;
    }
    return (enum roster_table)table;
}

static int add_table(
    struct roster *roster, const char *name, json_t *rows, struct lines *lines, const char *file)
{
    enum roster_table table = find_table(name);
    const struct roster_row here = {.file = file, .line = lines->line};
    if (table == ROSTER_TABLE_COUNT || !json_is_array(rows)) {
        roster_fault(roster, &here, "\"%s\" is no table that a school has, or no array", name);
    }
    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_t *object = json_array_get(rows, i);
        if (!json_is_object(object)) {
            roster_fault(roster, &here, "%s has something else than objects", name);
            continue;
        }
        unsigned line = next_row_line(lines);
        if (table != ROSTER_TABLE_COUNT &&
            add_row(roster, table, file, line, object) != STATUS_OK) {
            return STATUS_NO_MEMORY;
        }
    }
    return STATUS_OK;
}

/* Notepad begins a file with a byte order mark, which no JSON has. */
static void skip_mark(FILE *file)
{
    char mark[3];
    if (file != NULL &&
        (fread(mark, 1, sizeof mark, file) != sizeof mark ||
            memcmp(mark, "\xEF\xBB\xBF", sizeof mark) != 0)) {
        rewind(file);
    }
}

int roster_load_json(struct roster *roster, const char *path, struct error *err)
{
    json_error_t failed;
    struct lines lines = {.file = fopen(path, "rbe"), .line = 1};
    skip_mark(lines.file);
    json_t *all =
        lines.file != NULL ? json_loadf(lines.file, JSON_REJECT_DUPLICATES, &failed) : NULL;
    const char *file = arena_copy(&roster->arena, path, strlen(path));
    int status = STATUS_OK;
    if (lines.file == NULL || file == NULL) {
        status = error_set(err, STATUS_IO, "%s cannot be read", path);
    } else if (!json_is_object(all)) {
        status = error_set(err, STATUS_MALFORMED, "%s:%d: %s", path, all == NULL ? failed.line : 1,
            all == NULL ? failed.text : "this is no JSON object");
    } else {
        const char *name;
        json_t *rows;
        rewind(lines.file);
        json_object_foreach(all, name, rows)
        {
            status = status == STATUS_OK ? add_table(roster, name, rows, &lines, file) : status;
        }
        if (status != STATUS_OK) {
            (void)error_set(err, status, "%s", status_text(status));
        }
    }
    json_decref(all);
    if (lines.file != NULL) {
        (void)fclose(lines.file);
    }
    return status;
}
