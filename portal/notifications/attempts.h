/* The messages that are being sent, on all channels. Each takes one of its server's slots
 * ("places"). So a hang at one address delays neither other addresses nor other servers.
 *
 * Threads: that of the notifications. An e-mail or an SMS gets a further thread while it is under
 * way, because libcurl blocks until a mail server has answered the text. */
#ifndef PORTAL_NOTIFICATIONS_ATTEMPTS_H
#define PORTAL_NOTIFICATIONS_ATTEMPTS_H

#include "portal/notifications/pacing.h"

enum {
    /* The most parallel attempts at addresses that have failed before, as they may hang again. */
    ATTEMPTS_AGAIN_MAX = 4,
    /* The next e-mail or SMS waits this long for the previous one. So a working server sees only
     * one connection, and killing the portal interrupts only one message. */
    ATTEMPTS_PATIENCE_MS = 1000,
    /* How many pushes are sent together. Further ones wait as for ATTEMPTS_PATIENCE_MS. */
    ATTEMPTS_PUSHES_MAX = 8,
    /* A server that hangs for everybody must not use up the portal's threads and connections. While
     * this many messages of all schools are under way to it, each school sends one at a time. */
    ATTEMPTS_OF_ALL_MAX = 400,
};

struct attempts;

/* config and stop are borrowed, as by courier_open(). NULL: out of memory. */
struct attempts *attempts_open(const struct portal_config *config,
    const uint8_t push_key[PUSH_SECRET_SIZE], const atomic_bool *stop);
/* Aborts the pushes, and waits for the other messages. Accepts NULL. */
void attempts_close(struct attempts *attempts);

/* Whether a message may start now: only one per address. is_again: its last attempt failed. */
bool attempts_have_room(const struct attempts *attempts, struct pacing_key key, bool is_again);
/* Begins to send a copy of the message. attempts_have_room() must be true. False: no memory. */
bool attempts_begin(
    struct attempts *attempts, struct pacing_key key, const struct courier_message *message);
/* Waits for the end of an attempt. False: none has ended within this time. */
bool attempts_wait(
    struct attempts *attempts, unsigned ms, struct pacing_key *key, struct courier_answer *answer);

bool attempts_are_under_way(const struct attempts *attempts, bool with_pushes);
/* Returns how much of ATTEMPTS_PATIENCE_MS is left. A server that already hangs is not awaited. */
unsigned attempts_patience_ms(const struct attempts *attempts);

#endif
