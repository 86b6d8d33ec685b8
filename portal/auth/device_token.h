/* The token that a personal device keeps of its session. With it, the device can ask whether it may
 * keep its stored pages after the cookie has expired. It is a ticket without an expiry or an
 * issuer, under the key that the school's portals share. So each portal can read it, and none
 * accepts it as a cookie. Pure; any thread. */
#ifndef PORTAL_AUTH_DEVICE_TOKEN_H
#define PORTAL_AUTH_DEVICE_TOKEN_H

#include "portal/auth/ticket.h"
#include "proto/credentials/keys.h"

/* The token does not change until the session gets another password. */
void device_token_write(
    const struct keys *keys, const struct portal_session *session, char text[TICKET_TEXT_SIZE]);
/* Fills the session's id, school, person, login, epoch, credential and card, and zeroes the rest.
 * False: the text is no token under these keys. */
bool device_token_read(const struct keys *keys, const char *text, struct portal_session *session);

#endif
