/* Replaces a log by a copy in which some records are changed. A record that is changed in place
 * would stay in the write-ahead file, and in LMDB's free pages.
 *
 * The copy is made in the folder `new` inside the log's directory, so that directory may be a
 * symbolic link or a mount point. Its files then take the places of the old ones, one after the
 * other. Wherever the process ends or the power fails, the log is whole:
 *
 *     1. data.mdb  It has the same records and names the same next frame as the old one, which has
 *                  all frames. So the old write-ahead file fits both.
 *     2. ahead     It has no frame, and no frame is needed.
 *     3. scrubbed  The scrubbed index comes last, when no old byte is left (see log_scrubbed()).
 *
 * Threads: the one that writes the log. No reader may be open. */
#ifndef STORAGE_LOG_SCRUB_H
#define STORAGE_LOG_SCRUB_H

#include "storage/log.h"

#define LOG_SCRUB_FOLDER "new"

struct log_scrub {
    /* The copy lacks the texts erased up to this index. The log must know it as committed, or the
     * copy fails with STATUS_PRECONDITION: a leader could otherwise send the records before it
     * again, with their texts. */
    uint64_t scrubbed;
    /* Is called for each record, in order, and may give it another kind and payload. That payload
     * is borrowed until the next call. A failure ends the copy. */
    int (*change)(void *arg, struct record *record, struct error *err);
    /* Is called every few megabytes with the number of copied records. May be NULL. */
    void (*progress)(void *arg, uint64_t done, uint64_t total);
    void *arg;
};

/* Makes the copy, with the bounds and the records that are not committed, and reads it back. The
 * log stays open and has the same records, also after a failure, which leaves no copy behind.
 * STATUS_FULL: the disk has no room. STATUS_CORRUPT: a record is damaged. */
int log_scrub_copy(struct log *log, const struct log_scrub *scrub, struct error *err);

/* Puts the copy in the place of the log in this directory. Call it only after log_scrub_copy() has
 * succeeded and the log was closed, without a write in between. After a failure the log is whole,
 * but may have its old scrubbed index. */
int log_scrub_install(const char *path, struct error *err);

/* Notes that an open log is clean up to this erasure record, because its files never held the
 * erased texts. Any thread may call it. STATUS_PRECONDITION: a record was repaired, or the log does
 * not know the erasure record as committed. */
int log_scrub_note_clean(const struct log *log, uint64_t erasure_record);

/* Deletes what an interrupted scrub has left in this directory. */
int log_scrub_clear(const char *path, struct error *err);

#endif
