/* Signing in and out: /api/session. docs/api/portal-http.md has the contract. Threads: the loop's.
 */
#ifndef PORTAL_API_SIGNIN_H
#define PORTAL_API_SIGNIN_H

#include "portal/api/answer.h"
#include "portal/api/context.h"

struct json_t; /* jansson's. */
struct accounts_found;

/* The browser's session; NULL: it has none. */
struct portal_session *signin_session(struct portal *portal, const struct http_request *request);

/* Calls then, perhaps at once. If old data has been read since the browser's session was checked,
 * it is checked first. So a password that ended while the portal was cut off opens nothing new. */
typedef void (*signin_then)(struct portal *portal, struct http_request *request);
void signin_confirm(struct portal *portal, struct http_request *request, signin_then then);

/* /api/session */
void signin_take(struct portal *portal, struct http_request *request);

/* Says why a password was not taken. */
void signin_keep_out(struct http_request *request, const struct accounts_found *found);

/* What a person may know of one of his sessions. The caller releases it. */
struct json_t *signin_describe(const struct portal_session *session);
/* The cookie by which a browser proves that somebody has signed in there: keys_mark(). */
#define SIGNIN_MARK "mark"

/* The same for the session itself, with the key for what its browser keeps. cookies may be NULL. */
void signin_answer(const struct portal *portal, struct http_request *request,
    const struct portal_session *session, const char *const cookies[ANSWER_COOKIES]);

/* Since 1970 UTC. */
int64_t signin_now_ms(void);

#endif
