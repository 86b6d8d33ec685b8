/* Looks for damage in the tables of a journal, one part at a time: a school's rows, or a range of
 * indexes (sums.h). What it finds shows in journal_is_damaged().
 *
 * Threads: any. A struct scan belongs to one at a time. */
#ifndef JOURNAL_SCAN_H
#define JOURNAL_SCAN_H

#include "journal/journal.h"

/* The position of a running search for damage. Zero this struct before its first use. */
struct scan {
    uint64_t rounds;  /* How many passes over all tables are complete. */
    bool reads_ahead; /* The caller sets it when the pages are not in memory. */
    unsigned table;   /* `table` and `part` say what is checked next. Both are private. */
    uint64_t part;
};

/* True if every part was checked since the journal was opened. */
bool scan_has_checked_all(const struct journal *journal);

/* Returns how many parts were not checked yet. */
size_t scan_count_unchecked(const struct journal *journal);

/* The first function says whether all parts of one school were checked. The second checks them. */
bool scan_has_checked_school(const struct journal *journal, uint64_t school);
void scan_school(struct journal *journal, uint64_t school);

/* Checks one of the unchecked parts. Returns the bytes that it has read. */
uint64_t scan_unchecked(struct journal *journal);

/* Checks the next part of the round. Returns the bytes that it has read. */
uint64_t scan_next(struct scan *scan, struct journal *journal);

/* Scans one whole round. Returns false if the journal is damaged. */
bool scan_all(struct journal *journal);

#endif
