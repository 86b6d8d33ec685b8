/* A proxy signs people in at another provider, and names them in a header.
 *
 * With bound_logins, that name opens only an account that the school has bound to it. A binding is
 * a one-time code that nobody has seen, under a login that nobody can type (KEYS_BOUND). So the
 * journal's rules for codes say who may make a binding, and what ends it. Threads: the loop's. */
#ifndef PORTAL_AUTH_PROXY_H
#define PORTAL_AUTH_PROXY_H

#include "portal/api/context.h"

#define PROXY_BINDINGS_PATH "/api/bindings/"

struct json_t; /* jansson's. */

/* Writes the login of the person whom the proxy has signed in. False: it has signed nobody in. */
bool proxy_login(const struct portal *portal, const struct http_request *request,
    char login[SESSION_LOGIN_SIZE]);

/* Converts a user name from the sign-in provider to the login that is stored for it. Returns false
 * if no HTTP header can hold this name, and then writes a login that nobody has. */
bool proxy_bound_login(const char *name, char login[SESSION_LOGIN_SIZE]);

/* Adds what a browser must know of the proxy to a session, or to the answer about the school. */
void proxy_describe(const struct portal *portal, bool by_proxy, struct json_t *object);

/* Answers that nobody at the school has this login, which comes from proxy_login(). */
void proxy_refuse_unknown(struct http_request *request, const char *login);

/* GET /api/session/proxy: redirects to the app. The service worker does not answer for this
 * address, so a browser that opens it reaches the proxy. */
void proxy_take_return(struct portal *portal, struct http_request *request);

/* POST and DELETE /api/bindings/PERSON */
void proxy_take_binding(struct portal *portal, struct http_request *request);

#endif
