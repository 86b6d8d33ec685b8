/* Prints the preview of documents/import/README.md for a terminal. */
#ifndef CLI_SCHOOL_IMPORT_SHOW_H
#define CLI_SCHOOL_IMPORT_SHOW_H

#include <jansson.h>

#include <stdbool.h>

/* Prints to standard error: faults, questions, warnings, and what is missing, kept or not read.
 * With `folds`, many notes of one kind are summarized in one line. */
void import_show_questions(const json_t *preview, bool takes_back, bool folds);
/* On standard output: what will be recorded, by name and in numbers. Returns an exit code. */
int import_show_plan(const json_t *preview, bool takes_back);
/* On standard error, after the others: why nothing is recorded. */
void import_show_refusal(const json_t *preview, const char *path);
int import_show_former(const json_t *imports);
int import_show_json(const json_t *value);
/* The markup of each sheet, and each table as it will be recorded, on standard output. */
void import_show_tables(const json_t *preview);

#endif
