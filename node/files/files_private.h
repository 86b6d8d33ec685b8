/* What the files of this folder share. */
#ifndef NODE_FILES_FILES_PRIVATE_H
#define NODE_FILES_FILES_PRIVATE_H

#include "journal/files/file_rows.h"
#include "node/common/logline.h"
#include "node/files/files.h"
#include "node/service/read.h"
#include "proto/codec/draft_builder.h"
#include "storage/files/backup_copies.h"
#include "storage/files/file_store.h"
#include <zhurnal/v1/file.pb-c.h>

enum {
    FILES_CALL_MS = 10 * 60 * 1000, /* The time limit of a transfer, enough for a slow line. */
    FILES_PIECE_MAX = 256 << 10,    /* The largest part of a file in one message. */
    FILES_RETRY_MS = 10 * 1000,     /* The pause before a missing file is asked for again. */
    FILES_HELD_MAX = 256 << 20,     /* Bytes of files in memory. One certificate may use half. */
};

/* The memory reserved for one upload or download. It is outside the caller's memory limit in the
 * server, so large files do not crowd out a front end's other calls. Zeroed at first. */
struct files_hold {
    const void *caller;
    size_t size; /* The bytes reserved. 0: none. */
    LIST_ENTRY(files_hold) link;
};

/* Reserves memory for a call. Returns false if there is no room; the call has then failed. */
bool files_hold(struct files *files, struct files_hold *hold, struct rpc_call *call, size_t size);
void files_let_go(struct files_hold *hold);

/* The status with which a failed write refuses an upload. A disk may stay full for weeks, so the
 * client must not mistake that for a busy node, and delay its entries until the file is stored. */
static inline int files_refusal(int status)
{
    return status == STATUS_FULL ? STATUS_PRECONDITION : status;
}

/* ---- fetch.c: gets a file from other members ---- */

struct fetch;

/* Waits for a fetch. The owner keeps it until `done`, which never runs inside fetch_join(). */
struct fetch_waiter {
    /* data: the file, with the right hash, valid until this returns; empty if no member gave it.
     * kept: STATUS_OK if this node has flushed its own copy. */
    void (*done)(struct fetch_waiter *waiter, struct bytes data, const struct error *kept);
    bool is_patient; /* No caller waits for this file. */
    LIST_ENTRY(fetch_waiter) link;
};

/* The state and the measured speed of the network connection to one member. */
struct fetch_line {
    uint64_t node;
    bool is_busy; /* A piece is being fetched. */
    size_t piece;
    uint64_t fastest_us, used_ms;
};

/* Asks `first` before the other members; 0: any. STATUS_BUSY or STATUS_NO_MEMORY: `done` will not
 * be called. */
int fetch_join(struct files *files, const struct stored_file *file, uint64_t first,
    struct fetch_waiter *waiter);
void fetch_turn(struct files *files);
/* Chooses the size of the next piece, after a piece of line->piece bytes took took_us. */
void fetch_pace(struct fetch_line *line, uint64_t took_us);
/* Returns the name of a file for calls between members. The message borrows from the file. */
Zhurnal__Peer__V1__PeerFile fetch_name(const struct stored_file *file);

/* ---- repair.c: the files that this node lacks ---- */

enum { REPAIR_BUCKETS = 1 << 14 };

struct lacking;
TAILQ_HEAD(lacking_list, lacking);

struct repair {
    struct pool_job job;
    struct fetch_waiter waiter;
    struct lacking *buckets[REPAIR_BUCKETS]; /* A hash table of the files to fetch. */
    struct lacking_list list; /* New files first, then those that wait for another attempt. */
    struct lacking *at_work;  /* The file being repaired now. It is not in `list` meanwhile. */
    uint64_t due_ms;
    /* The pool's thread writes the fields below. */
    bool is_needed;
    struct stored_file file; /* The file as the log describes it now. */
    struct error err;
};

void repair_add(struct files *files, const struct stored_file *file);
void repair_turn(struct files *files, uint64_t now_ms);
void repair_end(struct files *files);

/* ---- sweep.c: compares the copies with the log ---- */

enum { SWEEP_STEP_FILES = 256 };

enum sweep_step { SWEEP_FOLLOW, SWEEP_COPIES, SWEEP_ROWS, SWEEP_ROOM, SWEEP_SCAN, SWEEP_NONE };

struct sweep {
    struct pool_job job;
    enum sweep_step step;  /* The kind of the job that is running. */
    enum sweep_step round; /* A round's phase: SWEEP_COPIES, SWEEP_ROWS; SWEEP_NONE: no round. */
    bool is_running, is_recording, may_expire;
    bool knows_ages;   /* trusted_ms may be used to expire even files older than this node. */
    uint64_t began_ms; /* When the step began. */
    uint64_t poll_ms, follow_ms, round_ms, room_ms, scan_ms; /* When each kind of step is due. */
    int64_t
        round_stamp_ms; /* The log's time, and the term that this node led, at the last round. */
    uint64_t round_term;
    uint64_t round_index; /* The node had applied this index when the round began. */
    uint64_t again_ms;    /* The last pause before a repeated round (see has_left). It doubles. */
    int64_t trusted_ms;   /* group_trusted_ms() when the step began. */
    bool has_lacked_time; /* The last round ran partly without a trusted time. */
    bool began_alone;     /* This node was the only member when the round began. */
    /* The pool's thread writes the fields below. */
    int status;
    uint64_t followed; /* All changes up to this index are handled. 0: no round has begun. */
    bool has_ended;    /* The last job has reached the end of the files that it goes through. */
    struct stored_file round_at, scan_at;
    uint64_t room_school; /* The last school whose files were compared with its quota. */
    uint64_t scanned_bytes;
    struct stored_files lacking, expired;  /* All expired files belong to one school. */
    bool is_for_erasure[SWEEP_STEP_FILES]; /* Per file of `expired`: an erasure is the cause. */
    uint64_t act_index;                    /* The index of the newest erasure record. */
    bool has_left; /* The round has found a file that must be deleted, and may still be here. */
    uint64_t seen_index;
    uint32_t day;
    size_t removed;
};

void sweep_turn(struct files *files, uint64_t now_ms);

/* ---- beside_backups.c: the copies beside this node's newest backup ---- */

struct beside {
    struct pool_job job;
    bool is_running, is_begun, rereads;
    int64_t backup_ms; /* The time of the backup whose files are, or were last, copied. */
    uint64_t began_ms, due_ms;
    /* The pool's thread writes the fields below. */
    char path[DIRECTORY_PATH_SIZE];
    struct backup_head head;
    struct backup_copies copies;
    struct stored_files files, lacking;
    size_t next, stride, written, missing, removed;
    uint64_t leaves;
    bool has_ended;
    struct error failure;
};

void beside_turn(struct files *files, uint64_t now_ms);

/* ---- the whole ---- */

struct files {
    struct service *service;
    const struct backup_schedule *backups;
    struct file_store store;
    struct identity self;
    bool stops;
    /* Only their addresses are used, as pool_job.caller. So work on files has its own threads, and
     * does not delay the other calls of the front end that asks for the files. */
    char writing, reading;
    /* Limits of uploads. Families have their own, so that they cannot hold up the teachers. */
    struct rate_limits allowances, family_allowances;
    LIST_HEAD(files_holds, files_hold) holds;
    LIST_HEAD(fetch_list, fetch) fetches;
    size_t fetch_count;
    bool fetches_wait; /* fetch_turn() has something to do. */
    struct fetch_line lines[DRIVER_MEMBERS_MAX];
    struct repair repair;
    struct sweep sweep;
    struct beside beside;
};

/* The journal, for a job of the node itself on the pool. It must not move. */
struct files_view {
    struct txn views;
    struct log_reader log;
    struct journal_reader reader;
    struct arena arena;
    struct source source;
};
void files_view_open(struct files_view *view, const struct files *files);
/* Returns the source for a school. All that was read from the source before becomes invalid. */
struct source *files_view_school(struct files_view *view, uint64_t school);
struct file_state files_view_state(struct files_view *view, const struct stored_file *file);
/* Returns the first failure so far. After a failure, nothing that was read can be trusted. */
int files_view_status(const struct files_view *view);
int files_view_close(struct files_view *view);

/* Writes this node's copy, on the pool. Removes it again if the file was deleted meanwhile. */
int files_keep(const struct files *files, const struct stored_file *file, struct bytes data,
    struct error *err);

/* Whether this node has applied all that was acknowledged some seconds ago. */
bool files_is_up_to_date(const struct files *files);

/* ---- record.c: entries in the name of this node ---- */

/* err->status is STATUS_OK if the entry was accepted at this index, STATUS_PRECONDITION if the
 * school's quota or the uploader's daily limit is used up, and otherwise says that another attempt
 * may succeed. */
typedef void (*files_recorded_cb)(void *arg, uint64_t index, const struct error *err);
/* Gives the draft an id, and submits it to the leader. `recorded` may run inside this function. */
void files_record(
    struct files *files, struct draft_builder *builder, files_recorded_cb recorded, void *arg);

/* ---- the calls; their context is the service ---- */

extern const struct rpc_method files_put_method;
extern const struct rpc_method files_get_method, files_save_method;
extern const struct rpc_method files_keep_method, files_piece_method;
int files_lists_register(struct service *service, struct rpc_server *server);

#endif
