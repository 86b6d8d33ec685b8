#include "node/group/clock.h"

#include "base/time_units.h"

#include <assert.h>
#include <stdlib.h>

/* The end of the year 9999. No clock shows more, and sums of such times stay in an int64_t. */
static const int64_t latest_ms = 253402300799999;

void clock_start(struct clock *clock, uint64_t self)
{
    *clock = (struct clock){.self = self};
}

/* ---- the clocks of the others ---- */

static const struct clock_peer *find(const struct clock *clock, uint64_t node)
{
    for (unsigned i = 0; i < CLOCK_VOTERS_MAX; i++) {
        if (clock->peers[i].node == node) {
            return &clock->peers[i];
        }
    }
    return NULL;
}

/* Returns the member's slot. A new member takes a free one, or that of the member that has been
 * silent for the longest time. */
static struct clock_peer *place_of(struct clock *clock, uint64_t node)
{
    struct clock_peer *oldest = &clock->peers[0];
    for (unsigned i = 0; i < CLOCK_VOTERS_MAX; i++) {
        struct clock_peer *peer = &clock->peers[i];
        if (peer->node == node) {
            return peer;
        }
        bool is_older = peer->node == 0 || peer->heard_s < oldest->heard_s;
        oldest = oldest->node != 0 && is_older ? peer : oldest;
    }
    *oldest = (struct clock_peer){.node = node};
    for (unsigned i = 0; i < CLOCK_WINDOW_S; i++) {
        oldest->second[i] = -CLOCK_WINDOW_S;
    }
    return oldest;
}

void clock_heard(struct clock *clock, uint64_t node, int64_t wall_ms, int64_t boot_ms)
{
    if (wall_ms <= 0 || wall_ms > latest_ms) {
        return;
    }
    struct clock_peer *peer = place_of(clock, node);
    int64_t second = boot_ms / MS_IN_S;
    int64_t offset_ms = wall_ms - boot_ms;
    unsigned i = (unsigned)(second % CLOCK_WINDOW_S);
    if (peer->second[i] != second || offset_ms > peer->offset_ms[i]) {
        peer->offset_ms[i] = offset_ms;
    }
    peer->second[i] = second;
    peer->heard_s = second;
}

void clock_told(struct clock *clock, int64_t agreed_ms, int64_t boot_ms)
{
    if (agreed_ms > 0 && agreed_ms <= latest_ms) {
        clock->told_ms = agreed_ms;
        clock->told_boot_ms = boot_ms;
    }
}

/* The clock of a voter minus CLOCK_BOOTTIME. False: the voter has not been heard. */
static bool offset_of(
    const struct clock *clock, uint64_t node, struct clock_reading now, int64_t *offset_ms)
{
    if (node == clock->self) {
        *offset_ms = now.wall_ms - now.boot_ms;
        return true;
    }
    const struct clock_peer *peer = find(clock, node);
    bool heard = false;
    for (unsigned i = 0; peer != NULL && i < CLOCK_WINDOW_S; i++) {
        bool is_fresh = now.boot_ms / MS_IN_S - peer->second[i] < CLOCK_WINDOW_S;
        if (is_fresh && (!heard || peer->offset_ms[i] > *offset_ms)) {
            *offset_ms = peer->offset_ms[i];
            heard = true;
        }
    }
    return heard;
}

bool clock_ahead(const struct clock *clock, uint64_t node, struct clock_reading now, int64_t ms,
    int64_t *ahead_ms)
{
    int64_t offset_ms;
    if (!offset_of(clock, node, now, &offset_ms)) {
        return false;
    }
    *ahead_ms = now.boot_ms + offset_ms - ms;
    return true;
}

/* ---- the time ---- */

/* What the voters' clocks show, each minus CLOCK_BOOTTIME, in ascending order. */
struct shown {
    int64_t offset_ms[CLOCK_VOTERS_MAX];
    unsigned count;
    int64_t median_ms; /* With an even count, the lower median. */
    bool agree;
};

static bool is_near(int64_t a, int64_t b)
{
    return llabs(a - b) <= CLOCK_TOLERANCE_MS;
}

static void insert(struct shown *shown, int64_t offset_ms)
{
    unsigned i = shown->count++;
    for (; i > 0 && shown->offset_ms[i - 1] > offset_ms; i--) {
        shown->offset_ms[i] = shown->offset_ms[i - 1];
    }
    shown->offset_ms[i] = offset_ms;
}

static struct shown read_clocks(const struct clock *clock, const struct clock_question *question)
{
    struct shown shown = {0};
    int64_t offset_ms;
    unsigned near = 0;
    assert(question->voter_count <= CLOCK_VOTERS_MAX);
    for (unsigned i = 0; i < question->voter_count; i++) {
        if (offset_of(clock, question->voters[i], question->now, &offset_ms)) {
            insert(&shown, offset_ms);
        }
    }
    if (shown.count == 0) {
        /* No voter was heard, so this node is a standby. It has only its own clock. */
        insert(&shown, question->now.wall_ms - question->now.boot_ms);
        shown.median_ms = shown.offset_ms[0];
        return shown;
    }
    shown.median_ms = shown.offset_ms[(shown.count - 1) / 2];
    for (unsigned i = 0; i < shown.count; i++) {
        near += is_near(shown.offset_ms[i], shown.median_ms);
    }
    shown.agree = near > question->voter_count / 2;
    return shown;
}

static int64_t agree_on(struct clock *clock, int64_t offset_ms, int64_t boot_ms)
{
    clock->has_agreed = true;
    clock->offset_ms = offset_ms;
    clock->agreed_boot_ms = boot_ms;
    clock->has_jumped = false;
    return boot_ms + offset_ms;
}

/* Whether the only voter may believe its clock: it has not jumped, or did so long enough ago. */
static bool has_settled(struct clock *clock, int64_t offset_ms, int64_t boot_ms)
{
    if (!clock->has_agreed || is_near(offset_ms, clock->offset_ms)) {
        return true;
    }
    if (!clock->has_jumped || !is_near(offset_ms, clock->jump_offset_ms)) {
        clock->has_jumped = true;
        clock->jump_offset_ms = offset_ms;
        clock->jump_boot_ms = boot_ms;
    }
    return boot_ms - clock->jump_boot_ms >= CLOCK_SETTLED_MS;
}

static int64_t nearest(const struct shown *shown, int64_t offset_ms)
{
    int64_t best_ms = shown->offset_ms[0];
    for (unsigned i = 1; i < shown->count; i++) {
        if (llabs(shown->offset_ms[i] - offset_ms) < llabs(best_ms - offset_ms)) {
            best_ms = shown->offset_ms[i];
        }
    }
    return best_ms;
}

struct clock_time clock_now(struct clock *clock, const struct clock_question *question)
{
    int64_t boot_ms = question->now.boot_ms;
    struct shown shown = read_clocks(clock, question);
    bool alone = question->voter_count == 1;
    if (shown.agree && (!alone || has_settled(clock, shown.median_ms, boot_ms))) {
        return (struct clock_time){.ms = agree_on(clock, shown.median_ms, boot_ms)};
    }
    struct clock_time time = {.ms = boot_ms + clock->offset_ms, .source = CLOCK_GOES_ON};
    if (!clock->has_agreed || time.ms < question->newest_ms - CLOCK_BEHIND_MS) {
        time.ms = boot_ms + nearest(&shown, question->newest_ms - boot_ms);
        time.source = CLOCK_NEAREST;
    }
    bool few = shown.count <= question->voter_count / 2;
    if (!alone && (few || question->leads_ms < CLOCK_WAIT_MS)) {
        time.source = CLOCK_WAITS_ON;
    }
    return time;
}

/* Whether two clocks show this time. A single voter is a majority even if there are standbys. */
static bool is_shown_twice(const struct clock *clock, struct clock_reading now, int64_t ms)
{
    unsigned near = is_near(now.wall_ms, ms);
    for (unsigned i = 0; i < CLOCK_VOTERS_MAX; i++) {
        const uint64_t node = clock->peers[i].node;
        int64_t ahead_ms;
        near += node != 0 && clock_ahead(clock, node, now, ms, &ahead_ms) && is_near(ahead_ms, 0);
    }
    return near > 1;
}

bool clock_agreed(struct clock *clock, const struct clock_question *question, int64_t *ms)
{
    const struct clock_time time = clock_now(clock, question);
    const bool has_others = question->voter_count + question->standby_count > 1;
    const bool is_seen = time.source == CLOCK_AGREED &&
        (!has_others || is_shown_twice(clock, question->now, time.ms));
    const int64_t told_ago_ms = question->now.boot_ms - clock->told_boot_ms;
    const bool is_told = clock->told_ms != 0 && told_ago_ms / MS_IN_S < CLOCK_WINDOW_S;
    *ms = is_seen ? time.ms : clock->told_ms + told_ago_ms;
    return (is_seen || is_told) && *ms >= question->newest_ms - CLOCK_BEHIND_MS;
}

bool clock_reset(struct clock *clock, const struct clock_question *question, int64_t *ms)
{
    struct shown shown = read_clocks(clock, question);
    if (shown.agree) {
        *ms = agree_on(clock, shown.median_ms, question->now.boot_ms);
    }
    return shown.agree;
}
