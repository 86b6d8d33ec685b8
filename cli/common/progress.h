/* Shows how far a long work is: on standard error, if that is a terminal. It is one line, which is
 * written anew several times a second and disappears at the end.
 *
 * Threads: one. */
#ifndef CLI_COMMON_PROGRESS_H
#define CLI_COMMON_PROGRESS_H

#include <stdbool.h>
#include <stdint.h>

struct progress {
    const char *what; /* "saving" */
    const char *unit; /* "records", unless the caller sets another one. */
    uint64_t total;
    int64_t next_ms; /* When to show it again. */
    bool shown;
};

void progress_begin(struct progress *progress, const char *what, uint64_t total);
void progress_at(struct progress *progress, uint64_t done);
/* Removes the progress line. Call it before anything else is printed. */
void progress_end(struct progress *progress);

#endif
