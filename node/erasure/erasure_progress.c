#include "node/erasure/erasure_progress.h"

#include "base/numbers.h"
#include "base/wall_clock.h"
#include "storage/chain/backup_disk.h"
#include "storage/chain/backup_retention.h"
#include "storage/crash_note.h"

#include <stddef.h>

#define WORK "the check of erasures"

static struct erasure_progress *progress_of(struct pool_job *job)
{
    return (void *)((char *)job - offsetof(struct erasure_progress, job));
}

/* ---- on the pool ---- */

static void search_backups(struct erasure_progress *progress, const struct kept_search *search)
{
    const struct backup_disk disk = {
        .directory = search->backups, .data = search->data, .fstab = "/etc/fstab"};
    struct error err;
    if (search->backups != NULL && backup_disk_check(&disk, &err) != STATUS_OK) {
        kept_copies_init(&progress->in_backups);
        kept_copies_add_unseen(&progress->in_backups, search->act_index, search->backups, err.text);
        progress->backups_erasure = 0;
        return;
    }
    uint32_t fingerprint = kept_copies_fingerprint(search);
    if (fingerprint != progress->fingerprint || search->act_index != progress->backups_erasure) {
        progress->fingerprint = fingerprint;
        progress->backups_erasure = search->act_index;
        kept_copies_init(&progress->in_backups);
        kept_copies_find_backups(&progress->in_backups, search);
    }
}

static void search_disks(struct erasure_progress *progress)
{
    const struct service *service = progress->service;
    const struct kept_search search = {.node = &service->store->state.identity,
        .data = service->store->path,
        .backups = service->backup_every_ms != 0 ? service->config->backup.directory : NULL,
        .act_index = progress->found.act_index,
        .now_ms = wall_clock_ms(),
        .findings = &progress->findings};
    search_backups(progress, &search);
    progress->found.copies = progress->in_backups;
    kept_copies_find_aside(&progress->found.copies, &search);
}

/* Each read has its own transaction. None is open while the disks are searched, because a backup
 * disk may hang. If the views cannot be read, the last finding stays. */
static void run(struct pool_job *job)
{
    struct erasure_progress *progress = progress_of(job);
    struct erasure_progress_found *found = &progress->found;
    struct journal *journal = group_journal(progress->service->group);
    struct txn views;
    txn_begin_read(&views, &journal->views.env);
    uint64_t newest = coverage_newest_erasure(&views, journal);
    found->act_index = views.status == STATUS_OK ? newest : found->act_index;
    txn_abort(&views);
    if (found->act_index == 0) {
        return;
    }
    search_disks(progress);

    uint64_t clean = min_u64(
        progress->own_index, min_u64(found->copies.own_scrubbed, found->copies.other_scrubbed));
    txn_begin_read(&views, &journal->views.env);
    const struct coverage_erasure open = coverage_erasure_after(&views, journal, clean);
    found->open = views.status == STATUS_OK ? open : found->open;
    txn_abort(&views);
}

/* ---- on the loop ---- */

int64_t erasure_progress_backup_goes_ms(
    const struct config_backup *config, int64_t newest_ms, unsigned newer)
{
    int64_t more = newer < config->keep ? (int64_t)(config->keep - newer) : 1;
    int64_t span_ms;
    int64_t at_ms;
    return __builtin_mul_overflow(more, config->every_ms, &span_ms) ||
            __builtin_add_overflow(newest_ms, span_ms, &at_ms)
        ? INT64_MAX
        : at_ms;
}

int64_t erasure_progress_chain_goes_ms(int64_t clean_ms, int64_t now_ms)
{
    return (clean_ms != 0 ? clean_ms : now_ms) + BACKUP_AFTER_SCRUB_MS;
}

/* When this backup will be deleted. Unlisted ones, with a higher scrubbed index, count as newer. */
static int64_t goes_ms(const struct erasure_progress *progress, const struct kept_copy *copy)
{
    const struct kept_copies *copies = &progress->shown.copies;
    unsigned not_newer = 0;
    if (copy->made_ms == 0) {
        return 0;
    }
    if (progress->service->config->backup.full_every_ms != 0) {
        return erasure_progress_chain_goes_ms(copies->own_clean_ms, wall_clock_ms());
    }
    for (unsigned i = 0; i < copies->count; i++) {
        const struct kept_copy *other = &copies->listed[i];
        not_newer += other->made_ms != 0 && !other->is_increment && other->made_ms <= copy->made_ms;
    }
    return erasure_progress_backup_goes_ms(
        &progress->service->config->backup, copies->own_newest_ms, copies->own_count - not_newer);
}

static void done(struct pool_job *job)
{
    struct erasure_progress *progress = progress_of(job);
    Zhurnal__V1__ErasureStatus *out = &progress->status;
    progress->running = false;
    progress->shown = progress->found;
    for (unsigned i = 0; i < progress->shown.copies.count; i++) {
        struct kept_copy *copy = &progress->shown.copies.listed[i];
        Zhurnal__V1__KeptCopy *listed = progress->list[i] = &progress->listed[i];
        zhurnal__v1__kept_copy__init(listed);
        listed->path = copy->path;
        listed->kind = copy->kind;
        listed->mark = copy->scrubbed;
        listed->goes_ms = goes_ms(progress, copy);
        listed->failure = copy->failure;
    }
    out->copies = progress->list;
    out->n_copies = progress->shown.copies.count;
    out->more_copies = progress->shown.copies.more;
    out->act_index = progress->shown.act_index;
    out->open_index = progress->shown.open.index;
    out->open_ms = progress->shown.open.recorded_at_ms;
}

/* Updates the indexes without waiting for a search, because the log's scrubbed index may fall at
 * any moment. The scrubbed indexes of the copies are 0 until the first search has ended. */
static void follow_scrubbed(struct erasure_progress *progress)
{
    struct service *service = progress->service;
    Zhurnal__V1__ErasureStatus *out = &progress->status;
    const struct kept_copies *copies = &progress->shown.copies;
    out->log_index = log_scrubbed(&service->store->log);
    out->files_index = service->file_counts.erased_index;
    out->own_backups_index =
        copies->own_scrubbed != UINT64_MAX ? copies->own_scrubbed : out->act_index;
    out->other_copies_index =
        copies->other_scrubbed != UINT64_MAX ? copies->other_scrubbed : out->act_index;
    out->clean_index = min_u64(min_u64(out->log_index, out->files_index),
        min_u64(out->own_backups_index, out->other_copies_index));
    out->scrub_failure = (char *)service->store->scrub_failure.text;
}

void erasure_progress_init(struct erasure_progress *progress, struct service *service)
{
    *progress =
        (struct erasure_progress){.service = service, .status = ZHURNAL__V1__ERASURE_STATUS__INIT};
    service->erasure = &progress->status;
    follow_scrubbed(progress);
}

void erasure_progress_turn(struct erasure_progress *progress, bool waits_for_log, uint64_t now_ms)
{
    struct service *service = progress->service;
    const Zhurnal__V1__ErasureStatus *out = &progress->status;
    follow_scrubbed(progress);
    if (progress->running ||
        (progress->has_searched && now_ms < progress->searched_ms + ERASURE_PROGRESS_SOON_MS) ||
        crash_note_refuses(WORK, 0)) {
        return;
    }
    uint64_t applied = group_status(service->group).applied.index;
    bool is_urgent = !progress->has_searched || applied != progress->searched_applied ||
        out->clean_index < out->act_index || out->open_index != 0;
    if (is_urgent || now_ms >= progress->searched_ms + ERASURE_PROGRESS_EVERY_MS) {
        progress->running = progress->has_searched = true;
        progress->searched_ms = now_ms;
        progress->searched_applied = applied;
        if (service->backup_findings->version != progress->findings.version) {
            progress->findings = *service->backup_findings;
            progress->backups_erasure = 0;
        }
        /* Unknown indexes are left out, or `zhurnalctl check` would warn after each start. */
        progress->own_index = min_u64(waits_for_log ? UINT64_MAX : out->log_index,
            service->file_counts.compared ? out->files_index : UINT64_MAX);
        progress->job = (struct pool_job){.run = run,
            .done = done,
            .kind = WORK,
            .is_optional = true,
            .what = "the backups or the data directory"};
        pool_give(service->pool, &progress->job);
    }
}
