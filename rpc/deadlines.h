/* Any number of deadlines on one timer, in a binary heap. Times are those of uv_now().
 *
 * Threads: the loop's. */
#ifndef RPC_DEADLINES_H
#define RPC_DEADLINES_H

#include <uv.h>

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Embed it in the struct that has the deadline. Zeroed: no deadline is set. */
struct deadline {
    uint64_t at_ms;
    size_t place; /* Index in the heap, from 1; 0: not in the heap. */
};

struct deadlines {
    uv_timer_t timer;
    struct deadlines_place *heap; /* The first element is heap[1]. */
    size_t count, capacity;
    void (*passed)(struct deadlines *deadlines, struct deadline *deadline);
    void (*closed)(struct deadlines *deadlines);
    void *user;
};

/* passed is called once for every deadline that passes, after it was removed from the heap. */
void deadlines_start(struct deadlines *deadlines, uv_loop_t *loop,
    void (*passed)(struct deadlines *deadlines, struct deadline *deadline), void *user);

/* Removes all deadlines. Keep the memory of deadlines until closed is called. */
void deadlines_stop(struct deadlines *deadlines, void (*closed)(struct deadlines *deadlines));

/* Returns false without memory. */
bool deadlines_add(struct deadlines *deadlines, struct deadline *deadline, uint64_t at_ms);

/* Does nothing if the deadline is not set. */
void deadlines_remove(struct deadlines *deadlines, struct deadline *deadline);

#endif
