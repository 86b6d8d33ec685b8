/* Finds cluster settings that are not in effect: a file overrides them, or a program lacks them. */
#include "rpc/cluster/health/health_private.h"
#include "rpc/cluster/health/served.h"

enum { FIRST_REPORTS_MS = 60000 }; /* By this uptime all portals have reported to a node. */

/* A node that is behind may lack a setting, so any node's answer counts. value NULL: any value. */
static bool is_set_to(const struct health_view *view, enum setting_id id, const char *value)
{
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__OrdersStatus *reported = signed_settings_of(&view->nodes[i]);
        for (size_t k = 0; reported != NULL && k < reported->n_settings; k++) {
            if (strcmp(reported->settings[k]->key, setting_table[id].key) == 0 &&
                (value == NULL || strcmp(reported->settings[k]->value, value) == 0)) {
                return true;
            }
        }
    }
    return false;
}

static bool is_set(const struct health_view *view, enum setting_id id)
{
    return is_set_to(view, id, NULL);
}

bool health_is_switched_off(const struct health_view *view, enum setting_id id)
{
    return is_set_to(view, id, "off");
}

bool health_requires_by_default(const Zhurnal__V1__OrdersStatus *reported, enum setting_id id)
{
    if (reported == NULL) {
        return false;
    }
    return id == SETTING_REQUIRE_ADDRESS
        ? reported->created_with_requirements || reported->restored_with_requirements
        : reported->created_with_requirements &&
            (id == SETTING_REQUIRE_COPY || id == SETTING_REQUIRE_ALERTS);
}

bool health_requires(const struct health_view *view, enum setting_id id)
{
    bool is_on = is_set_to(view, id, "on");
    for (unsigned i = 0; i < view->count; i++) {
        is_on |= health_requires_by_default(signed_settings_of(&view->nodes[i]), id);
    }
    return is_on && !health_is_switched_off(view, id);
}

/* Believes the nodes with the most signed settings: others may have an older value, or none. */
enum language health_language(const struct health_node *nodes, unsigned count)
{
    const char *value = "";
    uint32_t most = 0;
    for (unsigned i = 0; i < count; i++) {
        const Zhurnal__V1__OrdersStatus *reported = signed_settings_of(&nodes[i]);
        if (reported == NULL || reported->count < most) {
            continue;
        }
        value = reported->count > most ? "" : value;
        most = reported->count;
        for (size_t k = 0; k < reported->n_settings; k++) {
            if (strcmp(reported->settings[k]->key, setting_table[SETTING_LANGUAGE].key) == 0) {
                value = reported->settings[k]->value;
            }
        }
    }
    return language_of(value);
}

/* Returns NULL if the node does not answer, or if its version has no settings. */
static const Zhurnal__V1__Configured *configured_of(const struct health_node *node)
{
    return signed_settings_of(node) != NULL ? signed_settings_of(node)->configured : NULL;
}

void health_check_settings(struct health *health, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        if (signed_settings_of(&view->nodes[i]) != NULL &&
            signed_settings_of(&view->nodes[i])->mail_waits) {
            warning(health, FINDING_MAIL_WAITS);
        }
    }
}

static void list_overridden(struct health_hint *hint, const struct health_view *view,
    struct detail host, const Zhurnal__V1__Configured *configured)
{
    for (enum setting_id id = 0; configured != NULL && id < SETTING_COUNT; id++) {
        if (settings_overridden(configured->keys, id) && is_set(view, id)) {
            hint_add(hint, FINDING_OVERRIDDEN_SETTINGS,
                detail_phrase(PHRASE_FILE_HAS,
                    detail_plain(id == SETTING_MAIL ? "portal.conf" : "zhurnald.conf"), host,
                    detail_plain(id == SETTING_MAIL ? "[notices]" : setting_table[id].key)));
        }
    }
}

void health_hint_overridden(struct health_hint *hint, const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        if (configured_of(&view->nodes[i]) != NULL) {
            list_overridden(hint, view, health_host(view, view->nodes[i].status->node),
                configured_of(&view->nodes[i]));
        }
    }
    for (struct health_portal portal = {0}; health_next_portal(view, &portal);) {
        list_overridden(hint, view, health_portal_host(view, portal.name), portal.configured);
    }
}

void health_hint_pending(struct health_hint *hint, const struct health_view *view)
{
    bool is_for_nodes = false;
    bool all_know = true;
    for (enum setting_id id = 0; id < SETTING_COUNT; id++) {
        is_for_nodes = is_for_nodes || (!settings_is_sealed(id) && is_set(view, id));
    }
    for (unsigned i = 0; i < view->count; i++) {
        const struct health_node *node = &view->nodes[i];
        const bool is_older = group_of(node) != NULL && configured_of(node) == NULL;
        all_know = all_know && !is_older;
        if (is_older
                ? is_for_nodes
                : signed_settings_of(node) != NULL && signed_settings_of(node)->needs_restart) {
            hint_add(hint, FINDING_PENDING_SETTINGS,
                detail_phrase(is_older ? PHRASE_UPGRADE : PHRASE_RESTART,
                    health_host(view, node->status->node)));
        }
    }
    /* A portal that reports no configuration is old, unless an old node has dropped that part. */
    for (struct health_portal portal = {0}; all_know && health_next_portal(view, &portal);) {
        if (portal.configured == NULL && is_set(view, SETTING_MAIL)) {
            hint_add(hint, FINDING_PENDING_SETTINGS,
                detail_phrase(PHRASE_UPGRADE_PORTAL, health_portal_host(view, portal.name)));
        }
    }
}

bool health_has_alert_sender(const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__OrdersStatus *reported = signed_settings_of(&view->nodes[i]);
        if (reported != NULL && reported->alerts != NULL && reported->alerts->senders > 0) {
            return true;
        }
    }
    return false;
}

/* Whether no portal sends alerts. False if one fails or is silent: that is reported elsewhere. */
static bool lacks_alert_sender(const struct health_view *view)
{
    bool has_heard_all = false;
    for (unsigned i = 0; i < view->count; i++) {
        has_heard_all |= signed_settings_of(&view->nodes[i]) != NULL &&
            view->nodes[i].status->uptime_ms >= FIRST_REPORTS_MS;
    }
    struct served served;
    health_list_portals(view, &served);
    bool has_portal = false;
    for (const struct served_portal *portal = served.portals;
         portal < served.portals + served.count; portal++) {
        if (served_has_ended(portal)) {
            continue;
        }
        if (portal->state != SERVED_REPORTS || portal->report->alert_failure[0] != '\0') {
            return false;
        }
        has_portal = true;
    }
    return !health_has_alert_sender(view) && (has_heard_all || !has_portal);
}

void health_require_alerts(struct health *health, const struct health_view *view)
{
    if (!health_requires(view, SETTING_REQUIRE_ALERTS)) {
        return;
    }
    if (!is_set(view, SETTING_ADMIN)) {
        warning(health, FINDING_ADMIN_REQUIRED);
    } else if (lacks_alert_sender(view)) {
        warning(health, FINDING_ALERT_SENDER_REQUIRED);
    }
}

void health_hint_no_alerts(struct health_hint *hint, const struct health_view *view)
{
    struct health_portal portal = {0};
    bool is_known = false;
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__OrdersStatus *reported = signed_settings_of(&view->nodes[i]);
        is_known = is_known || (reported != NULL && reported->alerts != NULL);
    }
    const bool has_address = is_set(view, SETTING_ADMIN);
    if (!is_known || health_requires(view, SETTING_REQUIRE_ALERTS) ||
        (has_address && health_has_alert_sender(view)) || !health_next_portal(view, &portal)) {
        return;
    }
    hint_add(hint, has_address ? FINDING_NO_ALERT_SENDER : FINDING_NO_ADMIN);
}
