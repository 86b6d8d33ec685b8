#include "portal/site.h"

#include "base/steady_clock.h"
#include "base/systemd.h"
#include "base/time_units.h"
#include "base/version.h"
#include "base/wall_clock.h"
#include "portal/api/genuine.h"
#include "portal/api/send_code.h"
#include "portal/https_texts.h"
#include "portal/metrics.h"
#include "portal/notifications/cluster_mail.h"
#include "portal/notifications/notifications.h"
#include "portal/portal.h"
#include "portal/routes.h"
#include "portal/site_routes.h"
#include "rpc/cluster/signed_settings/settings.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    POLL_EVERY_MS = 250,
    LIST_AGAIN_MS = 1000,
    /* How often certificates are chosen anew: one may become valid only after it has arrived. */
    RENEW_EVERY_MS = 10 * 60 * 1000,
    METRICS_CONNECTIONS = 32,
    /* Only an outage this long clears the request statistics: short ones may keep recurring. */
    OUTAGE_MIN_MS = 10000,
};

static void say_of_school(const struct site_school *school, const char *text, const char *advice)
{
    (void)fprintf(stderr, "zhurnal-portal: school %" PRIu64 ": %s%s%s\n",
        school->portal.config.school, text, advice[0] != '\0' ? ". " : "", advice);
}

/* ---- schools ---- */

struct site_school *site_find(const struct site *site, uint64_t school)
{
    struct site_school *found = TAILQ_FIRST(&site->schools);
    while (found != NULL && found->portal.config.school != school) {
        found = TAILQ_NEXT(found, link);
    }
    return found;
}

static int open_school(
    struct site *site, struct site_school *school, uint64_t id, struct error *err)
{
    int status = portal_open(
        &school->portal, &site->config, id, &district_said(site->district)->addresses, err);
    school->is_open = status == STATUS_OK;
    if (status == STATUS_OK && site->is_serving) {
        status = portal_start(&school->portal, err);
        school->is_open = school->portal.listeners != NULL; /* It works without notifications. */
    }
    return status;
}

/* Adds the school to the list, unless memory is out, and opens it. It stays if opening fails. */
static int add_school(struct site *site, uint64_t id, struct error *err)
{
    struct site_school *school = calloc(1, sizeof *school);
    struct site_school *after = TAILQ_FIRST(&site->schools);
    if (school == NULL) {
        return error_no_memory(err);
    }
    while (after != NULL && after->portal.config.school < id) {
        after = TAILQ_NEXT(after, link);
    }
    if (after != NULL) {
        TAILQ_INSERT_BEFORE(after, school, link);
    } else {
        TAILQ_INSERT_TAIL(&site->schools, school, link);
    }
    school->portal.loop = &site->loop;
    school->portal.shared = &site->shared;
    site->listed_ms = 0;
    return open_school(site, school, id, err);
}

int site_open_school(struct site *site, uint64_t school, struct portal **portal, struct error *err)
{
    int status = add_school(site, school, err);
    struct site_school *added = site_find(site, school);
    if (status != STATUS_OK || added == NULL) {
        return status;
    }
    *portal = &added->portal;
    return site->config.school != 0 || identity_serves(&added->portal.certificate.identity, school)
        ? STATUS_OK
        : error_set(err, STATUS_INVALID,
              "%s has no certificate of this portal for school %" PRIu64
              ": check the number, or run zhurnalctl school add",
              site->config.settings, school);
}

/* A school that fails is logged, and does not keep the others from being served. */
static void add_new_schools(struct site *site)
{
    uint64_t ids[CONFIG_SCHOOLS_MAX];
    size_t count = trust_schools(site->shared.trust, ids, CONFIG_SCHOOLS_MAX);
    size_t served = 0;
    const struct site_school *school;
    TAILQ_FOREACH (school, &site->schools, link) {
        served++;
    }
    if (count > CONFIG_SCHOOLS_MAX) {
        (void)fprintf(stderr,
            "zhurnal-portal: a portal serves at most %d schools, and this one has certificates for "
            "%zu: add another portal\n",
            CONFIG_SCHOOLS_MAX, count);
        count = CONFIG_SCHOOLS_MAX;
    }
    for (size_t i = 0; i < count && served < CONFIG_SCHOOLS_MAX; i++) {
        struct error err;
        if (site_find(site, ids[i]) != NULL) {
            continue;
        }
        served++;
        if (add_school(site, ids[i], &err) == STATUS_OK) {
            (void)fprintf(stderr,
                "zhurnal-portal: school %" PRIu64 " is served at /s/%" PRIu64 "/\n", ids[i],
                ids[i]);
        } else {
            (void)fprintf(stderr, "zhurnal-portal: school %" PRIu64 ": %s\n", ids[i], err.text);
        }
    }
}

static void reload_school(struct site *site, struct site_school *school)
{
    struct error err;
    struct portal *portal = &school->portal;
    int status = STATUS_OK;
    if (school->is_open) {
        status = portal_reload(portal, &site->config, &err);
    } else if (portal->cluster == NULL) { /* It has no libuv handles, so it can be freed at once. */
        portal_free(portal);
        status = open_school(site, school, portal->config.school, &err);
    }
    school->health.sampled_ms = 0;
    if (status != STATUS_OK) {
        say_of_school(school, err.text, "");
    }
}

/* ---- following the signed settings and the members ---- */

static void take_mail(struct site *site)
{
    struct error err;
    const struct signed_settings *settings = trust_settings(site->shared.trust);
    site->mail = settings_held(settings, SETTING_MAIL);
    site->mail_epoch = district_said(site->district)->epoch;
    site->is_mail_confirmed = settings_confirmed(settings, SETTINGS_PREFIX_MAIL, site->mail_epoch);
    site->is_mail_unusable =
        cluster_mail_take(&site->config, settings, site->mail_epoch, &err) != STATUS_OK;
    mailbox_configure(site->mailbox, &site->config, wall_clock_ms());
    if (site->is_mail_unusable) {
        (void)fprintf(stderr, "zhurnal-portal: %s\n", err.text);
    } else if (site->mail != NULL && site->mail_epoch != 0 && !site->is_mail_confirmed &&
        site->config.needs_confirmation) {
        (void)fputs(
            "zhurnal-portal: notifications to families wait for zhurnalctl set mail --confirm\n",
            stderr);
    }
}

static void follow_mail(struct site *site)
{
    struct site_school *school;
    const struct signed_settings *settings = trust_settings(site->shared.trust);
    const uint64_t epoch = district_said(site->district)->epoch;
    if (site->mail == settings_held(settings, SETTING_MAIL) &&
        (site->mail == NULL ||
            (site->mail_epoch == epoch &&
                site->is_mail_confirmed ==
                    settings_confirmed(settings, SETTINGS_PREFIX_MAIL, epoch)))) {
        return;
    }
    take_mail(site);
    TAILQ_FOREACH (school, &site->schools, link) {
        reload_school(site, school);
    }
    district_hurry(site->district);
}

static void renew(struct site *site)
{
    struct error err;
    struct site_school *school;
    int64_t ends_s = site->certificate.not_after_s;
    site->signed_settings_version = signed_settings_version(trust_settings(site->shared.trust));
    site->renewed_ms = uv_now(&site->loop);
    if (district_renew(site->district, &site->certificate, &err) != STATUS_OK) {
        (void)fprintf(stderr, "zhurnal-portal: %s\n", err.text);
    } else if (site->certificate.not_after_s > ends_s) {
        (void)fputs("zhurnal-portal: the portal uses a certificate that lasts longer\n", stderr);
    }
    site->addresses = district_said(site->district)->addresses;
    TAILQ_FOREACH (school, &site->schools, link) {
        if (school->is_open && portal_renew(&school->portal, &site->addresses, &err) != STATUS_OK) {
            say_of_school(school, err.text, "");
        }
    }
    if (site->config.school == 0) {
        add_new_schools(site);
    }
}

static void on_answered(void *arg)
{
    struct site *site = arg;
    struct error err;
    const struct district_said *said = district_said(site->district);
    site->shared.has_settings = said->has_settings;
    site->shared.level = said->level;
    struct site_school *school;
    TAILQ_FOREACH (school, &site->schools, link) {
        notifications_set_other_sender(school->portal.notifications,
            district_has_other_sender(site->district, school->portal.config.school));
    }
    bool cannot_save = trust_save(site->shared.trust, &err) != STATUS_OK;
    if (cannot_save && !site->cannot_save) {
        (void)fprintf(stderr, "zhurnal-portal: the signed settings are not saved: %s\n", err.text);
    }
    site->cannot_save = cannot_save;
    follow_mail(site);
    if (site->signed_settings_version !=
            signed_settings_version(trust_settings(site->shared.trust)) ||
        memcmp(&site->addresses, &said->addresses, sizeof site->addresses) != 0 ||
        uv_now(&site->loop) - site->renewed_ms >= RENEW_EVERY_MS) {
        renew(site);
    }
}

/* Adds one school to the report. All use the same push services, so one refusal text is kept. */
static void report_notifications(
    struct site *site, struct notifications *notifications, Zhurnal__V1__PortalSchool *one)
{
    struct notifications_trouble trouble;
    notifications_report(notifications, one);
    notifications_get_trouble(notifications, &trouble);
    one->has_overdue = trouble.waited_ms > MS_IN_DAY;
    if (strlen(trouble.push_refusal) > strlen(site->push_refusal)) {
        (void)snprintf(site->push_refusal, sizeof site->push_refusal, "%.*s", SITE_REFUSAL_SIZE - 1,
            trouble.push_refusal);
    }
}

static void on_report(void *arg, Zhurnal__V1__PortalReport *report)
{
    static const Zhurnal__V1__PortalFault faults[FAULTS] = {
        [FAULT_WRONG_KEY] = ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_WRONG_KEY,
        [FAULT_NOT_OPENED] = ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_WRONG_KEY, /* Missing key. */
        [FAULT_WRONG_SCHOOL] = ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_WRONG_SCHOOL,
        [FAULT_UNKNOWN_SCHOOL] = ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_UNKNOWN_SCHOOL};
    struct site *site = arg;
    const struct site_school *school;
    report->version = (char *)(uintptr_t)zhurnal_version;
    report->https_ends_ms = http_certificate_ends_ms(site->http);
    report->https_begins_ms = http_certificate_begins_ms(site->http);
    report->alert_failure = (char *)(uintptr_t)alerts_failure(site->alerts);
    report->mail_unusable = site->is_mail_unusable;
    site->push_refusal[0] = '\0';
    report->push_refusal = site->push_refusal;
    report->schools = site->reports;
    report->requests =
        request_times_report(&site->request_times, steady_clock_ms(), &site->reported_requests);
    probe_report(site->probe, report);
    TAILQ_FOREACH (school, &site->schools, link) {
        Zhurnal__V1__PortalSchool *one = &site->reported[report->n_schools];
        zhurnal__v1__portal_school__init(one);
        one->school = school->portal.config.school;
        one->fault = faults[school->health.fault];
        report_notifications(site, school->portal.notifications, one);
        site->reports[report->n_schools++] = one;
    }
}

static Zhurnal__V1__AlertReport *on_report_alerts(void *arg)
{
    return alerts_report(((struct site *)arg)->alerts);
}

/* ---- the names of the schools ---- */

static void take_name(struct site_school *school, const Zhurnal__V1__ListSchoolsResponse *reply)
{
    enum { CONTINUES = 0x80, KIND = 0xc0 };
    school->health.is_registered = HEALTH_NO;
    for (size_t i = 0; i < reply->n_schools; i++) {
        const char *name = reply->schools[i]->name;
        if (reply->schools[i]->school == school->portal.config.school) {
            size_t size = strnlen(name, PORTAL_NAME_SIZE - 1);
            while (size > 0 && (name[size] & KIND) == CONTINUES) { /* Cut between two letters. */
                size--;
            }
            (void)snprintf(school->portal.name, PORTAL_NAME_SIZE, "%.*s", (int)size, name);
            school->portal.closed_day =
                reply->schools[i]->closed ? reply->schools[i]->closed_day : 0;
            school->portal.is_department = reply->schools[i]->department;
            school->health.is_registered = HEALTH_YES;
        }
    }
}

/* Takes the list of schools. It is ignored if a school was added meanwhile, which it may lack. */
static void on_listed(void *arg, const struct nodes_answer *answer)
{
    struct site *site = arg;
    struct site_school *school;
    site->is_listing = false;
    const void *reply = site->listed_ms != 0 ? answer->message : NULL;
    TAILQ_FOREACH (school, &site->schools, link) {
        if (reply != NULL) {
            take_name(school, reply);
        } else if (answer->code == GRPC_UNIMPLEMENTED) { /* An older node: assume it has them. */
            school->health.is_registered = HEALTH_YES;
        }
    }
}

static void list_if_due(struct site *site)
{
    const Zhurnal__V1__ListSchoolsRequest request = ZHURNAL__V1__LIST_SCHOOLS_REQUEST__INIT;
    const struct site_school *school;
    uint64_t every_ms = DISTRICT_EVERY_MS;
    TAILQ_FOREACH (school, &site->schools, link) {
        every_ms = school->health.is_registered == HEALTH_NOT_ASKED ? LIST_AGAIN_MS : every_ms;
    }
    if (!site->is_listing &&
        (site->listed_ms == 0 || uv_now(&site->loop) - site->listed_ms >= every_ms)) {
        site->is_listing = true;
        site->listed_ms = uv_now(&site->loop);
        nodes_call(district_nodes(site->district), &request.base, on_listed, site);
    }
}

/* ---- faults ---- */

static bool is_own_fault(enum portal_fault fault)
{
    return fault > FAULT_NONE && !health_is_of_cluster(fault);
}

static void set_fault(struct site *site, struct site_school *school, enum portal_fault fault)
{
    enum portal_fault before = school->health.fault;
    school->health.fault = fault;
    if (fault != before && (is_own_fault(fault) || is_own_fault(before))) {
        say_of_school(school, is_own_fault(fault) ? health_sentence(fault) : "its fault is fixed",
            is_own_fault(fault) ? health_advice(fault) : "");
        district_hurry(site->district);
    }
}

/* The log has one line for a fault of the cluster, and not one for each school. */
static void set_cluster_fault(struct site *site, enum portal_fault fault, const char *why)
{
    if (fault == site->fault || fault == FAULT_STARTING) {
        return;
    }
    if (fault == FAULT_NO_MAJORITY) {
        (void)fprintf(
            stderr, "zhurnal-portal: %s. %s\n", health_sentence(fault), health_advice(fault));
    } else if (fault != FAULT_NONE) {
        (void)fprintf(stderr, "zhurnal-portal: %s (%s). %s\n", health_sentence(fault), why,
            health_advice(fault));
    } else if (site->fault != FAULT_STARTING) {
        (void)fputs("zhurnal-portal: the cluster answers again\n", stderr);
        district_hurry(site->district);
        /* Forget the outage's failed requests, or `zhurnalctl check` would keep warning of them. */
        if (uv_now(&site->loop) - site->fault_since_ms >= OUTAGE_MIN_MS) {
            request_times_forget(&site->request_times);
        }
    }
    if (!health_is_of_cluster(site->fault)) {
        site->fault_since_ms = uv_now(&site->loop);
    }
    site->fault = fault;
}

static void on_poll_time(uv_timer_t *timer)
{
    struct site *site = timer->data;
    struct site_school *school;
    char why[NODES_WHY_SIZE], why_of_school[NODES_WHY_SIZE];
    const uint64_t running_ms = uv_now(&site->loop) - site->started_ms;
    enum portal_fault of_cluster = health_after_start(
        site->fault, health_of_reach(district_reach(site->district, why)), running_ms);
    bool has_own_fault = false;
    TAILQ_FOREACH (school, &site->schools, link) {
        enum portal_fault fault = school->is_open
            ? health_poll(&school->health, &school->portal, why_of_school)
            : FAULT_NOT_OPENED;
        fault = health_after_start(school->health.fault, fault, running_ms);
        set_fault(site, school, fault);
        notifications_set_registered(
            school->portal.notifications, school->health.is_registered != HEALTH_NO);
        genuine_tick(school->portal.genuine);
        has_own_fault |= is_own_fault(fault);
        if (health_is_of_cluster(fault) && !health_is_of_cluster(of_cluster)) {
            of_cluster = fault;
            memcpy(why, why_of_school, sizeof why);
        }
    }
    set_cluster_fault(site, of_cluster, why);
    site->shared.needs_attention = district_said(site->district)->needs_attention ||
        has_own_fault || health_is_of_cluster(site->fault);
    site->admission.queue.round_trip_ms = nodes_round_trip_ms(district_nodes(site->district));
    list_if_due(site);
    const bool has_probed = probe_tick(site->probe, trust_settings(site->shared.trust),
        district_said(site->district)->epoch, uv_now(&site->loop));
    if (alerts_turn(site->alerts, &district_said(site->district)->alerts) || has_probed) {
        district_hurry(site->district);
    }
}

/* ---- SIGHUP ---- */

static bool is_same_address(const struct portal_address *a, const struct portal_address *b)
{
    return a->port == b->port && strcmp(a->host, b->host) == 0;
}

/* Returns the name of a changed key that needs a restart, or NULL. The rest of the file may be safe
 * only together with that key, so none of the file is applied then. */
static const char *needs_restart(const struct portal_config *a, const struct portal_config *b)
{
    if (a->school != b->school) {
        return "school under [portal]";
    }
    if (!is_same_address(&a->listen, &b->listen)) {
        return "listen under [portal]";
    }
    if (!is_same_address(&a->metrics, &b->metrics)) {
        return "listen under [metrics]";
    }
    if (strcmp(a->settings, b->settings) != 0) {
        return "orders under [cluster]";
    }
    return (a->https_key[0] == '\0') != (b->https_key[0] == '\0') ? "the use of [https]" : NULL;
}

static int take_config(struct site *site, const struct portal_config *config, struct error *err)
{
    struct https_texts texts;
    struct keys keys;
    const char *fixed = needs_restart(&site->config, config);
    if (fixed != NULL) {
        return error_set(err, STATUS_INVALID, "a change of %s needs a restart", fixed);
    }
    int status = https_texts_read(config, &texts, err);
    if (status == STATUS_OK) {
        status = keys_open(&keys, config->key, err);
        explicit_bzero(&keys, sizeof keys);
    }
    if (status == STATUS_OK) {
        status = trust_reload(site->shared.trust, config, err);
    }
    if (status == STATUS_OK) {
        site->config = *config;
        if (texts.key != NULL && !http_set_certificate(site->http, texts.certificate, texts.key)) {
            (void)fprintf(stderr, "zhurnal-portal: %s cannot be used: browsers get the old one\n",
                config->https_certificate);
        }
    }
    https_texts_release(&texts);
    return status;
}

static void reload(struct site *site)
{
    struct config_file file = {
        .program = "zhurnal-portal", .path = site->config_path, .messages = stderr};
    struct error err = {.text = "the file has an error"};
    struct portal_config *config = malloc(sizeof *config);
    struct site_school *school;
    if (config != NULL) {
        portal_config_read(config, &file);
        courier_check(config, &file);
    }
    if (config == NULL || file.faults > 0 || take_config(site, config, &err) != STATUS_OK) {
        (void)fprintf(stderr,
            "zhurnal-portal: %s is not applied, and the portal keeps its previous configuration: "
            "%s\n",
            site->config_path, config != NULL ? err.text : "out of memory");
        free(config);
        return;
    }
    free(config);
    take_mail(site);
    TAILQ_FOREACH (school, &site->schools, link) {
        reload_school(site, school);
    }
    renew(site);
    probe_configure(site->probe, &site->config, site->certificate.identity.name);
    district_hurry(site->district);
    (void)fputs("zhurnal-portal: the configuration and the certificates were read again\n", stderr);
}

/* ---- start and end ---- */

int site_open(struct site *site, const struct portal_config *config, struct error *err)
{
    struct keys keys;
    memset(site, 0, sizeof *site);
    site->config = *config;
    TAILQ_INIT(&site->schools);
    TAILQ_INIT(&site->shared.unsent);
    heavy_work_init(&site->shared.heavy, &site->loop, uv_available_parallelism());
    tls_library_init();
    int status = keys_open(&keys, config->key, err); /* Check the key even without schools. */
    explicit_bzero(&keys, sizeof keys);
    if (status == STATUS_OK) {
        status = trust_open(&site->shared.trust, config, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    site->has_loop = uv_loop_init(&site->loop) == 0;
    site->district = district_create(&site->config, site->shared.trust);
    site->probe = probe_create();
    site->config.mailbox = site->mailbox = mailbox_create();
    site->alerts =
        alerts_create(&site->loop, &site->config, site->shared.trust, &site->certificate);
    return site->has_loop && site->district != NULL && site->probe != NULL &&
            site->alerts != NULL && site->mailbox != NULL
        ? district_renew(site->district, &site->certificate, err)
        : error_no_memory(err);
}

void site_close(struct site *site)
{
    struct site_school *school, *next;
    if (site->http != NULL) {
        http_close(site->http);
    }
    if (site->metrics != NULL) {
        http_close(site->metrics);
    }
    alerts_close(site->alerts);
    send_code_cancel(&site->shared);
    district_close(site->district);
    TAILQ_FOREACH (school, &site->schools, link) {
        portal_close(&school->portal);
    }
    if (site->has_loop) {
        (void)uv_run(&site->loop, UV_RUN_DEFAULT);
        (void)uv_loop_close(&site->loop);
    }
    http_free(site->http);
    http_free(site->metrics);
    for (school = TAILQ_FIRST(&site->schools); school != NULL; school = next) {
        next = TAILQ_NEXT(school, link);
        portal_free(&school->portal);
        free(school);
    }
    mailbox_close(site->mailbox, wall_clock_ms());
    mailbox_destroy(site->mailbox);
    alerts_free(site->alerts);
    district_free(site->district);
    probe_destroy(site->probe);
    trust_close(site->shared.trust);
}

static int open_listeners(struct site *site, struct error *err)
{
    const struct portal_config *config = &site->config;
    struct https_texts texts;
    int status = https_texts_read(config, &texts, err);
    const struct http_options browsers = {.host = config->listen.host,
        .port = config->listen.port,
        .connections_max = HTTP_CONNECTIONS_MAX,
        .certificate = texts.certificate,
        .key = texts.key,
        .handle = site_routes_take,
        .admit_large = site_routes_admit_large,
        .refuse = routes_refuse_body,
        .add_headers = site_routes_add_headers,
        .answered = site_routes_note_answer,
        .arg = site};
    const struct http_options metrics = {.host = config->metrics.host,
        .port = config->metrics.port,
        .connections_max = METRICS_CONNECTIONS,
        .handle = portal_metrics_take,
        .admit_large = portal_metrics_refuse_large,
        .arg = site};
    if (status == STATUS_OK) {
        status = http_open(&site->http, &site->loop, &browsers, err);
    }
    https_texts_release(&texts);
    return status == STATUS_OK && metrics.port != 0
        ? http_open(&site->metrics, &site->loop, &metrics, err)
        : status;
}

static void on_signal(uv_signal_t *handle, int number)
{
    if (number == SIGHUP) {
        reload(handle->data);
    } else {
        uv_stop(handle->loop);
    }
}

static void greet(const struct portal_config *config)
{
    enum { WHAT_SIZE = 32 };
    char what[WHAT_SIZE] = "all schools";
    if (config->school != 0) {
        (void)snprintf(what, sizeof what, "school %" PRIu64, config->school);
    }
    printf("zhurnal-portal: %s at %s://%s:%d/\n", what,
        config->https_key[0] != '\0' ? "https" : "http", config->listen.host, config->listen.port);
    (void)fflush(stdout);
}

static int start(struct site *site, struct error *err)
{
    const struct district_events events = {.report = on_report,
        .report_alerts = on_report_alerts,
        .answered = on_answered,
        .arg = site};
    take_mail(site);
    probe_configure(site->probe, &site->config, site->certificate.identity.name);
    int status = open_listeners(site, err);
    if (status == STATUS_OK && site->config.school != 0) {
        status = add_school(site, site->config.school, err);
    }
    if (status == STATUS_OK) {
        status = district_start(site->district, &site->loop, &events, err);
    }
    if (status == STATUS_OK) {
        renew(site);
    }
    return status;
}

int site_serve(struct site *site, const char *config_path, struct error *err)
{
    static const int numbers[SITE_SIGNALS] = {SIGTERM, SIGINT, SIGHUP};
    site->config_path = config_path;
    site->is_serving = true;
    for (size_t i = 0; i < SITE_SIGNALS; i++) {
        (void)uv_signal_init(&site->loop, &site->signals[i]);
        site->signals[i].data = site;
        (void)uv_signal_start(&site->signals[i], on_signal, numbers[i]);
    }
    site->shared.admission = &site->admission;
    admit_open(&site->admission, &site->loop);
    (void)uv_timer_init(&site->loop, &site->timer);
    site->timer.data = site;
    int status = start(site, err);
    if (status == STATUS_OK) {
        uv_update_time(&site->loop);
        site->started_ms = uv_now(&site->loop);
        (void)uv_timer_start(&site->timer, on_poll_time, 0, POLL_EVERY_MS);
        greet(&site->config);
        systemd_notify("READY=1");
        (void)uv_run(&site->loop, UV_RUN_DEFAULT);
    }
    admit_close(&site->admission);
    uv_close((uv_handle_t *)&site->timer, NULL);
    for (size_t i = 0; i < SITE_SIGNALS; i++) {
        uv_close((uv_handle_t *)&site->signals[i], NULL);
    }
    return status;
}
