/* What an entry changed: the facts that its events left, and those that they corrected or voided.
 * For calls that follow the log. */
#ifndef JOURNAL_MODEL_RECORDED_H
#define JOURNAL_MODEL_RECORDED_H

#include "journal/model/source.h"
#include "journal/schools.h"

/* fact is by event number k of the entry, or was corrected or voided by it. May be called twice for
 * one fact. False ends the reading. */
typedef bool (*recorded_cb)(void *arg, uint32_t k, const struct fact *fact);

/* The entry at index has been applied. Entries of other schools and refused ones have changed
 * nothing. False: each() returned false, or there is no memory. */
bool recorded_each(struct source *source, uint64_t index, recorded_cb each, void *arg);
/* The same for only those facts that the event of this fact has left, in force or not. k is 0. */
bool recorded_each_of_event(
    struct source *source, const struct fact *fact, recorded_cb each, void *arg);

/* The entries of the source's school. Its tree names them, so those of other schools are not read.
 * Do not move the struct. */
struct recorded_entries {
    struct school_row row;
    struct tree tree;
    uint64_t at;
};
/* Returns the number of the school's entries after this index. */
uint64_t recorded_entries_begin(
    struct recorded_entries *entries, struct source *source, uint64_t after);
/* Returns the index of the next entry. 0: there is none, or the transaction has failed. */
uint64_t recorded_entries_next(struct recorded_entries *entries);
/* The same for the newest one. */
uint64_t recorded_entries_newest(const struct recorded_entries *entries);

#endif
