/* Finds backdated entries: entries with a timestamp at which they did not exist yet.
 *
 * Evidence shows how many entries a school had at some time. So the school's next entry, and each
 * entry of any school that follows it in the log, was recorded later. against.h passes each record
 * to this module, in log order.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_BACKDATED_H
#define CLI_AUDIT_BACKDATED_H

#include "cli/audit/evidence.h"
#include "journal/rules/verdict.h"
#include "storage/record.h"

/* An entry gets its time before a majority has stored it, and slow disks can delay that. */
enum { BACKDATED_TOLERANCE_S = 3600 };

/* A time at which the history was seen, and the evidence file that gives this time. */
struct time_bound {
    struct witness_time seen;
    const char *file;
};

/* The time bounds of one school. Initialize it with zeros. */
struct time_bounds {
    struct buffer all; /* An array of struct time_bound. */
    size_t passed; /* How many items of `all` have an entry count that the log has gone beyond. */
};

struct backdated_entry {
    uint64_t school, index;
    int64_t time_s;          /* The entry's timestamp. */
    struct time_bound bound; /* The latest time at which the entry did not exist yet. */
    struct buffer payload; /* The entry's bytes. Empty if too many entries were found before it. */
};

/* A break in the log's time: a recovery, or an entry whose time is before the time of the previous
 * entry. Only `clock reset` allows such an entry. */
struct clock_step {
    uint64_t epoch;         /* The epoch that the recovery began. 0: the clocks were set back. */
    uint64_t school, index; /* The entry whose time is before that of the previous entry. */
    int64_t from_s, to_s;   /* The times of the entries before and after the break. 0: none. */
    /* The bytes of the entry at `index`, or of the recovery's record if read. */
    struct buffer payload;
};

/* The search for backdated entries. In arrays of two, [1] is for evidence that a majority of the
 * nodes has confirmed, and [0] for other evidence. */
struct backdated {
    int64_t now_s, previous_ms;
    uint64_t epoch;
    int64_t recovered_s;         /* The time of the last entry before this epoch. */
    struct time_bound latest[2]; /* The latest of the bounds that the log has passed. */
    /* Evidence dated after now_s, so an auditor's clock is wrong. It only causes a warning. */
    struct time_bound future;
    struct backdated_entry *entries; /* Only accepted entries are listed. */
    size_t count, room;
    size_t payload_bytes[2];
    struct clock_step *steps;
    size_t step_count, step_room;
};

/* Adds the times of a piece of evidence to `bounds`. Returns STATUS_OK or STATUS_NO_MEMORY. */
int backdated_add_bounds(
    struct backdated *found, struct time_bounds *bounds, const struct evidence *piece);
/* Notes that all following entries were recorded after the time of `bound`. */
void backdated_pass(struct backdated *found, struct time_bound bound);
/* Call this when the log goes beyond the first `size` entries of a school. */
void backdated_pass_size(struct backdated *found, struct time_bounds *bounds, uint64_t size);
/* Call this for the first epoch of the log, and for each recovery. `membership` may be empty.
 * Returns STATUS_OK or STATUS_NO_MEMORY. */
int backdated_begin_epoch(struct backdated *found, uint64_t epoch, struct bytes membership);
/* Applies all bounds of earlier epochs, because entries after a recovery are newer than them,
 * however many were lost. Call this after backdated_begin_epoch(), at the recovery's record. */
void backdated_pass_epoch(struct backdated *found, const struct time_bounds *bounds);
/* Notes that a recovery kept entries after `index` that a majority may never have stored. */
void backdated_uncertain_after(struct backdated *found, uint64_t index);

/* Checks the time of the next record. Returns STATUS_OK or STATUS_NO_MEMORY. */
int backdated_take(
    struct backdated *found, const struct record *record, const struct verdict *verdict);

size_t backdated_count(const struct backdated *found, bool is_confirmed);
void backdated_free(struct backdated *found);

#endif
