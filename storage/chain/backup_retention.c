#include "storage/chain/backup_retention.h"

#include "base/trusted_time.h"

#include <stdlib.h>

static bool is_continued(const struct own_chain *chain)
{
    return chain->is_ours && chain->history == HISTORY_CONTINUED && !chain->has_former_key;
}

static bool may_count(const struct own_chain *chain)
{
    return is_continued(chain) && !chain->is_damaged;
}

static bool may_delete(const struct backup_retention *retention, const struct own_chain *chain)
{
    return chain > retention->present && is_continued(chain) && may_count(retention->present);
}

/* Whether a clock jumped since the chain before this one. Chains are scheduled by the trusted time,
 * which can only jump back. Without chains, backups follow the machine's own clock. */
static bool follows_jump(const struct backup_retention *retention, const struct own_chain *chain)
{
    const struct own_chain *before = chain + 1;
    return (chain->agreed_ms != 0 && chain->agreed_ms < before->agreed_ms - TRUSTED_TIME_JUMP_MS) ||
        (!retention->makes_chains &&
            llabs(chain->ahead_ms - before->ahead_ms) > TRUSTED_TIME_JUMP_MS);
}

/* Whether `keep` newer chains, read back whole, displace this one. With `if_whole`, unread chains
 * count too. A chain begun after a clock jump counts only if this one is old anyway. */
static bool is_pushed_out(
    const struct backup_retention *retention, const struct own_chain *chain, bool if_whole)
{
    const int64_t age_ms = retention->agreed_ms - chain->agreed_ms;
    const bool is_old = age_ms > 0 && retention->every_ms > 0 &&
        (uint64_t)(age_ms / retention->every_ms) >= retention->keep;
    uint64_t kept = 0;
    for (const struct own_chain *newer = retention->chains; newer < chain; newer++) {
        kept += may_count(newer) && (newer->is_read || if_whole) &&
            (is_old || !follows_jump(retention, newer));
    }
    return kept >= retention->keep;
}

/* Returns when the chain began. The trusted time lags for a week after a power cut, so use the
 * later time that the machine's clock showed, once the trusted time has reached that. */
static int64_t began_ms(const struct backup_retention *retention, const struct own_chain *chain)
{
    const int64_t shown_ms = chain->agreed_ms + chain->ahead_ms;
    return chain->ahead_ms > TRUSTED_TIME_JUMP_MS && shown_ms <= retention->agreed_ms
        ? shown_ms
        : chain->agreed_ms;
}

/* Returns the time at which the chain is deleted because it may hold erased texts. */
static int64_t outdated_ms(const struct backup_retention *retention, const struct own_chain *chain)
{
    int64_t first_ms = INT64_MAX - BACKUP_AFTER_SCRUB_MS;
    for (const struct own_chain *clean = retention->chains; clean < chain; clean++) {
        if (is_continued(clean) && clean->scrubbed > chain->scrubbed && clean->agreed_ms != 0 &&
            began_ms(retention, clean) < first_ms) {
            first_ms = began_ms(retention, clean);
        }
    }
    return retention->makes_chains ? first_ms + BACKUP_AFTER_SCRUB_MS : INT64_MAX;
}

const char *backup_retention_goes(
    const struct backup_retention *retention, const struct own_chain *chain)
{
    if (!may_delete(retention, chain) || !retention->present->is_read) {
        return NULL;
    }
    return is_pushed_out(retention, chain, false)               ? "enough newer chains are intact"
        : outdated_ms(retention, chain) <= retention->agreed_ms ? "it may hold erased texts"
                                                                : NULL;
}

struct own_chain *backup_retention_to_read(const struct backup_retention *retention)
{
    struct own_chain *unread = retention->present->is_read ? NULL : retention->present;
    for (size_t i = 0; i < retention->count; i++) {
        struct own_chain *chain = &retention->chains[i];
        if (may_delete(retention, chain) && backup_retention_goes(retention, chain) == NULL &&
            (is_pushed_out(retention, chain, true) ||
                outdated_ms(retention, chain) <= retention->agreed_ms)) {
            return unread;
        }
        unread = unread == NULL && may_count(chain) && !chain->is_read ? chain : unread;
    }
    return NULL;
}

int64_t backup_retention_next_ms(const struct backup_retention *retention)
{
    int64_t next_ms = INT64_MAX;
    for (size_t i = 0; i < retention->count; i++) {
        const struct own_chain *chain = &retention->chains[i];
        const int64_t at_ms =
            may_delete(retention, chain) ? outdated_ms(retention, chain) : INT64_MAX;
        next_ms = at_ms < next_ms ? at_ms : next_ms;
    }
    return next_ms;
}
