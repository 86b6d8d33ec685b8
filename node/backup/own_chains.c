#include "node/backup/own_chains.h"

#include "base/numbers.h"
#include "base/time_units.h"
#include "node/backup/backup_lists.h"
#include "node/common/log_time.h"

#include <stdlib.h>
#include <string.h>

/* ---- which backup belongs to which chain ---- */

/* Whether the head of a later backup names the file without a head as an earlier backup. */
static bool names(const struct own_backup *later, const struct own_backup *headless)
{
    const struct backup_previous *previous = &later->head.previous;
    return later->maker == headless->maker && backup_is_increment(&later->head) &&
        later->previous == NULL &&
        (previous->made_at_ms / MS_IN_S == headless->at_ms / MS_IN_S ||
            previous->full_made_at_ms / MS_IN_S == headless->at_ms / MS_IN_S);
}

/* Returns chains->count if the backup belongs to no chain so far. */
static size_t find_chain(const struct own_chains *chains, const struct own_backup *link)
{
    for (size_t i = 0; !link->has_head && i < chains->own->count; i++) {
        if (names(&chains->own->at[i], link)) {
            return chains->of_link[i];
        }
    }
    for (size_t i = 0; link->has_head && i < chains->count; i++) {
        const struct backup_head *last = &chains->own->at[chains->at[i].last].head;
        if (memcmp(backup_full_id(last), backup_full_id(&link->head), SHA256_SIZE) == 0) {
            return i;
        }
    }
    return chains->count;
}

/* Older releases stored only the local clock. For them, use the newest entry's time if later. */
static int64_t agreed_ms_of(const struct backup_head *head)
{
    if (head->number != 0) {
        return head->agreed_ms;
    }
    return head->made_at_ms > head->newest_ms ? head->made_at_ms : head->newest_ms;
}

static void add_link(struct own_chains *chains, size_t place, const struct other_members *others)
{
    struct own_backup *link = &chains->own->at[place];
    chains->of_link[place] = find_chain(chains, link);
    struct own_chain *chain = &chains->at[chains->of_link[place]];
    if (chains->of_link[place] == chains->count) {
        chains->count++;
        chain->last = place;
        chain->scrubbed = link->scrubbed;
        chain->is_ours =
            link->maker != 0 && !numbers_have(others->nodes, DRIVER_MEMBERS_MAX, link->maker);
        chain->history = chain->is_ours && link->has_head && chains->proven != NULL
            ? HISTORY_CONTINUED
            : HISTORY_UNKNOWN;
        chain->is_damaged = chain->is_ours &&
            (own_backups_break(link) != NULL ||
                backup_lists_check(chains->own, link, NULL) != STATUS_OK);
    }
    const int64_t agreed_ms = agreed_ms_of(&link->head);
    if (agreed_ms > 0 && (chain->agreed_ms == 0 || agreed_ms < chain->agreed_ms)) {
        chain->agreed_ms = agreed_ms;
        chain->ahead_ms = link->head.made_at_ms - agreed_ms;
    }
}

static bool may_end_chain(const struct own_backup *link)
{
    return link->maker != 0 && link->has_head;
}

bool own_chains_begin(struct own_chains *chains, const struct own_backups *own,
    const struct other_members *others, const struct backup_head *present)
{
    own_chains_free(chains);
    chains->own = own;
    chains->proven = present;
    chains->at = calloc(own->count + 1, sizeof *chains->at);
    chains->of_link = calloc(own->count + 1, sizeof *chains->of_link);
    if (chains->at == NULL || chains->of_link == NULL) {
        return false;
    }
    for (size_t i = 0; i < own->count; i++) {
        if (may_end_chain(&own->at[i])) {
            add_link(chains, i, others);
        }
    }
    for (size_t i = 0; i < own->count; i++) {
        if (!may_end_chain(&own->at[i])) {
            add_link(chains, i, others);
        }
    }
    return true;
}

void own_chains_free(struct own_chains *chains)
{
    free(chains->at);
    free(chains->of_link);
    *chains = (struct own_chains){0};
}

/* ---- the histories ---- */

/* Whether a backup that differs from the log shows that the log was changed. It does not after a
 * restore (a new epoch), or after an old copy of the node was put back (the entries are newer). */
static bool is_unexplained(
    const struct state_identity *node, const struct backup_head *head, struct log_reader *log)
{
    return head->node == node->node && backup_is_of_epoch(head, node) &&
        log_time_at(log, head->last_index) <= head->newest_ms &&
        log_reader_status(log) == STATUS_OK;
}

/* Finds whether the log continues this backup. It hashes only up to the next newer backup that has
 * passed this test, so no record is hashed twice. False: the comparison needs another step. */
static bool compare_link(struct own_chains *chains, const struct own_backup *link,
    const struct journal_reader *reader, enum chain_history *history)
{
    const struct backup_head *head = &link->head;
    const struct backup_head *proven = chains->proven;
    if (memcmp(head->cluster, proven->cluster, UUID_SIZE) != 0 || head->group != proven->group ||
        log_term(reader->log, head->last_index) != head->last_term) {
        *history = log_reader_status(reader->log) == STATUS_OK ? HISTORY_OTHER : HISTORY_UNKNOWN;
        return true;
    }
    if (chains->digest.index == 0) {
        chains->digest = backup_digest_of(head);
    }
    const bool is_early = head->last_index > proven->last_index;
    chains->is_early |= is_early;
    if (is_early || backup_digest_extend(&chains->digest, proven, reader, NULL) != STATUS_OK) {
        *history = HISTORY_UNKNOWN;
    } else if (chains->digest.index < proven->last_index) {
        return false;
    } else if (backup_digest_compare(&chains->digest, proven, NULL) != STATUS_OK) {
        *history = HISTORY_OTHER;
        if (is_unexplained(chains->own->node, head, reader->log)) {
            chains->changed = link;
        }
    }
    return true;
}

/* Backups saved by hand are compared too, because they need the earlier ones of their chain. */
bool own_chains_compare(struct own_chains *chains, const struct journal_reader *reader)
{
    bool has_worked = false;
    for (; chains->next < chains->own->count && !has_worked; chains->next++) {
        const struct own_backup *link = &chains->own->at[chains->next];
        struct own_chain *chain = &chains->at[chains->of_link[chains->next]];
        if (chain->history != HISTORY_CONTINUED || !link->has_head) {
            continue;
        }
        /* Skip the predecessor of a good increment: the two were compared when that was made. */
        has_worked = chains->newer == NULL || chains->newer->previous != link;
        if (has_worked && !compare_link(chains, link, reader, &chain->history)) {
            return true;
        }
        chains->digest.index = 0;
        if (chain->history == HISTORY_CONTINUED) {
            chains->newer = link;
            chains->proven = &link->head;
        }
    }
    return chains->next < chains->own->count;
}
