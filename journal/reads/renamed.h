/* Finds the names that have changed since a page was signed, or in a person's data.
 *
 * A name is read at both indexes and compared, so corrections, voids and logs of every feature
 * level are covered. Threads: the source's. */
#ifndef JOURNAL_READS_RENAMED_H
#define JOURNAL_READS_RENAMED_H

#include "journal/model/source.h"
#include <zhurnal/v1/journal.pb-c.h>

/* Lists in lock->renamed the names that changed since the sign-off. lock must have its index and
 * its author already. False: no memory. */
bool renamed_since_signing(
    struct source *source, const struct fact *opened, Zhurnal__V1__PeriodLock *lock);

/* Returns a log index above all entries with a former, not hidden name of the person. 0: none. */
uint64_t renamed_last_index(struct source *source, uint64_t person);

#endif
