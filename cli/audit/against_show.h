/* Prints the results of comparing the log with the evidence of `verify --against`. Threads: one. */
#ifndef CLI_AUDIT_AGAINST_SHOW_H
#define CLI_AUDIT_AGAINST_SHOW_H

#include "cli/audit/against.h"

#include <jansson.h>

#include <stdio.h>

/* Explains on standard error each piece of evidence that the log does not confirm. `keys`, which
 * may be empty, are used to check whether the cluster has signed the piece. */
void against_show_differences(const struct against *against, const struct note_keys *keys);

/* Explains backdated entries on standard error. Returns false if confirmed evidence shows one. */
bool against_show_backdated(const struct against *against);
/* Returns an array with an object for each backdated entry, or NULL if memory runs out. */
json_t *against_show_backdated_json(const struct backdated *found);

/* Writes what one file holds, in Russian, for the report of a verification: "kept.txt: отчёт до
 * записи 1500". *next is the first result of that file, and gets the first of the next one. */
void against_show_file(const struct against *against, size_t *next, FILE *out);

/* Returns an array with an object for each piece of evidence, or NULL if memory runs out. */
json_t *against_show_json(const struct against *against);

#endif
