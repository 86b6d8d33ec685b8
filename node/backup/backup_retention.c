#include "node/backup/backup_retention.h"

static bool is_pushed_out(const struct backup_retention *retention, int64_t chain_ms)
{
    uint64_t kept = 1;
    for (size_t i = 0; i < retention->own->count; i++) {
        const struct own_backup *other = &retention->own->at[i];
        kept += !other->is_increment && other->at_ms > chain_ms &&
            other->at_ms != retention->present_ms;
    }
    return kept >= retention->config->keep;
}

/* When the chain of this link goes because of what the link may hold. */
static int64_t outdated_ms(const struct backup_retention *retention, const struct own_backup *link)
{
    int64_t first_ms = INT64_MAX;
    if (retention->config->full_every_ms == 0 || link->chain_ms == retention->present_ms) {
        return first_ms;
    }
    for (size_t i = 0; i < retention->own->count; i++) {
        const struct own_backup *clean = &retention->own->at[i];
        /* A chain from the future was begun under a wrong clock, and may be the older one. */
        if (!clean->is_increment && clean->scrubbed > link->scrubbed &&
            clean->at_ms <= retention->now_ms &&
            (clean->at_ms > link->chain_ms || link->chain_ms > retention->now_ms)) {
            first_ms = clean->at_ms + BACKUP_AFTER_SCRUB_MS; /* The oldest comes last. */
        }
    }
    return first_ms;
}

bool backup_retention_goes(
    const struct backup_retention *retention, const struct own_backup *backup)
{
    if (backup->chain_ms == retention->present_ms) {
        return false;
    }
    const struct own_backup *least = backup;
    for (size_t i = 0; i < retention->own->count; i++) {
        const struct own_backup *link = &retention->own->at[i];
        least =
            link->chain_ms == backup->chain_ms && link->scrubbed < least->scrubbed ? link : least;
    }
    return is_pushed_out(retention, backup->chain_ms) ||
        outdated_ms(retention, least) <= retention->now_ms;
}

bool backup_retention_any_goes(const struct backup_retention *retention)
{
    for (size_t i = 0; i < retention->own->count; i++) {
        if (backup_retention_goes(retention, &retention->own->at[i])) {
            return true;
        }
    }
    return false;
}

int64_t backup_retention_next_ms(const struct backup_retention *retention)
{
    int64_t next_ms = INT64_MAX;
    for (size_t i = 0; i < retention->own->count; i++) {
        int64_t at_ms = outdated_ms(retention, &retention->own->at[i]);
        next_ms = at_ms < next_ms ? at_ms : next_ms;
    }
    return next_ms;
}
