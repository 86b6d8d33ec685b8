#include "documents/import/model/cell_results.h"

struct lookup_key cell_results_key(uint32_t kind, const void *owner, uint64_t row, uint64_t column)
{
    return LOOKUP_KEY(kind, (uintptr_t)owner, row * (WORKBOOK_COLUMNS_MAX + 1) + column);
}

static uint64_t number_of(const json_t *object, const char *key)
{
    return (uint64_t)json_integer_value(json_object_get(object, key));
}

void cell_results_add(
    struct lists *l, const struct shown_table *table, struct place place, const char *text)
{
    lookup_add(l, &l->shown,
        cell_results_key(SHOWN_RESULT, sheet_whole(table->found->sheet), place.row, place.column),
        text);
}

void cell_results_describe(struct lists *l, json_t *view)
{
    const json_t *rows = json_object_get(view, "rows");
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const struct sheet *sheet = &l->book.sheets[number_of(view, "sheet") - 1];
        const json_t *row = json_array_get(rows, i);
        const json_t *cells = json_object_get(row, "cells");
        for (size_t k = 0; k < json_array_size(cells); k++) {
            const json_t *cell = json_array_get(cells, k);
            const struct lookup_key key = cell_results_key(
                SHOWN_RESULT, sheet, number_of(row, "number"), number_of(cell, "column"));
            LOOKUP_EACH (at, lookup_all(&l->shown, key)) {
                (void)shown_append(l, json_object_get(cell, "results"), json_string(at->thing));
            }
        }
    }
}
