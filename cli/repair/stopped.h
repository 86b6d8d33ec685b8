/* Opens the data directory of a stopped node, for commands that change that directory.
 *
 * Threads: one. */
#ifndef CLI_REPAIR_STOPPED_H
#define CLI_REPAIR_STOPPED_H

#include "storage/disk/lock.h"
#include "storage/log.h"
#include "storage/state.h"

struct stopped {
    struct file_lock lock;
    struct state state;
    struct log_files files;
    struct log log;
};

/* STATUS_CORRUPT: the log is damaged, or the node had lost it. Call stopped_close() in any case. */
int stopped_open(struct stopped *stopped, const char *data, struct error *err);

/* Returns true if the log may have lost its end, according to the log itself or to the state. */
bool stopped_uncertain(const struct stopped *stopped);
/* Makes a log that may have lost its last records writable. It stays marked as uncertain until
 * state_end_uncertainty(). The views are dropped: they may have applied lost entries. */
int stopped_accept_end(struct stopped *stopped, const char *data, struct error *err);

void stopped_close(struct stopped *stopped);

#endif
