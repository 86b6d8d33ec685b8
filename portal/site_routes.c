#include "portal/site_routes.h"

#include "base/steady_clock.h"
#include "base/text_match.h"
#include "base/wall_clock.h"
#include "portal/api/answer.h"
#include "portal/api/school_list.h"
#include "portal/common/config.h"
#include "portal/common/sub_names.h"
#include "portal/http/files.h"
#include "portal/http/http.h"
#include "portal/notifications/notifications.h"
#include "portal/routes.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- sub-names ---- */

/* The app is served only at the main host name, because a browser stores unsent entries by origin.
 * The app may call each machine's own host name ("sub-name") by CORS, and no other page may. */

enum { HTTP_NO_CONTENT = 204, HTTP_SEE_OTHER = 303 };

static bool is_at_sub_name(const struct portal_config *config, const struct http_request *request)
{
    return sub_names_kind(config, http_header(request, "Host")) == NAME_BELOW;
}

/* Whether a foreign page sent the request. Browsers send Origin unless it is a GET whose answer no
 * page can read. A printout's form hides its origin, so Sec-Fetch-Site is checked too. */
static bool is_of_other_page(const struct portal_config *config, const struct http_request *request)
{
    const char *origin = http_header(request, "Origin");
    const char *site = http_header(request, "Sec-Fetch-Site");
    return origin != NULL && !sub_names_is_main_origin(config, origin) &&
        (site == NULL || strcmp(site, "same-origin") != 0);
}

static bool is_served_at_sub_name(const char *path)
{
    if (text_begins_with(path, "/s/")) {
        path += strlen("/s/");
        path += strspn(path, "0123456789");
    }
    return text_begins_with(path, "/api/") || text_begins_with(path, "/paper/") ||
        strcmp(path, "/print.js") == 0 || strcmp(path, "/health") == 0;
}

/* At a machine's own host name, answers a CORS preflight, refuses other sites, and redirects a
 * request for the app. Returns false if the request continues to its route. */
static bool cross_origin_take(const struct portal_config *config, struct http_request *request)
{
    if (!is_at_sub_name(config, request)) {
        return false;
    }
    if (is_of_other_page(config, request)) {
        answer_error(request,
            &(struct answer_error){.code = GRPC_PERMISSION_DENIED,
                .message = "only pages of the portal's own address may call this name"});
    } else if (!is_served_at_sub_name(request->whole_path)) {
        http_answer(request,
            &(struct http_answer){
                .status = HTTP_SEE_OTHER, .headers = {{"Location", config->address}}});
    } else if (strcmp(request->method, "OPTIONS") == 0) {
        http_answer(request,
            &(struct http_answer){.status = HTTP_NO_CONTENT,
                .headers = {{"Access-Control-Allow-Methods", "GET, POST, DELETE"},
                    {"Access-Control-Allow-Headers",
                        "Content-Type, Person, Epoch, Background, Range, If-Range"},
                    {"Access-Control-Max-Age", "7200"}}}); /* Chromium's maximum. */
    } else {
        return false;
    }
    return true;
}

/* Adds the CORS headers that let the app read answers from a machine's own host. out is zeroed. */
static void cross_origin_headers(const struct portal_config *config,
    const struct http_request *request, struct http_field out[HTTP_HEADERS_MAX])
{
    const char *origin = http_header(request, "Origin");
    if (!is_at_sub_name(config, request)) {
        return;
    }
    out[0] = (struct http_field){"Vary", "Origin"};
    if (sub_names_is_main_origin(config, origin)) {
        out[1] = (struct http_field){"Access-Control-Allow-Origin", origin};
        out[2] = (struct http_field){"Access-Control-Allow-Credentials", "true"};
        out[3] = (struct http_field){"Access-Control-Expose-Headers",
            "Date, Epoch, Data-As-Of, Retry-After, ETag, Content-Range, Content-Disposition, "
            "Archive-Name, Archive-Sums"};
    }
}

/* ---- the routes ---- */

enum { DECIMAL = 10, HTTP_MOVED = 308, LOCATION_SIZE = 40 };

static const char PREFIX[] = "/s/";

/* ---- /health ---- */

/* proof may be NULL. */
static void answer_with_proof(
    struct http_request *request, enum grpc_code code, const char *text, const char *proof)
{
    const struct http_answer answer = {.status = answer_status(code),
        .body = bytes_of_text(text),
        .headers = {{"Content-Type", "text/plain; charset=utf-8"}, {"Cache-Control", "no-store"},
            {"X-Content-Type-Options", "nosniff"}, {PROBE_HEADER, proof}}};
    http_answer(request, &answer);
}

static void answer_plain(struct http_request *request, enum grpc_code code, const char *text)
{
    answer_with_proof(request, code, text, NULL);
}

bool site_routes_is_healthy(const struct site *site)
{
    const struct site_school *school;
    bool is_healthy = site->fault == FAULT_NONE;
    TAILQ_FOREACH (school, &site->schools, link) {
        is_healthy &= school->health.fault == FAULT_NONE;
    }
    return is_healthy;
}

void site_routes_sum_notifications(const struct site *site, Zhurnal__V1__PortalSchool *sum)
{
    const struct site_school *school;
    zhurnal__v1__portal_school__init(sum);
    TAILQ_FOREACH (school, &site->schools, link) {
        Zhurnal__V1__PortalSchool one = ZHURNAL__V1__PORTAL_SCHOOL__INIT;
        notifications_report(school->portal.notifications, &one);
        sum->channels |= one.channels | one.lacking_channels;
        sum->stuck_channels |= one.stuck_channels | one.lacking_channels;
        sum->waiting_notices += one.waiting_notices;
    }
    if (mailbox_blocked_until_ms(site->mailbox, wall_clock_ms()) != 0) {
        sum->channels |= 1U << COURIER_EMAIL;
        sum->stuck_channels |= 1U << COURIER_EMAIL;
    }
}

/* Lists channels that cannot send. The HTTP status stays, so a proxy keeps using this portal. */
static void write_stuck_channels(FILE *out, const struct site *site)
{
    Zhurnal__V1__PortalSchool sum;
    site_routes_sum_notifications(site, &sum);
    for (int channel = COURIER_EMAIL; channel < COURIER_CHANNELS; channel++) {
        if ((sum.stuck_channels >> channel & 1) != 0) {
            (void)fprintf(out, "notices by %s are stuck\n",
                courier_channel_name((enum courier_channel)channel));
        }
    }
}

void site_routes_take_health(const struct site *site, struct http_request *request)
{
    char *text = NULL;
    size_t size;
    const struct site_school *school;
    bool is_healthy = site_routes_is_healthy(site);
    FILE *out = open_memstream(&text, &size);
    if (out != NULL) {
        if (is_healthy || site->fault != FAULT_NONE) {
            (void)fprintf(out, "%s\n", health_sentence(site->fault));
        }
        TAILQ_FOREACH (school, &site->schools, link) {
            if (school->health.fault != FAULT_NONE && school->health.fault != site->fault) {
                (void)fprintf(out, "school %" PRIu64 ": %s\n", school->portal.config.school,
                    health_sentence(school->health.fault));
            }
        }
        write_stuck_channels(out, site);
        (void)fclose(out);
    }
    char proof[PROBE_PROOF_SIZE];
    answer_with_proof(request, is_healthy ? GRPC_OK : GRPC_UNAVAILABLE, text != NULL ? text : "",
        probe_answer(site->probe, http_header(request, PROBE_HEADER), proof));
    free(text);
}

static void take_school_health(const struct site_school *school, struct http_request *request)
{
    char line[NODES_WHY_SIZE];
    (void)snprintf(line, sizeof line, "%s\n", health_sentence(school->health.fault));
    answer_plain(request, school->health.fault == FAULT_NONE ? GRPC_OK : GRPC_UNAVAILABLE, line);
}

/* ---- the school of a request ---- */

/* Moves request->path behind the school's prefix. NULL: the path names no school that is served. */
static struct site_school *school_of(const struct site *site, struct http_request *request)
{
    const char *digits = request->whole_path + strlen(PREFIX);
    char *rest;
    if (site->config.school != 0) {
        return TAILQ_FIRST(&site->schools);
    }
    if (strncmp(request->whole_path, PREFIX, strlen(PREFIX)) != 0 || digits[0] < '1' ||
        digits[0] > '9') {
        return NULL;
    }
    struct site_school *school = site_find(site, strtoull(digits, &rest, DECIMAL));
    if (school == NULL || (*rest != '/' && *rest != '\0')) {
        return NULL;
    }
    request->path = rest;
    return school;
}

/* The pages name their files and calls relative to the prefix, so it needs its last slash. */
static void add_slash(const struct site_school *school, struct http_request *request)
{
    char location[LOCATION_SIZE];
    (void)snprintf(location, sizeof location, "%s/", school->portal.prefix);
    http_answer(
        request, &(struct http_answer){.status = HTTP_MOVED, .headers = {{"Location", location}}});
}

static void take_list(
    const struct site *site, struct http_request *request, enum school_list_form form)
{
    const struct portal *schools[CONFIG_SCHOOLS_MAX];
    size_t count = 0;
    const struct site_school *school;
    TAILQ_FOREACH (school, &site->schools, link) {
        if (school->health.is_registered != HEALTH_NO && school->portal.closed_day == 0 &&
            !school->portal.is_department) {
            schools[count++] = &school->portal;
        }
    }
    school_list_answer(request, form, schools, count);
}

/* A portal that has lost its signed settings knows no school until a node has answered. */
static void take_without_school(const struct site *site, struct http_request *request)
{
    const char *path = request->path;
    if (text_begins_with(path, PREFIX) && !site->shared.has_settings) {
        answer_plain(
            request, GRPC_UNAVAILABLE, "Журнал сейчас недоступен. Повторите чуть позже.\n");
    } else if (text_begins_with(path, PREFIX)) {
        take_list(site, request, SCHOOL_LIST_NOT_FOUND);
    } else if (strcmp(path, "/") == 0 || strcmp(path, "/index.html") == 0) {
        take_list(site, request, SCHOOL_LIST_PAGE);
    } else if (strcmp(path, "/api/schools") == 0) {
        take_list(site, request, SCHOOL_LIST_JSON);
    } else {
        files_take(request, site->config.web, &(struct files_additions){"", ""});
    }
}

/* Every browser calls itself "Mozilla/". The portals' probes and most monitors do not. */
static void note_browser(const struct site *site, const struct http_request *request)
{
    const char *agent = http_header(request, "User-Agent");
    const char *forwarded = http_last_header(request, "X-Forwarded-Host");
    const char *host = forwarded != NULL ? forwarded : http_header(request, "Host");
    if (host != NULL &&
        (request->is_signed_in || (agent != NULL && text_begins_with(agent, "Mozilla/")))) {
        probe_note_browser(site->probe, host, district_said(site->district)->epoch);
    }
}

void site_routes_note_answer(void *arg, const struct http_request *request, unsigned status)
{
    struct site *site = arg;
    note_browser(site, request);
    if (request->came_ms != 0) {
        const uint64_t now_ms = steady_clock_ms();
        const struct answered_request answered = {.took_ms = now_ms - request->came_ms,
            .status = status,
            .is_signed_in = request->is_signed_in,
            .is_overload = request->is_overload};
        request_times_note(&site->request_times, &answered, now_ms);
    }
}

void site_routes_take(void *arg, struct http_request *request)
{
    const struct site *site = arg;
    struct site_school *school = school_of(site, request);
    if (cross_origin_take(&site->config, request)) {
        return;
    }
    if (strcmp(request->whole_path, "/health") == 0) {
        site_routes_take_health(site, request);
    } else if (school == NULL) {
        take_without_school(site, request);
    } else if (strcmp(request->path, "/health") == 0) {
        take_school_health(school, request);
    } else if (request->path[0] == '\0' && school->portal.prefix[0] != '\0') {
        add_slash(school, request);
    } else if (!school->is_open) {
        answer_sentence(request, &(struct nodes_answer){.code = GRPC_UNAVAILABLE});
    } else {
        routes_take(&school->portal, request);
    }
}

void site_routes_add_headers(
    void *arg, const struct http_request *request, struct http_field out[HTTP_HEADERS_MAX])
{
    const struct site *site = arg;
    cross_origin_headers(&site->config, request, out);
}

unsigned site_routes_admit_large(void *arg, struct http_request *request)
{
    struct site_school *school = school_of(arg, request);
    if (school == NULL || !school->is_open) {
        return answer_status(school == NULL ? GRPC_NOT_FOUND : GRPC_UNAVAILABLE);
    }
    return routes_admit_large(&school->portal, request);
}
