#include "journal/reports/across.h"

#include "proto/words/collate.h"

#include <assert.h>
#include <stdlib.h>

Zhurnal__V1__Row *table_row(struct source *source, size_t count)
{
    Zhurnal__V1__Row *row = source_new(source, &zhurnal__v1__row__descriptor);
    Zhurnal__V1__Value *values = arena_alloc(source->arena, count * sizeof *values);
    if (row == NULL || values == NULL) {
        return NULL;
    }
    row->values = arena_alloc(source->arena, count * sizeof *row->values);
    row->n_values = row->values != NULL ? count : 0;
    for (size_t i = 0; i < row->n_values; i++) {
        zhurnal__v1__value__init(&values[i]);
        row->values[i] = &values[i];
    }
    return row->values != NULL ? row : NULL;
}

static const char *text_of(const Zhurnal__V1__Value *value)
{
    return value->value_case == ZHURNAL__V1__VALUE__VALUE_TEXT ? value->text : "";
}

static bool is_equal(const Zhurnal__V1__Value *a, const Zhurnal__V1__Value *b)
{
    return a->value_case == b->value_case &&
        (a->value_case == ZHURNAL__V1__VALUE__VALUE_TEXT ? strcmp(a->text, b->text) == 0
                                                         : a->number == b->number);
}

static bool continues(const Zhurnal__V1__Row *row, const Zhurnal__V1__Row *next, size_t fixed)
{
    size_t i = 0;
    while (i < fixed && is_equal(row->values[i], next->values[i])) {
        i++;
    }
    return i == fixed;
}

static int by_heading(const void *left, const void *right)
{
    return collate(*(const char *const *)left, *(const char *const *)right);
}

/* Adds each heading once, sorted, after the fixed columns. A row without a heading adds none. */
static bool find_headings(struct source *source, struct report_table *table, size_t fixed)
{
    char **columns = arena_alloc(source->arena, (fixed + table->n_rows) * sizeof *columns);
    size_t count = 0;
    if (columns == NULL) {
        return false;
    }
    memcpy(columns, table->columns, fixed * sizeof *columns);
    for (size_t i = 0; i < table->n_rows; i++) {
        char *heading = (char *)(uintptr_t)text_of(table->rows[i]->values[fixed]);
        if (*heading != '\0') {
            columns[fixed + count++] = heading;
        }
    }
    if (count > 0) {
        qsort(columns + fixed, count, sizeof *columns, by_heading);
    }
    size_t kept = fixed;
    for (size_t i = fixed; i < fixed + count; i++) {
        if (kept == fixed || strcmp(columns[kept - 1], columns[i]) != 0) {
            columns[kept++] = columns[i];
        }
    }
    table->columns = columns;
    table->column_count = kept;
    return true;
}

static void put_value(const struct report_table *table, Zhurnal__V1__Row *row, size_t fixed,
    const Zhurnal__V1__Row *from)
{
    const char *heading = text_of(from->values[fixed]);
    char **column = *heading != '\0' && table->column_count > fixed
        ? bsearch(&heading, table->columns + fixed, table->column_count - fixed,
              sizeof *table->columns, by_heading)
        : NULL;
    if (column != NULL) {
        row->values[column - table->columns] = from->values[fixed + 1];
    }
}

bool table_across(struct source *source, struct report_table *table)
{
    enum { HEADING_AND_VALUE = 2 };
    assert(table->column_count > HEADING_AND_VALUE);
    size_t fixed = table->column_count - HEADING_AND_VALUE;
    size_t count = 0;
    const Zhurnal__V1__Row *begun = NULL; /* The first row of those that become one. */
    if (table->n_rows == 0) {
        table->column_count = fixed;
        return true;
    }
    if (!find_headings(source, table, fixed)) {
        return false;
    }
    for (size_t i = 0; i < table->n_rows; i++) {
        const Zhurnal__V1__Row *from = table->rows[i];
        if (begun == NULL || !continues(begun, from, fixed)) {
            Zhurnal__V1__Row *row = table_row(source, table->column_count);
            if (row == NULL) {
                return false;
            }
            memcpy(row->values, from->values, fixed * sizeof *row->values);
            table->rows[count++] = row;
            begun = from;
        }
        put_value(table, table->rows[count - 1], fixed, from);
    }
    table->n_rows = count;
    return true;
}
