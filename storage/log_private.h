/* Declarations that the files log*.c share. log_lmdb.c handles LMDB, log_frame.c the write-ahead
 * file, and log_stage.c the records in memory. The other files combine these three. */
#ifndef STORAGE_LOG_PRIVATE_H
#define STORAGE_LOG_PRIVATE_H

#include "base/directory.h"
#include "storage/log.h"
#include "storage/log_tail.h"

enum {
    LOG_KEY_SIZE = 8,
    LOG_FILLS_AT_START = 2, /* Commits to LMDB at a start: one for each of its two meta pages. */
};

struct log_group {
    struct log log;
    struct log_view flushed; /* The log as readers see it. log_files.lock protects it. */
    struct log_view staged;  /* The log as the writer sees it: with the current batch. */
    uint64_t changed_from;   /* `flushed` and `staged` differ from this index on. */
    bool is_new;             /* LMDB has no data of this group yet. */
    bool is_repaired; /* A record was repaired since the log was opened. Under log_files.lock. */
};

/* ---- log_lmdb.c ---- */

struct log_key {
    uint8_t data[LOG_KEY_SIZE];
};

struct bytes log_key_of(uint64_t index, struct log_key *key);

/* Finds a record that was stored once more because the disk had damaged it. */
bool log_find_repaired(struct txn *txn, const struct log *log, uint64_t index, struct bytes *value);
uint64_t log_count_repaired(struct txn *txn, const struct log *log);

/* Reads the group's tables into *group and checks that the log ends where its bounds say.
 * STATUS_NOT_FOUND: there is no such log, and err is not set. */
int log_load(struct log_group *group, struct error *err);

/* Reads the number of the first frame that LMDB lacks, and how many copies each block has in the
 * write-ahead file. Returns false if txn failed, or if the row is missing: the directory is new, or
 * an older version wrote it. */
bool log_find_next(
    struct txn *txn, const struct log_files *files, uint64_t *next, unsigned *copies);

/* Commits all changes in memory to LMDB, and stores `next` as the first write-ahead frame that LMDB
 * lacks. log_publish() later frees the records. STATUS_MAP_FULL: nothing was written. */
int log_fill(struct log_files *files, uint64_t next);

/* ---- log_stage.c ---- */

/* Returns false if the change would break an invariant of the log (storage/log.h). */
bool log_fits(const struct log_group *group, const struct log_write *write);
/* Stages a change. log_fits() must be true for it. */
int log_stage(struct log_group *group, const struct log_write *write);
void log_unstage(struct log_files *files);
/* Makes the staged changes visible to readers. */
void log_publish(struct log_files *files);

/* Returns the record in memory at this index, which must be at least view->first. */
const struct log_item *log_item_at(const struct log_view *view, uint64_t index);

/* ---- log_frame.c ---- */

/* Finds the group, and loads it if it was not. STATUS_NOT_FOUND: there is no such log, and it may
 * not be created. */
int log_group_get(struct log_files *files, uint32_t number, bool may_create,
    struct log_group **group, struct error *err);

/* Returns the size of a frame with all staged changes, or 0 if nothing has changed. */
size_t log_frame_size(const struct log_files *files);
/* Writes and flushes a frame with all that is staged. */
int log_frame_write(struct log_files *files, size_t size);
/* Stages and publishes all frames that LMDB lacks. The caller wants to open this group. */
int log_recover(struct log_files *files, uint32_t group, struct error *err);

/* ---- log.c ---- */

/* Returns the directory of the files. The text is valid while they are open. */
const char *log_directory(const struct log_files *files);
/* Writes the path of a file in that directory. The name must not be longer than "data.mdb". */
void log_file_path(const struct log_files *files, const char *name, char path[DIRECTORY_PATH_SIZE]);

/* ---- log_scrubbed.c ---- */

/* Reads the index up to which erased texts are gone from the log. If it is above `committed`, or
 * its file names a later frame than the database does, another database has left it. It then counts
 * as 0, and log_settle() deletes it before the log can grow up to it. */
void log_scrubbed_load(struct log_files *files, uint64_t committed);
/* Writes the scrubbed index where there is none yet. Flushes the file, but not its directory. */
int log_scrubbed_write(const struct log_files *files, uint64_t index, uint64_t frame);
/* Deletes the scrubbed index, and flushes the deletion. */
int log_scrubbed_delete(struct log_files *files);

/* ---- log_write.c ---- */

/* Returns the space that a change takes in LMDB. */
size_t log_room(const struct log_write *write);

/* Prepares for writing frames: makes the write-ahead file if it is missing, skips the numbers that
 * a torn frame may have, fills LMDB as often as is due, and overwrites garbage.
 *
 * LMDB has two meta pages and no checksum on them. If the newer one is damaged, LMDB silently goes
 * back by one transaction. So both must have the number of the next frame. Fails as
 * log_batch_begin() does. */
int log_settle(struct log_files *files);

/* For a log opened with no_ahead: makes an empty write-ahead file whose next frame is `next`, and
 * commits all changes in memory to LMDB, so that both of its meta pages have them. */
int log_begin_ahead(struct log_files *files, uint64_t next);

#endif
