/* What the files of this folder share. */
#ifndef NODE_GROUP_GROUP_PRIVATE_H
#define NODE_GROUP_GROUP_PRIVATE_H

#include "node/group/group.h"
#include "node/group/pending.h"

struct held;

enum comparison { COMPARED_NEVER, COMPARED_EQUAL, COMPARED_DIFFERENT };

/* The last comparison with a member. */
struct compared {
    uint64_t node; /* 0: this slot is free. */
    enum comparison result;
    uint64_t index;
    bool says_so; /* The member leads, and says that most voters have computed the same as it. */
};

enum { EARLY_MAX = 256 };

/* Entries of this leader that are validated while they are replicated. */
struct early {
    size_t count; /* 0: no entries are being validated early. */
    uint64_t term, since_ms;
    bool settled;
    struct record records[EARLY_MAX];
    struct payload *payloads[EARLY_MAX];
};

/* Which signed items the log has, and the state of recording the others. */
struct settings_log {
    const struct signed_setting **recorded; /* Items of options.settings, sorted by id. */
    size_t count;
    size_t room;
    uint64_t taken_index; /* The items up to this entry are in the set. */
    struct identity self;
    size_t seen_count; /* The number of items in options.settings at the last check. */
    bool is_hurried, is_recording;
    size_t count_before; /* The value of `count` when the pending entry was made. */
    uint64_t due_ms;     /* When certificates are recorded without a hurry. 0: none waits. */
    uint64_t retry_ms;
};

/* Tracks an index, to notice when it stops growing. */
struct standstill {
    uint64_t index;
    bool is_behind;
    uint64_t since_ms; /* When it last grew, or had nothing to catch up with. */
};

/* The load that the commits of the views cause (commits.c). */
struct load {
    uint64_t value, at_ms; /* The load, and the time at which it had that value. */
    uint64_t high_ms;      /* When it was last too high to count as light. */
    bool is_heavy;
};

struct flushing {
    bool is_off;       /* This leader does not want its views flushed. */
    bool is_flushed;   /* The views are flushed, or will be when the flush ends. */
    bool is_under_way; /* group_views_flushed() is still to come. */
    uint64_t retry_ms;
};

/* The committed entries that a follower does not apply yet. */
struct gathering {
    uint64_t began_ms, began_index;   /* When apply was last asked, and up to which entry. */
    uint64_t newest_ms, newest_index; /* The last entry that may be applied, and since when. */
    uint64_t urgent_index;            /* Up to here entries are gathered only briefly. */
    uint64_t wanted_index;            /* From group_catch_up(). */
    bool is_watched;
};

enum { GROUP_SCHOOL_PLACES = 1021 }; /* A prime, so that ids with a pattern spread too. */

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
    /* Writes that cannot be stamped yet. */
    STAILQ_HEAD(, held) held;
    size_t held_count, held_bytes;
    bool releasing; /* group_release() runs. */
    struct journal_progress applied;
    struct histogram commits;
    struct digests digests;
    struct compared compared[DRIVER_MEMBERS_MAX];
    bool applying;
    uint64_t awaited_ms; /* Since then committed entries have waited for the piece under way. */
    struct load load;
    struct flushing flushing;
    struct gathering gathering;
    struct early early;
    struct settings_log settings_log;
    int parked;
    uint64_t retry_ms;   /* When apply is tried again after it has paused. */
    uint64_t pass_on_ms; /* Leadership is not handed over again before this time. */
    uint64_t passed_to;  /* The voter that it was last handed to. 0: any. */
    struct standstill storing, validating; /* They track the stored and the applied index. */
    struct group_watch watches; /* Head of the ring of watches, in the order of their indexes. */
    uint64_t expected_index;    /* From group_expect_commit(). 0: the leader was asked. */
    uint64_t asked_stamp;       /* The stamp of the last question of group_hurry(). */
    uint64_t school_indexes[GROUP_SCHOOL_PLACES]; /* For group_school_index(). */
    uint32_t level_max;
    int full;    /* Why the log cannot grow; STATUS_OK: it can. */
    bool unwell; /* From group_set_unwell(). */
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
/* True if the write must wait until it can be stamped. resets: it is a ClockReset. */
bool group_must_hold(struct group *group, bool resets);
/* Copies the request, and submits it again when its time has come. */
int group_hold(struct group *group, const struct group_request *request, bool resets);
void group_release(struct group *group);
/* Gives up the held writes. Call it when this node is no longer the leader. */
void group_drop_held(struct group *group);

/* commits.c */
/* Call it for each piece, before group->applied includes it. */
void group_note_load(struct group *group, const struct apply_piece *piece);
/* Asks for a flush of the views when that is due. Call it, and the next one, in each turn. */
void group_follow_load(struct group *group, uint64_t now_ms);
void group_note_applicable(
    struct group *group, const struct driver_status *status, uint64_t now_ms);
/* Looks for entries that are about the cluster, in a frame that the driver has taken. */
void group_note_urgent(struct group *group, const Zhurnal__Peer__V1__Frame *frame);
/* Limits the wait of the entries that are in the log now to GROUP_GATHER_MS. */
void group_gather_briefly(struct group *group);
/* The time until which the entries that may be applied wait for more. 0: they do not wait. */
uint64_t group_gathers_until_ms(const struct group *group, const struct driver_status *status);
bool group_has_time(const struct group *group, const struct driver_status *status);

/* early.c */
/* Starts the validation of entries that are being replicated. */
void group_validate_early(struct group *group);
/* Tells apply whether those entries are committed, as soon as that is known. */
void group_settle_early(struct group *group);
/* When their early validation is cancelled because committed ones wait. UINT64_MAX: none wait. */
uint64_t group_early_deadline(const struct group *group);
/* Call it when apply has reported those entries, or never will. */
void group_end_early(struct group *group);

/* signed_settings.c */
/* Adds the signed items of the entries that were applied since the last call. */
int group_take_signed_settings(struct group *group);
void group_record_signed_settings(struct group *group);

/* compare.c */
void group_compare(struct group *group, uint64_t from, const Zhurnal__Peer__V1__Frame *frame);

/* submit.c */
/* Gives the queued entries to the driver. */
void group_send_queued(struct group *group);
/* Called when leadership is lost. Entries that the driver has get STATUS_OUTCOME_UNKNOWN, the
 * others STATUS_NOT_LEADER. */
void group_give_up(struct group *group);

#endif
