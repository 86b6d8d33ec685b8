/* What the files log*.c share. log_lmdb.c knows LMDB, log_frame.c the write-ahead file, and
 * log_stage.c what is in memory. The others join them. */
#ifndef STORAGE_LOG_PRIVATE_H
#define STORAGE_LOG_PRIVATE_H

#include "base/directory.h"
#include "storage/log.h"
#include "storage/log_tail.h"

enum {
    LOG_KEY_SIZE = 8,
    LOG_FILLS_AT_START = 2, /* See log_settle(). */
};

struct log_group {
    struct log log;
    struct log_view flushed; /* What readers see. Under log_files.lock. */
    struct log_view staged;  /* `flushed` plus the batch being written. For the writer. */
    uint64_t changed_from;   /* `flushed` and `staged` differ from this index on. */
    bool is_new;             /* LMDB has nothing of it. */
    bool is_repaired;        /* Since it was opened. Under log_files.lock. */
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

/* The number of the first frame that LMDB lacks, and how many copies each block has in the
 * write-ahead file. False if there is none, or txn failed: the directory is new, or an older
 * version wrote it. */
bool log_find_next(
    struct txn *txn, const struct log_files *files, uint64_t *next, unsigned *copies);

/* Commits all that is staged to LMDB, with `next`. Memory lets go of the records when they are
 * published. STATUS_MAP_FULL: nothing was written. */
int log_fill(struct log_files *files, uint64_t next);

/* ---- log_stage.c ---- */

/* Returns false if the change would break an invariant of the log (storage/log.h). */
bool log_fits(const struct log_group *group, const struct log_write *write);
/* Adds a change that fits to what is staged. */
int log_stage(struct log_group *group, const struct log_write *write);
/* Drops what is staged. */
void log_unstage(struct log_files *files);
/* Shows readers what is staged. */
void log_publish(struct log_files *files);

/* The stored record of an index >= view->first. */
const struct log_item *log_item_at(const struct log_view *view, uint64_t index);

/* ---- log_frame.c ---- */

/* Finds the group, and loads it if it was not. STATUS_NOT_FOUND: there is no such log, and it may
 * not be created. */
int log_group_get(struct log_files *files, uint32_t number, bool may_create,
    struct log_group **group, struct error *err);

/* The size of a frame with all that is staged. 0: nothing has changed. */
size_t log_frame_size(const struct log_files *files);
/* Writes and flushes a frame with all that is staged. */
int log_frame_write(struct log_files *files, size_t size);
/* Stages and publishes all frames that LMDB lacks. The caller wants to open this group. */
int log_recover(struct log_files *files, uint32_t group, struct error *err);

/* ---- log.c ---- */

/* The directory of the files. Borrowed while they are open. */
const char *log_directory(const struct log_files *files);
/* The path of a file there, whose name is not longer than "data.mdb". */
void log_file_path(const struct log_files *files, const char *name, char path[DIRECTORY_PATH_SIZE]);

/* ---- log_scrubbed.c ---- */

/* Reads the scrubbed index. A scrubbed index above `committed`, or with a later frame than the
 * database names, was left by another database: it counts as 0, and log_settle() deletes it before
 * the log can grow up to it. */
void log_scrubbed_load(struct log_files *files, uint64_t committed);
/* For a directory without a scrubbed index. Flushes the file, but not its name. */
int log_scrubbed_write(const struct log_files *files, uint64_t index, uint64_t frame);
/* Deletes the scrubbed index, and flushes the deletion. */
int log_scrubbed_delete(struct log_files *files);

/* ---- log_write.c ---- */

/* The space that a change takes in LMDB. */
size_t log_room(const struct log_write *write);

/* Makes the write-ahead file if it is missing, skips numbers that a torn frame may have, fills
 * LMDB as often as is due, and blanks garbage. After it frames may be written.
 *
 * LMDB has two meta pages and no checksum on them. If the newer one is damaged, LMDB goes back by
 * one transaction without a word. So both must know the number of the next frame. The same errors
 * as log_batch_begin(). */
int log_settle(struct log_files *files);

/* Gives files that were opened with no_ahead an empty write-ahead file, whose next frame has this
 * number, and commits all that is staged to both meta pages. */
int log_begin_ahead(struct log_files *files, uint64_t next);

#endif
