#include "portal/routes.h"

#include "base/text_match.h"
#include "portal/admission/admit.h"
#include "portal/api/answer.h"
#include "portal/api/archiving.h"
#include "portal/api/attachments.h"
#include "portal/api/calls.h"
#include "portal/api/closed_banner.h"
#include "portal/api/download.h"
#include "portal/api/genuine.h"
#include "portal/api/imports.h"
#include "portal/api/print.h"
#include "portal/api/proofs.h"
#include "portal/api/question.h"
#include "portal/api/school_list.h"
#include "portal/api/subscriptions.h"
#include "portal/api/unsubscribe.h"
#include "portal/api/watch.h"
#include "portal/auth/card_giving.h"
#include "portal/auth/card_signin.h"
#include "portal/auth/cookies.h"
#include "portal/auth/entrance.h"
#include "portal/auth/mail_code.h"
#include "portal/auth/proxy.h"
#include "portal/auth/session_check.h"
#include "portal/auth/settings.h"
#include "portal/auth/signin.h"
#include "portal/auth/stored_pages.h"
#include "portal/calendar/calendar_feed.h"
#include "portal/common/sub_names.h"
#include "portal/http/files.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

static const char API[] = "/api/";

static void take_unknown(struct portal *portal, struct http_request *request)
{
    (void)portal;
    answer_error(request, &(struct answer_error){.code = GRPC_UNIMPLEMENTED});
}

enum route_users {
    FOR_ALL_ROLES,    /* Refuses sessions that are limited to family roles, or to reading. */
    FOR_READERS_TOO,  /* Also admits a read-only session, opened with a card's reserve code. */
    FOR_FAMILIES_TOO, /* Also admits family-only sessions. The handler limits what they get. */
    FOR_ANYBODY,      /* The route needs no session, and does not wait for a check of one. */
};

/* The first row that fits takes the request. Other paths name files. */
static const struct route {
    const char *path;   /* A final slash matches all paths with this prefix. */
    const char *method; /* NULL: any. */
    void (*take)(struct portal *portal, struct http_request *request);
    /* The Content-Type that a POST must have. This stops other sites, whose pages can send only
     * forms without CORS. NULL: JSON. "": any type, so the handler must check the sending site. */
    const char *type;
    enum route_users users;
    /* With ADMIT_READ, a request waits in the queue of reads (admit.h). So does any request that
     * the app makes in the background, unless the route has is_always_finished. */
    enum admit_work work;
    bool is_always_finished;
    /* A person waits for the request, and it is normally quick. So its time shows the portal's
     * health (request_times.h). */
    bool is_timed;
} ROUTES[] = {
    {"/api/session", "POST", .take = entrance_take_password, .users = FOR_ANYBODY},
    {"/api/session", "DELETE", .take = entrance_take_end, .users = FOR_ANYBODY,
        .is_always_finished = true},
    {"/api/session", .take = entrance_take, .users = FOR_FAMILIES_TOO, .work = ADMIT_READ,
        .is_timed = true},
    {"/api/session/card", "POST", .take = card_signin_take_code, .users = FOR_FAMILIES_TOO},
    {"/api/session/code", "POST", .take = mail_code_take, .users = FOR_ANYBODY},
    {"/api/session/device", "POST", .take = entrance_take_device, .users = FOR_ANYBODY},
    {"/api/session/pages", "POST", .take = stored_pages_take, .users = FOR_ANYBODY},
    {"/api/session/proxy", "GET", .take = proxy_take_return, .users = FOR_ANYBODY},
    {"/api/school", "GET", .take = signin_take_school, .users = FOR_ANYBODY},
    {"/api/session/password", "POST", .take = settings_take_password, .users = FOR_FAMILIES_TOO},
    {"/api/sessions", .take = settings_take_sessions, .users = FOR_FAMILIES_TOO},
    {"/api/sessions/", .take = settings_take_sessions, .users = FOR_FAMILIES_TOO,
        .is_always_finished = true},
    {"/api/notices", .take = subscriptions_take, .users = FOR_FAMILIES_TOO},
    {SUBSCRIPTIONS_PUSH_PATH, "POST", .take = subscriptions_take, .users = FOR_FAMILIES_TOO},
    {"/api/calendar", "POST", .take = calendar_feed_take_address, .users = FOR_FAMILIES_TOO},
    {CALENDAR_FEED_PATH, "GET", .take = calendar_feed_take, .users = FOR_ANYBODY},
    {CALENDAR_FEED_PATH, "HEAD", .take = calendar_feed_take, .users = FOR_ANYBODY},
    {UNSUBSCRIBE_PATH, .take = unsubscribe_take, .type = "", .users = FOR_ANYBODY},
    {"/api/codes", "POST", .take = settings_take_code},
    {PROXY_BINDINGS_PATH, "POST", .take = proxy_take_binding},
    {PROXY_BINDINGS_PATH, "DELETE", .take = proxy_take_binding},
    {"/api/cards", "POST", .take = card_giving_take_cards},
    {"/api/cards/number", "POST", .take = card_giving_take_draw},
    {"/api/cards/protection", "POST", .take = card_giving_take_protection},
    {"/api/genuine", "GET", .take = genuine_take, .users = FOR_READERS_TOO},
    {"/api/genuine/outcome", "POST", .take = genuine_take},
    {"/api/genuine/printout", "POST", .take = proofs_take_printout, .users = FOR_FAMILIES_TOO},
    {"/api/genuine/proof", "POST", .take = proofs_take_quietly, .users = FOR_ANYBODY},
    {"/api/archive", "POST", .take = archiving_take},
    {"/api/archive", "GET", .take = archiving_take_progress, .users = FOR_READERS_TOO},
    {"/api/export/school", "POST", .take = download_take_school},
    {"/api/export/report", "POST", .take = download_take_report, .users = FOR_READERS_TOO},
    {"/api/export/totals", "POST", .take = download_take_totals, .users = FOR_READERS_TOO},
    {"/api/export/person", "POST", .take = download_take_person, .users = FOR_FAMILIES_TOO},
    {IMPORTS_PATH, "POST", .take = imports_take, .type = IMPORTS_TYPE},
    {ATTACHMENTS_PATH, "POST", .take = attachments_take_upload, .type = ATTACHMENTS_TYPE,
        .users = FOR_FAMILIES_TOO},
    {ATTACHMENTS_PATH, "GET", .take = attachments_take_fetch, .users = FOR_FAMILIES_TOO},
    {"/paper/", .take = print_take, .type = "", .users = FOR_FAMILIES_TOO},
    {"/api/changes", "POST", .take = question_take, .users = FOR_FAMILIES_TOO, .work = ADMIT_READ},
    /* These skip the queue of reads: saves must not wait, watches last, reports queue at nodes. */
    {"/api/JournalService/Append", "POST", .take = calls_take, .users = FOR_FAMILIES_TOO,
        .is_always_finished = true, .is_timed = true},
    {"/api/" WATCH_CALL, "POST", .take = watch_take, .users = FOR_FAMILIES_TOO},
    {"/api/ReportService/RunReport", "POST", .take = calls_take, .users = FOR_FAMILIES_TOO,
        .work = ADMIT_REPORT},
    {"/api/ReportService/GetTotals", "POST", .take = calls_take, .users = FOR_FAMILIES_TOO,
        .work = ADMIT_REPORT},
    {API, "POST", .take = calls_take, .users = FOR_FAMILIES_TOO, .work = ADMIT_READ,
        .is_timed = true},
    {API, .take = take_unknown, .users = FOR_FAMILIES_TOO},
};

static const struct route *find(const struct http_request *request)
{
    for (size_t i = 0; i < sizeof ROUTES / sizeof *ROUTES; i++) {
        const struct route *route = &ROUTES[i];
        bool is_start = route->path[strlen(route->path) - 1] == '/';
        if ((is_start ? text_begins_with(request->path, route->path)
                      : strcmp(request->path, route->path) == 0) &&
            (route->method == NULL || strcmp(request->method, route->method) == 0)) {
            return route;
        }
    }
    return NULL;
}

static void take_confirmed(struct portal *portal, struct http_request *request)
{
    enum { MESSAGE_SIZE = 80 };
    const struct route *route = find(request);
    assert(route != NULL); /* routes_take() has already found this request's route. */

    const struct portal_session *session =
        route->users == FOR_ALL_ROLES || route->users == FOR_READERS_TOO
        ? signin_session(portal, request)
        : NULL;
    const char *needed = route->type != NULL ? route->type : "application/json";
    const char *type = http_header(request, "Content-Type");
    if (strcmp(request->method, "POST") == 0 &&
        !text_begins_with(type != NULL ? type : "", needed)) {
        char message[MESSAGE_SIZE];
        (void)snprintf(message, sizeof message, "send Content-Type: %s", needed);
        answer_error(
            request, &(struct answer_error){.code = GRPC_INVALID_ARGUMENT, .message = message});
    } else if (session != NULL && session->family_role != 0) {
        signin_refuse_family(request);
    } else if (session != NULL && session->only_reads && route->users == FOR_ALL_ROLES) {
        signin_refuse_sending(portal, request);
    } else {
        route->take(portal, request);
    }
}

/* Only a page from the main host name may call the machines' own names, so only it lists them. */
static void take_file(const struct portal *portal, struct http_request *request)
{
    char origins[SUB_NAMES_ORIGINS_SIZE], banner[CLOSED_BANNER_SIZE];
    const struct portal_config *config = &portal->config;
    const bool is_main = sub_names_kind(config, http_header(request, "Host")) == NAME_MAIN;
    const struct files_additions additions = {
        .origins = is_main ? sub_names_origins(config, origins) : "",
        .banner = closed_banner_for(portal, request, banner)};
    files_take(request, config->web, &additions);
}

static void take_admitted(struct portal *portal, struct http_request *request)
{
    const struct route *route = find(request);
    assert(route != NULL); /* routes_take() has already found this request's route. */

    if (route->users == FOR_ANYBODY) {
        take_confirmed(portal, request);
    } else {
        session_check_request(portal, request, take_confirmed);
    }
}

/* Returns the session under which the request waits in the queue of reads, or NULL if it does not
 * wait. A route that needs no session only peeks, so it keeps no idle session alive. */
static struct portal_session *find_reader(
    struct portal *portal, const struct http_request *request, const struct route *route)
{
    if (route->is_always_finished || (route->work != ADMIT_READ && !admit_is_background(request))) {
        return NULL;
    }
    return route->users == FOR_ANYBODY
        ? sessions_peek(&portal->sessions, cookies_get(portal, request, COOKIE_SESSION))
        : cookies_session(portal, request, NULL);
}

void routes_take(struct portal *portal, struct http_request *request)
{
    request->epoch = nodes_epoch(portal->cluster);
    const struct route *route = find(request);
    struct portal_session *reader = route != NULL ? find_reader(portal, request, route) : NULL;
    if ((route == NULL || route->is_timed) && !admit_is_background(request)) {
        request->came_ms = http_came_ms(request);
        request->is_signed_in = reader != NULL ||
            (route != NULL && route->work != ADMIT_READ &&
                cookies_session(portal, request, NULL) != NULL);
    }
    if (reader != NULL) {
        admit_request(portal, request, reader, route->work, take_admitted);
    } else if (route != NULL) {
        take_admitted(portal, request);
    } else if (!manifest_take(portal, request)) {
        take_file(portal, request);
    }
}

/* Only a session may send a large body: strangers send just a login and a password. The session is
 * checked later, when the whole request has arrived. */
unsigned routes_admit_large(struct portal *portal, struct http_request *request)
{
    enum grpc_code why = GRPC_UNAUTHENTICATED;
    const struct portal_session *session = cookies_session(portal, request, &why);
    if (session == NULL) {
        return answer_status(why);
    }
    if (text_begins_with(request->path, ATTACHMENTS_PATH)) {
        return attachments_admit_large(portal, request, session);
    }
    if (text_begins_with(request->path, IMPORTS_PATH)) {
        request->body_max = IMPORTS_BODY_MAX;
    }
    return calls_admit(portal, request, session, SHARE_OF_LARGE)
        ? 0
        : answer_status(GRPC_RESOURCE_EXHAUSTED);
}

void routes_refuse_body(struct http_request *request, unsigned status)
{
    const bool is_file = text_begins_with(request->path, ATTACHMENTS_PATH);
    answer_refused_body(request, status,
        is_file ? attachments_why_too_large(request)
                : "Слишком много данных за один раз. Разделите их на части.");
}
