/* The writer: a thread that writes the log. Everything that waits when it begins a write goes into
 * one batch, with one flush.
 *
 * The loop gives it changes of the log (struct driver_write) and never waits. When a change is on
 * stable storage, the loop gets it back through hooks.done, in order.
 *
 * A full disk or a full database is noticed before anything is written. The thread then keeps what
 * it was given and tries again each second; hooks.full tells when this begins and ends. Any other
 * failure is final, also a disk that becomes full during a commit. After a failed flush nobody
 * knows what is in the file, so the process must end and start from what is there.
 *
 * Threads: the loop, except that writer_execute() runs on the thread that writes the log. */
#ifndef NODE_THREADS_WRITER_H
#define NODE_THREADS_WRITER_H

#include "base/histogram.h"
#include "node/consensus/driver.h"

#include <uv.h>

enum { WRITER_RETRY_MS = 1000 };

/* Writes one batch: as much of the list as it takes, but at least one. *rest: what is left of the
 * list. STATUS_FULL, STATUS_MAP_FULL: nothing was written; try again later. Any other failure is
 * final. */
int writer_execute(struct log *log, struct driver_write *writes, struct driver_write **rest);

struct writer;

struct writer_hooks {
    void (*done)(void *arg, struct driver_write *write); /* The write is on stable storage. */
    /* `status` says why nothing can be written now. STATUS_OK: writing is possible again. */
    void (*full)(void *arg, int status);
    void (*failed)(void *arg, int status); /* Final: no other hook is called any more. */
};

/* Starts the thread. log and hooks must stay valid until it has ended. Fails with STATUS_NO_MEMORY,
 * or with STATUS_INTERNAL if the thread cannot be created. */
int writer_start(struct writer **writer, uv_loop_t *loop, struct log *log,
    const struct writer_hooks *hooks, void *arg);

/* write belongs to the writer until hooks.done. */
void writer_give(struct writer *writer, struct driver_write *write);
/* True if everything that it was given is written. */
bool writer_is_idle(const struct writer *writer);

/* How long the slowest write took since the last call, in milliseconds, with its flush. Includes
 * the write that is under way. */
uint64_t writer_slowest_ms(struct writer *writer);

/* How long each write took so far, with its flush. */
struct histogram writer_durations(struct writer *writer);

/* Waits for the running write and ends the thread. Changes that still wait are not written, and get
 * no hooks.done. The loop must keep running: it frees writer and then calls closed. */
void writer_stop(struct writer *writer, void (*closed)(void *arg), void *arg);

#endif
