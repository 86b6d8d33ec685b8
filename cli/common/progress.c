#include "cli/common/progress.h"

#include "base/steady_clock.h"

#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

enum { PAUSE_MS = 200 };

void progress_begin(struct progress *progress, const char *what, uint64_t total)
{
    *progress = (struct progress){.what = what,
        .unit = "records",
        .total = total,
        .next_ms = isatty(STDERR_FILENO) ? (int64_t)steady_clock_ms() + PAUSE_MS : INT64_MAX};
}

void progress_at(struct progress *progress, uint64_t done)
{
    if (progress->next_ms == INT64_MAX || (int64_t)steady_clock_ms() < progress->next_ms) {
        return;
    }
    (void)fprintf(stderr, "\r\033[K%s: %" PRIu64 " of %" PRIu64 " %s", progress->what, done,
        progress->total > done ? progress->total : done, progress->unit);
    progress->next_ms = (int64_t)steady_clock_ms() + PAUSE_MS;
    progress->shown = true;
}

void progress_end(struct progress *progress)
{
    if (progress->shown) {
        (void)fputs("\r\033[K", stderr);
        progress->shown = false;
    }
}
