#include "base/trusted_time.h"

#include "base/integer.h"
#include "base/numbers.h"

#include <stdlib.h>
#include <string.h>

/* ---- following the clocks ---- */

/* If the list is full, the two oldest jumps are merged in a way that makes no entry look older. */
static void add_jump(struct trusted_time *time, struct trusted_time_jump jump)
{
    struct trusted_time_jump *jumps = time->jumps;
    if (time->jump_count == TRUSTED_TIME_JUMPS_MAX) {
        jumps[1].offset_before_ms = min_i64(jumps[0].offset_before_ms, jumps[1].offset_before_ms);
        time->jump_count--;
        memmove(jumps, jumps + 1, time->jump_count * sizeof *jumps);
    }
    jumps[time->jump_count++] = jump;
}

static void follow_offset(struct trusted_time *time, int64_t run_ms)
{
    const bool is_uncertain =
        time->least_offset_ms > time->trusted_offset_ms + TRUSTED_TIME_JUMP_MS;
    if (is_uncertain) {
        time->least_offset_ms = min_i64(time->least_offset_ms, time->offset_ms);
    } else if (time->least_offset_ms != time->offset_ms) {
        time->least_offset_ms = time->offset_ms;
        time->uncertain_run_ms = run_ms;
    }
    if (is_uncertain && run_ms - time->uncertain_run_ms >= TRUSTED_TIME_WAIT_MS) {
        time->trusted_offset_ms = time->least_offset_ms;
    }
    if (time->offset_ms < time->trusted_offset_ms &&
        run_ms - time->jumps[time->jump_count - 1].run_ms >= TRUSTED_TIME_BACK_MS) {
        time->trusted_offset_ms = time->offset_ms;
    }
}

void trusted_time_note(struct trusted_time *time, struct trusted_time_reading now, uint64_t index)
{
    if (time->jump_count == 0) {
        time->began_boot_ms = now.boot_ms;
        time->offset_ms = time->trusted_offset_ms = time->least_offset_ms = now.shown_ms;
    }
    const int64_t run_ms = now.boot_ms - time->began_boot_ms;
    const int64_t offset_ms = now.shown_ms - run_ms;
    if (time->jump_count == 0 || llabs(offset_ms - time->offset_ms) > TRUSTED_TIME_JUMP_MS) {
        add_jump(time, (struct trusted_time_jump){run_ms, time->offset_ms, index});
        time->offset_ms = offset_ms;
    }
    follow_offset(time, run_ms);
}

void trusted_time_note_back(struct trusted_time *time)
{
    time->least_offset_ms = time->trusted_offset_ms;
}

void trusted_time_reboot(struct trusted_time *time, int64_t last_boot_ms, int64_t boot_ms)
{
    time->began_boot_ms += boot_ms - last_boot_ms;
}

/* ---- answers ---- */

int64_t trusted_time_ms(const struct trusted_time *time, struct trusted_time_reading now)
{
    const int64_t trusted_ms = now.boot_ms - time->began_boot_ms + time->trusted_offset_ms;
    return time->jump_count == 0 || now.shown_ms <= trusted_ms + TRUSTED_TIME_JUMP_MS ? now.shown_ms
                                                                                      : trusted_ms;
}

bool trusted_time_is_proven(const struct trusted_time *time, int64_t boot_ms)
{
    return time->jump_count > 0 && boot_ms - time->began_boot_ms >= TRUSTED_TIME_WAIT_MS;
}

int64_t trusted_time_age_ms(
    const struct trusted_time *time, uint64_t index, int64_t recorded_ms, int64_t boot_ms)
{
    const int64_t run_ms = boot_ms - time->began_boot_ms;
    for (unsigned i = 0; i < time->jump_count; i++) {
        const struct trusted_time_jump *next = &time->jumps[i];
        if (index <= next->index) {
            return run_ms - min_i64(recorded_ms - next->offset_before_ms, next->run_ms);
        }
    }
    return time->jump_count > 0 ? run_ms - (recorded_ms - time->offset_ms) : INT64_MAX;
}

/* ---- as bytes ---- */

static void put(uint8_t **at, int64_t number)
{
    put_u64_le(*at, (uint64_t)number);
    *at += sizeof number;
}

static int64_t take(const uint8_t **at)
{
    const int64_t number = (int64_t)get_u64_le(*at);
    *at += sizeof number;
    return number;
}

void trusted_time_encode(const struct trusted_time *time, uint8_t out[TRUSTED_TIME_SIZE])
{
    put(&out, time->began_boot_ms);
    put(&out, time->offset_ms);
    put(&out, time->trusted_offset_ms);
    put(&out, time->uncertain_run_ms);
    put(&out, time->least_offset_ms);
    put(&out, time->jump_count);
    for (unsigned i = 0; i < TRUSTED_TIME_JUMPS_MAX; i++) {
        put(&out, time->jumps[i].run_ms);
        put(&out, time->jumps[i].offset_before_ms);
        put(&out, (int64_t)time->jumps[i].index);
    }
}

/* Refuses numbers so large that a sum of a few could overflow. Real values are far smaller. */
static bool are_in_range(const uint8_t in[TRUSTED_TIME_SIZE])
{
    const int64_t limit = INT64_MAX / 16;
    for (const uint8_t *at = in; at < in + TRUSTED_TIME_SIZE;) {
        const int64_t number = take(&at);
        if (number < -limit || number > limit) {
            return false;
        }
    }
    return true;
}

bool trusted_time_decode(struct trusted_time *time, const uint8_t in[TRUSTED_TIME_SIZE])
{
    if (!are_in_range(in)) {
        return false;
    }
    time->began_boot_ms = take(&in);
    time->offset_ms = take(&in);
    time->trusted_offset_ms = take(&in);
    time->uncertain_run_ms = take(&in);
    time->least_offset_ms = take(&in);
    time->jump_count = (unsigned)take(&in);
    for (unsigned i = 0; i < TRUSTED_TIME_JUMPS_MAX; i++) {
        time->jumps[i].run_ms = take(&in);
        time->jumps[i].offset_before_ms = take(&in);
        time->jumps[i].index = (uint64_t)take(&in);
    }
    return time->jump_count <= TRUSTED_TIME_JUMPS_MAX;
}

/* ---- between members ---- */

void trusted_time_tell(
    const struct trusted_time *time, int64_t boot_ms, uint8_t out[TRUSTED_TIME_SIZE])
{
    struct trusted_time told = *time;
    trusted_time_reboot(&told, boot_ms, 0);
    trusted_time_encode(&told, out);
}

static bool goes_back(const struct trusted_time *time, unsigned jump)
{
    const bool is_last = jump + 1 == time->jump_count;
    const int64_t after_ms = is_last ? time->offset_ms : time->jumps[jump + 1].offset_before_ms;
    return after_ms < time->jumps[jump].offset_before_ms;
}

/* Whether another member's list (`told`) has each backward clock jump of `time`, at most lost_ms of
 * run time later. A member that was stopped records such a jump late or never, so its list would
 * make entries look too old. */
static bool has_seen_jumps_back(const struct trusted_time *told, const struct trusted_time *time)
{
    const int64_t lost_ms = time->began_boot_ms - told->began_boot_ms;
    bool has_seen = true;
    for (unsigned i = 0; i < time->jump_count && has_seen; i++) {
        has_seen = !goes_back(time, i);
        for (unsigned k = 0; k < told->jump_count && !has_seen; k++) {
            const int64_t later_ms = told->jumps[k].run_ms - time->jumps[i].run_ms;
            has_seen = goes_back(told, k) && later_ms >= -TRUSTED_TIME_JUMP_MS &&
                later_ms <= lost_ms + TRUSTED_TIME_JUMP_MS;
        }
    }
    return has_seen;
}

void trusted_time_hear(
    struct trusted_time *time, int64_t boot_ms, const uint8_t in[TRUSTED_TIME_SIZE])
{
    struct trusted_time told;
    if (!trusted_time_decode(&told, in) || told.jump_count == 0) {
        return;
    }
    trusted_time_reboot(&told, 0, boot_ms);
    const bool is_longer = told.began_boot_ms < time->began_boot_ms - TRUSTED_TIME_LONGER_MS;
    if (time->jump_count == 0 || (is_longer && has_seen_jumps_back(&told, time))) {
        *time = told;
    }
}
