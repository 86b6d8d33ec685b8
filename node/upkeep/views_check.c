#include "node/upkeep/views_check.h"

#include "base/time_units.h"
#include "node/common/logline.h"

#include <inttypes.h>
#include <sys/resource.h>

enum { ROUND_MS = 10 * 60 * MS_IN_S, SLOWEST_BYTES = 1 << 20, FASTEST_BYTES = 16 << 20 };
enum { LOGGED_BYTES = 64 << 20 };

/* `size` is the file's, but a scan counts only the bytes of rows. So it ends early, never late. */
uint64_t views_check_pace(uint64_t size)
{
    uint64_t bytes = size / (ROUND_MS / MS_IN_S) + 1;
    return bytes < SLOWEST_BYTES ? SLOWEST_BYTES : bytes > FASTEST_BYTES ? FASTEST_BYTES : bytes;
}

static long blocks_read(void)
{
    struct rusage usage;
    return getrusage(RUSAGE_THREAD, &usage) == 0 ? usage.ru_inblock : 0;
}

/* Scans one part of the views. Prefetching pages that are in memory already costs as much as
 * checking them. So a part is prefetched only if the one before it had to come from the disk. */
static uint64_t scan_one(struct views_check *check)
{
    long before = blocks_read();
    uint64_t bytes = scan_next(&check->scan, check->journal);
    check->scan.reads_ahead = blocks_read() > before;
    return bytes;
}

/* A part is read as a whole, in one transaction. The pause after a large one is longer. */
static void run(struct pool_job *job)
{
    struct views_check *check = (struct views_check *)job;
    if (!scan_has_checked_all(check->journal)) {
        /* Pause if nothing was read: the transaction may have failed for a lasting reason. */
        check->pause_ms = scan_unchecked(check->journal) > 0 ? 0 : 1;
        return;
    }
    uint64_t round = check->scan.rounds;
    uint64_t pace = views_check_pace(env_used(&check->journal->views.env));
    uint64_t bytes = 0;
    while (bytes < pace && check->scan.rounds == round) {
        bytes += scan_one(check);
    }
    check->pause_ms = bytes > pace ? bytes * MS_IN_S / pace : MS_IN_S;
}

static void done(struct pool_job *job)
{
    struct views_check *check = (struct views_check *)job;
    check->reads = false;
    check->next_ms = check->began_ms + check->pause_ms;
}

static void note_progress(struct views_check *check, uint64_t now_ms)
{
    const size_t unchecked = scan_count_unchecked(check->journal);
    if (unchecked != check->unchecked) {
        check->unchecked = unchecked;
        check->progress_ms = now_ms;
    }
}

bool views_check_delays_jobs(const struct views_check *check, uint64_t now_ms)
{
    return now_ms - check->progress_ms < POOL_STUCK_MS;
}

/* Logs only for large views: small ones are checked too quickly for anybody to notice. */
static void log_first_round(struct views_check *check, uint64_t now_ms)
{
    const size_t left = check->unchecked;
    if (check->began_ms == 0 && left > 0 && env_used(&check->journal->views.env) > LOGGED_BYTES) {
        log_info("the views are kept and are being checked, each school before its first call: "
                 "parts=%zu",
            left);
        check->logged_ms = now_ms;
    } else if (check->logged_ms != 0 && left == 0) {
        log_info("the views are checked: ms=%" PRIu64, now_ms - check->logged_ms);
        check->logged_ms = 0;
    }
}

void views_check_poll(struct views_check *check, struct pool *pool, uint64_t now_ms)
{
    if (check->reads || now_ms < check->next_ms) {
        return;
    }
    note_progress(check, now_ms);
    log_first_round(check, now_ms);
    check->reads = true;
    check->began_ms = now_ms;
    check->job = (struct pool_job){.run = run, .done = done, .kind = "the check of the views"};
    pool_give(pool, &check->job);
}
