#include "node/upkeep/views_flush.h"

#include "node/common/logline.h"

#include <errno.h>
#include <string.h>

static void run(struct pool_job *job)
{
    struct views_flush *views_flush = (struct views_flush *)job;
    errno = 0;
    views_flush->status = views_make_flushed(&views_flush->journal->views);
    /* STATUS_IO covers most system errors, such as a lack of descriptors, so errno says more. */
    views_flush->reason = views_flush->status == STATUS_IO && errno != 0
        ? strerrordesc_np(errno)
        : status_text(views_flush->status);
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
            views_flush->journal->views.path, views_flush->reason);
    }
    views_flush->has_failed = has_failed;
    group_views_flushed(views_flush->group, views_flush->status);
}

void views_flush_begin(struct views_flush *views_flush, struct pool *pool, struct group *group)
{
    views_flush->group = group;
    views_flush->journal = group_journal(group);
    views_flush->flushes = true;
    views_flush->job = (struct pool_job){.run = run, .done = done, .kind = "flushing the views"};
    pool_give(pool, &views_flush->job);
}

void views_flush_stop(struct views_flush *views_flush)
{
    if (views_flush->flushes) {
        views_hurry(&views_flush->journal->views);
    }
}
