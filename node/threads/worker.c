#include "node/threads/worker.h"

#include "base/steady_clock.h"
#include "base/time_units.h"
#include "storage/bad_page.h"

#include <assert.h>
#include <sys/eventfd.h>
#include <time.h>
#include <unistd.h>

/* The lock is held before and after, and released during the sleep. */
static void sleep_for(struct worker *worker, int ms)
{
    const uint64_t until_ns = steady_clock_ns() + (uint64_t)ms * NS_IN_MS;
    const struct timespec until = {
        .tv_sec = (time_t)(until_ns / NS_IN_S), .tv_nsec = (long)(until_ns % NS_IN_S)};
    pthread_cond_timedwait(&worker->wake, &worker->mutex, &until);
}

/* Wakes the loop. Releases the lock for that, because the loop takes it as soon as it wakes. */
static void tell(struct worker *worker)
{
    worker->tells = false;
    pthread_mutex_unlock(&worker->mutex);
    int rc = eventfd_write(worker->event, 1);
    assert(rc == 0);
    (void)rc;
    pthread_mutex_lock(&worker->mutex);
}

static void *run(void *arg)
{
    struct worker *worker = arg;
    pace_thread(worker->pace);
    bad_page_use_stack();
    pthread_mutex_lock(&worker->mutex);
    while (!worker->stopping) {
        int ms = worker->hooks->work(worker);
        if (worker->tells) {
            tell(worker);
            continue; /* There may be new work. */
        }
        if (worker->stopping || ms == WORKER_GO_ON) {
            continue;
        }
        if (ms == WORKER_SLEEP) {
            pthread_cond_wait(&worker->wake, &worker->mutex);
        } else {
            sleep_for(worker, ms);
        }
    }
    pthread_mutex_unlock(&worker->mutex);
    if (worker->hooks->leave != NULL) {
        worker->hooks->leave(worker);
    }
    return NULL;
}

static void on_event(uv_poll_t *poll, int status, int events)
{
    struct worker *worker = poll->data;
    eventfd_t count;
    (void)status;
    (void)events;
    if (eventfd_read(worker->event, &count) == 0) {
        worker->hooks->told(worker);
    }
}

static void end(struct worker *worker)
{
    if (worker->event >= 0) {
        (void)close(worker->event);
    }
    void (*stopped)(void *arg) = worker->stopped;
    void *arg = worker->stopped_arg;
    pthread_cond_destroy(&worker->wake);
    pthread_mutex_destroy(&worker->mutex);
    worker->hooks->ended(worker);
    if (stopped != NULL) {
        stopped(arg);
    }
}

static void on_closed(uv_handle_t *handle)
{
    end(handle->data);
}

int worker_start(
    struct worker *worker, uv_loop_t *loop, const struct worker_hooks *hooks, enum pace pace)
{
    pthread_condattr_t attributes;
    *worker = (struct worker){.hooks = hooks, .pace = pace, .poll.data = worker};
    pthread_condattr_init(&attributes);
    pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
    pthread_cond_init(&worker->wake, &attributes);
    pthread_condattr_destroy(&attributes);
    pthread_mutex_init(&worker->mutex, NULL);
    worker->event = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (worker->event < 0 || uv_poll_init(loop, &worker->poll, worker->event) != 0) {
        end(worker);
        return STATUS_INTERNAL;
    }
    if (uv_poll_start(&worker->poll, UV_READABLE, on_event) != 0 ||
        pthread_create(&worker->thread, NULL, run, worker) != 0) {
        uv_close((uv_handle_t *)&worker->poll, on_closed);
        return STATUS_INTERNAL;
    }
    return STATUS_OK;
}

void worker_stop(struct worker *worker, void (*stopped)(void *arg), void *arg)
{
    worker_lock(worker);
    worker->stopping = true;
    worker_unlock(worker);
    worker_wake(worker);
    pthread_join(worker->thread, NULL);
    worker->stopped = stopped;
    worker->stopped_arg = arg;
    uv_close((uv_handle_t *)&worker->poll, on_closed);
}

void worker_lock(struct worker *worker)
{
    pthread_mutex_lock(&worker->mutex);
}

void worker_unlock(struct worker *worker)
{
    pthread_mutex_unlock(&worker->mutex);
}

void worker_wake(struct worker *worker)
{
    pthread_cond_signal(&worker->wake);
}

void worker_tell(struct worker *worker)
{
    worker->tells = true;
}
