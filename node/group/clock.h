/* The time of entries: not the leader's own clock, but the one on which a majority of the voters'
 * clocks agrees. So one wrong clock changes no entry's time.
 *
 * Clocks are compared by their distance from CLOCK_BOOTTIME, which nobody can set. Each message of
 * a member carries its wall clock. Delay can only make that clock seem too early, so the greatest
 * value of ten seconds counts.
 *
 *   - The lower median is the time while a majority of all voters is within two seconds of it.
 *   - Without such a majority, time is counted on from the last agreement.
 *   - If there was none since the start, or if that is a minute behind the newest entry, the clock
 *     nearest to the newest entry is the time.
 *   - A voter that is alone believes its own clock, and a jump of it after ten minutes.
 *
 * Pure: the caller reads the clocks. Threads: one. */
#ifndef NODE_GROUP_CLOCK_H
#define NODE_GROUP_CLOCK_H

#include <stdbool.h>
#include <stdint.h>

enum {
    CLOCK_TOLERANCE_MS = 2000,
    /* Writes are refused while the time is this far behind the newest entry. */
    CLOCK_BEHIND_MS = 60000,
    /* How long a new leader waits for a majority of clocks to agree. */
    CLOCK_WAIT_MS = 2000,
    /* After this time a voter that is alone believes that its clock was set on purpose. */
    CLOCK_SETTLED_MS = 600000,
    CLOCK_WINDOW_S = 10,
    CLOCK_VOTERS_MAX = 16,
};

struct clock_reading {
    int64_t wall_ms; /* CLOCK_REALTIME, since 1970 UTC. */
    int64_t boot_ms; /* CLOCK_BOOTTIME. */
};

/* The clock of another member: its wall clock minus this machine's CLOCK_BOOTTIME. */
struct clock_peer {
    uint64_t node; /* 0: the slot is free. */
    int64_t heard_s;
    /* For each recent second: the greatest clock offset measured in it, and its number. */
    int64_t offset_ms[CLOCK_WINDOW_S];
    int64_t second[CLOCK_WINDOW_S];
};

struct clock {
    uint64_t self;
    struct clock_peer peers[CLOCK_VOTERS_MAX];
    /* The last agreement: the time minus CLOCK_BOOTTIME, and when it was reached. */
    bool has_agreed;
    int64_t offset_ms;
    int64_t agreed_boot_ms;
    /* The agreed time that a leader has told last, and when. 0: none has. */
    int64_t told_ms;
    int64_t told_boot_ms;
    /* For the only voter: the offset of its clock after a jump, and when the jump happened. */
    bool has_jumped;
    int64_t jump_offset_ms;
    int64_t jump_boot_ms;
};

struct clock_question {
    struct clock_reading now;
    uint64_t voters[CLOCK_VOTERS_MAX]; /* Includes this node, if it is a voter. */
    unsigned voter_count;
    unsigned standby_count; /* Members that do not vote. */
    int64_t newest_ms;      /* The time of the newest entry. */
    int64_t leads_ms;       /* For how long this node has been the leader. */
};

enum clock_source {
    CLOCK_AGREED,   /* A majority of the clocks agrees on the time. */
    CLOCK_GOES_ON,  /* The time of the last agreement, plus the time that has passed since. */
    CLOCK_NEAREST,  /* The time of the clock that is nearest to the newest entry's time. */
    CLOCK_WAITS_ON, /* No time yet. A new leader asks again: more clocks may be heard soon. */
};

struct clock_time {
    int64_t ms;
    enum clock_source source;
};

void clock_start(struct clock *clock, uint64_t self);

/* Notes the clock from a member's message. An impossible time is ignored. */
void clock_heard(struct clock *clock, uint64_t node, int64_t wall_ms, int64_t boot_ms);

/* A follower hears only the leader's clock, so the leader sends it the agreed time. That time is
 * valid for ten seconds. 0 is ignored. */
void clock_told(struct clock *clock, int64_t agreed_ms, int64_t boot_ms);

struct clock_time clock_now(struct clock *clock, const struct clock_question *question);

/* Gives a time that no single machine has chosen, unless the cluster has only one. Returns false if
 * there is no such time now, or if it is a minute behind the newest entry. */
bool clock_agreed(struct clock *clock, const struct clock_question *question, int64_t *ms);

/* The time for a ClockReset, by which the operator confirms that the clocks are correct. So a voter
 * that is alone need not wait until a jump has settled. False: no majority agrees. */
bool clock_reset(struct clock *clock, const struct clock_question *question, int64_t *ms);

/* By how much a member's clock is ahead of ms. False: it has not been heard for ten seconds. */
bool clock_ahead(const struct clock *clock, uint64_t node, struct clock_reading now, int64_t ms,
    int64_t *ahead_ms);

#endif
