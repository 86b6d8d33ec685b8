/* Finds entries that bear a time at which they did not exist yet.
 *
 * Evidence says that a school had so many entries at some time. So the school's next entry, and
 * each entry of any school that follows it in the log, was recorded later. against.h calls this for
 * each record in their order.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_BACKDATED_H
#define CLI_AUDIT_BACKDATED_H

#include "cli/audit/evidence.h"
#include "journal/rules/verdict.h"
#include "storage/record.h"

/* An entry gets its time before a majority has stored it, and slow disks can delay that. */
enum { BACKDATED_TOLERANCE_S = 3600 };

/* A time, and the evidence that has it. */
struct time_bound {
    struct witness_time seen;
    const char *file;
};

/* Those of one school. Zero it to begin. */
struct time_bounds {
    struct buffer all; /* An array of struct time_bound. */
    size_t passed;     /* The log has gone beyond the sizes of so many. */
};

struct backdated_entry {
    uint64_t school, index;
    int64_t time_s;          /* The time that it bears. */
    struct time_bound bound; /* The latest time at which it did not exist. */
    struct buffer payload;   /* Empty if too many were found before it. */
};

/* A place where the log's time does not simply go on: a recovery, or an entry whose time is before
 * that of the previous one. Only `clock reset` allows that. */
struct clock_step {
    uint64_t epoch;         /* That the recovery has begun. 0: the clocks were set back. */
    uint64_t school, index; /* Of the entry with the earlier time. */
    int64_t from_s, to_s;   /* Of the entries before and after it. 0: there is none. */
    struct buffer payload;  /* Of that entry, or of the recovery's record if that was read. */
};

/* Arrays with two elements have the unconfirmed one first. */
struct backdated {
    int64_t now_s, previous_ms;
    uint64_t epoch;
    int64_t recovered_s;         /* The time of the last entry before this epoch. */
    struct time_bound latest[2]; /* Of those that the log has gone beyond. */
    /* A time after now_s, so one of the auditor's clocks is wrong. It bounds nothing. */
    struct time_bound future;
    struct backdated_entry *entries; /* Only accepted ones. */
    size_t count, room;
    size_t payload_bytes[2];
    struct clock_step *steps;
    size_t step_count, step_room;
};

/* Adds the times of a piece. STATUS_OK or STATUS_NO_MEMORY. */
int backdated_add_bounds(
    struct backdated *found, struct time_bounds *bounds, const struct evidence *piece);
/* All later entries were recorded after this time. */
void backdated_pass(struct backdated *found, struct time_bound bound);
/* The log goes beyond `size` entries of a school. */
void backdated_pass_size(struct backdated *found, struct time_bounds *bounds, uint64_t size);
/* The log begins with this epoch, or a recovery does. `membership` may be empty. Returns
 * STATUS_OK or STATUS_NO_MEMORY. */
int backdated_begin_epoch(struct backdated *found, uint64_t epoch, struct bytes membership);
/* What follows a recovery is newer than all that was seen in earlier epochs, however many entries
 * were lost. Call it after backdated_begin_epoch(), at the recovery's own record. */
void backdated_pass_epoch(struct backdated *found, const struct time_bounds *bounds);
/* A recovery has kept entries after this index that a majority may never have had. */
void backdated_uncertain_after(struct backdated *found, uint64_t index);

/* STATUS_OK or STATUS_NO_MEMORY. */
int backdated_take(
    struct backdated *found, const struct record *record, const struct verdict *verdict);

size_t backdated_count(const struct backdated *found, bool is_confirmed);
void backdated_free(struct backdated *found);

#endif
