/* What the files of this folder share. */
#ifndef NODE_GROUP_GROUP_PRIVATE_H
#define NODE_GROUP_GROUP_PRIVATE_H

#include "node/group/group.h"
#include "node/group/pending.h"

struct held;

enum comparison { COMPARED_NEVER, COMPARED_EQUAL, COMPARED_DIFFERENT };

struct compared {
    uint64_t node; /* 0: this slot is free. */
    enum comparison result;
    uint64_t index;
    bool says_so; /* The member is the leader, and says that this node differs from most voters. */
};

enum { EARLY_MAX = 256 };

/* Entries of this leader that are validated while they are replicated. */
struct early {
    size_t count; /* The number of `records`. 0: none is being validated before its commit. */
    uint64_t term, since_ms;
    bool settled;
    struct record records[EARLY_MAX];
    struct payload *payloads[EARLY_MAX];
};

/* Which signed items the log has, and the state of recording the others. */
struct settings_log {
    const struct signed_setting **recorded; /* The items that the log has, sorted by id. */
    size_t count;
    size_t room;
    uint64_t taken_index; /* The signed items up to this index were added to options.settings. */
    struct identity self;
    size_t seen_count; /* The number of items in options.settings at the last check. */
    bool is_hurried, is_recording;
    size_t count_before; /* `count` at the time when the entry now being recorded was made. */
    uint64_t due_ms; /* When the waiting certificates are recorded at the latest. 0: none waits. */
    uint64_t retry_ms;
};

/* Tracks an index, to notice when it stops growing. */
struct standstill {
    uint64_t index;
    bool is_behind;
    uint64_t since_ms; /* When `index` last grew, or was not behind its goal. */
};

/* The load that the commits of the views cause (commits.c). */
struct load {
    uint64_t value, at_ms; /* The load, and the time at which it had that value. */
    uint64_t high_ms;      /* When the load was last too high to count as light. */
    bool is_heavy;
};

struct flushing {
    bool is_off;       /* This leader has stopped flushing its views, because the load is heavy. */
    bool is_flushed;   /* The views are flushed, or will be when the flush ends. */
    bool is_under_way; /* group_views_flushed() is still to come. */
    uint64_t retry_ms;
};

/* The committed entries that a follower does not apply yet. */
struct gathering {
    uint64_t began_ms, began_index;   /* When entries were last given to apply, and the last one. */
    uint64_t newest_ms, newest_index; /* The newest index that may be applied, and since when. */
    uint64_t urgent_index;            /* Entries up to this index wait at most GROUP_GATHER_MS. */
    uint64_t wanted_index; /* A read waits for this index to be applied (group_catch_up()). */
    bool is_watched;
};

enum { GROUP_SCHOOL_PLACES = 1021 }; /* Slots for schools. A prime spreads ids with a pattern. */

struct group {
    struct group_options options;
    struct group_world world;
    struct driver_hooks hooks;
    struct driver *driver;
    struct pending_table pending;
    struct clock clock;
    int64_t last_stamp_ms; /* The time that the last write got. */
    uint64_t led_term;     /* The term in which this node is the leader; 0: it is not. */
    int64_t led_boot_ms;   /* When it became the leader, by CLOCK_BOOTTIME. */
    uint64_t found_index;  /* The end of the log when this node became the leader. */
    bool resetting;        /* A ClockReset is pending. */
    /* Writes that wait, because the leader cannot give them their time yet. */
    STAILQ_HEAD(, held) held;
    size_t held_count, held_bytes;
    bool releasing; /* group_release() runs. */
    struct journal_progress applied;
    struct histogram commits;
    struct digests digests;
    struct compared compared[DRIVER_MEMBERS_MAX];
    bool applying;
    uint64_t awaited_ms; /* Since when committed entries have waited for the running apply. */
    struct load load;
    struct flushing flushing;
    struct gathering gathering;
    struct early early;
    struct settings_log settings_log;
    int parked;
    uint64_t retry_ms;   /* When to try applying entries again after a pause (see `parked`). */
    uint64_t pass_on_ms; /* Leadership is not handed over again before this time. */
    uint64_t passed_to;  /* The voter that was last offered the leadership. 0: any voter. */
    struct standstill storing, validating; /* Notice a stall of the stored or the applied index. */
    struct group_watch watches; /* Head of the ring of watches, in the order of their indexes. */
    uint64_t expected_index;    /* Ask the leader if this index is committed. 0: nothing to ask. */
    uint64_t asked_stamp;       /* driver_stamp() when group_hurry() last asked the leader. */
    uint64_t school_indexes[GROUP_SCHOOL_PLACES]; /* The newest applied index in each slot. */
    uint32_t level_max;
    int full;    /* Why the log cannot grow; STATUS_OK: it can. */
    bool unwell; /* The node has a problem that the group cannot see: group_set_unwell(). */
    bool retiring;
};

/* stamp.c */
struct clock_time group_now(struct group *group);
/* By how many milliseconds time is behind the newest entry, if this leader refuses writes because
 * of that; otherwise 0. */
int64_t group_clock_lag(struct group *group, struct clock_time now);
/* For each turn: passes the agreed time on to the followers, and to the trusted time. */
void group_follow_time(struct group *g);
/* Fill in time and clock epoch of a write, or of a ClockReset that will be accepted.
 * STATUS_PRECONDITION: the clocks do not allow it. */
int group_stamp(struct group *group, struct entry_stamp *stamp, struct error *err);
int group_stamp_reset(struct group *group, struct entry_stamp *stamp, struct error *err);
/* True if the write must wait until it can be given its time. resets: it is a ClockReset. */
bool group_must_hold(struct group *group, bool resets);
/* Keeps a copy of the request, and submits it again when it need not wait any more. */
int group_hold(struct group *group, const struct group_request *request, bool resets);
void group_release(struct group *group);
/* Gives up the writes kept by group_hold(). Call it when this node is no longer the leader. */
void group_drop_held(struct group *group);

/* commits.c */
/* Call it for each piece, before group->applied includes it. */
void group_note_load(struct group *group, const struct apply_piece *piece);
/* Asks for a flush of the views if due. Call it and group_note_applicable() in each turn. */
void group_follow_load(struct group *group, uint64_t now_ms);
void group_note_applicable(
    struct group *group, const struct driver_status *status, uint64_t now_ms);
/* Looks for entries that are about the cluster, in a frame that the driver has taken. */
void group_note_urgent(struct group *group, const Zhurnal__Peer__V1__Frame *frame);
/* Limits the wait of the entries that are in the log now to GROUP_GATHER_MS. */
void group_gather_briefly(struct group *group);
/* Until when a follower delays committed entries, to apply more at once. 0: it does not delay. */
uint64_t group_gathers_until_ms(const struct group *group, const struct driver_status *status);
bool group_has_time(const struct group *group, const struct driver_status *status);

/* early.c */
/* Starts to validate the leader's new entries early, while they are being replicated. */
void group_validate_early(struct group *group);
/* Tells apply whether the entries validated early are committed, as soon as that is known. */
void group_settle_early(struct group *group);
/* When to cancel an early validation because it delays committed entries. UINT64_MAX: none wait. */
uint64_t group_early_deadline(const struct group *group);
/* Call it when apply has reported the entries that were validated early, or never will. */
void group_end_early(struct group *group);

/* signed_settings.c */
/* Adds to options.settings the signed items of the entries applied since the last call. */
int group_take_signed_settings(struct group *group);
void group_record_signed_settings(struct group *group);

/* compare.c */
void group_compare(struct group *group, uint64_t from, const Zhurnal__Peer__V1__Frame *frame);

/* submit.c */
void group_send_queued(struct group *group);
/* Called when leadership is lost. Entries that the driver has get STATUS_OUTCOME_UNKNOWN, the
 * others STATUS_NOT_LEADER. */
void group_give_up(struct group *group);

#endif
