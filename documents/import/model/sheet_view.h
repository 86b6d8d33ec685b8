/* Describes a sheet and its markup as JSON (see README.md), for the screen and for --dry-run. Both
 * functions return a new value, or NULL without memory. Memory and threads: see
 * documents/tables/notes.h. */
#ifndef DOCUMENTS_IMPORT_MODEL_SHEET_VIEW_H
#define DOCUMENTS_IMPORT_MODEL_SHEET_VIEW_H

#include "documents/tables/markup/markup_edits.h"

#include <jansson.h>

enum { SHEET_VIEW_RANGES_MAX = 200 };

/* Lists up to SHEET_VIEW_RANGES_MAX ranges with their present roles, as ["C2:T2", "day"]. */
json_t *sheet_view_ranges(const struct sheet *sheet, struct notes *notes);
/* Returns the filled cells of book->sheets[index], from the row with the number `from` on. If it is
 * 0, they begin at the top, or near the first value if that is far below. */
json_t *sheet_view_cells(
    const struct workbook *book, size_t index, uint32_t from, struct notes *notes);

#endif
