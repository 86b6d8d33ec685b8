/* The card at a sign-in: the question for a code, its answer, and the cookie of a personal device.
 * Threads: the loop's. */
#ifndef PORTAL_AUTH_CARD_SIGNIN_H
#define PORTAL_AUTH_CARD_SIGNIN_H

#include "portal/auth/accounts.h"

struct json_t; /* jansson's. */

/* Returns the unverified id in the request's device cookie, or 0, for accounts_attempt.device. */
uint64_t card_signin_device(const struct portal *portal, const struct http_request *request);
/* Accepts a valid device cookie in place of a code. `found` is from a check with its id. */
void card_signin_take_device(const struct portal *portal, const struct http_request *request,
    struct portal_session *session, const struct accounts_found *found);

/* `question` is the member "card" of the answer. The callback takes ownership of it. */
typedef void (*card_asked_cb)(void *arg, struct json_t *question);
/* Chooses the code that a new session must give, and notes it there. The session must live until
 * done is called, which may be at once. */
void card_signin_ask(struct portal *portal, struct portal_session *session,
    const struct accounts_found *found, card_asked_cb done, void *arg);

/* POST /api/session/card */
void card_signin_take_code(struct portal *portal, struct http_request *request);

/* Gives the session a new signed cookie that records the given code. Its earlier cookies do not
 * gain it. Returns the session that replaces it, or NULL if it was ended or there is no memory. */
struct portal_session *card_signin_prove(struct portal *portal, struct http_request *request,
    const struct portal_session *session, const struct session_card *card);

#endif
