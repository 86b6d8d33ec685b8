/* The routes by which people manage their password, their sessions, and one-time codes for others.
 * docs/api/portal-http.md has the contract. Threads: the loop's. */
#ifndef PORTAL_AUTH_SETTINGS_H
#define PORTAL_AUTH_SETTINGS_H

#include "portal/api/context.h"

void settings_take_password(struct portal *portal, struct http_request *request);
void settings_take_sessions(struct portal *portal, struct http_request *request);
void settings_take_code(struct portal *portal, struct http_request *request);

#endif
