/* What the files of this folder share. */
#ifndef RPC_CLUSTER_HEALTH_HEALTH_PRIVATE_H
#define RPC_CLUSTER_HEALTH_HEALTH_PRIVATE_H

#include "base/bytes.h"
#include "proto/codec/field_bytes.h"
#include "rpc/cluster/health/health.h"
#include "rpc/cluster/signed_settings/settings.h"

typedef Zhurnal__V1__StatusResponse node_status;
typedef Zhurnal__V1__GroupStatus group_status;

/* Returns NULL if the node does not answer, or belongs to the cluster from before a recovery. */
static inline const group_status *group_of(const struct health_node *node)
{
    bool counts = node->status != NULL && !node->is_old && node->status->n_groups > 0;
    return counts ? node->status->groups[0] : NULL;
}

/* Returns the status of a node's signed settings. NULL if group_of() is NULL, if the node is too
 * old to have them, or if the caller is a front end. */
static inline const Zhurnal__V1__OrdersStatus *signed_settings_of(const struct health_node *node)
{
    return group_of(node) != NULL ? node->status->orders : NULL;
}

/* The answers of all nodes, and the time at which they are checked. */
struct health_view {
    const struct health_node *nodes;
    unsigned count;
    int64_t now_ms;
    bool is_of_one_node; /* Only one node was asked. It may still call a portal silent. */
};

/* Whether the node may have lost the last entries that it confirmed. group->doubt says why. */
static inline bool is_uncertain(const group_status *group)
{
    return group->doubt != NULL && group->doubt[0] != '\0';
}

/* Returns NULL if this node has not answered. */
const struct health_node *health_find(
    const struct health_node *nodes, unsigned count, uint64_t node);
/* Sets is_old of each node. */
void health_find_old(struct health_node *nodes, unsigned count);

/* Whether all members that a node names have answered. */
bool health_all_members_answer(const struct health_node *nodes, unsigned count);

/* Adds a finding, or merges it with an equal one. */
void health_add(struct health *health, enum health_level level, const struct finding *finding);

/* Each macro takes a key of findings.def, and that finding's arguments. */
#define warning(health, ...)  health_add(health, HEALTH_WARNING, FINDING_OF(__VA_ARGS__))
#define problem(health, ...)  health_add(health, HEALTH_PROBLEM, FINDING_OF(__VA_ARGS__))
#define critical(health, ...) health_add(health, HEALTH_CRITICAL, FINDING_OF(__VA_ARGS__))
/* Sets the hint's one finding. Further calls only add items to that finding's list arguments. */
#define hint_add(hint, ...) health_hint_add(hint, FINDING_OF(__VA_ARGS__))
void health_hint_add(struct health_hint *hint, const struct finding *finding);

/* health_hosts.c */
/* `name` is the name in the portal's certificate. */
struct detail health_portal_host(const struct health_view *view, const char *name);
struct detail health_host(const struct health_view *view, uint64_t node);
/* Returns the name of a removed node for messages. removed->principal must not be NULL. */
struct detail health_removed_host(
    const struct health_view *view, const Zhurnal__V1__CallerStatus *removed);
/* If a portal and the node on its machine are both silent, one finding covers both. This turns the
 * node's finding into FINDING_MACHINE_SILENT and returns it. NULL: the node has no such finding. */
struct finding *health_silent_machine(
    struct health *health, const struct health_view *view, const char *portal);
enum { MACHINE_SILENT_UNSENT = 2, MACHINE_SILENT_RECORD }; /* That finding's last two arguments. */

/* health_node.c */
/* For a certificate's expiry, these return its level and "expires on DATE" or "expired on DATE". */
enum health_level health_level_of_end(const struct health *health, int64_t ends_ms);
struct detail health_detail_of_end(const struct health *health, int64_t ends_ms);
/* Adds the finding with the usual advice for a certificate that expires soon. */
void health_check_end(struct health *health, struct detail whose, int64_t ends_ms);
/* Returns ": " and the text that was sent, or nothing if that text is empty. */
struct detail health_reason(const char *sent);
bool health_has_slow_disk(const node_status *status);
/* is_stranger: no member has the address of this endpoint. */
void health_check_silent(struct health *health, const struct health_node *node, bool is_stranger);
void health_check_machine(
    struct health *health, struct detail name, const node_status *status, int64_t now_ms);
void health_check_progress(struct health *health, const struct health_view *view,
    struct detail name, const group_status *group, uint64_t committed, bool has_slow_disk);
void health_check_clocks(
    struct health *health, const struct health_view *view, const group_status *group);

/* erasure.c */
void health_check_erasure(
    struct health *health, struct detail name, const node_status *status, int64_t now_ms);

/* health_callers.c */
void health_check_callers(struct health *health, const struct health_view *view);
void health_hint_people(struct health_hint *hint, const struct health_view *view);

/* An iterator over the portals that are in use. Initialize it with zeros. */
struct health_portal {
    const char *name;
    const Zhurnal__V1__Configured *configured; /* Keys of its configuration file, or NULL. */
    const Zhurnal__V1__PortalReport *report;
    unsigned node; /* Private, like `next`: the position of the iterator. */
    size_t next;
};
bool health_next_portal(const struct health_view *view, struct health_portal *portal);

struct served;
/* Lists all known portals in `served`. It leaves the field `probe` of each unset. */
void health_list_portals(const struct health_view *view, struct served *served);
/* Whether a portal may not be using its newest certificate yet. `settings` may be NULL. */
bool health_is_just_certified(const Zhurnal__V1__PortalOrders *settings, int64_t now_ms);

/* health_crashes.c */
void health_check_crashes(struct health *health, const struct health_view *view);

/* health_schools.c */
/* Whether the nodes are sure that the journal has no school with this number. */
bool health_lacks_school(const struct health_view *view, uint64_t school);
bool health_has_protection(const struct health_view *view, uint64_t school);
void health_check_overdue(struct health *health, const struct health_view *view);

/* health_portal.c */
/* Checks the report that a portal has just sent. `name` is the portal's name in the findings. */
void health_check_report(struct health *health, const struct health_view *view, struct detail name,
    const Zhurnal__V1__PortalReport *report);
uint64_t health_count_waiting(const Zhurnal__V1__PortalReport *report);
void health_hint_old_portals(struct health_hint *hint, const struct health_view *view);

/* served.c */
void health_check_served(struct health *health, const struct health_view *view);
void health_require_addresses(struct health *health, const struct health_view *view);
void health_hint_unproven(struct health_hint *hint, const struct health_view *view);

/* health_settings.c */
void health_check_settings(struct health *health, const struct health_view *view);
void health_hint_overridden(struct health_hint *hint, const struct health_view *view);
bool health_has_alert_sender(const struct health_view *view);
/* Whether the setting `id`, one of SETTING_REQUIRE_*, is on. If so, the lack of what it requires
 * (such as a backup copy) is a warning, and otherwise only a hint. */
bool health_requires(const struct health_view *view, enum setting_id id);
bool health_is_switched_off(const struct health_view *view, enum setting_id id);
void health_require_alerts(struct health *health, const struct health_view *view);
void health_hint_no_alerts(struct health_hint *hint, const struct health_view *view);
void health_hint_pending(struct health_hint *hint, const struct health_view *view);

/* health_copies.c */
void health_check_copies(struct health *health, const struct health_view *view);
void health_require_copy(struct health *health, const struct health_view *view);
void health_hint_no_copy(struct health_hint *hint, const struct health_view *view);
void health_hint_left_in_copies(struct health_hint *hint, const struct health_view *view);

/* health_signed_settings.c */
/* Whether the node's configuration or a revocation refuses `caller`, such as "operator duty". */
bool health_refuses(const node_status *status, const char *caller);
/* Reports callers that one node refuses and another accepts: a stolen key must work nowhere. */
void health_compare_refusals(struct health *health, const struct health_view *view,
    const node_status *strict, const node_status *status);
void health_check_signed_settings(struct health *health, const struct health_view *view,
    struct detail name, const struct health_node *node);
void health_hint_unknown_refusals(struct health_hint *hint, const struct health_view *view);
void health_hint_unsigned_refusals(struct health_hint *hint, const struct health_view *view);
void health_hint_ignored(struct health_hint *hint, const struct health_view *view);
void health_hint_recipients(struct health_hint *hint, const struct health_view *view);
void health_hint_clear_backups(struct health_hint *hint, const struct health_view *view);
void health_hint_unrecorded(struct health_hint *hint, const struct health_view *view);
void health_hint_removed(struct health_hint *hint, const struct health_view *view);

/* health_links.c */
void health_hint_slow_links(struct health_hint *hint, const struct health_view *view);
void health_hint_mixed_links(struct health_hint *hint, const struct health_view *view);
void health_hint_far_voter(struct health_hint *hint, const struct health_view *view);
void health_hint_unknown_prefer(struct health_hint *hint, const struct health_view *view);
void health_hint_mixed_prefer(struct health_hint *hint, const struct health_view *view);

/* health_names.c */
void health_hint_one_portal(struct health_hint *hint, const struct health_view *view);

#endif
