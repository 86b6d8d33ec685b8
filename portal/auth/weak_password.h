/* Whether a password is easy to guess, by libzxcvbn. Pure; any thread. It takes at most some
 * milliseconds, so the loop may call it. */
#ifndef PORTAL_AUTH_WEAK_PASSWORD_H
#define PORTAL_AUTH_WEAK_PASSWORD_H

#include <stdbool.h>
#include <stddef.h>

enum { WEAK_PASSWORD_BITS = 30 };

/* known: `count` texts whose words everybody at the school would try, such as the login and the
 * names of the person and the school. All texts are UTF-8. */
bool password_is_weak(const char *password, const char *const *known, size_t count);

#endif
