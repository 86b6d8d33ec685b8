/* The cookies of a school, and the tickets in them (portal/auth/ticket.h).
 * Threads: the loop's. */
#ifndef PORTAL_AUTH_COOKIES_H
#define PORTAL_AUTH_COOKIES_H

#include "portal/api/context.h"
#include "portal/auth/card_proof.h"
#include "portal/auth/ticket.h"

enum cookie_kind {
    COOKIE_SESSION,
    COOKIE_MARK,   /* It proves that a login was used in this browser before: keys_mark(). */
    COOKIE_OWN,    /* The page sets it to the id of a session on a personal device. */
    COOKIE_DOMAIN, /* Says that the others have the attribute Domain, which requests do not show. */
    COOKIE_DEVICE, /* It replaces the code of the card: card_proof.h. */
    COOKIE_KINDS,
};

/* NULL: the request has none. */
const char *cookies_get(
    const struct portal *portal, const struct http_request *request, enum cookie_kind kind);
/* Makes the answer set the cookie. age_s is -1 for "until the browser closes", and 0 to delete. */
void cookies_set(const struct portal *portal, struct http_request *request, enum cookie_kind kind,
    const char *value, int64_t age_s);

/* Call this after a person has given a password or a code. Gives the session a new expiry, signs
 * its ticket into text, and sets the cookie. False: out of memory, and nothing has changed. */
bool cookies_issue(struct portal *portal, struct http_request *request,
    struct portal_session *session, char text[TICKET_TEXT_SIZE]);
/* Like cookies_issue(), but the only proof is the old ticket (the cookie's signed content). The new
 * ticket lists the portals that signed the old one. Does nothing if they do not all fit. */
void cookies_renew(
    struct portal *portal, struct http_request *request, struct portal_session *session);

/* Whether the cookie COOKIE_OWN says that this session is on a personal device. */
bool cookies_say_own(const struct portal *portal, const struct http_request *request,
    const struct portal_session *session);
/* Sets the same session cookie again. Its lifetime depends on whether COOKIE_OWN names the
 * session. */
void cookies_repeat(const struct portal *portal, struct http_request *request,
    const struct portal_session *session);

/* Sets the request's cookies again if their attribute Domain is outdated, because the portal's
 * machines have got or lost host names of their own (sub_names.h). */
void cookies_move(const struct portal *portal, struct http_request *request,
    const struct portal_session *session);

/* Whether all portals that the session's ticket names may still sign people in at this school. */
bool cookies_trust_issuers(const struct portal *portal, const struct portal_session *session);

/* Returns the session of the request's cookie. A session that is known only from its ticket is put
 * into memory, and is not confirmed yet. Without a session, *why is GRPC_UNAUTHENTICATED, or
 * another code if the portal cannot tell yet. why may be NULL. */
struct portal_session *cookies_session(
    struct portal *portal, const struct http_request *request, enum grpc_code *why);

/* Reads COOKIE_DEVICE. False: the request has none that fits the session. */
bool cookies_read_device(const struct portal *portal, const struct http_request *request,
    const struct portal_session *session, struct card_device *device);
void cookies_set_device(const struct portal *portal, struct http_request *request,
    const struct portal_session *session, const struct card_device *device);
/* Renews the device cookie after a password change. `session` still has the old credential. */
void cookies_keep_device(const struct portal *portal, struct http_request *request,
    const struct portal_session *session, const uint8_t credential[SHA256_SIZE]);
/* Makes the answer delete COOKIE_DEVICE, if that cookie belongs to the session's person. */
void cookies_forget_device(const struct portal *portal, struct http_request *request,
    const struct portal_session *session);

void cookies_describe_browser(const struct portal *portal, const struct http_request *request,
    struct portal_session *session);

#endif
