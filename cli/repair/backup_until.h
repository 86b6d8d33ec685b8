/* Finds the record with which a restored journal ends: --until TIME or INDEX.
 *
 * The times of entries grow with the index, except where a ClockReset has ended a wrong time. So
 * one time may occur at several places of the log. The operator must then choose an index.
 *
 * Threads: one. */
#ifndef CLI_REPAIR_BACKUP_UNTIL_H
#define CLI_REPAIR_BACKUP_UNTIL_H

#include "storage/record.h"

enum { UNTIL_PLACES_MAX = 64 };

struct backup_until {
    int64_t time_ms; /* The time to find. */
    /* The result: each point in the log at which the entries' times go beyond time_ms. */
    struct {
        uint64_t index;  /* The last record to keep. */
        int64_t time_ms; /* When the last entry up to `index` was recorded. */
    } places[UNTIL_PLACES_MAX];
    unsigned count;
    /* The fields below are private. */
    uint64_t last;   /* The last record that was inspected. */
    int64_t last_ms; /* When the last inspected entry was recorded. 0: there was none. */
};

/* Call this for each record, in order. */
void backup_until_inspect(struct backup_until *until, const struct record *record);
/* Call this after the last record. */
void backup_until_end(struct backup_until *until);

#endif
