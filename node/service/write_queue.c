#include "node/service/write_queue.h"

#include <assert.h>

static bool is_free(const struct queue_caller *place)
{
    return place->bytes == 0 && place->first == NULL;
}

/* Returns the caller's slot, or a free one. If all are in use, the caller shares one. */
static struct queue_caller *place_of(struct write_queue *queue, uint64_t caller)
{
    struct queue_caller *free = NULL;
    for (unsigned i = 0; i < QUEUE_CALLERS; i++) {
        struct queue_caller *place = &queue->each[i];
        if (is_free(place)) {
            free = free != NULL ? free : place;
        } else if (place->caller == caller) {
            return place;
        }
    }
    if (free == NULL) {
        return &queue->each[caller % QUEUE_CALLERS];
    }
    free->caller = caller;
    return free;
}

static size_t cost_of(const struct queued_write *write)
{
    return write->size + QUEUE_WRITE;
}

static size_t limit_of(const struct write_queue *queue, uint64_t now_ms)
{
    return now_ms - queue->shared_ms < QUEUE_SHARED_MS ? QUEUE_SHARED_BYTES : QUEUE_ALONE_BYTES;
}

static bool has_room(
    const struct queue_caller *caller, const struct queued_write *write, size_t limit)
{
    return caller->bytes == 0 ||
        (caller->writes < QUEUE_WRITES_MAX && caller->bytes + cost_of(write) <= limit);
}

static void let_in(struct queue_caller *caller, const struct queued_write *write)
{
    caller->writes++;
    caller->bytes += cost_of(write);
}

bool write_queue_take(struct write_queue *queue, struct queued_write *write, uint64_t now_ms)
{
    struct queue_caller *caller = place_of(queue, write->caller);
    write->place = caller;
    if (write->caller != queue->newest) {
        queue->newest = write->caller;
        queue->shared_ms = now_ms;
    }
    if (caller->first == NULL && has_room(caller, write, limit_of(queue, now_ms))) {
        let_in(caller, write);
        return true;
    }
    *(caller->first == NULL ? &caller->first : &caller->last->next) = write;
    caller->last = write;
    write->next = NULL;
    queue->waiting++;
    unsigned places = (unsigned)(caller - queue->each) + 1;
    queue->places_used = places > queue->places_used ? places : queue->places_used;
    return false;
}

void write_queue_end(const struct queued_write *write)
{
    assert(write->place->bytes >= cost_of(write));
    write->place->writes--;
    write->place->bytes -= cost_of(write);
}

struct queued_write *write_queue_next(struct write_queue *queue, uint64_t now_ms)
{
    size_t limit = limit_of(queue, now_ms);
    for (unsigned i = 0; queue->waiting > 0 && i < queue->places_used; i++) {
        struct queue_caller *caller = &queue->each[queue->next];
        queue->next = (queue->next + 1) % queue->places_used;
        struct queued_write *write = caller->first;
        if (write != NULL && has_room(caller, write, limit)) {
            caller->first = write->next;
            let_in(caller, write);
            queue->waiting--;
            return write;
        }
    }
    return NULL;
}
