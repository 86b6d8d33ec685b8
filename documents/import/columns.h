/* The screen of the column mapping: it shows how the sheets of a file are interpreted, and the user
 * corrects that. docs/api/portal-http.md describes the JSON. Memory and threads: see
 * documents/tables/notes.h. */
#ifndef DOCUMENTS_IMPORT_COLUMNS_H
#define DOCUMENTS_IMPORT_COLUMNS_H

#include "documents/tables/table.h"

#include <jansson.h>

/* Returns the user's choices among the answers. Their keys are "sheet-S", "column-S-C" and
 * "row-S-R", where S counts the sheets from 1. `answers` may be NULL, and is borrowed. */
struct table_choices columns_choices(
    const json_t *answers, const struct workbook *book, struct notes *notes);

struct columns_source {
    const struct workbook *book;
    const struct table *tables; /* One for each sheet that is read by its columns. */
    size_t table_count;
    /* Returns how a cell is read, or "" if there is nothing to show. May be NULL. */
    const char *(*shown)(
        const struct table *table, size_t row, size_t column, const void *arg, struct notes *notes);
    const void *arg;
};

/* Describes each sheet that is not empty, with the first rows of its table. Returns a new array, or
 * NULL if there is no memory. */
json_t *columns_describe(const struct columns_source *source, struct notes *notes);

#endif
