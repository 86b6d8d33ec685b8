/* Printouts that have left the school, as evidence of the journal's past. The folder `sheets` keeps
 * only their checkpoints. Each file has a line "<day received> <time added> <epoch at that run>",
 * and the signed note. The file of a sheet that a recovery has cut has the ending .lost.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_INSPECTION_SHEETS_H
#define CLI_AUDIT_INSPECTION_SHEETS_H

#include "cli/audit/inspection/inspection.h"

/* For the rows of --sheet and --received. */
bool sheets_take_source(void *arg, const char *text);
bool sheets_take_day(void *arg, const char *text);

/* Reads those of the command line. `dir` is the directory that the administrator has supplied.
 * Returns an exit code, after it has said what is wrong. */
int sheets_read_given(struct cli_session *session, const char *dir, struct inspection *inspection);
/* Reads those that `folder` has kept, and adds both kinds to the evidence. */
int sheets_read_kept(const char *folder, struct evidence_list *evidence,
    struct inspection *inspection, struct error *err);

/* Notes what a verification has found about one of them. */
void sheets_note(const struct against_result *result, struct inspection *inspection);
/* Whether it was compared, and the journal agrees with it. */
bool sheets_is_same(const struct inspected_sheet *sheet);
/* Whether the journal agrees with a sheet of this school. */
bool sheets_match(const struct inspection *inspection, uint64_t school);
/* The gravest word of those that were compared. */
enum witness_word sheets_word(const struct inspection *inspection);

/* Keeps the new ones that were compared, and sets aside those that a recovery has cut. */
int sheets_keep(const char *folder, const struct inspection *inspection, struct error *err);

/* NULL: out of memory. */
json_t *sheets_json(const struct inspection *inspection);
void sheets_free(struct inspection *inspection);

#endif
