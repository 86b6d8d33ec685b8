#include "portal/notices/pushes.h"

#include "base/time/steady_clock.h"
#include "base/time/time_units.h"

#include <inttypes.h>
#include <stdio.h>

enum { LOG_PAUSE_MS = 10 * 60000 }; /* A service that is blocked fails for thousands of devices. */

static const char TEXT[] = "В дневнике есть новое";

bool pushes_are_failing(const struct pushes *pushes)
{
    return pushes->unanswered >= PACING_REFUSALS_MAX;
}

bool pushes_is_due(const struct pushes *pushes, const struct item *item, uint64_t now_ms)
{
    return item->push.number == 0 && item->push.due_ms <= now_ms &&
        courier_push_has_room(pushes->courier, item->notice->address);
}

static void postpone(const struct pushes *pushes, struct item *item, uint64_t asked_ms)
{
    const uint64_t pause_ms =
        pacing_pause_ms(pushes->unsent->config->retry_s * MS_IN_S, item->push.failures++);
    item->push.due_ms = steady_clock_ms() + (asked_ms > pause_ms ? asked_ms : pause_ms);
}

size_t pushes_begin(struct pushes *pushes, struct message *message)
{
    struct push_address address;
    const size_t others = message->summary.count - 1;
    struct item *newest = message->items[others];
    for (size_t i = 0; i < others; i++) {
        const struct item *item = message->items[i];
        if (item->push.due_ms > newest->push.due_ms) {
            newest->push = item->push;
            newest->taken_ms = item->taken_ms;
        }
    }
    /* The configuration may have changed since the person has subscribed. */
    if (!push_address_read(&address, newest->notice->address, pushes->unsent->config->push_hosts)) {
        newest->result.has_failed = true;
        return others + 1;
    }
    if (pushes_is_due(pushes, newest, steady_clock_ms())) {
        newest->push.number = courier_push_begin(pushes->courier, &address, TEXT);
        if (newest->push.number == 0) {
            postpone(pushes, newest, 0);
        }
    }
    return others;
}

/* NULL: it was given up meanwhile, or the cluster was restored. */
static struct item *find_item(const struct pushes *pushes, uint64_t number)
{
    struct batch *batch;
    TAILQ_FOREACH (batch, pushes->batches, next) {
        for (size_t i = 0; i < batch->count; i++) {
            if (batch->items[i].push.number == number && !batch->items[i].is_done) {
                return &batch->items[i];
            }
        }
    }
    return NULL;
}

/* The origin is one of push_hosts. The rest of an endpoint names a device, and is never logged. */
static void log_failure(struct pushes *pushes, const struct courier_pushed *pushed)
{
    const uint64_t now_ms = steady_clock_ms();
    if (pushes->logged_ms == 0 || now_ms - pushes->logged_ms >= LOG_PAUSE_MS) {
        pushes->logged_ms = now_ms;
        (void)fprintf(stderr,
            "zhurnal-portal: school %" PRIu64 ": a push to %s %s: %s (answer %u)\n",
            pushes->unsent->config->school, pushed->origin,
            pushed->outcome == COURIER_LATER ? "waits" : "is given up", pushed->failure,
            pushed->code);
    }
}

struct item *pushes_wait(struct pushes *pushes, unsigned ms)
{
    struct courier_pushed pushed;
    struct item *item =
        courier_push_wait(pushes->courier, ms, &pushed) ? find_item(pushes, pushed.number) : NULL;
    if (item == NULL) {
        return NULL;
    }
    pushes->unanswered = pushed.code == 0 ? pushes->unanswered + 1 : 0;
    item->push.number = 0;
    item->result.code = pushed.code;
    if (pushed.is_gone) {
        unsent_end_push(pushes->unsent, item->notice);
    } else if (pushed.outcome != COURIER_SENT) {
        log_failure(pushes, &pushed);
    }
    if (pushed.outcome == COURIER_LATER) {
        postpone(pushes, item, pushed.wait_ms);
        return NULL;
    }
    item->result.has_failed = pushed.outcome != COURIER_SENT;
    return item;
}
