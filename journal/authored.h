/* Which entries were recorded in the name of a staff member, and which of them she has disowned.
 *
 * The lists are in the table `facts`, under school u64 ‖ ROW_AUTHORED u8 ‖ person u64 ‖ day u64 ‖
 * index u64. A value has a few entries, each as three numbers (facts/row.h): index, time, session.
 * The key has accounts_day() and the index of the last one. The value that still grows has the
 * highest key. These rows are not facts, so they count against no limit of an entry.
 *
 * Threads: those of the facts' transaction. Failures are the transaction's. */
#ifndef JOURNAL_AUTHORED_H
#define JOURNAL_AUTHORED_H

#include "journal/entry/entry.h"
#include "journal/facts/facts.h"

struct authored_entry {
    uint64_t index;
    int64_t recorded_at_ms;
    uint64_t session; /* 0: the entry has no session. */
};

/* Adds the entry to its author's list, and writes at once. The entry must be accepted, at feature
 * level 11 or above. Entries of pupils and guardians are skipped. */
void authored_note(struct facts *facts, const struct entry *entry, uint64_t index);

/* Calls each() for the person's entries since this time, oldest first, until it returns false. */
typedef bool (*authored_cb)(void *arg, const struct authored_entry *entry);
void authored_each(
    struct facts *facts, uint64_t person, int64_t since_ms, authored_cb each, void *arg);

/* Whether the person has declared by an EntriesDisowned that she did not write the entry at
 * `index`. Answers as of facts->as_of. */
bool authored_is_disowned(struct facts *facts, uint64_t person, uint64_t session, uint64_t index);

#endif
