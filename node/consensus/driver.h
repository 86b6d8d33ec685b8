/* Runs the consensus core of one group. libraft's core does no I/O: it takes events and gives
 * updates. The driver carries them out: it writes entries to the log, sends messages to the other
 * members, and keeps time. Everything outside is reached through a table of functions (struct
 * driver_hooks): the daemon gives a real disk and network, the tests give simulated ones.
 *
 * The path of an entry:
 *   driver_submit() → the core → hooks.write (to disk) and, at the same time, hooks.ready (to the
 *   other members) → driver_written() for this node, driver_receive() for the others' answers → the
 *   core commits → hooks.moved → the caller applies up to driver_status().applicable.
 *
 * What holds (numbers as in docs/internals/consensus.md):
 *  - term and vote are on stable storage before a message that depends on them is sent (2);
 *  - a follower acknowledges only what driver_written() reported (5);
 *  - a committed entry is never truncated, and the commit marker on disk never covers an entry that
 *    is not there (7);
 *  - an entry is applied only when it is committed, and flushed on this node (6);
 *  - each field of a peer's message is checked before the core sees it (13).
 *
 * Threads: the loop only. Hooks are called from inside driver functions. A hook may call
 * driver_next_frame() and the functions that only read, nothing else of the driver. */
#ifndef NODE_CONSENSUS_DRIVER_H
#define NODE_CONSENSUS_DRIVER_H

#include "node/consensus/outbox.h"
#include "node/consensus/tail.h"
#include "storage/log.h"
#include "storage/members.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

enum {
    DRIVER_INFLIGHT_ENTRIES = 4096,
    DRIVER_SNAPSHOT_EACH = 20000,
    /* Bytes of recent entries in memory: seconds of a busy day. Older ones are read from disk. */
    DRIVER_TAIL_BYTES = 4 << 20,
    /* Bytes of entries kept even if all members have them, in case this node becomes the leader. */
    DRIVER_TAIL_MIN_BYTES = 64 << 10,
    DRIVER_MEMBERS_MAX = 16,
    DRIVER_PREFER_DOUBLINGS = 6, /* Failed handovers double prefer_after_ms this often at most. */
};

struct driver;

/* A time, size or count that is 0 gets its default from the constants above or base/links.h. */
struct driver_options {
    uint64_t node;
    uint32_t group;
    unsigned seed;
    bool slow_links;
    unsigned election_timeout_ms;
    unsigned heartbeat_ms;
    /* A leader hands over to `prefer` (0: nobody) once that member was fit for prefer_after_ms. */
    uint64_t prefer, prefer_after_ms;
    unsigned inflight_entries;
    unsigned snapshot_each;
    size_t tail_bytes;
    struct outbox_options outbox;
    unsigned guards_off; /* enum guard: switched off to test that they are needed. */
    bool asks_nobody;    /* Take part at once, without asking the other members. For tests. */
};

/* A change of the log on its way to the disk. The driver owns it, and lends it to hooks.write until
 * driver_written(). */
struct driver_write {
    struct log_write change;
    uint64_t first, last; /* The entries it stores; none if last < first. */
    /* Records for log_repair(), in one block as from log_read_range(). `change` is then unused. */
    struct record *repaired;
    size_t repaired_count;
    struct driver_write *next; /* The borrower may use it for a queue of its own. */
    /* The fields below are private to the driver. */
    struct driver_write *queued;
    bool pulled, found_disk_idle;
    struct payload **payloads;
};

struct driver_hooks {
    uint64_t (*now_ms)(void *arg);       /* Monotonic. */
    int64_t (*wall_clock_ms)(void *arg); /* Sent with each message, to compare clocks. */
    uint64_t (*boot_us)(void *arg);      /* Monotonic, and goes on while the machine sleeps. */
    /* Returns when term and vote are on stable storage. Any failure is fatal. */
    int (*save)(void *arg, uint64_t term, uint64_t vote);
    /* Writes are carried out in order. Each is answered by driver_written(), in the same order. */
    void (*write)(void *arg, struct driver_write *write);
    /* Announces that driver_next_frame() has a message for this peer. */
    void (*ready)(void *arg, uint64_t node);
    /* Reads entries that are no longer in memory but are to be sent to this peer. Answered by
     * driver_read_done(). There is at most one read at a time for each peer. */
    void (*read)(void *arg, uint64_t node, uint64_t first, size_t count, size_t bytes_max);
    /* Fetches the committed entries from … to, and no others any more. Any peer will do whose entry
     * at `to` has the term to_term: its log is then the same up to there, even if it does not know
     * that it is committed. to_term 0: only a peer that knows it. Give the entries to
     * driver_pulled() in order, at most 1 MiB at a time. After driver_pull_failed() the driver asks
     * again. */
    void (*pull)(void *arg, uint64_t from, uint64_t to, uint64_t to_term);
    /* The role, the term, the leader or the applicable index may have changed. */
    void (*moved)(void *arg);
    /* Notes what this node has lost (enum state_loss, combined) on stable storage. */
    int (*mark)(void *arg, unsigned loss);
    /* Notes on stable storage that the log is known not to have lost its last entries. */
    int (*end_uncertainty)(void *arg);
    /* The process must end and be started again: either to fetch lost data from other members, or
     * because that fetching is complete. `why` is borrowed until the hook returns. */
    void (*restart)(void *arg, const char *why);
    /* The process must end, because going on could lose entries or votes. STATUS_CORRUPT and
     * STATUS_UNIMPLEMENTED: the log cannot be used, and a restart does not help.
     * STATUS_PRECONDITION: the leader's log contradicts what is committed here, and this node's
     * data must be kept. `why` is borrowed until the hook returns. */
    void (*fatal)(void *arg, int status, const char *why);
};

/* The surroundings of the driver. All pointers are borrowed until driver_destroy(). */
struct driver_world {
    struct log *log; /* Not empty: founding writes index 1. */
    uint64_t term;   /* The current Raft term, from the state file. */
    uint64_t vote;   /* The node that got this node's vote in that term, from the state file. */
    /* What the node has lost (enum state_loss). Unless it is 0, the driver does not start libraft,
     * but fetches the log from other members and asks for a restart. The log may be empty. */
    unsigned loss;
    bool is_uncertain;    /* From the state file: the log may have lost its end. */
    struct bytes members; /* A membership record's payload: whom to ask if `loss` is not 0. */
    const struct driver_hooks *hooks;
    void *arg; /* Passed to each hook. */
};

/* Starts the core from what is on disk. May call hooks before it returns. */
int driver_create(struct driver **driver, const struct driver_options *options,
    const struct driver_world *world, struct error *err);
/* Frees all writes too, so none may be in use any more. NULL is allowed. */
void driver_destroy(struct driver *driver);

/* Writes the commit index to the disk, without the usual delay. Call it in an orderly stop, so that
 * a later reader of the log knows that the newest entries are committed. */
void driver_note_commit(struct driver *driver);

/* When to call driver_tick(), by the clock of hooks.now_ms. */
uint64_t driver_deadline(const struct driver *driver);
void driver_tick(struct driver *driver);

struct driver_entry {
    enum record_kind kind;
    struct payload *payload; /* The driver takes references of its own. */
};

/* Appends entries on the leader, at consecutive indexes from *first on.
 * STATUS_NOT_LEADER: this node does not lead, or is handing leadership over.
 * STATUS_INVALID: a membership does not decode, or comes with other entries.
 * STATUS_UNAVAILABLE, STATUS_PRECONDITION: a membership may not follow now, or never: see
 * driver_change(). */
int driver_submit(
    struct driver *driver, const struct driver_entry *entries, size_t count, uint64_t *first);

/* Changes the membership by one node, on the leader. What follows on it, the leader does by itself:
 * see storage/members.h. The change is certain when the entry at *index is applied in this term.
 * STATUS_NOT_LEADER: as above. Also when this node is to be removed: it hands over first, and the
 * caller asks the next leader.
 * STATUS_UNAVAILABLE: the last change is not committed yet, or the leader is new. Ask again.
 * STATUS_PRECONDITION: too few voters would remain, or too few of them answer.
 * Others: see members_next(). err has a sentence for the operator. */
int driver_change(
    struct driver *driver, const struct members_change *change, uint64_t *index, struct error *err);

/* Takes a peer's message, which is decoded but not trusted. On any failure the caller must end the
 * peer's stream: the message is lost, and the sender counts on a stream to lose nothing.
 * STATUS_MALFORMED: a correct peer does not send this. STATUS_DENIED: the peer was removed. */
int driver_receive(
    struct driver *driver, uint64_t from, const Zhurnal__Peer__V1__Frame *frame, struct error *err);

/* Call it when the write is on stable storage. */
void driver_written(struct driver *driver, struct driver_write *write);

/* The connection to a node was made or lost. The driver has no messages for a node that is not
 * connected. The node need not be a member: this node's log may not know it yet. */
void driver_connected(struct driver *driver, uint64_t node, bool connected);

/* Reports that the node refuses connections, or that its machine acknowledges nothing. If it is the
 * leader, an election begins without a time-out. A false report does no harm. */
void driver_gone(struct driver *driver, uint64_t node);

/* Gives the next message for a peer to emit, which copies it: an encoded RaftRequest. False: there
 * is none now, and hooks.ready announces the next. */
bool driver_next_frame(
    struct driver *driver, uint64_t node, void (*emit)(void *arg, struct bytes request), void *arg);

/* Answers hooks.read with a block of log_read_range(), which the driver takes over. count is 0 if
 * the entries are no longer in the log. */
void driver_read_done(struct driver *driver, uint64_t node, struct record *records, size_t count);

/* Takes entries that were fetched for hooks.pull, and writes them. Wait for driver_wants_pull()
 * before giving more. STATUS_MALFORMED: they are not what was asked for; try another peer. */
int driver_pulled(struct driver *driver, const struct record *records, size_t count);
void driver_pull_failed(struct driver *driver);
/* Returns the index to fetch next, or 0 if nothing is to be fetched now. */
uint64_t driver_wants_pull(const struct driver *driver);

/* The log cannot be read at this index. The driver fetches the record from another member, and
 * gives it to the disk once more. If that fails, call it again later. False: there is no other
 * member. */
bool driver_repair(struct driver *driver, uint64_t index);

/* Hands leadership over to a voter; node 0: to the one with the most entries. Until the role
 * changes, or two election time-outs have passed, driver_submit() refuses. */
void driver_transfer(struct driver *driver, uint64_t node);

/* Changes the option `prefer`. The time of prefer_after_ms begins anew. */
void driver_prefer(struct driver *driver, uint64_t node);
/* The caller sets `unwell` while this node should not lead. It then does not offer to lead: neither
 * as the preferred member, nor in the place of a slow leader. */
void driver_tell_unwell(struct driver *driver, bool unwell);

/* Reports how long committed entries have just waited for apply. */
void driver_tell_apply_time(struct driver *driver, uint64_t ms);
/* How long this node usually needs for each step of a write. */
struct driver_slowness {
    uint32_t log_ms, apply_ms, loop_ms;
    uint64_t hand_overs; /* How often it has begun to hand over because it was slow. */
};
struct driver_slowness driver_slowness(const struct driver *driver);

/* Tells the other members, with each message, what this node has computed up to index. */
void driver_tell_digest(struct driver *driver, uint64_t index, uint64_t digest);
/* Tells the other members, with each message, how far this node has applied the log. */
void driver_tell_applied(struct driver *driver, uint64_t index);
/* Tells the other members the time on which the clocks agree. 0: there is none. */
void driver_tell_agreed(struct driver *driver, int64_t ms);
/* Tells one member that its digest at `index` differs from the majority's. 0: it does not. */
void driver_tell_difference(struct driver *driver, uint64_t node, uint64_t index);

/* ---- how old this node's data may be ---- */

/* Returns a "stamp": a timestamp by hooks.boot_us. It is never 0, and greater with each call. */
uint64_t driver_stamp(struct driver *driver);

/* How fresh this node's data is. Stamps are 0 until a leader confirms one, and never decrease. */
struct driver_fresh {
    /* `stamp` is a time from driver_stamp(). Every entry that any node acknowledged or showed
     * before that time is at or below `index`, which is committed. */
    uint64_t stamp, index;
    /* The same kind of time, for the index that was passed to driver_tell_applied(). */
    uint64_t applied;
};
struct driver_fresh driver_fresh(struct driver *driver);
/* Sets driver_fresh.applied to a time known from elsewhere, until a leader confirms one. */
void driver_tell_fresh(struct driver *driver, uint64_t stamp);

/* Asks for a newer driver_fresh() at once, without waiting for a heartbeat. hooks.moved announces
 * the answer. The question may be lost. */
void driver_hurry(struct driver *driver);

/* ---- status ---- */
enum driver_role { DRIVER_UNAVAILABLE, DRIVER_FOLLOWER, DRIVER_CANDIDATE, DRIVER_LEADER };

struct driver_status {
    enum driver_role role;
    uint64_t term;
    uint64_t leader; /* 0: none known. */
    uint64_t last_index;
    uint64_t stored_index;
    uint64_t commit_index;
    uint64_t applicable;       /* Committed, and flushed on this node: may be applied up to here. */
    uint64_t marker;           /* The commit marker on disk. */
    uint64_t membership_index; /* The newest committed membership; 0: not known yet. */
    uint64_t install_to;       /* While entries are fetched in bulk: the last one; else 0. */
    uint64_t successor;        /* The member that driver_transfer() named, during the handover. */
    unsigned loss;             /* What this node has lost and is getting back. */
    bool is_uncertain; /* The log may have lost its last entries, so the node delays its vote. */
    bool accepts;      /* driver_submit() takes entries. */
};
struct driver_status driver_status(const struct driver *driver);

struct driver_member {
    uint64_t node;
    const char *address; /* Borrowed until the membership changes. */
    bool voter;
    uint64_t replaces;      /* The node that this member joins to replace. 0: none. */
    unsigned loss;          /* The loss of data that this member reports. */
    uint64_t applied_index; /* How far it says that it has applied the log; 0: unknown. */
    bool answers;           /* It has answered this leader within an election time-out. */
    bool awaited; /* This node needs this member's answer before it can copy the log, or vote. */
    /* The last index that the member has acknowledged. 0 if this node does not lead. */
    uint64_t match_index;
};
/* Gives the newest membership record, borrowed until the next call of a driver function that
 * changes anything. Returns its index, or 0 if there is none now. */
uint64_t driver_membership(
    const struct driver *driver, const Zhurnal__Peer__V1__Membership **membership);
/* Fills members, which has room for DRIVER_MEMBERS_MAX, from the newest membership. Returns how
 * many there are. */
unsigned driver_members(const struct driver *driver, struct driver_member *members);

/* The newest membership record that is committed, and its index. The caller drops the reference.
 * NULL: it cannot be read now. */
struct payload *driver_committed_members(const struct driver *driver, uint64_t *index);

/* Finds an entry that is still in memory. False: read it from the log. The payload is borrowed
 * until the next call of a driver function. */
bool driver_entry_in_memory(const struct driver *driver, uint64_t index, struct record *record);

#endif
