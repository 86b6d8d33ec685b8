/* Apply: reads committed records from the log, validates them, and writes verdicts and views. Each
 * record is applied once, in order.
 *
 * apply_run() applies one piece of the log in one transaction of the views. A piece has the limits
 * below, and ends early if its changes take much disk space: on a disk that is nearly full, a small
 * transaction still finds room. It also ends with an entry that has signed items, so that the loop
 * takes a revocation before anything later can be read. struct applier is the thread that does this
 * for the daemon.
 *
 * Apply pauses, and says why, if it cannot go on now: the log needs a newer version of this
 * program (a feature level or a kind of record), the views have no space, or the node has crashed
 * at the next record (storage/crash_note.h).
 *
 * Threads: all functions on the loop. Only apply_run(), apply_validate() and apply_settle()
 * run on the thread that writes the views. */
#ifndef NODE_THREADS_APPLY_H
#define NODE_THREADS_APPLY_H

#include "journal/journal.h"
#include "node/threads/digests.h"
#include "node/threads/pace.h"

#include <uv.h>

enum {
    APPLY_PIECE_BYTES = 1 << 20,
    /* Records per transaction. More would usually exceed APPLY_PIECE_ROOM, and be read in vain. */
    APPLY_PIECE_RECORDS = 200,
    /* The most bytes by which one transaction may extend the views' file (txn.takes). Only its last
     * entry may exceed this. */
    APPLY_PIECE_ROOM = VIEWS_AHEAD / 2,
    /* A flush writes each changed page again. So while the views are flushed, a transaction may
     * have this many times the records and the room, and more bytes. It then also has a time
     * limit. */
    APPLY_FLUSHED_TIMES = 20,
    APPLY_FLUSHED_BYTES = 12 << 20,
    APPLY_FLUSHED_MS = 1000,
};

/* The status of a piece that would begin with the record at which the node has crashed. */
#define APPLY_CRASHED STATUS_UNAVAILABLE

/* The result of one command. */
struct apply_result {
    uint64_t index;
    uint64_t school;
    uint8_t entry_id[ENTRY_ID_SIZE]; /* Zeros if the payload cannot be decoded. */
    int64_t recorded_at_ms; /* If the payload cannot be decoded: the previous entry's time. */
    struct verdict verdict;
};

struct apply_piece {
    uint64_t upto; /* The last index that the views have applied. */
    /* After a failure apply cannot go on, unless apply_parks(status) says that it only pauses. */
    int status;
    bool log_failed;    /* status is about the log: it cannot be read at upto + 1. */
    bool has_settings;  /* The last entry has a signed cluster setting (OrderRecorded). */
    uint64_t commit_ms; /* How long the commit of the views took. */
    struct apply_result *results;
    size_t count;
    struct journal_progress progress; /* The progress after `upto` was applied. */
    struct digests digests;           /* The digests at indexes in this piece. */
    struct arena arena;               /* Holds the results. */
};

/* True if this status of a piece says that apply cannot go on now, and that the views are whole. */
bool apply_parks(int status);

/* Applies the records from … to, or the first piece of them. All must be committed and in the log.
 * Returns piece->status. After a final failure the views must not be trusted any more, unless
 * piece->log_failed. Fills piece in any case. piece may not move; apply_piece_deinit() frees what
 * it holds. */
int apply_run(struct journal *journal, struct log *log, uint64_t from, uint64_t to,
    struct apply_piece *piece);

/* apply_run() in two steps, for records that may never be committed. Their results are invisible
 * before the second step, and are discarded if `committed` is false: the piece then has no results,
 * and STATUS_OK. Both steps run on one thread, and nothing else may write the views in between. */
struct apply_validated { /* Private. */
    struct journal *journal;
    struct apply_piece *piece;
    struct txn txn;
    uint64_t from;
};
void apply_validate(struct apply_validated *validated, struct journal *journal,
    const struct record *records, size_t count, struct apply_piece *piece);
int apply_settle(struct apply_validated *validated, bool committed);

void apply_piece_deinit(struct apply_piece *piece);

struct applier;

/* Called on the loop with the result of apply_run(). piece is valid until it returns. */
typedef void (*applier_done_cb)(void *arg, const struct apply_piece *piece, int status);

/* Several appliers, each with its own thread, may share a journal if one works at a time. */
struct applier_options {
    enum pace pace;
    struct journal *journal;
    struct log *log;
    applier_done_cb done;
    void *arg;
};
int applier_start(struct applier **applier, uv_loop_t *loop, const struct applier_options *options);
/* Gives the next range to the thread. All appliers of a journal together may have only one range at
 * a time, so wait for `done` first. */
void applier_give(struct applier *applier, uint64_t from, uint64_t to);
/* Like applier_give(), for records that are not committed yet. Their validation begins at
 * applier_wake(). applier_settle() then says whether they are committed, and `done` follows. The
 * records are borrowed until then. */
void applier_give_early(struct applier *applier, const struct record *records, size_t count);
void applier_wake(struct applier *applier);
void applier_settle(struct applier *applier, bool committed);
/* Waits for the piece under way and ends the thread; `done` is not called for that piece. The loop
 * must run on: it frees applier and then calls closed. */
void applier_stop(struct applier *applier, void (*closed)(void *arg), void *arg);

#endif
