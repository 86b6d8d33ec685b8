/* What was voided, cancelled or moved in a pupil's diary. The diary shows only what is in force, so
 * without this list a family would not see what its digest counts as a correction.
 *
 * Threads: the source's. */
#ifndef JOURNAL_READS_DIARY_CHANGES_H
#define JOURNAL_READS_DIARY_CHANGES_H

#include "journal/model/pages.h"

/* Sets the reply's `changes`. False: no memory. */
bool diary_changes_read(struct source *source, uint64_t pupil, struct day_span days,
    Zhurnal__V1__GetDiaryResponse *reply);

#endif
