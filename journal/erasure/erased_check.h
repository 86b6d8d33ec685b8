/* Finds the parts of a log that lack their text although no erasure record covers them. Such a part
 * is a forgery: somebody has removed a text, and the hashes cannot show that. In the same way, a
 * part that a node withholds must be covered by a block.
 *
 * An erasure record comes after what it erases. So the records are saved in an unnamed file, and
 * are checked when the journal has applied the whole log. The file holds no personal text.
 *
 * Threads: one. */
#ifndef JOURNAL_ERASURE_ERASED_CHECK_H
#define JOURNAL_ERASURE_ERASED_CHECK_H

#include "base/buffer.h"
#include "journal/journal.h"

#include <stdio.h>

/* The personal texts that a running node still stores, but did not send, as they are blocked. */
struct erased_withheld {
    const uint32_t *parts; /* In ascending order. */
    size_t count;
    bool is_stored_whole; /* On the node's disk the record is not of the kind RECORD_ERASED. */
};

struct erased_findings {
    uint64_t records, parts; /* Records and parts that lack a text. */
    uint64_t uncovered;      /* How many of the missing texts no erasure record covers. */
    uint64_t index;          /* The entry of the first uncovered part. */
    uint32_t part;
    struct {
        uint64_t count, index; /* Withheld texts that no block covers; the first one's entry. */
        uint32_t part;
    } unblocked;
};

/* Zero this struct before use, and set `directory`, which is borrowed. */
struct erased_check {
    const char *directory;
    FILE *file;
    struct buffer scratch;
    uint64_t set_aside, last_index; /* The number of records in `file`; the last index checked. */
    struct erased_findings found;   /* The findings in the records so far. */
};

/* Takes a record of any kind. Returns STATUS_CORRUPT if the record claims to be erased, but does
 * not have that form. Other failures are STATUS_NO_MEMORY and STATUS_IO. */
int erased_check_take(struct erased_check *check, const struct record *record,
    const struct erased_withheld *withheld, struct arena *arena);

/* Compares the saved records with the erasure records that the journal has committed. Afterwards
 * the check is ready for another copy of the log. */
int erased_check_end(struct erased_check *check, struct journal *journal, struct arena *arena,
    struct erased_findings *findings);

void erased_check_close(struct erased_check *check);

#endif
