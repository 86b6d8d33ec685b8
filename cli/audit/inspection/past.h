/* The evidence that `audit` keeps: a hash for each entry that it has verified. The directory has
 * the form of a witness's (proto/proof/witness_dir.h), so `verify --against` reads it too. Each
 * school has two more files. `audited` has the time of the last run that has kept its entries.
 * `listed` has "<time> <size> <epoch>" of the last one that has listed the changes of signed
 * results.
 *
 * Beside that directory lie two files: `found` has a line for each run that has found a difference,
 * and `zone` has the schools' offset from UTC in minutes.
 *
 * Threads: one. The caller keeps a second process away. */
#ifndef CLI_AUDIT_INSPECTION_PAST_H
#define CLI_AUDIT_INSPECTION_PAST_H

#include "cli/audit/inspection/inspection.h"

/* Adds each school of the directory to the evidence and to the inspection. `dir` must outlive the
 * evidence. */
int past_read(const char *dir, struct evidence_list *evidence, struct inspection *inspection,
    struct error *err);

/* Returns NULL if no run has seen this school. */
struct inspected_school *past_find_school(const struct inspection *inspection, uint64_t id);
/* Returns the school, and adds it if it is new. Returns NULL if memory runs out. */
struct inspected_school *past_add_school(struct inspection *inspection, uint64_t id);

/* Notes each school's history in the log, and how it compares with the evidence of `dir`. Takes the
 * buffers out of the report. Returns STATUS_OK or STATUS_NO_MEMORY. */
int past_note(const char *dir, const struct verify_report *report, struct inspection *inspection);

/* Returns the most serious result of the saved evidence and of --against, without printouts. */
enum witness_word past_word(const struct inspection *inspection);
/* Whether an earlier run has kept entries of a school that was verified now. */
bool past_has_a_school(const struct inspection *inspection);

/* Whether an earlier run or a printout has evidence about this school. */
bool past_knows(const struct inspection *inspection, const struct inspected_school *school);
/* Whether printouts give evidence about every school that has entries. */
bool past_is_in_sheets(const struct inspection *inspection);

/* Saves the new entries of each verified school. If entries were lost, the old history is kept as
 * an accepted alarm. The result of every school must be "same" or "lost". */
int past_keep(const char *dir, struct inspection *inspection, struct error *err);

/* ---- `folder` is the directory above the evidence ---- */

/* Reads the findings of earlier runs into inspection->earlier. */
int past_read_findings(const char *folder, struct inspection *inspection, struct error *err);
int past_add_finding(const char *folder, struct bytes line, struct error *err);

int past_keep_zone(const char *folder, int32_t minutes, struct error *err);
/* Sets the time zone of `names` to the saved one, if there is one. */
void past_read_zone(const char *folder, struct school_names *names);

void past_free(struct inspection *inspection);

#endif
