#include "node/threads/writer.h"

#include "base/steady_clock.h"
#include "base/time_units.h"
#include "journal/entry/entry.h"
#include "node/threads/worker.h"

#include <stdlib.h>

/* ---- one batch ---- */

/* The newest entry's time. The log stores it only for older releases, which need it as leaders. */
static int64_t newest_stamp(const struct log_write *change)
{
    int64_t newest = 0;
    for (size_t i = 0; i < change->count; i++) {
        const struct record *record = &change->records[i];
        if (i + 1 < change->count) { /* Prefetch: another thread has written the next payload. */
            bytes_prefetch((uintptr_t)record[1].payload.data, record[1].payload.size);
        }
        int64_t stamp = record_is_entry(record->kind) ? entry_recorded_at(record->payload) : 0;
        newest = stamp > newest ? stamp : newest;
    }
    return newest;
}

static bool add(struct log_batch *batch, const struct log *log, const struct driver_write *write)
{
    struct log_write change = write->change;
    change.last_stamp_ms = newest_stamp(&change);
    return log_batch_add(batch, log, &change);
}

int writer_execute(struct log *log, struct driver_write *writes, struct driver_write **rest)
{
    struct log_batch batch;
    struct driver_write *write = writes;
    *rest = writes;
    if (write->repaired_count > 0) {
        int repaired = log_repair(log, write->repaired, write->repaired_count);
        *rest = repaired == STATUS_OK ? write->next : write;
        return repaired;
    }
    int status = log_batch_begin(&batch, log->files);
    if (status != STATUS_OK) {
        return status;
    }
    while (write != NULL && write->repaired_count == 0 && add(&batch, log, write)) {
        write = write->next;
    }
    status = log_batch_commit(&batch);
    if (status == STATUS_OK) {
        *rest = write;
    }
    return status == STATUS_FULL ? STATUS_IO : status;
}

/* ---- the thread ---- */

struct queue {
    struct driver_write *head, *tail;
};

struct writer {
    struct worker worker;
    struct log *log;
    const struct writer_hooks *hooks;
    void *arg;
    /* Only the thread uses this: writes that it has taken from `waiting` and not written yet. */
    struct driver_write *taken;
    /* Only the loop uses these two. */
    size_t under_way;
    int told_full;
    /* Both threads use the fields below, under the worker's lock. */
    struct queue waiting, written;
    int full, failed;  /* Why writing is paused (no space), and why it has failed; or STATUS_OK. */
    uint64_t began_ns; /* When the write under way began; 0: none is. */
    uint64_t slowest_ms;
    struct histogram durations;
};

static void push(struct queue *queue, struct driver_write *write)
{
    write->next = NULL;
    if (queue->tail != NULL) {
        queue->tail->next = write;
    } else {
        queue->head = write;
    }
    queue->tail = write;
}

static struct driver_write *take_all(struct queue *queue)
{
    struct driver_write *writes = queue->head;
    *queue = (struct queue){0};
    return writes;
}

/* Call this function, and the next two, with the lock held. */
static void report_written(struct writer *w, struct driver_write *rest)
{
    while (w->taken != rest) {
        struct driver_write *next = w->taken->next;
        push(&w->written, w->taken);
        w->taken = next;
    }
    worker_tell(&w->worker);
}

static void set_full(struct writer *w, int status)
{
    if (w->full != status) {
        w->full = status;
        worker_tell(&w->worker);
    }
}

static void note_duration(struct writer *w)
{
    uint64_t took_ms = w->began_ns == 0 ? 0 : (steady_clock_ns() - w->began_ns) / NS_IN_MS;
    w->slowest_ms = took_ms > w->slowest_ms ? took_ms : w->slowest_ms;
}

/* Releases the lock while it writes. */
static int write_taken(struct writer *w, struct driver_write **rest)
{
    w->began_ns = steady_clock_ns();
    worker_unlock(&w->worker);
    int status = writer_execute(w->log, w->taken, rest);
    worker_lock(&w->worker);
    note_duration(w);
    histogram_add(&w->durations, (steady_clock_ns() - w->began_ns) / NS_IN_US);
    w->began_ns = 0;
    return status;
}

static int on_work(struct worker *worker)
{
    struct writer *w = (struct writer *)worker;
    if (w->taken == NULL) {
        w->taken = take_all(&w->waiting);
    }
    if (w->taken == NULL || w->failed != STATUS_OK) {
        return WORKER_SLEEP;
    }
    struct driver_write *rest;
    int status = write_taken(w, &rest);
    switch (status) {
    case STATUS_OK:
        report_written(w, rest);
        set_full(w, STATUS_OK);
        return WORKER_GO_ON;
    case STATUS_FULL:
    case STATUS_MAP_FULL:
        set_full(w, status);
        return WRITER_RETRY_MS;
    default:
        w->failed = status;
        worker_tell(worker);
        return WORKER_SLEEP;
    }
}

/* ---- the loop's side ---- */

static void on_told(struct worker *worker)
{
    struct writer *w = (struct writer *)worker;
    worker_lock(worker);
    struct driver_write *written = take_all(&w->written);
    int full = w->full;
    int failed = w->failed;
    worker_unlock(worker);
    while (written != NULL) {
        struct driver_write *next = written->next;
        w->under_way--;
        w->hooks->done(w->arg, written);
        written = next;
    }
    if (failed != STATUS_OK) {
        w->hooks->failed(w->arg, failed);
    } else if (full != w->told_full) {
        w->told_full = full;
        w->hooks->full(w->arg, full);
    }
}

static void on_ended(struct worker *worker)
{
    free(worker);
}

int writer_start(struct writer **writer, uv_loop_t *loop, struct log *log,
    const struct writer_hooks *hooks, void *arg)
{
    static const struct worker_hooks worker_hooks = {
        .work = on_work, .told = on_told, .ended = on_ended};
    *writer = NULL;
    struct writer *w = calloc(1, sizeof *w);
    if (w == NULL) {
        return STATUS_NO_MEMORY;
    }
    w->log = log;
    w->hooks = hooks;
    w->arg = arg;
    int status = worker_start(&w->worker, loop, &worker_hooks, PACE_PROMPT);
    if (status == STATUS_OK) {
        *writer = w;
    }
    return status;
}

void writer_give(struct writer *w, struct driver_write *write)
{
    w->under_way++;
    worker_lock(&w->worker);
    push(&w->waiting, write);
    worker_unlock(&w->worker);
    worker_wake(&w->worker);
}

bool writer_is_idle(const struct writer *w)
{
    return w->under_way == 0;
}

uint64_t writer_slowest_ms(struct writer *w)
{
    worker_lock(&w->worker);
    note_duration(w);
    uint64_t slowest_ms = w->slowest_ms;
    w->slowest_ms = 0;
    worker_unlock(&w->worker);
    return slowest_ms;
}

struct histogram writer_durations(struct writer *w)
{
    worker_lock(&w->worker);
    struct histogram durations = w->durations;
    worker_unlock(&w->worker);
    return durations;
}

void writer_stop(struct writer *w, void (*closed)(void *arg), void *arg)
{
    worker_stop(&w->worker, closed, arg);
}
