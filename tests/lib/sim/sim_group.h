/* Clients of whole groups on the simulated cluster. The group, apply and the views are those of the
 * daemon. Apply lags, disks are full, and a crash may take the views or damage them (sim_views.h).
 *
 * What is checked:
 *   - Each call gets one answer while its node is up.
 *   - An entry that was reported as recorded is at that index at the end, with the same bytes, and
 *     has its effect there. Each retry gets the same answer.
 *   - No entry has its effect twice.
 *   - An entry that was reported as not recorded to all callers is not in the log.
 *   - Timestamps never go back. A minority of wall clocks is set to wrong times, by years too. No
 *     entry is stamped more than three seconds off, unless it is marked and early.
 *   - All nodes give the same verdicts.
 *   - Who was told by one node that an entry is recorded finds it on each other node.
 *   - An operator resets the clock now and then. Every entry names the clock epoch that a replay
 *     finds.
 *
 * Threads: one. */
#ifndef TESTS_LIB_SIM_SIM_GROUP_H
#define TESTS_LIB_SIM_SIM_GROUP_H

#include "node/group/group.h"
#include "tests/lib/sim/sim.h"
#include "tests/lib/sim/sim_school.h"
#include "tests/lib/sim/sim_views.h"

enum { SIM_CALLS_MAX = 20000, SIM_READERS = 32 };

struct sim_group;
struct sim_settings;

struct sim_call {
    struct sim_group *groups;
    struct sim_node *node;
    uint64_t number; /* Of the entry. Number and mark determine its bytes. */
    uint32_t mark;
    unsigned answers;
    int status;
    uint64_t index; /* Of the answer: where an entry with this id is recorded; 0: none. */
};

/* What clients know of an entry. */
struct sim_client_entry {
    unsigned calls;     /* Calls without an answer. */
    bool maybe;         /* A client was told that it is recorded, or may be. */
    uint64_t called_ms; /* When a client sent it first. */
    uint64_t effect_at;
    /* Where and how it was acknowledged; 0: it was not. */
    uint64_t index;
    uint32_t mark;
    int64_t recorded_at_ms;
};

struct sim_member {
    struct sim_group *groups;
    struct group *group;
    struct journal journal;
    struct sim_views_disk disk;
    bool woken;
    uint64_t apply_from, apply_to, apply_ms; /* from 0: nothing is being applied. */
    uint64_t commit_ms;                      /* So long that takes. */
    bool apply_patient;                      /* As the group said last. */
    bool apply_hangs;           /* As behind a flush of the views that does not return. */
    unsigned slow_apply_ms;     /* Each piece takes so much longer. The test sets it back. */
    bool log_fails;             /* The next record to apply cannot be read. */
    const struct record *early; /* Records to judge before they are committed; NULL: none. */
    enum { SIM_NOT_SETTLED, SIM_COMMITTED, SIM_CALLED_OFF } settled;
    bool is_validated; /* The early records are, in this transaction: */
    struct apply_validated validated;
    struct apply_piece piece;
    int64_t skew_ms, jump_ms; /* Errors of the wall clock: constant, and since it was set. */
    uint64_t stamp_index;
    int64_t stamp_ms;
};

/* Waits until a node has applied an entry, and reads it there. */
struct sim_reader {
    struct group_watch watch; /* First. */
    struct sim *sim;
    struct sim_member *member;
    uint64_t school, number; /* Of the entry. */
};

struct sim_group {
    struct sim_app app; /* For sim_begin() and sim_live(). */
    struct random_stream random;
    unsigned lag_max_ms;         /* So long apply may take. */
    unsigned views_lost_percent; /* Of the crashes. Each crash takes views that are not flushed. */
    uint64_t behind_max;         /* Of struct group_options. */
    unsigned liar;               /* The clocks of this node and of some after it may be wrong. */
    struct sim_member members[SIM_NODES_MAX];
    struct sim_call *calls;
    size_t call_count;
    struct sim_reader readers[SIM_READERS];
    struct sim_settings *settings; /* NULL: nobody is revoked. */
    bool nobody_reads;             /* The test reads itself. */
    struct sim_client_entry *entries;
    uint64_t entry_count;
    uint8_t (
        *validated)[SHA256_SIZE]; /* The digest of each index; zeros: it was not applied yet. */
    struct sim_school_writer writer;
    struct school_draft draft;
    struct {
        uint64_t calls, recorded, again, taken, unknown, not_recorded, reads, early, called_off;
    } count;
};

/* Opens views for each node in a directory. */
void sim_group_open(struct sim_group *groups, const char *directory);
void sim_group_close(struct sim_group *groups);
/* To be called before each life. */
void sim_group_reset(struct sim_group *groups, uint64_t seed);

/* The node must be down. Its next start rebuilds the views. */
void sim_group_lose_views(struct sim_group *groups, const struct sim_node *node);

/* ---- sim_reads.c ---- */
/* A node has told a client that the entry of this number is recorded at index. Another client asks
 * any node for it. */
void sim_read_elsewhere(struct sim_group *groups, struct sim *sim, uint64_t number, uint64_t index);

#endif
