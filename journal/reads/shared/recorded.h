/* What an entry changed: the facts that its events left, and those that they corrected or voided.
 * For calls that follow the log. */
#ifndef JOURNAL_READS_SHARED_RECORDED_H
#define JOURNAL_READS_SHARED_RECORDED_H

#include "journal/reads/shared/source.h"

/* fact is by event number k of the entry, or was corrected or voided by it. May be called twice for
 * one fact. False ends the reading. */
typedef bool (*recorded_cb)(void *arg, uint32_t k, const struct fact *fact);

/* The entry at index has been applied. Entries of other schools and refused ones have changed
 * nothing. False: each() returned false, or there is no memory. */
bool recorded_each(struct source *source, uint64_t index, recorded_cb each, void *arg);

#endif
