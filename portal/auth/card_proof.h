/* Which code of its person's printed card a session has given, and what it may therefore do.
 * docs/operating/security.md#the-card has the rules. Times are milliseconds since 1970 UTC. Pure;
 * any thread. */
#ifndef PORTAL_AUTH_CARD_PROOF_H
#define PORTAL_AUTH_CARD_PROOF_H

#include "portal/auth/sessions.h"
#include "proto/credentials/keys.h"

enum {
    CARD_ASKED_MS = 5 * 60 * 1000,      /* How long the code of a drawn number is accepted. */
    CARD_RESERVE_MS = 12 * 3600 * 1000, /* How long a reserve code gives read-only access. */
    CARD_DEVICE_DAYS = 180,
    CARD_DEVICE_TEXT_SIZE = 65, /* The size of the device cookie in base64, with the NUL. */
};

/* What the journal says of the session's person. */
struct card_holder {
    bool is_protected; /* The school asks its staff for cards today. */
    bool is_staff;     /* The person has a role of the staff, or a card. */
    /* The zhurnal.v1.Role to use if no code is given. Not 0, even if the person lacks it. */
    uint8_t family_role;
};

/* Limits the session by the code that it gave: sets family_role, lacks_code and only_reads. */
void card_proof_limit_session(
    struct portal_session *session, const struct card_holder *holder, int64_t now_ms);
/* Whether a code of the card was given, which opens the staff roles at least for reading. */
bool card_proof_is_shown(const struct session_card *card);
/* Whether the session still waits for a code: none was given, and the person has not declined. */
bool card_proof_is_awaited(const struct portal_session *session);
/* Somebody who knows only the password, or also a reserve code, must not lock the owner out. */
bool card_proof_may_change_account(const struct portal_session *session);

/* The cookie that replaces the code on a personal device. It is valid only for the session's
 * person, password, card and epoch. */
struct card_device {
    uint64_t id; /* A SessionEnded with this id revokes the cookie. */
    int64_t ends_ms;
};
void card_proof_write_device(const struct keys *keys, const struct portal_session *session,
    const struct card_device *device, char text[CARD_DEVICE_TEXT_SIZE]);
/* Parses the cookie without verifying it. Returns false if the text is no such cookie. */
bool card_proof_read_device(const char *text, struct card_device *device);
bool card_proof_is_device(const struct keys *keys, const struct portal_session *session,
    const char *text, int64_t now_ms);

#endif
