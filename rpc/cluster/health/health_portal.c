/* Checks a portal's report: its schools, notifications, alerts, and certificates for HTTPS. */
#include "base/time_units.h"
#include "rpc/cluster/health/health_private.h"
#include "rpc/cluster/health/served.h"
#include "rpc/cluster/health/slow_screens.h"

#include <stdio.h>

enum {
    HTTPS_LIFE_PARTS = 4, /* Warn at 1/4 of a certificate's life left: tools renew it at 1/3. */
    HTTPS_WARNING_DAYS_MAX = 90,
    HTTPS_PROBLEM_DAYS = 14,
    VERSION_SIZE = 32,
};

static const char FIRST_WITH_CARDS[] = "0.3.0";

/* ---- schools and notifications ---- */

static void check_school(
    struct health *health, struct detail name, const Zhurnal__V1__PortalSchool *at)
{
    switch ((int)at->fault) {
    case ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_UNSPECIFIED:
        break;
    case ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_WRONG_KEY:
        problem(health, FINDING_WRONG_KEY, name, detail_number(at->school));
        break;
    case ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_WRONG_SCHOOL:
        problem(health, FINDING_WRONG_SCHOOL, name, detail_number(at->school));
        break;
    case ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_UNKNOWN_SCHOOL:
        problem(health, FINDING_UNKNOWN_SCHOOL, name, detail_number(at->school));
        break;
    default:
        problem(health, FINDING_CANNOT_SERVE, name, detail_number(at->school));
    }
}

uint64_t health_count_waiting(const Zhurnal__V1__PortalReport *report)
{
    uint64_t count = 0;
    for (size_t i = 0; i < report->n_schools; i++) {
        count += report->schools[i]->waiting_notices;
    }
    return count;
}

/* Reports a blocked or full mailbox, and returns whether it did. A blocked mailbox also stops
 * e-mails with codes and alerts, so it is reported even while no notification waits. */
static bool check_mailbox(struct health *health, struct detail name,
    const Zhurnal__V1__PortalReport *report, bool is_stuck, int64_t now_ms)
{
    const Zhurnal__V1__MailboxReport *mailbox = report->mailbox;
    if (mailbox != NULL && mailbox->blocked_until_ms > now_ms) {
        warning(health, FINDING_MAILBOX_BLOCKED, name, detail_time(mailbox->blocked_until_ms));
        return true;
    }
    if (mailbox != NULL && mailbox->is_full && is_stuck) {
        warning(health, FINDING_MAILBOX_FULL, name, detail_number(health_count_waiting(report)));
        return true;
    }
    return false;
}

/* Adds one finding for each failing channel (e-mail, SMS…): a portal's schools share them. */
static void check_channels(struct health *health, struct detail name,
    const Zhurnal__V1__PortalReport *report, int64_t now_ms)
{
    static const struct {
        enum finding_key words;
        const char *key;
    } channels[] = {[ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL] = {PHRASE_BY_EMAIL, "smtp"},
        [ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_SMS] = {PHRASE_BY_SMS, "sms"},
        [ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_APP] = {PHRASE_BY_APP, "app"},
        [ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_PUSH] = {PHRASE_BY_PUSH, "push"}};
    uint32_t stuck = 0, lacking = 0;
    bool has_overdue = false;
    for (size_t i = 0; i < report->n_schools; i++) {
        stuck |= report->schools[i]->stuck_channels;
        lacking |= report->schools[i]->lacking_channels;
        has_overdue = has_overdue || report->schools[i]->has_overdue;
    }
    if (has_overdue && (stuck | lacking) == 0) {
        warning(health, FINDING_PORTAL_OVERDUE, name);
    }
    const uint32_t email = 1U << ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL;
    if (check_mailbox(health, name, report, (stuck & email) != 0, now_ms)) {
        stuck &= ~email;
    }
    for (unsigned i = 1; i < sizeof channels / sizeof *channels; i++) {
        const struct detail by = detail_phrase(channels[i].words);
        const struct detail waiting = detail_number(health_count_waiting(report));
        const bool is_push = i == ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_PUSH;
        if ((lacking & 1U << i) != 0) {
            warning(
                health, FINDING_CHANNEL_LACKS, name, by, waiting, detail_plain(channels[i].key));
        } else if ((stuck & 1U << i) != 0 && is_push && report->push_refusal[0] != '\0') {
            warning(health, FINDING_PUSH_REFUSED, name, waiting, detail_sent(report->push_refusal));
        } else if ((stuck & 1U << i) != 0) {
            warning(health, FINDING_CHANNEL_STUCK, name, by, waiting);
        }
    }
}

/* A portal without a mailbox is not blamed for unsent alerts, if another portal can send them. */
static void check_mail(struct health *health, const struct health_view *view, struct detail name,
    const Zhurnal__V1__PortalReport *report)
{
    if (report->mail_unusable) {
        warning(health, FINDING_MAIL_UNUSABLE, name);
    }
    if (report->alert_failure[0] != '\0' &&
        (report->mailbox != NULL || !health_has_alert_sender(view))) {
        warning(health, FINDING_ALERTS_FAIL, name, detail_sent(report->alert_failure));
    }
}

/* ---- HTTPS ---- */

/* Reports an HTTPS certificate that expires soon. begins_ms is 0 if an older portal omits it. */
static void check_https(struct health *health, enum finding_key key, struct detail shown_by,
    int64_t begins_ms, int64_t ends_ms)
{
    const int64_t problem_ms = HTTPS_PROBLEM_DAYS * (int64_t)MS_IN_DAY;
    if (ends_ms <= 0) {
        return;
    }
    const int64_t left_ms = ends_ms - health->now_ms;
    const int64_t part_ms = begins_ms > 0 ? (ends_ms - begins_ms) / HTTPS_LIFE_PARTS : problem_ms;
    if (left_ms > part_ms || left_ms > HTTPS_WARNING_DAYS_MAX * (int64_t)MS_IN_DAY) {
        return;
    }
    const enum health_level level = left_ms <= 0 ? HEALTH_CRITICAL
        : left_ms < problem_ms                   ? HEALTH_PROBLEM
                                                 : HEALTH_WARNING;
    health_add(health, level, FINDING_OF(key, shown_by, health_detail_of_end(health, ends_ms)));
}

/* Whether the HTTPS certificate that the probe saw is also reported for a single machine. That is
 * better than reporting it under the DNS name that the machines share. */
static bool is_named_otherwise(
    const Zhurnal__V1__PortalReport *report, const Zhurnal__V1__PortalProbe *probe)
{
    bool is_named = probe->https_ends_ms == report->https_ends_ms;
    for (size_t i = 0; probe->sub_name[0] == '\0' && i < report->n_probes; i++) {
        is_named = is_named ||
            (report->probes[i] != probe &&
                report->probes[i]->https_ends_ms == probe->https_ends_ms);
    }
    return is_named;
}

static void check_certificates(
    struct health *health, struct detail name, const Zhurnal__V1__PortalReport *report)
{
    char shown_by[HEALTH_LINE_SIZE];
    check_https(health, FINDING_PORTAL_HTTPS, name, report->https_begins_ms, report->https_ends_ms);
    for (size_t i = 0; i < report->n_probes; i++) {
        const Zhurnal__V1__PortalProbe *probe = report->probes[i];
        const char *at = probe->sub_name[0] != '\0' ? probe->sub_name : report->address;
        if (!is_named_otherwise(report, probe)) {
            check_https(health, FINDING_PROXY_HTTPS, detail_plain(served_host(at, shown_by)),
                probe->https_begins_ms, probe->https_ends_ms);
        }
    }
}

/* ---- versions ---- */

/* Compares the release numbers, and ignores the commit suffix of a version. */
static bool is_older(const char *version, const char *than)
{
    static const char NUMBER[] = "0123456789.";
    char a[VERSION_SIZE], b[VERSION_SIZE];
    (void)snprintf(a, sizeof a, "%.*s", (int)strspn(version, NUMBER), version);
    (void)snprintf(b, sizeof b, "%.*s", (int)strspn(than, NUMBER), than);
    return a[0] != '\0' && strverscmp(a, b) < 0;
}

static void check_version(struct health *health, const struct health_view *view, struct detail name,
    const Zhurnal__V1__PortalReport *report)
{
    for (size_t i = 0; i < report->n_schools && is_older(report->version, FIRST_WITH_CARDS); i++) {
        if (health_has_protection(view, report->schools[i]->school)) {
            warning(health, FINDING_NO_TWO_FACTORS, name, detail_plain(report->version),
                detail_number(report->schools[i]->school));
        }
    }
}

void health_hint_old_portals(struct health_hint *hint, const struct health_view *view)
{
    for (struct health_portal portal = {0}; health_next_portal(view, &portal);) {
        bool is_old = false;
        for (unsigned i = 0; i < view->count; i++) {
            is_old = is_old ||
                (group_of(&view->nodes[i]) != NULL &&
                    is_older(portal.report->version, view->nodes[i].status->version));
        }
        if (is_old) {
            hint_add(hint, FINDING_OLD_PORTALS,
                detail_phrase(PHRASE_HAS, health_portal_host(view, portal.name),
                    detail_plain(portal.report->version)));
        }
    }
}

/* ---- people's requests ---- */

static struct detail seconds_of(uint32_t ms)
{
    enum { TENTHS = 10, MS_IN_TENTH = MS_IN_S / TENTHS };
    const uint64_t tenths = ms < MS_IN_TENTH ? 1 : ((uint64_t)ms + MS_IN_TENTH / 2) / MS_IN_TENTH;
    return detail_phrase(
        PHRASE_SECONDS, detail_number(tenths / TENTHS), detail_number(tenths % TENTHS));
}

static void check_requests(
    struct health *health, struct detail name, const Zhurnal__V1__PortalRequests *requests)
{
    if (screens_are_slow(requests)) {
        warning(health, FINDING_SLOW_SCREENS, seconds_of(requests->took_ms), name);
    }
    if (screens_fail(requests)) {
        warning(health, FINDING_FAILING_SCREENS, detail_number(requests->failed),
            detail_number(requests->signed_in), name);
    }
}

/* Skips portals without requests of signed-in people, and slow ones, which get a warning. */
bool health_screen_times(const struct health *health, const struct health_node *nodes,
    unsigned count, struct finding *out)
{
    const struct health_view view = {.nodes = nodes, .count = count, .now_ms = health->now_ms};
    struct served served;
    bool has_any = false;
    *out = (struct finding){.key = PHRASE_SCREEN_TIMES};
    health_list_portals(&view, &served);
    for (const struct served_portal *portal = served.portals;
         portal < served.portals + served.count; portal++) {
        const Zhurnal__V1__PortalRequests *requests =
            portal->state == SERVED_REPORTS ? portal->report->requests : NULL;
        if (requests != NULL && requests->signed_in > 0 && !screens_are_slow(requests)) {
            detail_add(&out->arguments[0],
                detail_phrase(PHRASE_TIME_AT, seconds_of(requests->took_ms),
                    health_portal_host(&view, portal->name)));
            has_any = true;
        }
    }
    return has_any;
}

/* ---- the whole report ---- */

void health_check_report(struct health *health, const struct health_view *view, struct detail name,
    const Zhurnal__V1__PortalReport *report)
{
    for (size_t i = 0; i < report->n_schools; i++) {
        check_school(health, name, report->schools[i]);
    }
    check_requests(health, name, report->requests);
    check_channels(health, name, report, view->now_ms);
    check_mail(health, view, name, report);
    check_certificates(health, name, report);
    check_version(health, view, name, report);
}
