/* A ticket is the content of a session's cookie. A portal signs it, so every portal of the school
 * can resume the session, also after a restart. This module only encodes: it neither signs nor
 * verifies. docs/internals/formats.md has the format. Pure; any thread. */
#ifndef PORTAL_AUTH_TICKET_H
#define PORTAL_AUTH_TICKET_H

#include "base/bytes.h"
#include "portal/auth/sessions.h"

enum {
    TICKET_SIGNATURE_MAX = 144,
    TICKET_TEXT_SIZE = 672, /* The size of a ticket as base64 text, with the NUL. */
};

struct ticket_signature {
    uint8_t bytes[TICKET_SIGNATURE_MAX];
    size_t size;
};

/* The hash that the issuer signs. */
void ticket_hash(const struct portal_session *session, uint8_t hash[SHA256_SIZE]);

void ticket_write(const struct portal_session *session, const struct ticket_signature *signature,
    char text[TICKET_TEXT_SIZE]);
/* Fills the fields that a ticket has, and zeroes the others. False: the text is no ticket. */
bool ticket_read(
    const char *text, struct portal_session *session, struct ticket_signature *signature);

#endif
