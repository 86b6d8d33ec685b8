/* Whether the log was found to differ from its hashes: somebody has changed a record or a hash, and
 * has corrected the checksum.
 *
 * The file log/differs holds the index, in decimal. It is in the log's folder, so it is removed
 * only with that log. No later comparison removes it, because views that are rebuilt from a changed
 * log have the hashes of that log.
 *
 * Threads: any, after log_differs_open(). */
#ifndef NODE_COMMON_LOG_DIFFERS_H
#define NODE_COMMON_LOG_DIFFERS_H

#include "base/directory.h"

#include <stdatomic.h>
#include <stdint.h>

struct log_differs { /* Private. */
    char path[DIRECTORY_PATH_SIZE];
    _Atomic uint64_t index;
    atomic_bool is_unsaved;
};

/* data is the data directory. */
void log_differs_open(struct log_differs *differs, const char *data);

/* Returns an index at or before which the log differs, or 0 if no difference is known. */
uint64_t log_differs_index(const struct log_differs *differs);

/* Logs the first difference, and waits until it is on disk. Later ones change nothing. */
void log_differs_note(struct log_differs *differs, uint64_t index);
/* Writes the file if log_differs_note() could not. */
void log_differs_save(struct log_differs *differs);

#endif
