/* The trusted time, by which old data is deleted. Clocks that are wrong for less than a week never
 * move it ahead, however often they jump. With right clocks it is simply the time.
 *
 * The wall clock is compared with CLOCK_BOOTTIME, which nobody can set. Their difference is called
 * the offset, and a jump of the wall clock changes it. The trusted time uses the lowest offset of
 * at least a week, because the clocks were right at some moment of that week.
 *
 * A machine cannot measure how long it is switched off, so that time counts as a jump too. But the
 * members exchange their lists of jumps, and each takes the list that covers the most time.
 *
 * Pure: the caller reads the clocks. Threads: one. */
#ifndef BASE_TRUSTED_TIME_H
#define BASE_TRUSTED_TIME_H

#include <stdbool.h>
#include <stdint.h>

enum {
    TRUSTED_TIME_WAIT_MS = 7 * 24 * 3600 * 1000,
    TRUSTED_TIME_JUMP_MS = 60000, /* Smaller changes of the clocks do not count as jumps. */
    /* A delayed message looks like a jump back for a moment. So a jump back must last this long. */
    TRUSTED_TIME_BACK_MS = 15000,
    /* Another member's list of clock jumps is used only if it covers this much more time. */
    TRUSTED_TIME_LONGER_MS = 10000,
    TRUSTED_TIME_JUMPS_MAX = 16,
    TRUSTED_TIME_SIZE = 8 * (6 + 3 * TRUSTED_TIME_JUMPS_MAX),
};

struct trusted_time_reading {
    int64_t shown_ms; /* The wall clock, since 1970 UTC. */
    int64_t boot_ms;  /* CLOCK_BOOTTIME. */
};

struct trusted_time_jump {
    int64_t run_ms;
    int64_t offset_before_ms;
    uint64_t index; /* The index of the last entry before the jump. */
};

/* The history of clock jumps. Private; zeroed at first. "Run time" is the time since the first
 * reading, not counting when the machine was off. An "offset" is wall clock minus run time. */
struct trusted_time {
    int64_t began_boot_ms; /* CLOCK_BOOTTIME minus the run time. */
    int64_t offset_ms;     /* Wall clock minus run time, since the last clock jump. */
    int64_t trusted_offset_ms;
    int64_t uncertain_run_ms; /* The run time since which offset_ms exceeds trusted_offset_ms. */
    int64_t least_offset_ms;  /* The lowest value of offset_ms since uncertain_run_ms. */
    unsigned jump_count;      /* Items in `jumps`. The first clock reading counts as a jump too. */
    struct trusted_time_jump jumps[TRUSTED_TIME_JUMPS_MAX];
};

/* Records a reading of the clocks. Call it often. `index` is that of the newest entry. */
void trusted_time_note(struct trusted_time *time, struct trusted_time_reading now, uint64_t index);
/* Call this if the clocks went back, but there is no reading for trusted_time_note(). It restarts
 * the week during which a forward jump of the clocks is not trusted. */
void trusted_time_note_back(struct trusted_time *time);
/* Call it when CLOCK_BOOTTIME has restarted, or is now that of another machine. last_boot_ms is the
 * last reading of the old clock. */
void trusted_time_reboot(struct trusted_time *time, int64_t last_boot_ms, int64_t boot_ms);

/* Returns the trusted time. It is never later than now.shown_ms. The first reading is trusted. */
int64_t trusted_time_ms(const struct trusted_time *time, struct trusted_time_reading now);
/* Whether the clocks were watched for a week, so that a wrong first reading has no effect. */
bool trusted_time_is_proven(const struct trusted_time *time, int64_t boot_ms);

/* Returns how much time has really passed since the entry at `index` was recorded at recorded_ms.
 * The error is at most TRUSTED_TIME_JUMP_MS. Returns INT64_MAX before the first reading. */
int64_t trusted_time_age_ms(
    const struct trusted_time *time, uint64_t index, int64_t recorded_ms, int64_t boot_ms);

/* Each field is stored as a little-endian u64. Decoding returns false for invalid bytes. */
void trusted_time_encode(const struct trusted_time *time, uint8_t out[TRUSTED_TIME_SIZE]);
bool trusted_time_decode(struct trusted_time *time, const uint8_t in[TRUSTED_TIME_SIZE]);

/* Encodes `time` for sending to another member, as if CLOCK_BOOTTIME were 0 now. A network delay is
 * harmless: it only makes data look younger, so nothing is deleted too early. */
void trusted_time_tell(
    const struct trusted_time *time, int64_t boot_ms, uint8_t out[TRUSTED_TIME_SIZE]);
/* Replaces `time` by what another member has sent, if that one has watched the clocks longer. */
void trusted_time_hear(
    struct trusted_time *time, int64_t boot_ms, const uint8_t in[TRUSTED_TIME_SIZE]);

#endif
