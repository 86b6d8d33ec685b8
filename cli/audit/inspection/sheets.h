/* Printouts that have left the school, as evidence of the journal's past. The folder `sheets` keeps
 * only their checkpoints. Each file has a line "<day received> <time added> <epoch at that run>",
 * and the signed note. The file of a sheet that a recovery has cut has the ending .lost.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_INSPECTION_SHEETS_H
#define CLI_AUDIT_INSPECTION_SHEETS_H

#include "cli/audit/inspection/inspection.h"

/* The handlers of the options --sheet and --received. */
bool sheets_take_source(void *arg, const char *text);
bool sheets_take_day(void *arg, const char *text);

/* Reads the printouts given on the command line. `dir` is the directory that the administrator has
 * supplied. Returns an exit code, after printing any error. */
int sheets_read_given(struct cli_session *session, const char *dir, struct inspection *inspection);
/* Reads the printouts saved in `folder`, and adds the saved and the given ones to the evidence. */
int sheets_read_kept(const char *folder, struct evidence_list *evidence,
    struct inspection *inspection, struct error *err);

void sheets_note(const struct against_result *result, struct inspection *inspection);
bool sheets_is_same(const struct inspected_sheet *sheet);
bool sheets_match(const struct inspection *inspection, uint64_t school);
/* Returns the most serious result among the printouts that were compared. */
enum witness_word sheets_word(const struct inspection *inspection);

/* Saves the new printouts that were compared, and sets aside those that a recovery has cut. */
int sheets_keep(const char *folder, const struct inspection *inspection, struct error *err);

/* Returns the printouts and their results as JSON, or NULL if memory runs out. */
json_t *sheets_json(const struct inspection *inspection);
void sheets_free(struct inspection *inspection);

#endif
