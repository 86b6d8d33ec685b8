/* The text of an e-mail (RFC 5322), as it goes to a mail server, and what the server means by a
 * refusal. Pure; any thread. */
#ifndef PORTAL_NOTIFICATIONS_EMAIL_H
#define PORTAL_NOTIFICATIONS_EMAIL_H

#include "portal/notifications/courier.h"

#include <stddef.h>

enum { EMAIL_SIZE = 49152, EMAIL_TEXT_MAX = 28000 };

struct email {
    char text[EMAIL_SIZE];
    size_t size;
    size_t sent; /* The bytes that email_read() has returned so far. */
};

/* Both addresses must be ASCII. The text of the message is cut after EMAIL_TEXT_MAX bytes. */
void email_write(struct email *email, const char *sender, const struct courier_message *message);

/* libcurl's read callback. arg is the email. Copies the next bytes, at most `one` times `count`,
 * and returns their number, or 0 at the end. */
size_t email_read(char *out, size_t one, size_t count, void *arg);

/* Whether the last line of a refusal says for certain that the recipient does not exist, as "550
 * 5.1.1 …" does. A server also answers RCPT with its refusals of this machine and of the sender,
 * and those end when an administrator corrects its settings. */
bool email_is_wrong_address(const char *reply);
/* Whether the reply's status code is about the recipient's address or mailbox (RFC 3463). */
bool email_blames_address(const char *reply);
/* If the reply says that the provider has blocked the sender's mailbox, returns how long to send
 * nothing. Otherwise returns 0. */
int64_t email_block_ms(const char *reply);

#endif
