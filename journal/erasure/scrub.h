/* Applies the erasure records to a log: the parts that they cover (coverage.h) lose their text in a
 * copy of the log (storage/log_scrub.h). node/erasure/README.md says how and why.
 *
 * Threads: the one that writes the log. Nothing else may use the log or write the views. */
#ifndef JOURNAL_ERASURE_SCRUB_H
#define JOURNAL_ERASURE_SCRUB_H

#include "journal/journal.h"

/* Sets *erasure_record to the index of the newest applied TextsErased, or to 0 if the log was
 * already cleaned up to it (the scrubbed index). Returns the status of the views. */
int scrub_due(const struct log *log, struct journal *journal, uint64_t *erasure_record);

/* True if a committed entry after the index `applied` and above the scrubbed index has a
 * TextsErased, so that a scrub may be due when the views have caught up. This reads those records,
 * and validates none. */
bool scrub_may_become_due(const struct log *log, uint64_t applied);

struct scrub {
    struct log *log;
    struct journal *journal;
    uint64_t erasure_record; /* The index of the newest erasure to apply, from scrub_due(). */
    void (*progress)(void *arg, uint64_t done, uint64_t total); /* In records. May be NULL. */
    void *arg;
    uint64_t records, parts; /* How many records were changed, and parts erased. */
};

/* Runs log_scrub_copy() with all applied erasure records. It also fails with the status of the
 * views, and with STATUS_MALFORMED if a covered part cannot be erased: err names its entry. */
int scrub_copy(struct scrub *scrub, struct error *err);

/* A search for the newest erasure record whose texts are all gone from the log. Zero it first. */
struct scrub_search {
    uint64_t
        erasure_record; /* The result so far, as a log index. 0: none above the scrubbed index. */
    uint64_t next;      /* The next log index to read. The search ends at erasure_record. */
};

/* Searches one more piece of the log. It only reads, so any thread of a node may call it. */
int scrub_search_step(struct scrub_search *search, const struct log *log, struct journal *journal);

#endif
