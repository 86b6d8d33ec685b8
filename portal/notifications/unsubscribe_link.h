/* The link in an e-mail that ends its subscription. It names the person and a hash of the address,
 * and has an HMAC of both under the school's key. So any portal can check it, and it does not show
 * the address. Pure; any thread. */
#ifndef PORTAL_NOTIFICATIONS_UNSUBSCRIBE_LINK_H
#define PORTAL_NOTIFICATIONS_UNSUBSCRIBE_LINK_H

#include "proto/credentials/keys.h"

#define UNSUBSCRIBE_PATH "/unsubscribe/"

enum { UNSUBSCRIBE_SECRET_SIZE = 65 }; /* The link's text after UNSUBSCRIBE_PATH, with its NUL. */

void unsubscribe_link_secret(const struct keys *keys, const struct keys_owner *owner,
    const char *address, char secret[UNSUBSCRIBE_SECRET_SIZE]);

/* Returns the person whom the secret names, or 0 if no portal of this school has made it. */
uint64_t unsubscribe_link_person(const struct keys *keys, uint64_t school, const char *secret);

#endif
