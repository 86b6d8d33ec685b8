/* The certificates that callers use, and the portals. Each node tells what it has seen, and this
 * file joins that. */
#include "base/duration.h"
#include "base/time_text.h"
#include "base/time_units.h"
#include "rpc/certs/certificate.h"
#include "rpc/cluster_health/health_private.h"
#include "rpc/cluster_health/served.h"

#include <inttypes.h>
#include <stdio.h>

/* After portal remove, the machine that replaces a lost one would get no portal. */
#define IF_GONE                                                                                 \
    "If its machine is lost with a node, replace that: zhurnalctl member replace. If only the " \
    "portal is gone for good: zhurnalctl portal remove"

enum {
    SILENT_MS = 60000, /* A portal reports every ten seconds. */
    /* A certificate begins an hour before it is signed. Then the portal has two minutes to start.
     */
    FIRST_REPORT_MS = 62 * 60 * 1000,
    HTTPS_WARNING_DAYS = 14, /* Tools renew such a certificate with 30 days left. */
    IN_USE_DAYS = 7,
    FORGOTTEN_DAYS = 30, /* Then a silent portal that was not paired counts as taken down. */
    WHO_SIZE = IDENTITY_NAME_SIZE + 64,
    WAITING_SIZE = 64,
};

typedef Zhurnal__V1__CallerStatus caller_status;

/* What all nodes know of one certificate. The times are by the clock of now_ms; 0: never. */
struct sighting {
    const caller_status *caller;
    int64_t last_ms, expired_ms, reported_ms;
    const Zhurnal__V1__PortalReport *report; /* The newest. NULL: this is no portal. */
    const Zhurnal__V1__Configured *configured;
};

/* Goes through the callers of all nodes. Zeroed at first. */
struct caller_walk {
    unsigned node;
    size_t next;
    struct sighting at; /* By that node alone. */
};

static int64_t our_time(const struct health_view *view, const node_status *status, int64_t at_ms)
{
    return at_ms != 0 ? at_ms + (view->now_ms - status->machine_clock_ms) : 0;
}

static bool walk_on(const struct health_view *view, struct caller_walk *walk)
{
    for (; walk->node < view->count; walk->node++, walk->next = 0) {
        const node_status *status = view->nodes[walk->node].status;
        while (group_of(&view->nodes[walk->node]) != NULL && walk->next < status->n_callers) {
            const caller_status *caller = status->callers[walk->next++];
            /* A newer node may know more kinds of certificates. */
            if (caller->principal == NULL || (int)caller->principal->kind < IDENTITY_NODE ||
                (int)caller->principal->kind > IDENTITY_WITNESS) {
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
    return is_same_bytes(a->principal->certificate_sha256, b->principal->certificate_sha256);
}

static bool is_same_name(const caller_status *a, const caller_status *b)
{
    return a->principal->kind == b->principal->kind &&
        strcmp(a->principal->name, b->principal->name) == 0;
}

static int64_t later_of(int64_t a_ms, int64_t b_ms)
{
    return a_ms > b_ms ? a_ms : b_ms;
}

/* Adds what the other nodes know. Returns false if an earlier node has named this certificate. */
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
        seen->last_ms = later_of(seen->last_ms, walk.at.last_ms);
        seen->expired_ms = later_of(seen->expired_ms, walk.at.expired_ms);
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

/* ---- who has taken whose place ---- */

static bool serves(const struct sighting *seen, uint64_t school)
{
    const Zhurnal__V1__Principal *principal = seen->caller->principal;
    bool found = false;
    for (size_t i = 0; i < principal->n_schools; i++) {
        found = found || principal->schools[i] == school;
    }
    for (size_t i = 0; seen->report != NULL && i < seen->report->n_schools; i++) {
        found = found || seen->report->schools[i]->school == school;
    }
    return found;
}

/* The portals of several schools may have one name, so the name alone does not tell. */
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

/* Its holder has shown another certificate since. */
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
    int64_t heard_ms = later_of(seen->last_ms, seen->expired_ms);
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
        const Zhurnal__V1__OrdersStatus *orders = orders_of(&view->nodes[i]);
        for (size_t j = 0; orders != NULL && j < orders->n_portals; j++) {
            if (orders->portals[j]->principal != NULL && is_same_name(orders->portals[j], caller)) {
                return true;
            }
        }
    }
    return false;
}

/* "frontend portal (school 77)". A paired portal has one certificate for each of many schools. */
static const char *who(
    const struct health_view *view, const caller_status *caller, char text[WHO_SIZE])
{
    const Zhurnal__V1__Principal *principal = caller->principal;
    int size = snprintf(text, WHO_SIZE, "%s %.63s",
        identity_kind_text((enum identity_kind)principal->kind), principal->name);
    if (principal->n_schools > 0 && !is_paired(view, caller)) {
        (void)snprintf(text + size, WHO_SIZE - (size_t)size, " (school %" PRIu64 "%s)",
            principal->schools[0], principal->n_schools > 1 ? " and others" : "");
    }
    return text;
}

/* A portal reports to one node. So every member must have been asked, and have run long enough. */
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

static void judge_school(
    struct health *health, const char *name, const Zhurnal__V1__PortalSchool *at)
{
    switch ((int)at->fault) {
    case ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_UNSPECIFIED:
        break;
    case ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_WRONG_KEY:
        problem(health,
            "the portal %s has the wrong portal.key for school %" PRIu64
            ", so nobody can sign in there: give it the key with which the accounts were made",
            name, at->school);
        break;
    case ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_WRONG_SCHOOL:
        problem(health,
            "the portal %s should serve school %" PRIu64
            ", but its certificate is not for that school: correct school in its configuration, "
            "or issue another certificate",
            name, at->school);
        break;
    case ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_UNKNOWN_SCHOOL:
        problem(health,
            "the portal %s should serve school %" PRIu64
            ", but the journal has no such school: add it by zhurnalctl school add, also after "
            "a restore, or correct school in the portal's configuration",
            name, at->school);
        break;
    default:
        problem(health, "the portal %s cannot serve school %" PRIu64 ": its log says why", name,
            at->school);
    }
}

static uint64_t count_waiting(const Zhurnal__V1__PortalReport *report)
{
    uint64_t count = 0;
    for (size_t i = 0; i < report->n_schools; i++) {
        count += report->schools[i]->waiting_notices;
    }
    return count;
}

/* False: the mailbox is not why e-mails wait. A block also stops codes and alerts, so it is named
 * while no notice waits. */
static bool judge_mailbox(struct health *health, const char *name,
    const Zhurnal__V1__PortalReport *report, bool is_stuck, int64_t now_ms)
{
    char until[TIME_TEXT_SIZE];
    const Zhurnal__V1__MailboxReport *mailbox = report->mailbox;
    if (mailbox != NULL && mailbox->blocked_until_ms > now_ms) {
        warning(health,
            "the portal %s sends no e-mail before %s, because the provider has blocked the "
            "mailbox: set a lower daily_limit, or use a service for bulk mail",
            name, time_text(mailbox->blocked_until_ms, TIME_AS_MINUTE_UTC, until));
        return true;
    }
    if (mailbox != NULL && mailbox->is_full && is_stuck) {
        warning(health,
            "the portal %s cannot send notices by e-mail, and has %" PRIu64
            " waiting: daily_limit is reached. Use a mail service that allows more",
            name, count_waiting(report));
        return true;
    }
    return false;
}

/* All schools of a portal have the same servers, so there is one line for each channel. */
static void judge_channels(struct health *health, const char *name,
    const Zhurnal__V1__PortalReport *report, int64_t now_ms)
{
    static const char *const channels[] = {
        [ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL] = "e-mail",
        [ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_SMS] = "SMS",
        [ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_APP] = "app",
        [ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_PUSH] = "push"};
    uint32_t stuck = 0;
    for (size_t i = 0; i < report->n_schools; i++) {
        stuck |= report->schools[i]->stuck_channels;
    }
    const uint32_t email = 1U << ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL;
    if (judge_mailbox(health, name, report, (stuck & email) != 0, now_ms)) {
        stuck &= ~email;
    }
    for (unsigned i = 1; i < sizeof channels / sizeof *channels; i++) {
        if ((stuck & 1U << i) != 0) {
            health_add(health, HEALTH_WARNING,
                "the portal %s cannot send notices by %s, and has %" PRIu64
                " waiting: read its log, and try zhurnal-portal notice there",
                name, channels[i], count_waiting(report));
        }
    }
}

static void judge_report(struct health *health, const char *name,
    const Zhurnal__V1__PortalReport *report, int64_t now_ms)
{
    char date[TIME_TEXT_SIZE];
    for (size_t i = 0; i < report->n_schools; i++) {
        judge_school(health, name, report->schools[i]);
    }
    judge_channels(health, name, report, now_ms);
    if (report->mail_unusable) {
        warning(health,
            "the portal %s cannot use the setting mail, so it sends no notices and no codes: its "
            "log says why",
            name);
    }
    if (report->https_ends_ms != 0 &&
        report->https_ends_ms < now_ms + HTTPS_WARNING_DAYS * (int64_t)MS_IN_DAY) {
        bool is_over = report->https_ends_ms <= now_ms;
        health_add(health, is_over ? HEALTH_CRITICAL : HEALTH_PROBLEM,
            "the certificate that the portal %s shows to browsers %s on %.10s: replace the files "
            "of [https], and reload the portal",
            name, is_over ? "expired" : "expires",
            time_text(report->https_ends_ms, TIME_AS_MINUTE_UTC, date));
    }
}

static void judge_portal(
    struct health *health, const struct health_view *view, const struct sighting *portal)
{
    char name[WHO_SIZE];
    char since[DURATION_SIZE];
    int64_t silent_ms = view->now_ms - portal->reported_ms;
    const char *short_name = who(view, portal->caller, name) + sizeof "frontend";
    if (is_refused(view, portal->caller)) {
        return;
    }
    /* A portal that was started with another certificate is judged by that one at once. */
    bool is_older = has_reported(view, portal, portal->reported_ms);
    if (silent_ms <= SILENT_MS && (!is_older || portal->last_ms == view->now_ms)) {
        judge_report(health, short_name, portal->report, view->now_ms);
    } else if (!is_older && can_tell_silence(view) &&
        (silent_ms < FORGOTTEN_DAYS * (int64_t)MS_IN_DAY || is_paired(view, portal->caller))) {
        char waiting[WAITING_SIZE] = "";
        if (count_waiting(portal->report) > 0) {
            (void)snprintf(waiting, sizeof waiting, ", with %" PRIu64 " of its notices unsent",
                count_waiting(portal->report));
        }
        problem(health,
            "the portal %s has been silent for %s%s: start it, or read its log. " IF_GONE " %s",
            short_name, duration_text(silent_ms, since), waiting, portal->caller->principal->name);
    }
}

static void judge_expected(
    struct health *health, const struct health_view *view, const Zhurnal__V1__OrdersStatus *orders)
{
    for (size_t i = 0; orders != NULL && i < orders->n_portals; i++) {
        const struct sighting portal = {.caller = orders->portals[i]};
        if (portal.caller->principal != NULL &&
            portal.caller->begins_ms < view->now_ms - FIRST_REPORT_MS &&
            !has_reported(view, &portal, 0) && !is_refused(view, portal.caller)) {
            const char *name = portal.caller->principal->name;
            problem(health,
                "the portal %s has not reported to these nodes: start it, or read its log. " IF_GONE
                " %s",
                name, name);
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
                .node = walk.node,
                .next = walk.next};
            return true;
        }
    }
    return false;
}

/* ---- the list of served.h ---- */

bool health_is_just_certified(const Zhurnal__V1__PortalOrders *orders, int64_t now_ms)
{
    return orders != NULL && orders->newest_begins_ms >= now_ms - FIRST_REPORT_MS;
}

/* Orders only grow, so the node that knows the most is right. NULL: none knows the name. */
static const Zhurnal__V1__PortalOrders *orders_about(
    const struct health_view *view, const char *name)
{
    const Zhurnal__V1__PortalOrders *best = NULL;
    uint32_t most = 0;
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__OrdersStatus *orders = orders_of(&view->nodes[i]);
        for (size_t k = 0; orders != NULL && k < orders->n_portal_orders; k++) {
            if (strcmp(orders->portal_orders[k]->name, name) == 0 &&
                (best == NULL || orders->count > most)) {
                best = orders->portal_orders[k];
                most = orders->count;
            }
        }
    }
    return best;
}

/* A node of release 0.2.0 does not say whether a revocation was by `portal remove`. It also says
 * nothing of its file. */
static bool can_tell_removal(const struct health_view *view)
{
    for (unsigned i = 0; i < view->count; i++) {
        if (orders_of(&view->nodes[i]) != NULL && orders_of(&view->nodes[i])->configured != NULL) {
            return true;
        }
    }
    return false;
}

/* portal has the state that it would have without the orders. */
static void add_portal(
    const struct health_view *view, struct served *served, struct served_portal portal)
{
    if (portal.orders != NULL && portal.orders->ended_number != 0) {
        portal.state = portal.orders->removed ? SERVED_REMOVED : SERVED_REVOKED;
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
        .orders = orders_about(view, seen->caller->principal->name)};
    const bool is_current = !has_reported(view, seen, seen->reported_ms) ||
        (silent_ms <= SILENT_MS && seen->last_ms == view->now_ms);
    const bool is_kept = silent_ms < FORGOTTEN_DAYS * (int64_t)MS_IN_DAY ||
        is_paired(view, seen->caller) || (portal.orders != NULL && portal.orders->paired);
    if (is_refused(view, seen->caller)) {
        portal.state = SERVED_REVOKED;
    }
    if (is_current && is_kept && (portal.state != SERVED_REVOKED || can_tell_removal(view))) {
        add_portal(view, served, portal);
    }
}

/* Nodes that were restored have no reports, but the orders name each portal that was paired. */
static void add_paired(const struct health_view *view, struct served *served, const char *name)
{
    const Zhurnal__V1__PortalOrders *orders = orders_about(view, name);
    for (size_t i = 0; i < served->count; i++) {
        if (strcmp(served->portals[i].name, name) == 0) {
            return;
        }
    }
    add_portal(view, served,
        (struct served_portal){.name = name,
            .state =
                health_is_just_certified(orders, view->now_ms) ? SERVED_AWAITED : SERVED_SILENT,
            .orders = orders});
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
        const Zhurnal__V1__OrdersStatus *orders = orders_of(&view->nodes[i]);
        for (size_t k = 0; orders != NULL && k < orders->n_portal_orders; k++) {
            if (orders->portal_orders[k]->paired) {
                add_paired(view, served, orders->portal_orders[k]->name);
            }
        }
        for (size_t k = 0; orders != NULL && k < orders->n_portals; k++) { /* Of older nodes. */
            if (orders->portals[k]->principal != NULL) {
                add_paired(view, served, orders->portals[k]->principal->name);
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

void health_judge_callers(struct health *health, const struct health_view *view)
{
    char name[WHO_SIZE];
    for (struct caller_walk walk = {0}; walk_on(view, &walk);) {
        struct sighting seen = walk.at;
        if (!is_frontend(seen.caller) || !join(view, &seen)) {
            continue;
        }
        if (ends_soon(view, &seen)) {
            health_judge_end(
                health, who(view, seen.caller, name), seen.caller->ends_ms, view->now_ms);
        }
        if (seen.report != NULL) {
            judge_portal(health, view, &seen);
        }
    }
    for (unsigned i = 0; i < view->count && can_tell_silence(view); i++) {
        judge_expected(health, view, orders_of(&view->nodes[i]));
    }
}

void health_notice_people(struct health_notice *notice, const struct health_view *view)
{
    char name[WHO_SIZE];
    char date[TIME_TEXT_SIZE];
    for (struct caller_walk walk = {0}; walk_on(view, &walk);) {
        struct sighting seen = walk.at;
        if (!is_frontend(seen.caller) && join(view, &seen) && ends_soon(view, &seen)) {
            health_notice_list(notice,
                "these certificates are in use and end soon, or have ended. Issue new ones by "
                "zhurnalctl cert issue:",
                "%s on %.10s", who(view, seen.caller, name),
                time_text(seen.caller->ends_ms, TIME_AS_MINUTE_UTC, date));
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
        /* A front end that has moved to another node may have a new certificate there. */
        bool is_here = later_of(walk.at.last_ms, walk.at.expired_ms) > view.now_ms - SILENT_MS;
        if (is_frontend(walk.at.caller) && is_here && is_in_use(&view, &walk.at)) {
            bool is_first = found.first_end_ms == 0 || ends_ms < found.first_end_ms;
            found.first_end_ms = is_first ? ends_ms : found.first_end_ms;
            found.reporting += walk.at.reported_ms > view.now_ms - SILENT_MS;
        }
    }
    return found;
}
