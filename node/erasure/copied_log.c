#include "node/erasure/copied_log.h"

#include "node/common/logline.h"
#include "storage/log_scrub.h"

#include <inttypes.h>

static bool has_ended(const struct copied_log *copied)
{
    return copied->status != STATUS_OK || copied->search.next >= copied->search.erasure_record;
}

static void run(struct pool_job *job)
{
    struct copied_log *copied = (struct copied_log *)job;
    copied->status = scrub_search_step(&copied->search, copied->log, copied->journal);
    if (copied->status == STATUS_OK && has_ended(copied) && copied->search.erasure_record != 0) {
        copied->status = log_scrub_note_clean(copied->log, copied->search.erasure_record);
    }
}

static void done(struct pool_job *job)
{
    struct copied_log *copied = (struct copied_log *)job;
    copied->reads = false;
    copied->is_pending = !has_ended(copied);
    if (copied->status != STATUS_OK) {
        log_info("the copied log cannot be checked for erased texts, so this is left to the next "
                 "scrub: reason=\"%s\"",
            status_text(copied->status));
    } else if (!copied->is_pending && copied->search.erasure_record != 0) {
        log_info("the copied log has no erased texts: act=%" PRIu64, copied->search.erasure_record);
    }
}

/* A node that is paused after a crash counts as caught up, so that its backups are not delayed. */
static bool has_caught_up(const struct service *service)
{
    const struct group_status status = group_status(service->group);
    return status.parked == APPLY_CRASHED ||
        (driver_fresh(group_driver(service->group)).applied != 0 &&
            status.applied.index >= service->store->rebuild_to);
}

void copied_log_turn(struct copied_log *copied, const struct service *service)
{
    if (copied->is_pending && !copied->reads && has_caught_up(service)) {
        copied->reads = true;
        copied->log = group_log(service->group);
        copied->journal = group_journal(service->group);
        copied->job = (struct pool_job){
            .run = run, .done = done, .kind = "the check of a copied log", .what = "the log"};
        pool_give(service->pool, &copied->job);
    }
}
