/* The whole portal: the listener, and the schools behind it. With `school` in its configuration it
 * serves that one school, at the root. Otherwise it serves every school for which the signed
 * settings have a certificate of its key, each under /s/NUMBER/. Threads: the loop's. */
#ifndef PORTAL_SITE_H
#define PORTAL_SITE_H

#include "portal/admission/admit.h"
#include "portal/district.h"
#include "portal/health.h"
#include "portal/notifications/alerts.h"
#include "portal/probe.h"
#include "portal/request_times.h"

enum { SITE_SIGNALS = 3, SITE_REFUSAL_SIZE = 300 };

struct site_school {
    struct portal portal;
    struct school_health health;
    bool is_open; /* False: it could not be opened. The next SIGHUP tries again. */
    TAILQ_ENTRY(site_school) link;
};

struct site {
    uv_loop_t loop;
    struct portal_config config;
    struct portal_shared shared;
    struct portal_admission admission;
    struct district *district;
    struct probe *probe;
    struct alerts *alerts;
    struct mailbox *mailbox;
    struct certificate certificate;                /* The portal's own, as it is in use. */
    TAILQ_HEAD(site_schools, site_school) schools; /* By ascending number. */
    struct http *http, *metrics;
    enum portal_fault fault; /* The fault of the cluster as a whole, not of one school. */
    struct request_times request_times;

    /* Private to site.c. */
    const char *config_path;
    bool has_loop, is_serving, is_listing, cannot_save;
    uv_signal_t signals[SITE_SIGNALS];
    uv_timer_t timer;
    uint64_t started_ms, listed_ms, fault_since_ms;
    /* The inputs from which the schools' contacts were last made. */
    size_t signed_settings_version;
    struct node_addresses addresses;
    uint64_t renewed_ms;
    /* The inputs from which the mail settings were last made, and whether that has failed. */
    const struct signed_setting *mail;
    uint64_t mail_epoch;
    bool is_mail_confirmed, is_mail_unusable;
    char push_refusal[SITE_REFUSAL_SIZE]; /* The refusing push services. Nodes limit the size. */
    Zhurnal__V1__PortalSchool reported[CONFIG_SCHOOLS_MAX], *reports[CONFIG_SCHOOLS_MAX];
    Zhurnal__V1__PortalRequests reported_requests;
};

/* Reads the certificates and the signed settings. It writes no file, and opens no school yet.
 * config is copied. Call site_close() also after a failure. */
int site_open(struct site *site, const struct portal_config *config, struct error *err);
void site_close(struct site *site);

/* Opens one school for a command that serves no browser. *portal lives as long as the site. */
int site_open_school(struct site *site, uint64_t school, struct portal **portal, struct error *err);

/* Serves browsers until SIGTERM or SIGINT. At SIGHUP it reads config_path again. */
int site_serve(struct site *site, const char *config_path, struct error *err);

struct site_school *site_find(const struct site *site, uint64_t school);

#endif
