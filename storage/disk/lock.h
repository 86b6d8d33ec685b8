/* The lock of a data directory: the file DIR/lock, which one process at a time holds. The kernel
 * releases it when the process ends. The file names the process, and stays.
 *
 * Threads: any, one at a time. */
#ifndef STORAGE_DISK_LOCK_H
#define STORAGE_DISK_LOCK_H

#include "base/status.h"

#include <stdbool.h>

struct file_lock {
    bool held;
    int fd;
};

/* Locks dir, which must exist. STATUS_LOCKED: err names the process that holds the lock. */
int lock_take(struct file_lock *lock, const char *dir, struct error *err);

/* Does nothing if the lock is not held. */
void lock_release(struct file_lock *lock);

#endif
