/* What each cell of a sheet becomes in the journal. The screen draws it below the cell's text, so
 * that nothing is recorded unseen. Memory and threads: see job.h. */
#ifndef DOCUMENTS_IMPORT_MODEL_CELL_RESULTS_H
#define DOCUMENTS_IMPORT_MODEL_CELL_RESULTS_H

#include "documents/import/model/shown.h"

/* Returns the lookup key of one cell of `owner`, which is a sheet or a part of one. */
struct lookup_key cell_results_key(uint32_t kind, const void *owner, uint64_t row, uint64_t column);

/* Adds a line to the cell of this table's sheet, in the language of the preview. The place of a
 * merged cell is that of its first cell. The text must live as long as the import. */
void cell_results_add(
    struct lists *l, const struct shown_table *table, struct place place, const char *text);

/* Gives the cells of `view` their member "results". The view is owned by l->json, or is NULL. */
void cell_results_describe(struct lists *l, json_t *view);

#endif
