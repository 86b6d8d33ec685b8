/* Finds the session of a request, and describes it to the browser. The routes for signing in are in
 * entrance.h. Threads: the loop's. */
#ifndef PORTAL_AUTH_SIGNIN_H
#define PORTAL_AUTH_SIGNIN_H

#include "portal/api/answer.h"
#include "portal/api/context.h"

struct json_t; /* jansson's. */
struct accounts_found;

/* Returns the browser's session, or NULL if it has none. portal/routes.c has checked the session
 * before a route's function is called. */
struct portal_session *signin_session(struct portal *portal, const struct http_request *request);

/* GET /api/school: the facts about the school for the sign-in page and the app around each page. */
void signin_take_school(struct portal *portal, struct http_request *request);

/* Answers with the reason why a password was not accepted. */
void signin_keep_out(struct http_request *request, const struct accounts_found *found);
/* Answers that a session with only the roles of a family may not do this. */
void signin_refuse_family(struct http_request *request);
/* Refuses a save by a read-only session, in a way that makes the browser keep its changes. */
void signin_refuse_sending(const struct portal *portal, struct http_request *request);

/* Returns what a person may see of one of his sessions, as JSON. The caller releases it. */
struct json_t *signin_describe(const struct portal_session *session);
/* Like signin_describe(), for the session itself. Adds the key and token for stored pages. */
struct json_t *signin_describe_own(
    const struct portal *portal, const struct portal_session *session);

/* The wall-clock time, in milliseconds since 1970 UTC. */
int64_t signin_now_ms(void);

#endif
