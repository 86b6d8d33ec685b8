/* A leader that is much slower than a follower hands over to it (rule 38).
 *
 * Each node measures the steps that a write waits for: the flush of the log, apply, and the event
 * loop. Its delay comes from their medians, so one long flush changes nothing. A node tells its
 * delay in each frame. The leader compares delays, and not how far the others have applied,
 * because a follower applies late on purpose. */
#include "base/time_units.h"
#include "node/consensus/driver_private.h"

enum {
    MUCH_SLOWER_MS = 500, /* A leader is slow if it needs this much longer, and twice as long. */
    SLOW_FOR_MS = 20000,  /* A leader hands over when it has been slow for this time. */
    SLOW_DOUBLINGS_MAX = 6,
    REMEMBERED_MS = 600000, /* How long an ex-leader still reports the delay it had as leader. */
    FORGOTTEN_MS = 24 * 60 * 60 * 1000,
    /* A leader hands over only after this many measurements since it became slow. By then the
     * followers have measured too, in case they became slow at the same time. */
    NEW_SAMPLES_MIN = DRIVER_DELAY_SAMPLES / 2 + 1,
};

/* ---- measuring ---- */

static uint32_t median_of(const uint32_t samples[DRIVER_DELAY_SAMPLES])
{
    uint32_t sorted[DRIVER_DELAY_SAMPLES] = {0};
    for (unsigned i = 0; i < DRIVER_DELAY_SAMPLES; i++) {
        unsigned at = i;
        for (; at > 0 && sorted[at - 1] > samples[i]; at--) {
            sorted[at] = sorted[at - 1];
        }
        sorted[at] = samples[i];
    }
    return sorted[DRIVER_DELAY_SAMPLES / 2];
}

static void note_duration(struct driver *d, enum driver_work work, uint64_t ms)
{
    struct driver_durations *durations = &d->delay.of[work];
    uint32_t *oldest = &durations->samples[durations->count++ % DRIVER_DELAY_SAMPLES];
    const uint32_t sample = (uint32_t)(ms < FORGOTTEN_MS ? ms : FORGOTTEN_MS);
    if (*oldest != sample) {
        *oldest = sample;
        durations->median = median_of(durations->samples);
    }
}

/* One flush finishes all waiting writes. Only the first is measured: the others seem instant. */
void driver_time_write(struct driver *d, const struct driver_write *write)
{
    const uint64_t took_ms = d->hooks->now_ms(d->arg) - d->wrote_ms;
    if (write->first <= write->last && !write->pulled &&
        (write->found_disk_idle || took_ms >= DRIVER_TIMER_MIN_MS)) {
        note_duration(d, DRIVER_WORK_LOG, took_ms);
    }
}

void driver_tell_apply_time(struct driver *d, uint64_t ms)
{
    note_duration(d, DRIVER_WORK_APPLY, ms);
}

/* Only the longest delay of a tick in each second is measured. A loop that stalls once a second is
 * on time for most of its ticks, and yet delays most writes. */
void driver_time_tick(struct driver *d, uint64_t now_ms, uint64_t due_ms)
{
    struct driver_delay *delay = &d->delay;
    if (now_ms > due_ms + delay->latest_tick_ms) {
        delay->latest_tick_ms = now_ms - due_ms;
    }
    if (now_ms - delay->ticks_since_ms >= MS_IN_S) {
        note_duration(d, DRIVER_WORK_LOOP, delay->latest_tick_ms);
        delay->latest_tick_ms = 0;
        delay->ticks_since_ms = now_ms;
    }
}

/* Returns the time of a flush plus that of apply, or the event loop's delay if that is greater. The
 * loop's delay is not added, because the other two times may already include it. */
static uint32_t measured_ms(const struct driver *d)
{
    const struct driver_durations *of = d->delay.of;
    const uint32_t work_ms = of[DRIVER_WORK_LOG].median + of[DRIVER_WORK_APPLY].median;
    return work_ms > of[DRIVER_WORK_LOOP].median ? work_ms : of[DRIVER_WORK_LOOP].median;
}

/* Returns the delay to report. A node may be slow only while it leads. As a follower it would seem
 * quick again and get the lead back, so it keeps reporting its delay as a leader for a while. */
uint32_t driver_delay_ms(const struct driver *d)
{
    const struct driver_delay *delay = &d->delay;
    const uint32_t measured = measured_ms(d);
    const bool remembers =
        delay->as_leader_ms > measured && d->hooks->now_ms(d->arg) < delay->remembered_until_ms;
    return remembers ? delay->as_leader_ms : measured;
}

/* Notes the delay that a peer reports. A follower normally ticks rarely. While its leader is slow,
 * it ticks as often as a leader does, so that both measure their event loops alike. */
void driver_hear_delay(
    struct driver *d, struct driver_peer *peer, const Zhurnal__Peer__V1__Frame *frame)
{
    peer->reached_voters = frame->reached_voters;
    peer->delay_ms = frame->delay_ms;
    if (frame->message_case == ZHURNAL__PEER__V1__FRAME__MESSAGE_APPEND_ENTRIES) {
        d->delay.has_slow_leader = frame->delay_ms >= MUCH_SLOWER_MS;
    }
}

/* ---- comparing ---- */

static bool is_much_slower(uint64_t ms, uint64_t than_ms)
{
    return ms >= than_ms + MUCH_SLOWER_MS && ms >= 2 * than_ms;
}

/* Half the thresholds of is_much_slower(), so a new leader does not count as slow at once. */
bool driver_is_slower_than_self(const struct driver *d, const struct driver_peer *peer)
{
    const uint64_t own_ms = measured_ms(d);
    return peer->delay_ms >= own_ms + MUCH_SLOWER_MS / 2 && peer->delay_ms >= own_ms + own_ms / 2;
}

/* Returns the quickest peer that has applied what was committed when slowness began, or NULL. */
static const struct driver_peer *find_quickest(const struct driver *d, uint64_t now_ms)
{
    const struct driver_peer *best = NULL;
    for (unsigned i = 0; i < d->peer_count; i++) {
        const struct driver_peer *peer = &d->peers[i];
        if (is_much_slower(measured_ms(d), peer->delay_ms) &&
            peer->applied_index >= d->delay.slow_from_index &&
            driver_could_succeed(d, peer, peer->reached_voters, now_ms) &&
            (best == NULL || peer->delay_ms < best->delay_ms)) {
            best = peer;
        }
    }
    return best;
}

/* Keeps the delay for longer each time, so that a disk that is often slow causes few elections. */
static void remember_delay(struct driver *d, uint64_t now_ms)
{
    struct driver_delay *delay = &d->delay;
    if (delay->attempts == 0) {
        const bool is_again =
            delay->as_leader_ms > 0 && now_ms < delay->remembered_until_ms + FORGOTTEN_MS;
        delay->repeats = is_again ? delay->repeats + (delay->repeats < SLOW_DOUBLINGS_MAX) : 0;
    }
    delay->as_leader_ms = measured_ms(d);
    delay->remembered_until_ms = now_ms + ((uint64_t)REMEMBERED_MS << delay->repeats);
}

/* slow_ms grows while the leader is slow, and shrinks otherwise. So it must mostly be slow. */
static void count_slow_time(struct driver *d, bool is_slow, uint64_t passed_ms)
{
    struct driver_delay *delay = &d->delay;
    if (!is_slow) {
        delay->slow_ms -= passed_ms < delay->slow_ms ? passed_ms : delay->slow_ms;
    } else if (delay->slow_ms > 0) {
        delay->slow_ms += passed_ms;
    } else {
        delay->slow_ms = 1;
        delay->slow_from_index = d->raft.commit_index;
        delay->slow_from_sample = delay->of[DRIVER_WORK_APPLY].count;
    }
}

void driver_leave_if_slow(struct driver *d, uint64_t passed_ms)
{
    struct driver_delay *delay = &d->delay;
    const uint64_t now_ms = d->hooks->now_ms(d->arg);
    if (d->raft.state != RAFT_LEADER || delay->term != d->raft.current_term) {
        delay->term = d->raft.state == RAFT_LEADER ? d->raft.current_term : 0;
        delay->slow_ms = delay->slow_from_index = delay->attempts = 0;
        return;
    }
    const struct driver_peer *quickest = find_quickest(d, now_ms);
    count_slow_time(d, quickest != NULL, passed_ms);
    /* Writes wait during each attempt, so one that fails again and again must become rare. */
    const uint64_t due_ms = (uint64_t)SLOW_FOR_MS << delay->attempts;
    delay->slow_ms = delay->slow_ms < due_ms ? delay->slow_ms : due_ms;
    if (quickest != NULL && delay->slow_ms == due_ms &&
        delay->of[DRIVER_WORK_APPLY].count - delay->slow_from_sample >= NEW_SAMPLES_MIN &&
        driver_status(d).accepts && d->raft.configuration_uncommitted_index == 0) {
        remember_delay(d, now_ms);
        delay->attempts += delay->attempts < SLOW_DOUBLINGS_MAX;
        delay->slow_ms = 0;
        delay->hand_overs++;
        driver_transfer(d, quickest->node);
    }
}

struct driver_slowness driver_slowness(const struct driver *d)
{
    const struct driver_delay *delay = &d->delay;
    return (struct driver_slowness){.hand_overs = delay->hand_overs,
        .log_ms = delay->of[DRIVER_WORK_LOG].median,
        .apply_ms = delay->of[DRIVER_WORK_APPLY].median,
        .loop_ms = delay->of[DRIVER_WORK_LOOP].median};
}
