#include "node/upkeep/views_flush.h"

#include "node/common/logline.h"

void views_flush_note(
    struct views_flush *views_flush, const struct apply_piece *piece, uint64_t now_ms)
{
    const uint64_t passed = now_ms - views_flush->load_ms;
    const uint64_t took_ms =
        piece->commit_ms < VIEWS_FLUSH_SLOWEST_MS ? piece->commit_ms : VIEWS_FLUSH_SLOWEST_MS;
    if (piece->count == 0) {
        return; /* It was called off or has failed, or it has only records of Raft. */
    }
    views_flush->load = (views_flush->load > passed ? views_flush->load - passed : 0) +
        VIEWS_FLUSH_LOAD_OF_COMMIT + VIEWS_FLUSH_LOAD_OF_ENTRY * piece->count +
        VIEWS_FLUSH_LOAD_OF_MS * took_ms;
    views_flush->load_ms = now_ms;
    if (views_flush->load > VIEWS_FLUSH_LOAD_MAX / 2) {
        views_flush->loud_ms = now_ms;
    }
    if (views_flush->load > VIEWS_FLUSH_LOAD_MAX) {
        views_flush->load = VIEWS_FLUSH_LOAD_MAX;
        views_hurry(&views_flush->journal->views);
    }
}

static void run(struct pool_job *job)
{
    struct views_flush *views_flush = (struct views_flush *)job;
    views_flush->status = views_calm(&views_flush->journal->views);
}

static void done(struct pool_job *job)
{
    struct views_flush *views_flush = (struct views_flush *)job;
    const bool has_failed = views_flush->status != STATUS_OK && views_flush->status != STATUS_BUSY;
    views_flush->flushes = false;
    if (views_flush->status == STATUS_VIEWS_DAMAGED) {
        log_error("the views cannot be flushed, so the disk may be failing: views=%s",
            views_flush->journal->views.path);
        atomic_store(&views_flush->journal->damaged, true);
    } else if (has_failed && !views_flush->has_failed) {
        log_warn("the stamp of the views cannot be written, so a power cut would rebuild them: "
                 "views=%s reason=\"%s\"",
            views_flush->journal->views.path, status_text(views_flush->status));
    }
    views_flush->has_failed = has_failed;
}

void views_flush_look(struct views_flush *views_flush, struct pool *pool, uint64_t now_ms)
{
    if (views_flush->loud_ms == 0) {
        views_flush->loud_ms = now_ms; /* A node that starts may have much to apply. */
    }
    if (views_flush->flushes || now_ms < views_flush->loud_ms + VIEWS_FLUSH_AFTER_MS ||
        views_are_calm(&views_flush->journal->views)) {
        return;
    }
    views_flush->flushes = true;
    views_flush->loud_ms = now_ms; /* After a failure the next attempt waits as long. */
    views_flush->job = (struct pool_job){.run = run, .done = done};
    pool_give(pool, &views_flush->job);
}

void views_flush_stop(struct views_flush *views_flush)
{
    if (views_flush->flushes) {
        views_hurry(&views_flush->journal->views);
    }
}
