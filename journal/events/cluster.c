/* The events of the cluster itself, in school 0. rules/decide.c validates them, at every level. */
#include "journal/facts/derive.h"
#include "journal/rules/event_table.h"
#include "proto/short_names.h"

#include <string.h>

static void derive_node_added(struct derivation *d)
{
    const Zhurnal__V1__NodeAdded *e = d->event->node_added;
    if (e->directory.len == sizeof d->fact.node.directory) {
        d->fact.node.node = e->node;
        memcpy(d->fact.node.directory, e->directory.data, sizeof d->fact.node.directory);
        derive_add(d);
    }
}

static void rows_of_node(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_NODE, fact->node.node, 0);
}

const struct event_row event_node_added = {
    .kind = KIND(NODE_ADDED),
    .level = 1,
    .by = BY_NODE | BY_FOUNDER | BY_OPERATOR,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_OF_CLUSTER,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "",
    .meaning = "a node is added with its data directory; recorded in school 0",
    .russian = "Узел кластера",
    .derive = derive_node_added,
    .stored_in = rows_of_node,
    .scope = event_scope_of_school,
};

const struct event_row event_node_removed = {
    .kind = KIND(NODE_REMOVED),
    .level = 1,
    .by = BY_FOUNDER | BY_OPERATOR,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_OF_CLUSTER | EVENT_LEAVES_NO_FACT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "",
    .meaning = "the node is no longer a member of the cluster; recorded in school 0",
    .russian = "Удаление узла",
};

const struct event_row event_clock_skew_seen = {
    .kind = KIND(CLOCK_SKEW_SEEN),
    .level = 1,
    .by = BY_NODE | BY_FOUNDER | BY_OPERATOR,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_OF_CLUSTER | EVENT_LEAVES_NO_FACT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "a node's clock was wrong; recorded in school 0",
    .russian = "Расхождение часов",
};

const struct event_row event_feature_level_raised = {
    .kind = KIND(FEATURE_LEVEL_RAISED),
    .level = 1,
    .by = BY_OPERATOR,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_OF_CLUSTER | EVENT_LEAVES_NO_FACT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "the next feature level takes effect; must be the only event of its entry; recorded "
               "in school 0",
    .russian = "Уровень журнала",
};

const struct event_row event_clock_reset = {
    .kind = KIND(CLOCK_RESET),
    .level = 1,
    .by = BY_OPERATOR,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_OF_CLUSTER | EVENT_LEAVES_NO_FACT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "",
    .meaning =
        "starts the next clock epoch; must be the only event of its entry; recorded in school 0",
    .russian = "Перевод часов",
};

const struct event_row event_order_recorded = {
    .kind = KIND(ORDER_RECORDED),
    .level = 10,
    .by = BY_NODE,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_OF_CLUSTER | EVENT_LEAVES_NO_FACT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "",
    .meaning = "a certificate, revocation, setting or public key for backups that the certificate "
               "authority (CA) has signed; recorded in school 0",
    .russian = "Распоряжение о сертификатах",
};
