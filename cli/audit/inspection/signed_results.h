/* Lists the changes of signed results since the last run that listed them. They are rows of the
 * register of corrections, computed from the auditor's own tables. A change is new because of its
 * position in the log, and not because of its date.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_INSPECTION_SIGNED_RESULTS_H
#define CLI_AUDIT_INSPECTION_SIGNED_RESULTS_H

#include "cli/audit/inspection/inspection.h"

/* Fills school->changes. On failure it prints the reason. */
void signed_results_find(const struct against *against, struct rebuilt_tables tables,
    bool hides_names, struct inspected_school *school);

/* Writes the section, with at most `most` changes per school. Returns true if there are more. */
bool signed_results_write(const struct inspection *inspection, size_t most, FILE *out);

#endif
