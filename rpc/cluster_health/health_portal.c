/* What one portal reports: its schools, its notices and alerts, and the certificates for HTTPS. */
#include "base/time_text.h"
#include "base/time_units.h"
#include "rpc/cluster_health/health_private.h"
#include "rpc/cluster_health/served.h"

#include <inttypes.h>
#include <stdio.h>

enum {
    HTTPS_LIFE_PARTS = 4, /* Tools renew such a certificate with a third of its life left. */
    HTTPS_WARNING_DAYS_MAX = 90,
    HTTPS_PROBLEM_DAYS = 14,
    VERSION_SIZE = 32,
};

static const char FIRST_WITH_CARDS[] = "0.3.0";

/* ---- schools and notices ---- */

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

uint64_t health_count_waiting(const Zhurnal__V1__PortalReport *report)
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
            "the portal %s cannot send notifications by e-mail, and has %" PRIu64
            " waiting: daily_limit is reached. Use a mail service that allows more",
            name, health_count_waiting(report));
        return true;
    }
    return false;
}

#define LACKS(key)                                                                          \
    "families are subscribed, and it has no server for that. Add the line " key ", or " key \
    " = off, by zhurnalctl set mail --from FILE, or under [notices] in its file"

static const char *why_stuck(
    const Zhurnal__V1__PortalReport *report, unsigned channel, uint32_t lacking)
{
    static const char *const lacks[] = {
        [ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL] = LACKS("smtp"),
        [ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_SMS] = LACKS("sms"),
        [ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_APP] = LACKS("app"),
        [ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_PUSH] = LACKS("push")};
    const bool is_push = channel == ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_PUSH;
    if ((lacking & 1U << channel) != 0) {
        return lacks[channel];
    }
    return is_push && report->push_refusal[0] != '\0'
        ? report->push_refusal
        : "read its log, and try zhurnal-portal notice there";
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
    uint32_t stuck = 0, lacking = 0;
    bool has_overdue = false;
    for (size_t i = 0; i < report->n_schools; i++) {
        stuck |= report->schools[i]->stuck_channels;
        lacking |= report->schools[i]->lacking_channels;
        has_overdue = has_overdue || report->schools[i]->has_overdue;
    }
    if (has_overdue && (stuck | lacking) == 0) {
        warning(health,
            "notifications to families are overdue at the portal %s: some have waited for more "
            "than a day. Its log says why",
            name);
    }
    const uint32_t email = 1U << ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL;
    if (judge_mailbox(health, name, report, (stuck & email) != 0, now_ms)) {
        stuck &= ~email;
    }
    for (unsigned i = 1; i < sizeof channels / sizeof *channels; i++) {
        if (((stuck | lacking) & 1U << i) != 0) {
            warning(health,
                "the portal %s cannot send notifications by %s, and has %" PRIu64 " waiting: %s",
                name, channels[i], health_count_waiting(report), why_stuck(report, i, lacking));
        }
    }
}

/* One portal may be meant to have no mail server, if another one has. */
static void judge_mail(struct health *health, const struct health_view *view, const char *name,
    const Zhurnal__V1__PortalReport *report)
{
    if (report->mail_unusable) {
        warning(health,
            "the portal %s cannot use the setting mail, so it sends no notifications and no codes: "
            "its log says why",
            name);
    }
    if (report->alert_failure[0] != '\0' &&
        (report->mailbox != NULL || !health_has_alert_sender(view))) {
        warning(health,
            "the portal %s cannot send alerts: %s. See zhurnalctl set mail, and set admin", name,
            report->alert_failure);
    }
}

/* ---- HTTPS ---- */

/* An older portal does not say when its certificate begins. */
static void judge_https(struct health *health, const char *shown_by, int64_t begins_ms,
    int64_t ends_ms, const char *advice)
{
    const int64_t problem_ms = HTTPS_PROBLEM_DAYS * (int64_t)MS_IN_DAY;
    char date[TIME_TEXT_SIZE];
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
    health_add(health, level, "the HTTPS certificate that %s shows to browsers %s on %.10s: %s",
        shown_by, left_ms <= 0 ? "expired" : "expires",
        time_text(ends_ms, TIME_AS_MINUTE_UTC, date), advice);
}

/* The name itself leads to one of the machines, and that is the better one to name. */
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

static void judge_certificates(
    struct health *health, const char *name, const Zhurnal__V1__PortalReport *report)
{
    char shown_by[HEALTH_LINE_SIZE];
    (void)snprintf(shown_by, sizeof shown_by, "the portal %s", name);
    judge_https(health, shown_by, report->https_begins_ms, report->https_ends_ms,
        "replace the files of [https], and reload the portal");
    for (size_t i = 0; i < report->n_probes; i++) {
        const Zhurnal__V1__PortalProbe *probe = report->probes[i];
        const char *at = probe->sub_name[0] != '\0' ? probe->sub_name : report->address;
        if (!is_named_otherwise(report, probe)) {
            judge_https(health, served_host(at, shown_by), probe->https_begins_ms,
                probe->https_ends_ms,
                "renew it. If caddy should have done so, read journalctl -u caddy there, and see "
                "that port 80 is open to the whole internet");
        }
    }
}

/* ---- versions ---- */

/* It compares the numbers of the releases, without the commits behind them. */
static bool is_older(const char *version, const char *than)
{
    static const char NUMBER[] = "0123456789.";
    char a[VERSION_SIZE], b[VERSION_SIZE];
    (void)snprintf(a, sizeof a, "%.*s", (int)strspn(version, NUMBER), version);
    (void)snprintf(b, sizeof b, "%.*s", (int)strspn(than, NUMBER), than);
    return a[0] != '\0' && strverscmp(a, b) < 0;
}

static void judge_version(struct health *health, const struct health_view *view, const char *name,
    const Zhurnal__V1__PortalReport *report)
{
    struct health_schools exposed = {0};
    for (size_t i = 0; i < report->n_schools && is_older(report->version, FIRST_WITH_CARDS); i++) {
        if (health_has_protection(view, report->schools[i]->school)) {
            health_schools_add(&exposed, report->schools[i]->school);
        }
    }
    if (exposed.count > 0) {
        warning(health,
            "the portal %s has version %s, which does not support two-factor sign-in: a password "
            "alone lets the staff of %s in there. Upgrade it",
            name, report->version, exposed.text);
    }
}

void health_notice_old_portals(struct health_notice *notice, const struct health_view *view)
{
    for (struct health_portal portal = {0}; health_next_portal(view, &portal);) {
        bool is_old = false;
        for (unsigned i = 0; i < view->count; i++) {
            is_old = is_old ||
                (group_of(&view->nodes[i]) != NULL &&
                    is_older(portal.report->version, view->nodes[i].status->version));
        }
        if (is_old) {
            health_notice_list(notice,
                "these portals run an older version. Upgrade them after the nodes:", "%s has %s",
                portal.name, portal.report->version);
        }
    }
}

/* ---- the whole report ---- */

void health_judge_report(struct health *health, const struct health_view *view, const char *name,
    const Zhurnal__V1__PortalReport *report)
{
    for (size_t i = 0; i < report->n_schools; i++) {
        judge_school(health, name, report->schools[i]);
    }
    judge_channels(health, name, report, view->now_ms);
    judge_mail(health, view, name, report);
    judge_certificates(health, name, report);
    judge_version(health, view, name, report);
}
