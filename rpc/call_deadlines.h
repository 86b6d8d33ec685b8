/* Any number of deadlines on one timer, in a binary heap. Times are those of uv_now().
 *
 * Threads: the loop's. */
#ifndef RPC_CALL_DEADLINES_H
#define RPC_CALL_DEADLINES_H

#include <uv.h>

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Embed it in the struct that has the deadline. Zeroed: no deadline is set. */
struct call_deadline {
    uint64_t at_ms;
    size_t place; /* Index in the heap, from 1; 0: not in the heap. */
};

struct call_deadlines {
    uv_timer_t timer;
    struct call_deadlines_place *heap; /* The first element is heap[1]. */
    size_t count, capacity;
    void (*passed)(struct call_deadlines *deadlines, struct call_deadline *deadline);
    void (*closed)(struct call_deadlines *deadlines);
    void *user;
};

/* passed is called once for every deadline that passes, after it was removed from the heap. */
void call_deadlines_start(struct call_deadlines *deadlines, uv_loop_t *loop,
    void (*passed)(struct call_deadlines *deadlines, struct call_deadline *deadline), void *user);

/* Removes all deadlines. Keep the memory of deadlines until closed is called. */
void call_deadlines_stop(
    struct call_deadlines *deadlines, void (*closed)(struct call_deadlines *deadlines));

/* Returns false if memory runs out. */
bool call_deadlines_add(
    struct call_deadlines *deadlines, struct call_deadline *deadline, uint64_t at_ms);

/* Does nothing if the deadline is not set. */
void call_deadlines_remove(struct call_deadlines *deadlines, struct call_deadline *deadline);

#endif
