/* What a run has found about the times of entries: see cli/audit/backdated.h.
 *
 * An entry stays in the log for ever, so it is reported only once. The file `backdated` has a line
 * "<index> <time> <1 if confirmed, else 0>" for each one that was reported.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_INSPECTION_DATES_H
#define CLI_AUDIT_INSPECTION_DATES_H

#include "cli/audit/inspection/inspection.h"

int dates_read(const char *folder, struct inspection *inspection, struct error *err);
/* Moves the findings that were not reported yet out of `against`. The times of the evidence count
 * only if the log agrees with it (is_confirmed). Returns STATUS_OK or STATUS_NO_MEMORY. */
int dates_note(struct against *against, bool is_confirmed, struct inspection *inspection);
/* Saves the backdated entries, so that later runs do not report them again. */
int dates_keep(const char *folder, const struct inspection *inspection, struct error *err);

/* These write the lines for «ЧТО НАЙДЕНО» and for «ЧТО УТОЧНИТЬ», with at most `most` items in a
 * list. They may call a node for names. They return true if a list has more items. */
bool dates_write_found(const struct inspection *inspection, size_t most, FILE *out);
bool dates_write_uncertainties(const struct inspection *inspection, size_t most, FILE *out);

#endif
