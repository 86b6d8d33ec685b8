/* When the leader may give an entry its time, and which time that is. Writes that come too early
 * are held, in the order in which they came. */
#include "base/duration.h"
#include "base/trusted_time.h"
#include "node/group/group_private.h"

#include <assert.h>
#include <stdlib.h>

static_assert((int)CLOCK_VOTERS_MAX >= (int)DRIVER_MEMBERS_MAX, "a member has no clock");

/* ---- the time ---- */

/* Returns the time of the newest entry. While no write is pending, the journal has that time. */
static int64_t newest_stamp(const struct group *g)
{
    return g->pending.count > 0 ? g->last_stamp_ms : g->applied.last_stamp_ms;
}

static struct clock_question question(struct group *g)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    struct clock_question question = {
        .now = g->world.clock(g->world.arg), .newest_ms = newest_stamp(g)};
    unsigned count = driver_members(g->driver, members);
    for (unsigned i = 0; i < count; i++) {
        if (members[i].voter) {
            question.voters[question.voter_count++] = members[i].node;
        }
    }
    question.standby_count = count - question.voter_count;
    question.leads_ms = question.now.boot_ms - g->led_boot_ms;
    return question;
}

struct clock_time group_now(struct group *g)
{
    const struct clock_question now = question(g);
    return clock_now(&g->clock, &now);
}

static struct trusted_time_reading agreed_reading(struct group *g)
{
    const struct clock_question now = question(g);
    int64_t ms;
    return (struct trusted_time_reading){
        .shown_ms = clock_agreed(&g->clock, &now, &ms) ? ms : 0, .boot_ms = now.now.boot_ms};
}

int64_t group_agreed_ms(struct group *g)
{
    return agreed_reading(g).shown_ms;
}

/* The trusted time waits until the node has caught up, to tell which entries came before a jump. */
void group_follow_time(struct group *g)
{
    const struct trusted_time_reading now = agreed_reading(g);
    driver_tell_agreed(g->driver, g->led_term != 0 ? now.shown_ms : 0);
    if (g->options.trusted == NULL) {
        return;
    }
    if (now.shown_ms == 0 && group_now(g).ms < newest_stamp(g) - CLOCK_BEHIND_MS) {
        trusted_time_note_back(g->options.trusted);
    } else if (now.shown_ms != 0 && driver_fresh(g->driver).applied != 0) {
        trusted_time_note(g->options.trusted, now, driver_status(g->driver).last_index);
    }
}

int64_t group_untrusted_ms(struct group *g, int64_t ms)
{
    const struct trusted_time_reading now = {ms, g->world.clock(g->world.arg).boot_ms};
    return g->options.trusted != NULL ? ms - trusted_time_ms(g->options.trusted, now) : 0;
}

int64_t group_trusted_ms(struct group *g)
{
    const int64_t agreed_ms = group_agreed_ms(g);
    return agreed_ms - group_untrusted_ms(g, agreed_ms);
}

int64_t group_trusted_for_old_ms(struct group *g)
{
    const struct trusted_time *trusted = g->options.trusted;
    return trusted == NULL || trusted_time_is_proven(trusted, g->world.clock(g->world.arg).boot_ms)
        ? group_trusted_ms(g)
        : 0;
}

int64_t group_clock_lag(struct group *g, struct clock_time now)
{
    int64_t lag = newest_stamp(g) - now.ms;
    bool refuses = g->led_term != 0 && now.source != CLOCK_WAITS_ON && lag > CLOCK_BEHIND_MS;
    return refuses ? lag : 0;
}

bool group_clock_ahead(struct group *g, uint64_t node, int64_t *ahead_ms)
{
    return clock_ahead(&g->clock, node, g->world.clock(g->world.arg), group_now(g).ms, ahead_ms);
}

int group_stamp(struct group *g, struct entry_stamp *stamp, struct error *err)
{
    const struct clock_time now = group_now(g);
    int64_t newest_ms = newest_stamp(g);
    int64_t lag = group_clock_lag(g, now);
    if (lag > 0) {
        char ahead[DURATION_SIZE];
        return error_set(err, STATUS_PRECONDITION,
            "nothing was recorded, because the newest entry is %s ahead of the clocks. If they are "
            "wrong, set them: timedatectl set-ntp true. If they are right: zhurnalctl clock reset",
            duration_text(lag, ahead));
    }
    stamp->recorded_at_ms = now.ms > newest_ms ? now.ms : newest_ms;
    stamp->clock_untrusted = now.source != CLOCK_AGREED || newest_ms - now.ms > CLOCK_TOLERANCE_MS;
    stamp->clock_epoch = g->applied.clock_epoch;
    g->last_stamp_ms = stamp->recorded_at_ms;
    return STATUS_OK;
}

int group_stamp_reset(struct group *g, struct entry_stamp *stamp, struct error *err)
{
    const struct clock_question now = question(g);
    assert(g->pending.count == 0);
    if (!clock_reset(&g->clock, &now, &stamp->recorded_at_ms)) {
        return error_set(err, STATUS_PRECONDITION,
            "nothing was recorded, because the clocks of the nodes do not agree. Set them first: "
            "timedatectl set-ntp true");
    }
    stamp->clock_epoch = g->applied.clock_epoch + 1;
    g->last_stamp_ms = stamp->recorded_at_ms;
    g->resetting = true;
    return STATUS_OK;
}

/* ---- writes that come too early ---- */

struct held {
    struct group_request request;
    Zhurnal__V1__Principal *principal;
    uint8_t *raw;
    bool resets;
    STAILQ_ENTRY(held) link;
};

/* Whether a write must wait for its time. A new leader knows the clock epoch and the newest time
 * only when it has applied the log up to found_index, which may hold a ClockReset. A new ClockReset
 * (`resets`) waits until no write is pending, and delays all later writes. */
static bool is_too_early(struct group *g, bool resets)
{
    g->resetting = g->resetting && g->pending.count > 0;
    bool retired = g->retiring && driver_status(g->driver).accepts;
    if (g->parked != STATUS_OK || g->full != STATUS_OK || retired) {
        return false; /* No waiting: the write will be refused at once. */
    }
    return g->applied.index < g->found_index || g->resetting || (resets && g->pending.count > 0) ||
        group_now(g).source == CLOCK_WAITS_ON;
}

bool group_must_hold(struct group *g, bool resets)
{
    return (!g->releasing && !STAILQ_EMPTY(&g->held)) || is_too_early(g, resets);
}

static void free_held(struct held *held)
{
    zhurnal__v1__principal__free_unpacked(held->principal, NULL);
    free(held->raw);
    free(held);
}

static Zhurnal__V1__Principal *copy_principal(const Zhurnal__V1__Principal *principal)
{
    size_t size = zhurnal__v1__principal__get_packed_size(principal);
    uint8_t *packed = malloc(size + 1);
    if (packed == NULL) {
        return NULL;
    }
    (void)zhurnal__v1__principal__pack(principal, packed);
    Zhurnal__V1__Principal *copy = zhurnal__v1__principal__unpack(NULL, size, packed);
    free(packed);
    return copy;
}

int group_hold(struct group *g, const struct group_request *request, bool resets)
{
    struct held *held = calloc(1, sizeof *held);
    if (held == NULL) {
        return STATUS_NO_MEMORY;
    }
    held->request = *request;
    held->resets = resets;
    held->principal = copy_principal(request->principal);
    held->raw = malloc(request->raw.size + 1);
    if (held->principal == NULL || held->raw == NULL) {
        free_held(held);
        return STATUS_NO_MEMORY;
    }
    memcpy(held->raw, request->raw.data, request->raw.size);
    held->request.raw.data = held->raw;
    held->request.principal = held->principal;
    g->held_count++;
    g->held_bytes += request->raw.size;
    STAILQ_INSERT_TAIL(&g->held, held, link);
    return STATUS_OK;
}

static struct held *take_first(struct group *g)
{
    struct held *held = STAILQ_FIRST(&g->held);
    STAILQ_REMOVE_HEAD(&g->held, link);
    g->held_count--;
    g->held_bytes -= held->request.raw.size;
    return held;
}

void group_release(struct group *g)
{
    g->releasing = true;
    while (!STAILQ_EMPTY(&g->held) && !is_too_early(g, STAILQ_FIRST(&g->held)->resets)) {
        struct held *held = take_first(g);
        group_submit(g, &held->request);
        free_held(held);
    }
    g->releasing = false;
}

void group_drop_held(struct group *g)
{
    const struct group_answer answer = {
        .status = STATUS_NOT_LEADER, .sentence = status_text(STATUS_NOT_LEADER)};
    while (!STAILQ_EMPTY(&g->held)) {
        struct held *held = take_first(g);
        held->request.answer(held->request.arg, &answer);
        free_held(held);
    }
}
