#include "rpc/call_deadlines.h"

#include "base/array.h"

#include <assert.h>
#include <stdlib.h>

/* The deadline's time is copied here, so that a comparison reads only the heap. */
struct call_deadlines_place {
    uint64_t at_ms;
    struct call_deadline *deadline;
};

static void put(struct call_deadlines *d, size_t place, struct call_deadlines_place content)
{
    d->heap[place] = content;
    content.deadline->place = place;
}

/* Moves `content` up or down the heap, from the free position `place` to its correct position. */
static void sift(struct call_deadlines *d, size_t place, struct call_deadlines_place content)
{
    while (place > 1 && d->heap[place / 2].at_ms > content.at_ms) {
        put(d, place, d->heap[place / 2]);
        place /= 2;
    }
    for (size_t child = place * 2; child <= d->count; child = place * 2) {
        if (child < d->count && d->heap[child + 1].at_ms < d->heap[child].at_ms) {
            child++;
        }
        if (d->heap[child].at_ms >= content.at_ms) {
            break;
        }
        put(d, place, d->heap[child]);
        place = child;
    }
    put(d, place, content);
}

static void on_timer(uv_timer_t *timer);

static void arm(struct call_deadlines *d)
{
    if (d->count == 0) {
        uv_timer_stop(&d->timer);
        return;
    }
    uint64_t now = uv_now(d->timer.loop);
    uint64_t at = d->heap[1].at_ms;
    uv_timer_start(&d->timer, on_timer, at > now ? at - now : 0, 0);
}

static void on_timer(uv_timer_t *timer)
{
    struct call_deadlines *d = timer->data;
    uint64_t now = uv_now(timer->loop);
    while (d->count > 0 && d->heap[1].at_ms <= now) {
        struct call_deadline *first = d->heap[1].deadline;
        call_deadlines_remove(d, first);
        d->passed(d, first);
    }
    arm(d);
}

void call_deadlines_start(struct call_deadlines *deadlines, uv_loop_t *loop,
    void (*passed)(struct call_deadlines *deadlines, struct call_deadline *deadline), void *user)
{
    *deadlines = (struct call_deadlines){.passed = passed, .user = user};
    (void)uv_timer_init(loop, &deadlines->timer); /* uv_timer_init() always succeeds. */
    deadlines->timer.data = deadlines;
}

static void on_closed(uv_handle_t *handle)
{
    struct call_deadlines *d = handle->data;
    d->closed(d);
}

void call_deadlines_stop(
    struct call_deadlines *deadlines, void (*closed)(struct call_deadlines *deadlines))
{
    while (deadlines->count > 0) {
        deadlines->heap[deadlines->count--].deadline->place = 0;
    }
    free(deadlines->heap);
    deadlines->heap = NULL;
    deadlines->capacity = 0;
    deadlines->closed = closed;
    uv_close((uv_handle_t *)&deadlines->timer, on_closed);
}

static bool make_room(struct call_deadlines *d)
{
    struct call_deadlines_place *grown =
        array_grow(d->heap, d->count + 2, sizeof *grown, &d->capacity);
    if (grown == NULL) {
        return false;
    }
    d->heap = grown;
    return true;
}

bool call_deadlines_add(
    struct call_deadlines *deadlines, struct call_deadline *deadline, uint64_t at_ms)
{
    assert(deadline->place == 0);
    if (!make_room(deadlines)) {
        return false;
    }
    deadline->at_ms = at_ms;
    deadlines->count++;
    sift(deadlines, deadlines->count,
        (struct call_deadlines_place){.at_ms = at_ms, .deadline = deadline});
    if (deadline->place == 1) {
        arm(deadlines);
    }
    return true;
}

void call_deadlines_remove(struct call_deadlines *deadlines, struct call_deadline *deadline)
{
    size_t place = deadline->place;
    if (place == 0) {
        return;
    }
    assert(deadlines->heap[place].deadline == deadline);
    const struct call_deadlines_place last = deadlines->heap[deadlines->count--];
    deadline->place = 0;
    if (last.deadline != deadline) {
        sift(deadlines, place, last);
    }
    /* Do not rearm the timer for the next deadline: one useless wakeup costs less than rearming it
     * for every call that ends in time. */
    if (deadlines->count == 0) {
        uv_timer_stop(&deadlines->timer);
    }
}
