/* Asks the journal whether a session is still valid: its password may have changed, it may have
 * been ended at another portal, or the journal may have been restored.
 * docs/operating/security.md#sessions has the rules. Threads: the loop's. */
#ifndef PORTAL_AUTH_SESSION_CHECK_H
#define PORTAL_AUTH_SESSION_CHECK_H

#include "portal/api/context.h"
#include "portal/auth/accounts.h"

enum {
    SESSION_CHECK_MS = 60000, /* A session whose last check is older must be checked again. */
    /* After a restore, active users have this long to notice it and to send unsent changes. */
    SESSION_RESTORE_MS = 60000,
};

/* Whether the session needs a check. age_ms is the greatest allowed age of its last check. */
bool session_check_is_due(
    const struct portal *portal, const struct portal_session *session, uint64_t age_ms);

/* Whether the card that has opened the session was replaced, or has ended. */
bool session_check_has_old_card(
    const struct portal_session *session, const struct accounts_found *found);

/* code is GRPC_OK if the journal has answered, so that the session is confirmed or gone. */
typedef void (*session_check_cb)(void *arg, enum grpc_code code);
/* Begins a check, or joins the one that is under way. done is called once, perhaps at once. The
 * session may be freed by then. */
void session_check_begin(
    struct portal *portal, const struct portal_session *session, session_check_cb done, void *arg);

/* Calls `then` when the request's session is confirmed or gone, perhaps at once. If the check
 * fails, answers the request with an error instead. */
typedef void (*session_check_then)(struct portal *portal, struct http_request *request);
void session_check_request(
    struct portal *portal, struct http_request *request, session_check_then then);

#endif
