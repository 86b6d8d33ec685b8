/* Hints: what the operator should know about a cluster that works. They change no exit code.
 *
 * Monitors and scripts rely on the exit codes of `status` and `check`. So whatever may be true of a
 * healthy cluster that was set up by the manual of an earlier release is a hint, never a warning.
 * To add one, write a row of findings.def, a function and a row of HINTS, and list it in
 * docs/man/zhurnalctl.1.in. */
#include "rpc/cluster/health/health_private.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

void health_hint_add(struct health_hint *hint, const struct finding *finding)
{
    if (hint->text[0] == '\0') {
        hint->finding = *finding;
    } else {
        finding_join_lists(&hint->finding, finding);
    }
    (void)finding_text(&hint->finding, LANGUAGE_ENGLISH, hint->text);
}

/* Compares the highest feature level too, because two releases have the same version number. */
static bool run_alike(const node_status *a, const node_status *b)
{
    return strcmp(a->version, b->version) == 0 && a->level_max == b->level_max;
}

static void mixed_versions(struct health_hint *hint, const struct health_view *view)
{
    const struct health_node *nodes = view->nodes;
    unsigned count = view->count;
    const node_status *first = NULL;
    bool mixed = false;
    for (unsigned i = 0; i < count; i++) {
        if (group_of(&nodes[i]) != NULL) {
            first = first != NULL ? first : nodes[i].status;
            mixed |= !run_alike(first, nodes[i].status);
        }
    }
    if (!mixed) {
        return;
    }
    for (unsigned i = 0; i < count; i++) {
        const node_status *status = nodes[i].status;
        if (group_of(&nodes[i]) != NULL) {
            hint_add(hint, FINDING_MIXED_VERSIONS,
                detail_phrase(PHRASE_VERSION, health_host(view, status->node),
                    detail_plain(status->version), detail_number(status->level_max)));
        }
    }
}

/* Advises raising the feature level. All members must have answered, as one may support only a
 * lower level. A node that rebuilds its views reports an outdated level, which is ignored. */
static void low_level(struct health_hint *hint, const struct health_view *view)
{
    const struct health_node *nodes = view->nodes;
    unsigned count = view->count;
    uint32_t level = 0;
    uint32_t known = UINT32_MAX;
    for (unsigned i = 0; i < count; i++) {
        const group_status *group = group_of(&nodes[i]);
        if (group != NULL) {
            level = !group->rebuilding && group->level > level ? group->level : level;
            known = nodes[i].status->level_max < known ? nodes[i].status->level_max : known;
        }
    }
    if (level > 0 && level < known && health_all_members_answer(nodes, count)) {
        hint_add(hint, FINDING_LOW_LEVEL, detail_number(level), detail_number(known));
    }
}

/* Finds nodes that cannot use the key for checkpoints. Older nodes are left to mixed_versions(). */
static void no_log_key(struct health_hint *hint, const struct health_view *view)
{
    char reason[DETAIL_SIZE];
    for (unsigned i = 0; i < view->count; i++) {
        const node_status *status = view->nodes[i].status;
        if (group_of(&view->nodes[i]) != NULL && !status->look_only &&
            status->log_key_failure[0] != '\0') {
            /* Cut the advice off the node's sentence, because the finding gives the same advice. */
            const char *end = strstr(status->log_key_failure, ". Give it the key");
            (void)snprintf(reason, sizeof reason, "%.*s",
                end != NULL ? (int)(end - status->log_key_failure) : DETAIL_SIZE - 1,
                status->log_key_failure);
            hint_add(
                hint, FINDING_NO_LOG_KEY, health_host(view, status->node), detail_sent(reason));
        }
    }
}

static void mixed_log_keys(struct health_hint *hint, const struct health_view *view)
{
    const node_status *first = NULL;
    for (unsigned i = 0; i < view->count && hint->text[0] == '\0'; i++) {
        const node_status *status = view->nodes[i].status;
        if (group_of(&view->nodes[i]) == NULL || status->log_key[0] == '\0') {
            continue;
        }
        first = first != NULL ? first : status;
        if (strcmp(first->log_key, status->log_key) != 0) {
            hint_add(hint, FINDING_MIXED_LOG_KEYS, health_host(view, first->node),
                health_host(view, status->node));
        }
    }
}

static void no_recipient(struct health_hint *hint, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        const node_status *status = view->nodes[i].status;
        if (group_of(&view->nodes[i]) != NULL && status->backup_clear) {
            hint_add(hint, FINDING_NO_RECIPIENT, health_host(view, status->node));
        }
    }
}

static void left_backups(struct health_hint *hint, const struct health_view *view)
{
    static const enum finding_key reasons[] = {
        [ZHURNAL__V1__LEFT_REASON__LEFT_REASON_OTHER_HISTORY] = PHRASE_OTHER_HISTORY,
        [ZHURNAL__V1__LEFT_REASON__LEFT_REASON_UNREADABLE] = PHRASE_UNREADABLE,
        [ZHURNAL__V1__LEFT_REASON__LEFT_REASON_BY_HAND] = PHRASE_BY_HAND,
        [ZHURNAL__V1__LEFT_REASON__LEFT_REASON_FORMER_KEY] = PHRASE_FORMER_KEY};
    for (unsigned i = 0; i < view->count; i++) {
        const node_status *status = view->nodes[i].status;
        for (size_t k = 0; group_of(&view->nodes[i]) != NULL && k < status->n_left_backups; k++) {
            const size_t reason = (size_t)status->left_backups[k]->reason;
            if (reason < sizeof reasons / sizeof *reasons && reasons[reason] != 0) {
                hint_add(hint, FINDING_LEFT_BACKUPS,
                    detail_phrase(reasons[reason], detail_plain(status->left_backups[k]->name),
                        health_host(view, status->node)));
            }
        }
    }
}

static void clear_disk(struct health_hint *hint, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        const node_status *status = view->nodes[i].status;
        if (group_of(&view->nodes[i]) != NULL && status->disk_clear[0] != '\0') {
            hint_add(hint, FINDING_CLEAR_DISK,
                detail_phrase(PHRASE_WITH_REASON, health_host(view, status->node),
                    detail_sent(status->disk_clear)));
        }
    }
}

static void unrecorded_reads(struct health_hint *hint, const struct health_view *view)
{
    struct detail hosts = {0};
    const char *failure = NULL;
    for (unsigned i = 0; i < view->count; i++) {
        const node_status *status = view->nodes[i].status;
        if (group_of(&view->nodes[i]) != NULL &&
            (status->reads_lost > 0 || status->reads_failure[0] != '\0')) {
            detail_add(&hosts,
                detail_phrase(PHRASE_LOST_SINCE_START, health_host(view, status->node),
                    detail_number(status->reads_lost)));
            failure = failure == NULL || status->reads_failure[0] != '\0' ? status->reads_failure
                                                                          : failure;
        }
    }
    if (failure != NULL) {
        hint_add(hint, FINDING_UNRECORDED_READS, hosts, health_reason(failure));
    }
}

/* All hints. Programs read `kind`, so it never changes. find() adds no text if all is well. */
static const struct {
    const char *kind;
    void (*find)(struct health_hint *hint, const struct health_view *view);
    bool is_of_links, is_of_settings;
} HINTS[] = {
    {"mixed-versions", .find = mixed_versions},
    {"old-portals", .find = health_hint_old_portals},
    {"low-level", .find = low_level},
    {"unrecorded-orders", .find = health_hint_unrecorded},
    {"unknown-refusal", .find = health_hint_unknown_refusals},
    {"unsigned-refusal", .find = health_hint_unsigned_refusals},
    {"removed-node", .find = health_hint_removed},
    {"ignored-revocation", .find = health_hint_ignored},
    {"mixed-recipients", .find = health_hint_recipients},
    {"clear-backups", .find = health_hint_clear_backups},
    {"left-backups", .find = left_backups},
    {"unproven-address", .find = health_hint_unproven},
    {"no-copy", .find = health_hint_no_copy},
    {"left-in-copy", .find = health_hint_left_in_copies},
    {"ending-certificates", .find = health_hint_people},
    {"no-log-key", .find = no_log_key},
    {"mixed-log-keys", .find = mixed_log_keys},
    {"no-recipient", .find = no_recipient},
    {"clear-disk", .find = clear_disk},
    {"unrecorded-reads", .find = unrecorded_reads},
    {"one-portal", .find = health_hint_one_portal},
    {"no-alerts", .find = health_hint_no_alerts},
    {"slow-links", .find = health_hint_slow_links, .is_of_links = true},
    {"mixed-links", .find = health_hint_mixed_links, .is_of_links = true},
    {"far-voter", .find = health_hint_far_voter, .is_of_links = true},
    {"unknown-prefer", .find = health_hint_unknown_prefer, .is_of_links = true},
    {"mixed-prefer", .find = health_hint_mixed_prefer, .is_of_links = true},
    {"overridden-settings", .find = health_hint_overridden, .is_of_settings = true},
    {"pending-settings", .find = health_hint_pending, .is_of_settings = true},
};
static_assert(sizeof HINTS / sizeof HINTS[0] <= HEALTH_HINTS_MAX, "all notices have room");

void health_hint(struct health *health, const struct health_node *nodes, unsigned count)
{
    const struct health_view view = {.nodes = nodes, .count = count, .now_ms = health->now_ms};
    health->hint_count = 0;
    for (size_t i = 0; i < sizeof HINTS / sizeof HINTS[0]; i++) {
        struct health_hint *hint = &health->hints[health->hint_count];
        *hint = (struct health_hint){.kind = HINTS[i].kind,
            .is_of_links = HINTS[i].is_of_links,
            .is_of_settings = HINTS[i].is_of_settings};
        HINTS[i].find(hint, &view);
        health->hint_count += hint->text[0] != '\0';
    }
}
