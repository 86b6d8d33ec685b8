/* What an own device keeps of its session, so that it can still ask whether its pages may stay when
 * the cookie has ended. It is a ticket without an end and an issuer, under the key that the portals
 * of the school share. So each of them can read it, and none takes it for a cookie. Pure; any
 * thread. */
#ifndef PORTAL_AUTH_DEVICE_TOKEN_H
#define PORTAL_AUTH_DEVICE_TOKEN_H

#include "portal/auth/ticket.h"
#include "proto/credentials/keys.h"

/* It stays the same until the session gets another password. */
void device_token_write(
    const struct keys *keys, const struct portal_session *session, char text[TICKET_TEXT_SIZE]);
/* Fills the session's id, school, person, login, epoch, credential and card, and zeroes the rest.
 * False: the text is no token under these keys. */
bool device_token_read(const struct keys *keys, const char *text, struct portal_session *session);

#endif
