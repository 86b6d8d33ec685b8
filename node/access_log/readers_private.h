/* What the files of this folder share. */
#ifndef NODE_ACCESS_LOG_READERS_PRIVATE_H
#define NODE_ACCESS_LOG_READERS_PRIVATE_H

#include "base/buffer.h"
#include "node/access_log/folders.h"
#include "node/access_log/readers.h"

#include <stdatomic.h>

enum {
    READERS_FLUSH_MS = 1000,
    READERS_WAITING_MAX = 4 << 20, /* Bytes of lines that may wait for the disk. */
    READERS_STALLED_MS = 10000,    /* A flush that takes longer counts as a failure. */
    READERS_ANSWER_MS = 20000,     /* The time limit for each member's part of ListReads. */
};

/* Counts reads that could not be recorded, until a line that reports them is written. */
struct reads_gap {
    uint64_t count;
    int64_t first_ms, last_ms;
};

/* A search, or a round of upkeep, waits until the lines before it are written. */
struct flush_waiter {
    LIST_ENTRY(flush_waiter) link;
    uint64_t flush; /* The sequence number of the flush that it waits for. */
    void (*flushed)(struct flush_waiter *waiter, bool is_stalled);
};

struct reads_writing {
    struct pool_job job;
    struct buffer waiting; /* Lines for the next flush. */
    struct reads_gap gap;
    bool is_running;
    bool is_last;             /* The newest flush began after the node was told to stop. */
    uint64_t begun, begun_ms; /* How many flushes have begun, and when the last one did. */
    uint64_t gap_ms;          /* When a line that reports lost reads was last written. */
    LIST_HEAD(, flush_waiter) waiters;
    /* The pool's job owns the fields below while it runs. */
    struct buffer lines;
    struct reads_gap told; /* Lost reads to report. The job leaves what it could not write. */
    struct reads_gap lost; /* The lines that could not be written. */
    struct error err;
};

struct reads_keeping {
    struct pool_job job;
    struct flush_waiter waiter;
    bool is_running; /* Also true while the round waits for a flush. */
    bool lacks_time; /* The last round had no agreed time, as after a start. */
    uint64_t due_ms;
    int64_t backup_ms; /* The time of the newest backup that the access log has noticed. */
    struct reads_round round;
    struct error err;
};

/* The reads that have a line in this hour, as a hash table of their hashes. */
struct reads_seen {
    uint64_t *at;
    size_t room, count;
    int64_t hour;
    uint64_t seed;
};

struct readers {
    struct service *service;
    struct reads_folders folders;
    char self[READ_LINE_WORD_SIZE]; /* This node's certificate, for lines. */
    int64_t started_ms;             /* When this node started, in milliseconds since 1970 UTC. */
    atomic_bool stops;
    struct reads_seen seen;
    struct reads_writing writing;
    struct reads_keeping keeping;
    unsigned searches; /* How many searches run on the pool. Its address is their job.caller. */
    LIST_HEAD(, listing) listings; /* Calls of ListReads that wait for this node's own search. */
};

/* note.c */
/* Returns the time for a new line, by the clock on which the nodes agree. */
int64_t readers_now_ms(const struct readers *readers);
/* Forgets which reads have a line in this hour, so that each read gets a line again. */
void readers_forget(struct readers *readers);

/* writing.c */
void readers_write(struct readers *readers, const struct read_line *line);
void readers_turn_writing(struct readers *readers);
/* Calls waiter->flushed once, either immediately or in a later turn of the loop. */
void readers_await_flush(struct readers *readers, struct flush_waiter *waiter);

/* scan.c */
/* One search of this node's folders. This module owns the struct until it calls `done`, which may
 * happen before readers_scan() returns. Then the caller must deinit `found`. */
struct reads_scan {
    struct pool_job job; /* `job`, `waiter` and `readers` are private to scan.c. */
    struct flush_waiter waiter;
    struct readers *readers;
    struct rpc_call *call; /* The caller holds a reference. The search stops when this RPC ends. */
    void (*done)(struct reads_scan *scan);
    struct found_reads found;
    struct error err;
};
void readers_scan(struct readers *readers, struct reads_scan *scan,
    const Zhurnal__Peer__V1__ScanReadsRequest *filter);
extern const struct rpc_method readers_scan_method;

/* list.c */
/* Lets each ListReads answer without this node's lines, if the search here takes too long. */
void readers_turn_listings(struct readers *readers);
extern const struct rpc_method readers_list_method;

#endif
