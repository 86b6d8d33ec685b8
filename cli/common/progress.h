/* Shows the progress of long work on standard error, if that is a terminal. It is one line, which
 * is rewritten several times a second and disappears at the end.
 *
 * Threads: one. */
#ifndef CLI_COMMON_PROGRESS_H
#define CLI_COMMON_PROGRESS_H

#include <stdbool.h>
#include <stdint.h>

struct progress {
    const char *what; /* The name of the work, such as "saving". */
    const char *unit; /* "records", unless the caller sets another one. */
    uint64_t total;
    int64_t next_ms; /* When the line is next rewritten. */
    bool shown;
};

void progress_begin(struct progress *progress, const char *what, uint64_t total);
void progress_at(struct progress *progress, uint64_t done);
/* Removes the progress line. Call it before anything else is printed. */
void progress_end(struct progress *progress);

#endif
