/* A group: one Raft group on this node. It takes a client's write and gives the answer:
 *
 *     group_submit()   parses the request. An entry that is recorded already gets its first
 *                      answer again. Otherwise the leader stamps it and queues it.
 *     group_turn()     gives the queued entries to the driver in one batch, and committed
 *                      entries to apply. It runs once in each turn of the loop.
 *     group_applied()  takes the verdicts from apply and answers the callers.
 *
 * A write is answered as recorded after a majority has flushed its entry and this node has applied
 * it. If leadership is lost before that, the answer is STATUS_OUTCOME_UNKNOWN. The client may then
 * send the same bytes again to any node at any time: the entry is recorded once.
 *
 * The group reaches everything else through struct group_world. Tests replace it by a simulation.
 *
 * Threads: the loop. Answers may be given inside group_submit() and group_turn(). They may call all
 * functions here except group_destroy(). */
#ifndef NODE_GROUP_GROUP_H
#define NODE_GROUP_GROUP_H

#include "base/histogram.h"
#include "node/consensus/driver.h"
#include "node/group/clock.h"
#include "node/threads/apply.h"
#include "rpc/cluster/signed_settings/signed_settings.h"

struct group;
struct trusted_time;

enum {
    GROUP_UNCOMMITTED_MAX = 64 << 20, /* If more bytes wait, a write gets STATUS_BUSY. */
    GROUP_BATCH_BYTES = 4 << 20,      /* The limit for one call of driver_submit(). */
    GROUP_BATCH_ENTRIES = 1024,
    /* A new leader with more entries to apply (about a second's work) hands over if it can. */
    GROUP_BEHIND_MAX = 20000,
    /* How long a caller's certificate waits to be recorded, so that several share an entry. */
    GROUP_CERTIFICATES_WAIT_MS = 10 * 60 * 1000,
    GROUP_GATHER_MS = 50,         /* How long a follower collects entries to apply them together. */
    GROUP_GATHER_HEAVY_MS = 1000, /* GROUP_GATHER_MS under a heavy load, if nobody can notice. */
    GROUP_CATCH_UP_MS = 2000,     /* The longest wait of a read for entries that were held back. */
    GROUP_LIGHT_AFTER_MS = 2000,  /* A heavy load counts as ended after it was low for this long. */
};

/* What a group needs from its surroundings. */
struct group_world {
    const struct driver_hooks *hooks; /* For the driver. The group calls fatal and now_ms too. */
    struct clock_reading (*clock)(void *arg);
    void (*random)(void *arg, void *out, size_t size);
    /* Asks for a call of group_turn() soon. It may be called more than once. */
    void (*wake)(void *arg);
    /* Asks to apply the entries from … to, or the first of them. group_applied() reports the
     * result, and there is no second request before that. If `patient`, nobody waits for the
     * entries, so the machine's other work goes first. */
    void (*apply)(void *arg, uint64_t from, uint64_t to, bool patient);
    /* Like `apply`, for records that are not committed yet, so that they are validated while they
     * are replicated. settle() says later whether they are committed: if not, nothing may be left
     * of them. group_applied() follows in both cases. The records stay valid until then. */
    void (*validate)(void *arg, const struct record *records, size_t count);
    void (*settle)(void *arg, bool committed);
    /* If `flushes`, asks for views_make_flushed(). group_views_flushed() reports the result before
     * any second such request. Otherwise asks to stop flushing the views, by views_hurry(). */
    void (*flush_views)(void *arg, bool flushes);
    void *arg; /* The first argument of all these functions and of the driver's hooks. */
};

struct group_options {
    struct driver_options driver;
    struct log *log;
    struct journal *journal;
    uint64_t applied;       /* The index that journal_open() gave. */
    bool are_views_flushed; /* The views are completely on the disk: views_are_flushed(). */
    uint64_t term, vote;
    unsigned loss; /* What the node has lost. This and the next two fields go to driver_world. */
    bool is_uncertain;
    struct bytes members;
    uint64_t behind_max; /* 0: GROUP_BEHIND_MAX. For tests. */
    /* Borrowed. The group adds the signed items of applied entries to this set, and records those
     * that others add. It refuses the writes of revoked callers. NULL: it does none of that. */
    struct signed_settings *settings;
    /* Borrowed. The group gives it the agreed time. NULL: the agreed time is trusted at once. */
    struct trusted_time *trusted;
    /* True: validate entries only after their commit. Otherwise an entry that crashes the node
     * might never reach the log, and its client would resend it for ever, at ever new indexes. */
    bool validates_late;
    bool is_read_only; /* The log is a read-only restore of an old state, and accepts no writes. */
};

int group_create(struct group **group, const struct group_options *options,
    const struct group_world *world, struct error *err);
/* Callers without an answer get STATUS_OUTCOME_UNKNOWN, or STATUS_NOT_LEADER if their entry had not
 * reached the log. NULL is a no-op. */
void group_destroy(struct group *group);

/* Calls driver_receive(), and notes the member's clock. */
int group_receive(
    struct group *group, uint64_t from, const Zhurnal__Peer__V1__Frame *frame, struct error *err);

/* Returns the driver, for calls that concern it alone: pulls, finished writes, members. */
struct driver *group_driver(struct group *group);
struct log *group_log(struct group *group);
struct journal *group_journal(struct group *group);

/* ---- writes ---- */

#define GROUP_READ_ONLY                                                                       \
    "this node is a read-only restore of an old state, and accepts no writes: use a node of " \
    "the cluster"

struct group_answer {
    /* STATUS_OK: the entry is recorded, or was only checked, and verdict holds the result. */
    int status;
    const char *sentence; /* NULL if status is STATUS_OK. */
    const char *field;    /* The field at fault, as in struct submission; NULL: none. */
    uint64_t index;       /* 0: the entry is not recorded. */
    /* With STATUS_ENTRY_ID_TAKEN: the index of the other entry with this id. */
    uint64_t taken_index;
    int64_t recorded_at_ms;
    const struct verdict *verdict; /* Valid until the callback returns. */
    /* The write was refused and not recorded: the caller's certificate may never write this. */
    bool turned_away;
};

struct group_request {
    struct bytes raw; /* An encoded AppendRequest. */
    const Zhurnal__V1__Principal *principal;
    uint64_t received_by;
    bool over_quota; /* The caller has written too much lately: a new entry is refused. */
    /* Called once. With STATUS_NOT_LEADER nothing was recorded, and the caller may pass the request
     * to the leader. */
    void (*answer)(void *arg, const struct group_answer *answer);
    void *arg;
};

/* Submits a write. After it returns, only `answer` and `arg` of the request are still used. */
void group_submit(struct group *group, const struct group_request *request);

/* ---- the loop's part ---- */

void group_turn(struct group *group);
/* The time at which group_tick() must be called, on the clock of now_ms. */
uint64_t group_deadline(const struct group *group);
void group_tick(struct group *group);
void group_applied(struct group *group, const struct apply_piece *piece, int status);
void group_views_flushed(struct group *group, int status);
/* why is STATUS_FULL or STATUS_MAP_FULL if the log cannot grow, and STATUS_OK when it can again. A
 * leader whose log cannot grow hands leadership over. */
void group_set_full(struct group *group, int why);
/* Sets whether the node has a problem that the group does not see. With such a problem it does not
 * take over the leadership, even if it is the preferred leader. */
void group_set_unwell(struct group *group, bool unwell);
void group_prefer(struct group *group, uint64_t node);
/* The highest feature level that the software of every member knows. An entry that raises the level
 * further is refused with STATUS_PRECONDITION, because some member could not apply what follows. */
void group_set_level_max(struct group *group, uint32_t level);
/* Part of the orderly stop: the group takes no more writes and hands leadership over. */
void group_retire(struct group *group);
/* True if every write has its answer and this node is not the leader any more. */
bool group_is_quiet(const struct group *group);
/* Writes the commit index to the disk. This is the last write before the log is closed. */
void group_note_commit(struct group *group);

/* ---- signed settings ---- */

/* Signed settings are recorded in the name of this node. Call this before the first turn, and after
 * a renewal. */
void group_set_identity(struct group *group, const struct identity *self);
/* Makes the leader record the certificates that it has now without the usual wait
 * (GROUP_CERTIFICATES_WAIT_MS). Other signed items are always recorded at once. */
void group_hurry_signed_settings(struct group *group);
/* How many signed revocations, backup recipients and settings the applied log does not have yet. */
size_t group_unrecorded_statements(const struct group *group);

/* ---- waiting for apply ---- */

/* Waits for an index. The caller keeps it until `reached` is called or group_unwatch() returns. */
struct group_watch {
    uint64_t index;
    /* stopped: the group is being destroyed, and index may not be applied. */
    void (*reached)(struct group_watch *watch, bool stopped);
    struct group_watch *prev, *next; /* Private. next is NULL if the watch is not in use. */
};
/* Calls watch->reached once, when index is applied. It is never called inside this function. Inside
 * reached, watch only an index that is not applied yet. */
void group_watch(struct group *group, struct group_watch *watch);
void group_unwatch(struct group_watch *watch);
/* Call it when a read arrives. Under a heavy load a follower delays committed entries, and one of
 * them may take away the reader's rights. This call makes the follower apply them now. Returns the
 * index for which the read must wait, for GROUP_CATCH_UP_MS at most. 0: it need not wait. */
uint64_t group_catch_up(struct group *group);
bool group_has_other_voter(const struct group *group);
/* Sets whether somebody waits for news of each entry. A follower then delays them only briefly. */
void group_set_watched(struct group *group, bool is_watched);
/* Returns an index after which no entry of the school was applied in this process. It is usually
 * that of its newest entry, but may be higher, because some schools share one place in a table. */
uint64_t group_school_index(const struct group *group, uint64_t school);

/* Call it when a reader waits for an entry that it knows to be committed. A follower that does not
 * know this yet asks its leader. Otherwise it would learn it with the next entry or heartbeat. */
void group_expect_commit(struct group *group, uint64_t index);
/* Asks the leader to confirm how fresh this node is (driver_hurry()), for all reads that wait now.
 * False: the last question is not answered yet, so call again after the next event. */
bool group_hurry(struct group *group);

/* ---- status ---- */

struct group_status {
    struct driver_status driver;
    struct journal_progress applied;
    const struct digests *digests; /* Recent running digests. Valid as long as the group. */
    /* How long writes took from getting their time to their verdict. Valid as long as the group. */
    const struct histogram *commits;
    int parked;       /* Why committed entries are not applied. STATUS_OK: they are. */
    bool full;        /* The log or the views cannot grow. */
    int64_t clock_ms; /* The time that a new entry would get. */
    /* Only for a leader: no majority of clocks agrees, so new entries get this flag too. */
    bool clock_untrusted;
    int64_t clock_agreed_ms; /* With clock_untrusted: when a majority last agreed; 0: never. */
    /* Only for a leader: its time is a minute behind the newest entry's, so it refuses writes. */
    bool clock_behind;
    size_t waiting; /* Number of writes without an answer. */
    size_t waiting_bytes;
};
struct group_status group_status(struct group *group);
/* The sentence for group_status.parked. Static text. */
const char *group_parked_text(int parked);
/* For how long apply has not returned. 0: it has nothing to do, or is paused. */
uint64_t group_apply_hangs_ms(struct group *group);
/* Returns the index at which most voters have another digest than this node, or 0. Such a
 * difference means that the memory, the processor or the disk of this machine is at fault. */
uint64_t group_differs(struct group *group);
/* The time on which the members agree, since 1970 UTC, on a follower too. 0: there is none now, as
 * just after a start. */
int64_t group_agreed_ms(struct group *group);
/* The trusted time: the agreed time without the jumps of the last week (base/trusted_time.h). 0:
 * there is none now. A node deletes by age only according to this time. */
int64_t group_trusted_ms(struct group *group);
/* group_trusted_ms() for data that may be older than this node. It is also 0 in the first week of a
 * node that has joined an old log, because the clocks may have been wrong before it joined. */
int64_t group_trusted_for_old_ms(struct group *group);
/* By how much `ms` is ahead of the trusted time, even while the members disagree. At least 0. */
int64_t group_untrusted_ms(struct group *group, int64_t ms);
/* Gives how far a member's clock is ahead of the time of entries. False: it was not heard. */
bool group_clock_ahead(struct group *group, uint64_t node, int64_t *ahead_ms);

#endif
