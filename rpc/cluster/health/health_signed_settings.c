/* Whether all nodes apply the signed settings, and where these differ from the configurations. */
#include "base/hex.h"
#include "base/time_units.h"
#include "proto/feature_levels.h"
#include "rpc/certs/certificate.h"
#include "rpc/cluster/health/health_private.h"

#include <stdio.h>

enum { CALLER_SIZE = 32 };

static bool is_in(char *const *list, size_t count, const char *caller)
{
    for (size_t i = 0; i < count; i++) {
        if (strcmp(list[i], caller) == 0) {
            return true;
        }
    }
    return false;
}

static bool has_revoked(const node_status *status, const char *caller)
{
    return status->orders != NULL &&
        is_in(status->orders->revoked, status->orders->n_revoked, caller);
}

bool health_refuses(const node_status *status, const char *caller)
{
    return is_in(status->refuses, status->n_refuses, caller) || has_revoked(status, caller);
}

/* ---- warnings ---- */

void health_compare_refusals(struct health *health, const struct health_view *view,
    const node_status *strict, const node_status *status)
{
    const struct detail name = health_host(view, status->node);
    for (size_t i = 0; i < strict->n_refuses; i++) {
        if (!health_refuses(status, strict->refuses[i]) &&
            !has_revoked(strict, strict->refuses[i])) {
            problem(health, FINDING_ACCEPTS_REFUSED, name, detail_plain(strict->refuses[i]));
        }
    }
    for (size_t i = 0; strict->orders != NULL && i < strict->orders->n_revoked; i++) {
        const char *caller = strict->orders->revoked[i];
        if (!health_refuses(status, caller)) {
            /* Same signed items, but no list of epochs: too old for an epoch's revocations. */
            const bool is_old = status->orders == NULL ||
                (status->orders->lineage == NULL && strict->orders->lineage != NULL &&
                    field_bytes_equal(status->orders->digest, strict->orders->digest));
            problem(health, is_old ? FINDING_REVOCATION_UNREAD : FINDING_REVOCATION_UNHEARD, name,
                detail_plain(caller));
        }
    }
}

/* Whether the certificate lasts decades. A removed node could deceive portals for that long. */
static bool is_long(const Zhurnal__V1__CallerStatus *certificate)
{
    return certificate_life_is_long(
        certificate->ends_ms / MS_IN_S - certificate->begins_ms / MS_IN_S);
}

static void check_members(struct health *health, const struct health_view *view,
    const node_status *status, const group_status *group)
{
    char id[HEX_ID_SIZE];
    char caller[CALLER_SIZE];
    for (size_t i = 0; i < group->n_members; i++) {
        uint64_t node = group->members[i]->node;
        (void)snprintf(caller, sizeof caller, "node %s", hex_id(node, id));
        if (has_revoked(status, caller)) {
            problem(health, FINDING_REVOKED_MEMBER, health_host(view, node));
        }
    }
}

void health_check_signed_settings(struct health *health, const struct health_view *view,
    struct detail name, const struct health_node *node)
{
    const node_status *status = node->status;
    const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(node);
    const group_status *group = group_of(node);
    if (settings == NULL || group == NULL) {
        return;
    }
    check_members(health, view, status, group);
    /* After a restore (epoch > 1), advise `setup`: its revocations are safe in a test restore. */
    const enum finding_key still_valid =
        status->epoch > 1 ? FINDING_LOST_NODE_VALID : FINDING_REMOVED_NODE_VALID;
    /* A node without a leader, or copying the log, would take new members for removed ones. */
    const bool knows_members = group->leader != 0 && group->pulling_to_index == 0;
    for (size_t i = 0; knows_members && i < settings->n_removed; i++) {
        const Zhurnal__V1__Principal *removed = settings->removed[i]->principal;
        char caller[CALLER_SIZE];
        if (removed == NULL) {
            continue;
        }
        (void)snprintf(caller, sizeof caller, "node %s", removed->name);
        const struct detail host = health_removed_host(view, settings->removed[i]);
        if (has_revoked(status, caller)) {
            warning(health, FINDING_OLD_PORTAL_TRUSTS, host, detail_plain(caller));
        } else if (is_long(settings->removed[i])) {
            warning(health, still_valid, host, detail_plain(removed->name));
        }
    }
    if (settings->failure[0] != '\0' && settings->unrecorded > 0) {
        warning(health, FINDING_SETTINGS_UNSAVED, name, detail_sent(settings->failure));
    }
    if (status->clear_backups > 0 && settings->recipient.len > 0) {
        warning(health, FINDING_STILL_CLEAR, name, detail_number(status->clear_backups));
    }
}

/* ---- hints ---- */

static bool is_known_anywhere(const struct health_view *view, const char *caller)
{
    for (unsigned i = 0; i < view->count; i++) {
        const node_status *status = view->nodes[i].status;
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&view->nodes[i]);
        if (settings != NULL && is_in(status->refuses, status->n_refuses, caller) &&
            !is_in(settings->refuses_unknown, settings->n_refuses_unknown, caller)) {
            return true;
        }
    }
    return false;
}

void health_hint_unknown_refusals(struct health_hint *hint, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&view->nodes[i]);
        for (size_t j = 0; settings != NULL && j < settings->n_refuses_unknown; j++) {
            if (!is_known_anywhere(view, settings->refuses_unknown[j])) {
                hint_add(hint, FINDING_UNKNOWN_REFUSAL, detail_plain(settings->refuses_unknown[j]));
            }
        }
    }
}

void health_hint_unsigned_refusals(struct health_hint *hint, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        const node_status *status = view->nodes[i].status;
        for (size_t j = 0; signed_settings_of(&view->nodes[i]) != NULL && j < status->n_refuses;
             j++) {
            if (!has_revoked(status, status->refuses[j])) {
                hint_add(hint, FINDING_UNSIGNED_REFUSAL, detail_plain(status->refuses[j]));
            }
        }
    }
}

void health_hint_ignored(struct health_hint *hint, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&view->nodes[i]);
        for (size_t j = 0; settings != NULL && j < settings->n_ignored; j++) {
            hint_add(hint, FINDING_IGNORED_REVOCATION, detail_plain(settings->ignored[j]));
        }
    }
}

void health_hint_recipients(struct health_hint *hint, const struct health_view *view)
{
    enum { SHOWN = 4 };
    ProtobufCBinaryData first = {0};
    bool differ = false;
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&view->nodes[i]);
        if (settings != NULL && view->nodes[i].status->backup_recipient.len > 0) {
            const ProtobufCBinaryData used = view->nodes[i].status->backup_recipient;
            first = first.len > 0 ? first : used;
            differ = differ || !field_bytes_equal(first, used) ||
                (settings->recipient.len > 0 && !field_bytes_equal(settings->recipient, used));
        }
    }
    for (unsigned i = 0; differ && i < view->count; i++) {
        char key[2 * SHOWN + 1];
        const node_status *status = view->nodes[i].status;
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&view->nodes[i]);
        if (settings != NULL && status->backup_recipient.len >= SHOWN) {
            const bool is_signed = field_bytes_equal(settings->recipient, status->backup_recipient);
            hint_add(hint, FINDING_MIXED_RECIPIENTS,
                detail_phrase(is_signed ? PHRASE_KEY_OF_SETTINGS : PHRASE_KEY_OF_FILE,
                    health_host(view, status->node),
                    detail_plain(hex_encode(status->backup_recipient.data, SHOWN, key))));
        }
    }
}

void health_hint_clear_backups(struct health_hint *hint, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        const node_status *status = view->nodes[i].status;
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&view->nodes[i]);
        if (settings != NULL && status->clear_backups > 0 && settings->recipient.len == 0) {
            hint_add(hint, FINDING_CLEAR_BACKUPS,
                detail_phrase(PHRASE_HAS, health_host(view, status->node),
                    detail_number(status->clear_backups)));
        }
    }
}

/* Finds signed settings that are not in the log because the feature level is too low for that. At a
 * high enough level, the leader records them within moments. */
void health_hint_unrecorded(struct health_hint *hint, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count && hint->text[0] == '\0'; i++) {
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&view->nodes[i]);
        const group_status *group = group_of(&view->nodes[i]);
        if (settings != NULL && settings->unrecorded > 0 && !group->rebuilding &&
            group->pulling_to_index == 0 && group->level < LEVEL_OF_PROMISES) {
            hint_add(hint, FINDING_UNRECORDED_SETTINGS, detail_number(LEVEL_OF_PROMISES));
        }
    }
}

void health_hint_removed(struct health_hint *hint, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&view->nodes[i]);
        for (size_t j = 0; settings != NULL && j < settings->n_removed; j++) {
            if (settings->removed[j]->principal != NULL && !is_long(settings->removed[j])) {
                hint_add(hint, FINDING_REMOVED_NODES,
                    health_removed_host(view, settings->removed[j]),
                    detail_plain(settings->removed[j]->principal->name));
            }
        }
    }
}
