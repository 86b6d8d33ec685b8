/* Checks the callers' certificates and the portals. Each node reports the callers that it has seen,
 * and this file combines the reports. */
#include "base/numbers.h"
#include "base/time_units.h"
#include "rpc/certs/copy_identity.h"
#include "rpc/certs/district_name.h"
#include "rpc/cluster/health/health_private.h"
#include "rpc/cluster/health/served.h"

#include <stdio.h>

enum {
    SILENT_MS = 60000, /* A portal is silent after this long. It should report every ten seconds. */
    /* A portal's first report is due this long after its certificate becomes valid: that is an hour
     * before the signing, and the portal gets two more minutes to start. */
    FIRST_REPORT_MS = 62 * 60 * 1000,
    IN_USE_DAYS = 7,
    FORGOTTEN_DAYS = 30, /* After this, a silent unpaired portal counts as removed. */
    WHO_SIZE = IDENTITY_NAME_SIZE + 64,
};

typedef Zhurnal__V1__CallerStatus caller_status;

/* What all nodes know of one certificate. The times are by the clock of now_ms; 0: never. */
struct sighting {
    const caller_status *caller;
    int64_t last_ms, expired_ms, reported_ms;
    const Zhurnal__V1__PortalReport *report; /* The newest report. NULL if this is not a portal. */
    const Zhurnal__V1__Configured *configured;
};

/* An iterator over the callers of all nodes. Initialize it with zeros. */
struct caller_walk {
    unsigned node;
    size_t next;
    struct sighting at; /* What the current node alone knows of the caller. */
};

static int64_t our_time(const struct health_view *view, const node_status *status, int64_t at_ms)
{
    return at_ms != 0 ? at_ms + (view->now_ms - status->machine_clock_ms) : 0;
}

/* Whether this program knows the kind of the caller's certificate. A newer node may know more. */
static bool is_of_known_kind(const caller_status *caller)
{
    return caller->principal != NULL && (int)caller->principal->kind >= IDENTITY_NODE &&
        (int)caller->principal->kind <= IDENTITY_WITNESS;
}

static bool walk_on(const struct health_view *view, struct caller_walk *walk)
{
    for (; walk->node < view->count; walk->node++, walk->next = 0) {
        const node_status *status = view->nodes[walk->node].status;
        while (group_of(&view->nodes[walk->node]) != NULL && walk->next < status->n_callers) {
            const caller_status *caller = status->callers[walk->next++];
            if (!is_of_known_kind(caller)) {
                continue;
            }
            walk->at = (struct sighting){.caller = caller,
                .last_ms =
                    caller->connected ? view->now_ms : our_time(view, status, caller->last_ms),
                .expired_ms = our_time(view, status, caller->expired_ms),
                .reported_ms = our_time(view, status, caller->reported_ms),
                .report = caller->portal,
                .configured = caller->configured};
            return true;
        }
    }
    return false;
}

static bool is_same_certificate(const caller_status *a, const caller_status *b)
{
    return field_bytes_equal(a->principal->certificate_sha256, b->principal->certificate_sha256);
}

static bool is_same_name(const caller_status *a, const caller_status *b)
{
    return a->principal->kind == b->principal->kind &&
        strcmp(a->principal->name, b->principal->name) == 0;
}

/* Merges all nodes' data on one certificate into *seen. False: an earlier node has listed it. */
static bool join(const struct health_view *view, struct sighting *seen)
{
    bool is_first = false;
    for (struct caller_walk walk = {0}; walk_on(view, &walk);) {
        if (!is_same_certificate(walk.at.caller, seen->caller)) {
            continue;
        }
        is_first = is_first || walk.at.caller == seen->caller;
        if (!is_first) {
            return false;
        }
        seen->last_ms = max_i64(seen->last_ms, walk.at.last_ms);
        seen->expired_ms = max_i64(seen->expired_ms, walk.at.expired_ms);
        if (walk.at.configured != NULL &&
            (seen->configured == NULL || walk.at.reported_ms > seen->reported_ms)) {
            seen->configured = walk.at.configured;
        }
        if (walk.at.report != NULL && walk.at.reported_ms > seen->reported_ms) {
            seen->reported_ms = walk.at.reported_ms;
            seen->report = walk.at.report;
        }
    }
    return true;
}

/* ---- certificates that have replaced others ---- */

static bool serves(const struct sighting *seen, uint64_t school)
{
    const Zhurnal__V1__Principal *principal = seen->caller->principal;
    bool found = numbers_have(principal->schools, principal->n_schools, school);
    for (size_t i = 0; seen->report != NULL && i < seen->report->n_schools; i++) {
        found = found || seen->report->schools[i]->school == school;
    }
    return found;
}

/* The portals of several schools may have one name, so the schools are compared too. */
static bool has_same_job(const struct sighting *a, const struct sighting *b)
{
    const Zhurnal__V1__Principal *principal = a->caller->principal;
    bool same = principal->n_schools == 0 && b->caller->principal->n_schools == 0;
    for (size_t i = 0; i < principal->n_schools; i++) {
        same = same || serves(b, principal->schools[i]);
    }
    for (size_t i = 0; principal->n_schools > 0 && a->report != NULL && i < a->report->n_schools;
         i++) {
        same = same || serves(b, a->report->schools[i]->school);
    }
    return same && is_same_name(a->caller, b->caller);
}

/* Whether the certificate's holder has used another certificate since. */
static bool is_replaced(const struct health_view *view, const struct sighting *seen)
{
    for (struct caller_walk walk = {0}; walk_on(view, &walk);) {
        if (walk.at.last_ms > seen->last_ms && !is_same_certificate(walk.at.caller, seen->caller) &&
            has_same_job(seen, &walk.at)) {
            return true;
        }
    }
    return false;
}

static bool is_refused(const struct health_view *view, const caller_status *caller)
{
    char name[WHO_SIZE];
    (void)snprintf(name, sizeof name, "%s %s",
        identity_kind_text((enum identity_kind)caller->principal->kind), caller->principal->name);
    for (unsigned i = 0; i < view->count; i++) {
        if (group_of(&view->nodes[i]) != NULL && health_refuses(view->nodes[i].status, name)) {
            return true;
        }
    }
    return false;
}

static bool is_in_use(const struct health_view *view, const struct sighting *seen)
{
    int64_t heard_ms = max_i64(seen->last_ms, seen->expired_ms);
    int64_t days = seen->report != NULL ? FORGOTTEN_DAYS : IN_USE_DAYS;
    return heard_ms > view->now_ms - days * (int64_t)MS_IN_DAY && !is_refused(view, seen->caller) &&
        !is_replaced(view, seen);
}

static bool is_frontend(const caller_status *caller)
{
    return (int)caller->principal->kind == IDENTITY_FRONTEND;
}

/* ---- portals ---- */

static bool is_paired(const struct health_view *view, const caller_status *caller)
{
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&view->nodes[i]);
        for (size_t j = 0; settings != NULL && j < settings->n_portals; j++) {
            if (settings->portals[j]->principal != NULL &&
                is_same_name(settings->portals[j], caller)) {
                return true;
            }
        }
    }
    return false;
}

/* Returns a name such as "portal (school 77)". Portals that were set up by hand may share a name,
 * so their schools are shown. A paired portal has one certificate for each of many schools. */
static struct detail name_of(const struct health_view *view, const caller_status *caller)
{
    const Zhurnal__V1__Principal *principal = caller->principal;
    const struct detail name = is_frontend(caller) ? health_portal_host(view, principal->name)
                                                   : detail_plain(principal->name);
    if (principal->n_schools == 0 || is_paired(view, caller)) {
        return name;
    }
    return detail_phrase(principal->n_schools > 1 ? PHRASE_OF_SCHOOLS : PHRASE_OF_SCHOOL, name,
        detail_number(principal->schools[0]));
}

/* Returns a name such as "frontend portal (school 77)". The first word is as in `cert issue`. */
static struct detail who(const struct health_view *view, const caller_status *caller)
{
    return detail_phrase(PHRASE_CALLER,
        detail_plain(identity_kind_text((enum identity_kind)caller->principal->kind)),
        name_of(view, caller));
}

/* A portal reports to one node only. So it can be called silent only if all members were asked, and
 * have run long enough to get a report. */
static bool can_tell_silence(const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        const group_status *group = group_of(&view->nodes[i]);
        if (group != NULL &&
            (view->nodes[i].status->uptime_ms <= SILENT_MS ||
                (group->n_members > view->count && !view->is_of_one_node))) {
            return false;
        }
    }
    return true;
}

/* Whether this portal has reported after after_ms, with whichever certificate. */
static bool has_reported(
    const struct health_view *view, const struct sighting *portal, int64_t after_ms)
{
    bool paired = is_paired(view, portal->caller);
    for (struct caller_walk walk = {0}; walk_on(view, &walk);) {
        if (walk.at.reported_ms > after_ms &&
            (paired ? is_same_name(portal->caller, walk.at.caller)
                    : has_same_job(portal, &walk.at))) {
            return true;
        }
    }
    return false;
}

static void check_portal(
    struct health *health, const struct health_view *view, const struct sighting *portal)
{
    int64_t silent_ms = view->now_ms - portal->reported_ms;
    if (is_refused(view, portal->caller)) {
        return;
    }
    /* If the portal has since reported with another certificate, this report is outdated. */
    bool is_older = has_reported(view, portal, portal->reported_ms);
    if (silent_ms <= SILENT_MS && (!is_older || portal->last_ms == view->now_ms)) {
        health_check_report(health, view, name_of(view, portal->caller), portal->report);
    } else if (!is_older && can_tell_silence(view) &&
        (silent_ms < FORGOTTEN_DAYS * (int64_t)MS_IN_DAY || is_paired(view, portal->caller))) {
        const uint64_t waiting = health_count_waiting(portal->report);
        const struct detail unsent =
            waiting > 0 ? detail_phrase(PHRASE_UNSENT, detail_number(waiting)) : detail_plain("");
        const char *name = portal->caller->principal->name;
        struct finding *machine = health_silent_machine(health, view, name);
        if (machine != NULL) {
            machine->arguments[MACHINE_SILENT_UNSENT] = unsent;
        } else {
            problem(health, FINDING_PORTAL_SILENT, name_of(view, portal->caller),
                detail_duration(silent_ms), unsent, detail_plain(name));
        }
    }
}

static void check_expected(struct health *health, const struct health_view *view,
    const Zhurnal__V1__OrdersStatus *settings)
{
    for (size_t i = 0; settings != NULL && i < settings->n_portals; i++) {
        const struct sighting portal = {.caller = settings->portals[i]};
        if (portal.caller->principal != NULL &&
            portal.caller->begins_ms < view->now_ms - FIRST_REPORT_MS &&
            !has_reported(view, &portal, 0) && !is_refused(view, portal.caller) &&
            health_silent_machine(health, view, portal.caller->principal->name) == NULL) {
            const char *name = portal.caller->principal->name;
            problem(
                health, FINDING_PORTAL_UNHEARD, health_portal_host(view, name), detail_plain(name));
        }
    }
}

bool health_next_portal(const struct health_view *view, struct health_portal *portal)
{
    for (struct caller_walk walk = {.node = portal->node, .next = portal->next};
         walk_on(view, &walk);) {
        struct sighting seen = walk.at;
        if (is_frontend(seen.caller) && join(view, &seen) && seen.report != NULL &&
            !is_refused(view, seen.caller) && !has_reported(view, &seen, seen.reported_ms) &&
            view->now_ms - seen.reported_ms < FORGOTTEN_DAYS * (int64_t)MS_IN_DAY) {
            *portal = (struct health_portal){.name = seen.caller->principal->name,
                .configured = seen.configured,
                .report = seen.report,
                .node = walk.node,
                .next = walk.next};
            return true;
        }
    }
    return false;
}

/* ---- the list of served.h ---- */

bool health_is_just_certified(const Zhurnal__V1__PortalOrders *settings, int64_t now_ms)
{
    return settings != NULL && settings->newest_begins_ms >= now_ms - FIRST_REPORT_MS;
}

/* Returns the signed settings about this portal, or NULL if no node has any. A node's set of signed
 * settings only grows, so the node with the largest set is believed. */
static const Zhurnal__V1__PortalOrders *signed_settings_about(
    const struct health_view *view, const char *name)
{
    const Zhurnal__V1__PortalOrders *best = NULL;
    uint32_t most = 0;
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&view->nodes[i]);
        for (size_t k = 0; settings != NULL && k < settings->n_portal_orders; k++) {
            if (strcmp(settings->portal_orders[k]->name, name) == 0 &&
                (best == NULL || settings->count > most)) {
                best = settings->portal_orders[k];
                most = settings->count;
            }
        }
    }
    return best;
}

/* A node of release 0.2.0 does not report whether a revocation was made by `portal remove`. Such a
 * node is recognized by the missing field `configured`. */
static bool can_tell_removal(const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        if (signed_settings_of(&view->nodes[i]) != NULL &&
            signed_settings_of(&view->nodes[i])->configured != NULL) {
            return true;
        }
    }
    return false;
}

/* Adds the portal to `served`. If the signed settings revoke it, that overrides portal.state. */
static void add_portal(
    const struct health_view *view, struct served *served, struct served_portal portal)
{
    if (portal.settings != NULL && portal.settings->ended_number != 0) {
        portal.state = portal.settings->removed ? SERVED_REMOVED : SERVED_REVOKED;
    } else if (portal.state == SERVED_SILENT && !can_tell_silence(view)) {
        portal.state = SERVED_AWAITED;
    }
    if (served->count < SERVED_PORTALS_MAX) {
        served->portals[served->count++] = portal;
    }
}

static void add_reporting(
    const struct health_view *view, struct served *served, const struct sighting *seen)
{
    const int64_t silent_ms = view->now_ms - seen->reported_ms;
    struct served_portal portal = {.name = seen->caller->principal->name,
        .state = silent_ms <= SILENT_MS ? SERVED_REPORTS : SERVED_SILENT,
        .report = seen->report,
        .reported_ms = seen->reported_ms,
        .settings = signed_settings_about(view, seen->caller->principal->name)};
    const bool is_current = !has_reported(view, seen, seen->reported_ms) ||
        (silent_ms <= SILENT_MS && seen->last_ms == view->now_ms);
    const bool is_kept = silent_ms < FORGOTTEN_DAYS * (int64_t)MS_IN_DAY ||
        is_paired(view, seen->caller) || (portal.settings != NULL && portal.settings->paired);
    if (is_refused(view, seen->caller)) {
        portal.state = SERVED_REVOKED;
    }
    if (is_current && is_kept && (portal.state != SERVED_REVOKED || can_tell_removal(view))) {
        add_portal(view, served, portal);
    }
}

/* Adds a portal known only from the signed settings: restored nodes have no portal reports. */
static void add_paired(const struct health_view *view, struct served *served, const char *name)
{
    const Zhurnal__V1__PortalOrders *settings = signed_settings_about(view, name);
    for (size_t i = 0; i < served->count; i++) {
        if (strcmp(served->portals[i].name, name) == 0) {
            return;
        }
    }
    add_portal(view, served,
        (struct served_portal){.name = name,
            .state =
                health_is_just_certified(settings, view->now_ms) ? SERVED_AWAITED : SERVED_SILENT,
            .settings = settings});
}

void health_list_portals(const struct health_view *view, struct served *served)
{
    served->count = 0;
    served->now_ms = view->now_ms;
    for (struct caller_walk walk = {0}; walk_on(view, &walk);) {
        struct sighting seen = walk.at;
        if (is_frontend(seen.caller) && join(view, &seen) && seen.report != NULL) {
            add_reporting(view, served, &seen);
        }
    }
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&view->nodes[i]);
        for (size_t k = 0; settings != NULL && k < settings->n_portal_orders; k++) {
            if (settings->portal_orders[k]->paired) {
                add_paired(view, served, settings->portal_orders[k]->name);
            }
        }
        /* Older nodes list the paired portals in this field. */
        for (size_t k = 0; settings != NULL && k < settings->n_portals; k++) {
            if (settings->portals[k]->principal != NULL) {
                add_paired(view, served, settings->portals[k]->principal->name);
            }
        }
    }
}

/* ---- all callers ---- */

static bool ends_soon(const struct health_view *view, const struct sighting *seen)
{
    return health_ends_soon(seen->caller->begins_ms, seen->caller->ends_ms, view->now_ms) &&
        is_in_use(view, seen);
}

/* Off-site backup copies have witness certificates too, but health_copies.c checks those. */
bool health_watches_unused(enum identity_kind kind, const char *name)
{
    return kind == IDENTITY_WITNESS ? copy_name_of(kind, name) == NULL : district_is_own_name(name);
}

static bool is_witness(const Zhurnal__V1__Principal *principal)
{
    return (int)principal->kind == IDENTITY_WITNESS;
}

/* Whether to check the certificate that the caller really uses. A witness may keep using an old
 * one. The district's directory takes renewed ones by itself, so the signed settings suffice. */
static bool is_checked_by_use(const caller_status *caller)
{
    const Zhurnal__V1__Principal *principal = caller->principal;
    const bool is_watched =
        health_watches_unused((enum identity_kind)principal->kind, principal->name);
    return is_watched ? is_witness(principal) || caller->portal != NULL : is_frontend(caller);
}

static void check_end(
    struct health *health, const struct health_view *view, const caller_status *caller)
{
    const int64_t ends_ms = caller->ends_ms;
    if (is_witness(caller->principal) || (!is_checked_by_use(caller) && ends_ms > view->now_ms)) {
        health_add(health, health_level_of_end(health, ends_ms),
            FINDING_OF(is_witness(caller->principal) ? FINDING_WITNESS_CERTIFICATE
                                                     : FINDING_DIRECTORY_CERTIFICATE,
                who(view, caller), health_detail_of_end(health, ends_ms)));
    } else {
        health_check_end(health, who(view, caller), ends_ms);
    }
}

/* A certificate that expired long ago, and whose holder does not call, counts as abandoned. */
static void check_ending(struct health *health, const struct health_view *view,
    const Zhurnal__V1__OrdersStatus *settings)
{
    const int64_t forgotten_ms = view->now_ms - FORGOTTEN_DAYS * (int64_t)MS_IN_DAY;
    for (size_t i = 0; settings != NULL && i < settings->n_ending; i++) {
        const caller_status *caller = settings->ending[i];
        if (is_of_known_kind(caller) && caller->ends_ms > forgotten_ms) {
            check_end(health, view, caller);
        }
    }
}

void health_check_callers(struct health *health, const struct health_view *view)
{
    for (struct caller_walk walk = {0}; walk_on(view, &walk);) {
        struct sighting seen = walk.at;
        if (!join(view, &seen)) {
            continue;
        }
        if (is_checked_by_use(seen.caller) && ends_soon(view, &seen)) {
            check_end(health, view, seen.caller);
        }
        if (seen.report != NULL) {
            check_portal(health, view, &seen);
        }
    }
    for (unsigned i = 0; i < view->count; i++) {
        check_ending(health, view, signed_settings_of(&view->nodes[i]));
    }
    for (unsigned i = 0; i < view->count && can_tell_silence(view); i++) {
        check_expected(health, view, signed_settings_of(&view->nodes[i]));
    }
}

void health_hint_people(struct health_hint *hint, const struct health_view *view)
{
    for (struct caller_walk walk = {0}; walk_on(view, &walk);) {
        struct sighting seen = walk.at;
        const bool is_person = !is_frontend(seen.caller) && !is_witness(seen.caller->principal) &&
            !district_is_own_name(seen.caller->principal->name);
        if (is_person && join(view, &seen) && ends_soon(view, &seen)) {
            hint_add(hint, FINDING_ENDING_CERTIFICATES,
                detail_phrase(
                    PHRASE_UNTIL, who(view, seen.caller), detail_date(seen.caller->ends_ms)));
        }
    }
}

struct health_callers health_count_callers(const node_status *status)
{
    const struct health_node node = {.status = status};
    const struct health_view view = {
        .nodes = &node, .count = 1, .now_ms = status->machine_clock_ms};
    struct health_callers found = {0};
    for (struct caller_walk walk = {0}; walk_on(&view, &walk);) {
        int64_t ends_ms = walk.at.caller->ends_ms;
        /* Count only recent callers: one that moved to another node may have a new certificate. */
        bool is_here = max_i64(walk.at.last_ms, walk.at.expired_ms) > view.now_ms - SILENT_MS;
        if (is_frontend(walk.at.caller) && is_here && is_in_use(&view, &walk.at)) {
            bool is_first = found.first_end_ms == 0 || ends_ms < found.first_end_ms;
            found.first_end_ms = is_first ? ends_ms : found.first_end_ms;
            found.reporting += walk.at.reported_ms > view.now_ms - SILENT_MS;
        }
    }
    return found;
}
