/* The files `seen` and `current` of a witness's folder (witness_dir.h): how many entries the school
 * had at which time. Times are seconds since 1970. The calls wait for the disk; any thread. */
#ifndef PROTO_PROOF_WITNESS_TIMES_H
#define PROTO_PROOF_WITNESS_TIMES_H

#include "proto/proof/witness_dir.h"

/* At this time the school was seen with `size` entries. */
struct witness_time {
    int64_t time;
    uint64_t size;
    uint64_t epoch; /* The cluster's epoch, or 0 if it is not known. */
    /* A majority of the nodes has confirmed that there were no more entries, and the cluster's
     * clock was not behind `time`. */
    bool is_confirmed;
};

/* Returns when the witness first stored the entry with this school_index, or 0 if unknown. */
int64_t witness_times_seen(const struct witness_school *kept, uint64_t entry);

/* Adds a line to the file `current` if seen.is_confirmed is set, and otherwise to `seen`. */
int witness_times_add(
    const struct witness_school *kept, struct witness_time seen, struct error *err);

/* Appends the lines of both files to an array of struct witness_time. A file may be missing. */
int witness_times_read(const struct witness_school *kept, struct buffer *times, struct error *err);

#endif
