/* Finds what an entry changed: the facts that its events left, and those that they corrected or
 * voided. The calls that follow the log use this. */
#ifndef JOURNAL_MODEL_RECORDED_H
#define JOURNAL_MODEL_RECORDED_H

#include "journal/model/source.h"
#include "journal/schools.h"

/* Gets a fact that event number k of the entry has recorded, corrected or voided. It may be called
 * twice for one fact. Returning false ends the reading. */
typedef bool (*recorded_cb)(void *arg, uint32_t k, const struct fact *fact);

/* Calls each() for the facts of an applied entry. Refused entries and those of other schools have
 * none. Returns false if each() did, or if there is no memory. */
bool recorded_each(struct source *source, uint64_t index, recorded_cb each, void *arg);
/* Calls each() with k = 0 for all facts that the event of this fact has left, in force or not. */
bool recorded_each_of_event(
    struct source *source, const struct fact *fact, recorded_cb each, void *arg);

/* An iterator over the entries of the source's school. It reads the school's Merkle tree, and so no
 * entries of other schools. Do not move the struct in memory. */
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
/* Like recorded_entries_next(), but returns the index of the school's newest entry. */
uint64_t recorded_entries_newest(const struct recorded_entries *entries);

#endif
