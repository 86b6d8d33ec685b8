/* The text of an e-mail (RFC 5322), as it goes to a mail server. Pure; any thread. */
#ifndef PORTAL_NOTICES_EMAIL_H
#define PORTAL_NOTICES_EMAIL_H

#include "portal/notices/courier.h"

#include <stddef.h>

enum { EMAIL_SIZE = 8192, EMAIL_TEXT_MAX = 3000 };

struct email {
    char text[EMAIL_SIZE];
    size_t size;
    size_t sent; /* Of email_read(). */
};

/* The text of the message is cut after EMAIL_TEXT_MAX bytes. */
void email_write(struct email *email, const char *sender, const struct courier_message *message);

/* Gives the next bytes; 0: that was all. libcurl calls it: arg is the email, and room `one` times
 * `count`. */
size_t email_read(char *out, size_t one, size_t count, void *arg);

#endif
