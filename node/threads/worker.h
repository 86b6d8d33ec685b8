/* A thread that works for the loop: starts it, lets it sleep and wakes it, and ends it.
 *
 * One lock guards the data that both use. The loop changes it and calls worker_wake(). The thread
 * changes it and calls worker_tell().
 *
 * Threads: worker_tell() on the thread, the lock on both, the rest on the loop. */
#ifndef NODE_THREADS_WORKER_H
#define NODE_THREADS_WORKER_H

#include "base/status.h"
#include "node/threads/pace.h"

#include <uv.h>

#include <pthread.h>
#include <stdbool.h>

/* What `work` may return instead of a number of milliseconds. */
enum { WORKER_GO_ON = 0, WORKER_SLEEP = -1 };

/* The first member of the structure that the thread works on. All is private to worker.c. */
struct worker {
    const struct worker_hooks *hooks;
    int event; /* An eventfd. The thread writes to it to wake the loop. */
    uv_poll_t poll;
    pthread_t thread;
    enum pace pace;
    pthread_mutex_t mutex;
    pthread_cond_t wake;
    bool stopping;
    bool tells; /* worker_tell() was called, and the loop must still be woken. */
    void (*stopped)(void *arg);
    void *stopped_arg;
};

struct worker_hooks {
    /* On the thread, with the lock held. Releases the lock during long work. Returns how many
     * milliseconds to sleep until the next call, WORKER_GO_ON, or WORKER_SLEEP: until
     * worker_wake(). */
    int (*work)(struct worker *worker);
    /* On the loop, after worker_tell(). Several of those may cause only one call. */
    void (*told)(struct worker *worker);
    /* On the thread, when it ends. May be NULL. */
    void (*leave)(struct worker *worker);
    /* On the loop, when the thread has ended: frees the structure. */
    void (*ended)(struct worker *worker);
};

/* hooks must remain valid. STATUS_INTERNAL: the thread cannot be created. hooks->ended is called
 * after a failure too, now or when the loop runs on. */
int worker_start(
    struct worker *worker, uv_loop_t *loop, const struct worker_hooks *hooks, enum pace pace);

/* Waits for the work under way and ends the thread. hooks->told is not called any more. The loop
 * must run on: it calls hooks->ended and then stopped, which may be NULL. */
void worker_stop(struct worker *worker, void (*stopped)(void *arg), void *arg);

void worker_lock(struct worker *worker);
void worker_unlock(struct worker *worker);

/* Wakes the thread. Call it without the lock, because the thread takes that as soon as it wakes. */
void worker_wake(struct worker *worker);
/* Call it with the lock held. hooks->told is called on the loop after `work` has returned. */
void worker_tell(struct worker *worker);

#endif
