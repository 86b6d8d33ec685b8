/* A request that waits for the check of its session. */
#include "base/wall_clock.h"
#include "portal/api/answer.h"
#include "portal/auth/cookies.h"
#include "portal/auth/session_check.h"

#include <stdlib.h>
#include <string.h>

enum { RENEW_MS = 10 * 60 * 1000 }; /* A cookie in use is replaced at this age. */

struct waiting {
    struct portal *portal;
    struct http_request *request;
    session_check_then then;
};

/* Renews the cookie, so that an active user's session survives a restart of the portal. This needs
 * a fresh check, or an ended session could live on from cookie to cookie. */
static void renew(
    struct portal *portal, struct http_request *request, struct portal_session *session)
{
    if (session == NULL) {
        return;
    }
    cookies_move(portal, request, session);
    if (session->may_be_renewed && !session->stays && !session->needs_password &&
        session->ends_ms - wall_clock_ms() <= SESSION_IDLE_MS - RENEW_MS) {
        cookies_renew(portal, request, session);
    }
    session->may_be_renewed = false;
}

/* The status is not 401, so that the browser keeps its session and its unsent changes. */
static void refuse(struct http_request *request, enum grpc_code code)
{
    const struct nodes_answer refusal = {
        .code = code == GRPC_RESOURCE_EXHAUSTED ? code : GRPC_UNAVAILABLE,
        .sentence = "the journal cannot say now whether the session is still valid"};
    if (strncmp(request->path, "/api/", strlen("/api/")) == 0) {
        answer_refusal(request, &refusal);
    } else {
        answer_sentence(request, &refusal);
    }
}

static void on_request_checked(void *arg, enum grpc_code code)
{
    const struct waiting waiting = *(struct waiting *)arg;
    struct portal *portal = waiting.portal;
    uint64_t now_ms = uv_now(portal->loop);
    struct portal_session *session = sessions_find(
        &portal->sessions, cookies_get(portal, waiting.request, COOKIE_SESSION), now_ms);
    free(arg);
    if (session != NULL && code != GRPC_OK &&
        (!session->is_confirmed || now_ms - session->checked_ms >= SESSION_CHECK_MS)) {
        refuse(waiting.request, code);
        return;
    }
    if (code == GRPC_OK) {
        renew(portal, waiting.request, session);
    }
    waiting.then(portal, waiting.request);
}

void session_check_request(
    struct portal *portal, struct http_request *request, session_check_then then)
{
    enum grpc_code why = GRPC_OK;
    struct portal_session *session = cookies_session(portal, request, &why);
    if (session == NULL && why != GRPC_UNAUTHENTICATED) {
        refuse(request, why);
        return;
    }
    if (session == NULL || !session_check_is_due(portal, session, SESSION_CHECK_MS)) {
        renew(portal, request, session); /* A watch call may have checked it without renewing. */
        then(portal, request);
        return;
    }
    struct waiting *waiting = malloc(sizeof *waiting);
    if (waiting == NULL) {
        refuse(request, GRPC_RESOURCE_EXHAUSTED);
        return;
    }
    *waiting = (struct waiting){.portal = portal, .request = request, .then = then};
    session_check_begin(portal, session, on_request_checked, waiting);
}
