#include "cli/common/object_table.h"

#include "base/memory_text.h"
#include "cli/common/table.h"

#include <jansson.h>

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

/* Adds the row to the table, and frees the row. */
static void end(struct memory_text *row, struct cli_table *table)
{
    char *text = memory_text_close(row);
    if (text != NULL) {
        table_add(table, "%s", text);
    } else {
        table->status = STATUS_NO_MEMORY;
    }
    free(text);
}

/* Writes a string as it is, and other values as JSON. Tabs become spaces: a tab ends a cell. */
static void put_value(const json_t *value, FILE *out)
{
    const char *text = json_string_value(value);
    if (text == NULL && value != NULL) {
        (void)json_dumpf(value, out, JSON_COMPACT | JSON_ENCODE_ANY);
    }
    for (; text != NULL && *text != '\0'; text++) {
        (void)fputc(*text == '\t' ? ' ' : *text, out);
    }
}

static bool is_list_of_objects(const json_t *value)
{
    return json_is_object(json_array_get(value, 0));
}

/* ---- a list of objects ---- */

struct columns {
    const char *names[TABLE_COLUMNS_MAX];
    size_t count;
};

static void add_column(struct columns *columns, const char *name)
{
    for (size_t i = 0; i < columns->count; i++) {
        if (strcmp(columns->names[i], name) == 0) {
            return;
        }
    }
    if (columns->count < TABLE_COLUMNS_MAX) {
        columns->names[columns->count++] = name;
    }
}

/* Collects the fields of all objects, because an object omits fields that have their default. */
static void find_columns(const json_t *list, struct columns *columns)
{
    size_t i;
    const json_t *object;
    json_array_foreach(list, i, object)
    {
        const char *name;
        const json_t *value;
        json_object_foreach((json_t *)object, name, value)
        {
            add_column(columns, name);
        }
    }
}

static void add_object(struct cli_table *table, const struct columns *columns, const json_t *object)
{
    struct memory_text row;
    if (!memory_text_open(&row)) {
        table->status = STATUS_NO_MEMORY;
        return;
    }
    for (size_t i = 0; i < columns->count; i++) {
        (void)fputs(i > 0 ? "\t" : "", row.out);
        put_value(json_object_get(object, columns->names[i]), row.out);
    }
    end(&row, table);
}

/* ---- the values of an object, one in a line ---- */

static int write_table(struct cli_table *table, FILE *out)
{
    int status = table_write(table, out);
    table_deinit(table);
    return status;
}

static void add_value(struct cli_table *table, const char *path, const json_t *value)
{
    struct memory_text row;
    if (!memory_text_open(&row)) {
        table->status = STATUS_NO_MEMORY;
        return;
    }
    (void)fprintf(row.out, "%s\t", path);
    put_value(value, row.out);
    end(&row, table);
}

/* The size of a value's path, such as lesson.marks.1.mark. No message is nested deeper. */
enum { PATH_SIZE = 512 };

static void add_values(struct cli_table *table, const char *path, const json_t *value)
{
    char below[PATH_SIZE];
    const char *name;
    const json_t *field;
    size_t i;
    bool is_empty = json_is_object(value) && json_object_size(value) == 0;
    if (is_empty || (!json_is_object(value) && !is_list_of_objects(value))) {
        add_value(table, path, value);
        return;
    }
    json_object_foreach((json_t *)value, name, field)
    {
        (void)snprintf(below, sizeof below, "%s%s%s", path, path[0] != '\0' ? "." : "", name);
        add_values(table, below, field);
    }
    json_array_foreach(value, i, field)
    {
        (void)snprintf(below, sizeof below, "%s.%zu", path, i + 1);
        add_values(table, below, field);
    }
}

static int write_each(const char *name, const json_t *list, FILE *out)
{
    int status = STATUS_OK;
    size_t i;
    const json_t *object;
    json_array_foreach(list, i, object)
    {
        struct cli_table table;
        char head[PATH_SIZE];
        (void)snprintf(head, sizeof head, "%s %zu", name, i + 1);
        (void)fputc('\n', out);
        table_init(&table, head);
        add_values(&table, "", object);
        status = status == STATUS_OK ? write_table(&table, out) : status;
    }
    return status;
}

static int write_list(const char *name, const json_t *list, size_t width, FILE *out)
{
    struct columns columns = {0};
    struct cli_table table;
    char head[TABLE_COLUMNS_MAX * 64] = "";
    size_t i;
    const json_t *object;
    find_columns(list, &columns);
    for (size_t c = 0, used = 0; c < columns.count && used < sizeof head; c++) {
        used += (size_t)snprintf(
            head + used, sizeof head - used, "%s%s", c > 0 ? "\t" : "", columns.names[c]);
    }
    table_init(&table, head);
    json_array_foreach(list, i, object)
    {
        add_object(&table, &columns, object);
    }
    if (table_width(&table) > width) {
        table_deinit(&table);
        return write_each(name, list, out);
    }
    (void)fprintf(out, "\n%s:\n", name);
    return write_table(&table, out);
}

/* ---- the object ---- */

int object_table_write(const json_t *object, size_t width, FILE *out)
{
    struct cli_table table;
    const char *name;
    const json_t *value;
    table_init(&table, "field\tvalue");
    json_object_foreach((json_t *)object, name, value)
    {
        if (!is_list_of_objects(value)) {
            add_values(&table, name, value);
        }
    }
    int status = write_table(&table, out);
    json_object_foreach((json_t *)object, name, value)
    {
        if (status == STATUS_OK && is_list_of_objects(value)) {
            status = write_list(name, value, width, out);
        }
    }
    return status;
}
