/* Prints an import's preview for a terminal. documents/import/README.md describes the preview. */
#ifndef CLI_SCHOOL_IMPORT_SHOW_H
#define CLI_SCHOOL_IMPORT_SHOW_H

#include <jansson.h>

#include <stdbool.h>

/* Prints to standard error: faults, questions, warnings, and what is missing, kept or not read.
 * With `folds`, many notes of one kind are summarized in one line. */
void import_show_questions(const json_t *preview, bool takes_back, bool folds);
/* Prints the names and counts of what will be recorded to standard output. Returns an exit code. */
int import_show_plan(const json_t *preview, bool takes_back);
/* Prints why nothing is recorded, to standard error. Call it after the other functions. */
void import_show_refusal(const json_t *preview, const char *path);
int import_show_former(const json_t *imports);
int import_show_json(const json_t *value);
/* Prints the role of each sheet's cells, and each table as it will be recorded, to stdout. */
void import_show_tables(const json_t *preview);

#endif
