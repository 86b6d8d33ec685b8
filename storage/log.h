/* The log of one group. It is the Raft log and the source of everything in the journal. Code
 * outside storage/ reads and writes it only by the functions here, and does not know files, tables
 * or pages.
 *
 * What always holds:
 * - The log has the indexes 1 … bounds.last_index, without gaps.
 * - Records up to bounds.committed are never changed or removed, and committed never becomes
 *   smaller. Only a scrub takes texts out of them, while the log is closed (storage/log_scrub.h).
 * - Every write also stores the bounds. So after a power cut the node knows what is committed, and
 *   detects a log that does not end where the bounds say.
 *
 * All logs of a node are in one directory. A batch is first written to the write-ahead file `ahead`
 * (storage/write_ahead.h), with one flush. Many batches later LMDB gets them, in one transaction.
 * Until then their records are also in memory, where readers find them. A start reads the
 * write-ahead file from where LMDB ends. The bytes on disk are described in storage/log_lmdb.c and
 * storage/log_frame.c.
 *
 * Threads: one thread opens logs and writes. Any thread may read. */
#ifndef STORAGE_LOG_H
#define STORAGE_LOG_H

#include "storage/bad_page.h"
#include "storage/disk/reserve.h"
#include "storage/env.h"
#include "storage/record.h"
#include "storage/state.h"
#include "storage/write_ahead.h"

#include <pthread.h>

/* ---- opening ---- */

/* Describes a part of a log that was found on disk: the whole database, or one change in a frame of
 * the write-ahead file. */
struct log_found {
    uint32_t group;
    uint64_t frame; /* The first block of its frame in the write-ahead file. 0: the database. */
    uint64_t truncate_from; /* The change removes the records from this index on. 0: none. */
    uint64_t first, last;   /* Indexes of the records. last < first: none. */
    uint64_t committed;
};

enum { LOG_GROUPS_MAX = 64 };

#define LOG_SCRUBBED_FILE "scrubbed"
/* All files that the directory of a log may have. */
#define LOG_FILE_NAMES                                                                 \
    LOG_SCRUBBED_FILE, "data.mdb", "lock.mdb", "ahead", FREE_LIST_NOTE, BAD_PAGE_FILE, \
        BAD_PAGE_TRIED, "checked", "differs", "crashed"

/* The files with the logs of all groups of a node. Its fields are private to storage/: .ci/check
 * refuses the name log_env elsewhere. */
struct log_files {
    struct env log_env;
    struct reserve reserve;
    struct write_ahead ahead;
    struct env_table bounds;
    const struct file_io *ahead_io;
    uint64_t ahead_size;
    bool no_ahead;
    bool no_flush;
    void (*found)(void *arg, const struct log_found *found);
    void *found_arg;
    bool recovered;     /* The write-ahead frames that are not in LMDB were read into memory. */
    unsigned fills_due; /* LMDB commits still needed before a write-ahead frame may be written. */
    uint64_t filled;    /* LMDB holds the data of all write-ahead frames before this number. */
    size_t waiting;     /* About how many bytes LMDB needs for the frames that it still lacks. */
    size_t group_count;
    struct log_group *groups[LOG_GROUPS_MAX];
    _Atomic uint64_t scrubbed; /* Texts erased up to this index are gone: see log_scrubbed(). */
    pthread_mutex_t lock;      /* Protects what readers see of the groups. */
};

struct log_options {
    size_t map_size; /* The largest size of the database. 0: 256 GiB. */
    /* Refuse a missing log (STATUS_CORRUPT) instead of making an empty one. A node sets this at its
     * start, because it must write nothing before everything is checked. */
    bool must_exist;
    /* Disk space to keep allocated ahead, so that a full disk is noticed before a write. A node
     * uses RESERVE_AHEAD. 0: none. */
    uint64_t ahead;
    /* The size of the write-ahead file. Always the same for one directory. 0: WRITE_AHEAD_SIZE. */
    uint64_t ahead_size;
    /* Make no write-ahead file, and write each batch to the database itself. For a new directory:
     * the first node that writes there makes the file. */
    bool no_ahead;
    /* While a log is opened, this is called with each part, in order. For `zhurnalctl inspect`. */
    void (*found)(void *arg, const struct log_found *found);
    void *found_arg;
    bool no_flush; /* For a temporary log: a power cut may lose everything. */
    /* For tests. */
    const struct file_io *ahead_io;          /* Is used in place of the real write-ahead file. */
    int (*fault)(void *arg, enum env_op op); /* Injects failures: see struct env_options. */
    void *fault_arg;
};

struct log {
    struct log_files *files;
    uint32_t group;
    struct env_table records; /* This field and the next are private. */
    struct log_group *state;  /* The state of the writer, and what readers see. */
};

/* Opens the files, and makes the directory and an empty database if there is none. STATUS_CORRUPT:
 * the database is damaged. `files` must not move until it is closed. */
int log_files_open(struct log_files *files, const char *path, const struct log_options *options,
    struct error *err);
/* Closes the files, if they are open. No reader may be open. */
void log_files_close(struct log_files *files);

/* Returns STATUS_CORRUPT if LMDB's list of free pages is damaged. The logs can then still be read,
 * but each write to LMDB fails. */
int log_files_check_writable(const struct log_files *files, struct error *err);

/* Makes an empty log if there is none, unless options.must_exist. STATUS_CORRUPT: the log does
 * not end where its bounds say, or does not verify. STATUS_UNIMPLEMENTED: a newer version wrote it.
 * err says what to do. */
int log_open(struct log *log, struct log_files *files, uint32_t group, struct error *err);

/* True if the write-ahead file ends with garbage in both copies: the log may have lost its last
 * batch, and that may have been acknowledged. It can be read, but until log_resume() a write fails
 * with STATUS_PRECONDITION, because it would erase the only sign of this. */
bool log_is_uncertain(const struct log *log);
/* For a tool that checks a log. STATUS_CORRUPT: its end is uncertain, and err explains that. */
int log_check_end(const struct log *log, struct error *err);

/* Returns how many flushed blocks of the write-ahead file were found with one bad copy. Nothing is
 * lost, but the disk has failed. */
uint64_t log_bad_copies(const struct log *log);

/* Writes to the database what only the write-ahead file holds. After a failed flush, that data may
 * be only in the page cache: the node would act on it, and a power cut would lose it. So call this
 * before the node acts on the log. Fails as log_write() does. */
int log_renew(struct log *log);
/* Like log_renew(), for a node's start. If the log may have lost its last batch, that is first
 * noted in `state`. Only then is the database written, and the garbage in the write-ahead file
 * overwritten. So after a crash at any point, one of the two files still shows the possible
 * loss. */
int log_resume(struct log *log, struct state *state);

/* Renames the directory of a closed database, so that a new one can be made in its place and the
 * old one examined. The new name is path.damaged-1, or the first higher number that is free.
 * Flushed when it returns. */
int log_set_aside(const char *path, struct error *err);

/* Sets err to a message with advice about the damage at `index` (0: at no particular index).
 * `status` is the result of the failed read. Returns status. */
int log_explain(const struct log *log, uint64_t index, int status, struct error *err);

/* Calls fatal with the message of log_explain(), for a record that the process must have. */
void log_fail(const struct log *log, uint64_t index, int status,
    void (*fatal)(void *arg, int status, const char *why), void *arg);

/* ---- writing ---- */

struct log_bounds {
    uint64_t last_index; /* 0 if the log is empty. */
    uint64_t last_term;
    uint64_t committed;
    uint64_t membership_index; /* Index of the newest committed membership. 0: none. */
    int64_t last_stamp_ms; /* The latest timestamp (recorded_at) of any entry ever in the log. */
    /* The newest term in which records were written or removed. It may be newer than last_term. 0:
     * only an older version has written. */
    uint64_t write_term;
};

/* One change of the log: first the truncation, then the new records, then the bounds. The new
 * records follow the remaining ones without a gap, and their terms never decrease. Their kinds must
 * be known ones: the caller checks records from other nodes. */
struct log_write {
    uint64_t truncate_from; /* Remove this index and all above it. 0: none. Must be > committed. */
    const struct record *records;
    size_t count;
    uint64_t committed;        /* Ignored if it is less than the present value. */
    uint64_t membership_index; /* Raises that field of log_bounds. Ignored if lower. */
    int64_t last_stamp_ms;     /* Raises that field of log_bounds. Ignored if lower. */
    uint64_t write_term;       /* Raises that field of log_bounds. Ignored if lower. */
};

/* The maximum size on disk of the records of one batch. It is half of the disk space that is surely
 * allocated in advance, because pages are not full, and branch pages take space too. */
enum { LOG_BATCH_BYTES = RESERVE_AHEAD / 4 };

/* Changes that are written together and flushed once. */
struct log_batch {
    struct log_files *files; /* Private. */
    size_t size;             /* Private. */
    int status;              /* Private. */
};

/* Begins a batch. STATUS_FULL, STATUS_MAP_FULL: the disk or the database has no space for one.
 * Nothing was begun; try again later. After any other failure the process must end. */
int log_batch_begin(struct log_batch *batch, struct log_files *files);
/* Adds a change. Returns false if the batch is full and did not take it. An empty batch takes any
 * change, up to a quarter of the write-ahead file. */
bool log_batch_add(struct log_batch *batch, const struct log *log, const struct log_write *write);
/* Writes and flushes the batch. STATUS_MAP_FULL: nothing was written; try again later. After any
 * other failure the contents of the file are unknown: the process must end, and read them at its
 * next start. */
int log_batch_commit(struct log_batch *batch);

/* Writes one change as a batch of its own. */
int log_write(const struct log *log, const struct log_write *write);

/* Repairs committed records that the disk has damaged, by storing them again. Readers find the new
 * ones from then on. Records that can still be read stay as they are. Before it stores any, it
 * deletes the scrubbed index, because the source may have texts that are erased here. Flushed when
 * it returns. Fails as log_batch_begin() does. */
int log_repair(const struct log *log, const struct record *records, size_t count);
/* Returns the number of records that log_repair() has stored. */
uint64_t log_repaired(const struct log *log);

/* ---- reading ---- */

/* A snapshot of a log. Records before the index `first` are in LMDB, the others in memory. */
struct log_view {
    uint64_t first;
    struct log_tail *tail; /* The records in memory. NULL: there are none. */
    struct log_bounds bounds;
};

/* A reader sees the log as of its last flush before log_reader_open(), and nothing newer. Close it
 * before waiting or sending anything (storage/env.h).
 *
 * A reader remembers its first failure. After it every read finds nothing. */
struct log_reader {
    const struct log *log; /* All fields are private. */
    struct log_view view;
    struct txn txn;
};

void log_reader_open(struct log_reader *reader, const struct log *log);
/* Closes the reader, and returns its first failure or STATUS_OK. It may be closed or all zeros. */
int log_reader_close(struct log_reader *reader);
int log_reader_status(const struct log_reader *reader);

struct log_bounds log_bounds(struct log_reader *reader);

/* Reads a record. Returns false if there is none at index, or the reader failed. A record that does
 * not verify, or that only a newer version knows, makes the reader fail with the status of
 * record_decode(). record->payload is valid until the reader is closed. */
bool log_read(struct log_reader *reader, uint64_t index, struct record *record);

/* Finds the log's newest membership, committed or not. False: there is none, or the reader
 * failed. */
bool log_find_membership(struct log_reader *reader, struct record *newest);

/* Returns the term of the record at index, or 0 if there is none. */
uint64_t log_term(struct log_reader *reader, uint64_t index);

/* True if this log is certain to hold the committed entries up to `to`: either it knows `to` as
 * committed, or its entry at `to` has the term to_term (0: not known). Two logs with the same term
 * at an index are the same up to there. */
bool log_holds(struct log_reader *reader, uint64_t to, uint64_t to_term);

/* Reads records from first on: at most count, and at most bytes_max of payload, but always one.
 * Returns how many there are. 0: there is no record at first, or the reader failed. The caller
 * frees *records, one block with all payloads. */
size_t log_read_range(struct log_reader *reader, uint64_t first, size_t count, size_t bytes_max,
    struct record **records);

/* Like log_read_range(), with its own reader, for a caller that must report a damaged index. If any
 * record of the range cannot be read, it returns only the record at `first`, and fails only if that
 * is the damaged one. *found is 0 with STATUS_OK if there is no record at `first`. */
int log_read_from(const struct log *log, uint64_t first, size_t count, size_t bytes_max,
    struct record **records, size_t *found);

/* Reads the whole log. Returns the first index that cannot be read. 0: there is none. */
uint64_t log_find_damaged(const struct log *log);

/* The scrubbed index: no file of the log has a text that an erasure record up to this index covers.
 * 0: the log was never scrubbed, or was repaired since. It falls to 0 before a reader can find a
 * repaired record. */
uint64_t log_scrubbed(const struct log *log);

/* Returns the size of the log's database on the disk, in bytes. */
uint64_t log_size(const struct log *log);

/* Sets *bounds to what is on stable storage: what the node would find after a power cut. */
int log_flushed(const struct log *log, struct log_bounds *bounds);

#endif
