/* Decides when a message is tried again, and who is to blame for a refusal: the server, or one
 * address. What an address does never makes another one wait.
 *
 * It does no I/O. now_ms is of a steady clock. Threads: one. */
#ifndef PORTAL_NOTICES_PACING_H
#define PORTAL_NOTICES_PACING_H

#include "portal/notices/courier.h"

enum {
    /* A server that takes nothing is left alone for so long, and then twice as long each time. */
    PACING_PAUSE_MS = 1000,
    PACING_PAUSE_MAX_MS = 600000,
    /* A server that refuses so many new addresses in a row may have a fault of its own. */
    PACING_REFUSALS_MAX = 3,
    /* An SMS that may have gone out costs money at each attempt, and its reader gets it again. */
    PACING_UNCLEAR_ATTEMPTS_MAX = 3,
    /* A notice is given up after this, and an address that has failed for so long rests. */
    PACING_GIVE_UP_MS = 3 * 24 * 60 * 60 * 1000,
};

/* An address, without anything personal. */
struct pacing_key {
    enum courier_channel channel;
    uint64_t hash;
};

/* Zeroed at first, but for retry_ms. */
struct pacing {
    uint64_t retry_ms; /* After the first refusal of an address. At last it is 64 times this. */

    /* Private. */
    struct pacing_server {
        uint64_t until_ms, pause_ms; /* If it took nothing. */
        uint64_t failed_hash;        /* The address at which it did so last. */
        uint64_t accepted_ms;        /* When it last took a message. */
        unsigned refusals;           /* Of new addresses since then, */
        uint64_t refused_ms;         /* and the time of the last one. */
        uint64_t held_until_ms;
    } servers[COURIER_CHANNELS];
    struct pacing_address *addresses; /* Those that fail, sorted by their keys. */
    size_t count, room;
};

enum pacing_verdict {
    PACING_ENDED, /* The message was taken, or is refused for good. */
    PACING_AGAIN,
    PACING_REST, /* The message is given up, and its address gets no others for now. */
};

void pacing_deinit(struct pacing *pacing);
struct pacing_key pacing_key_of(enum courier_channel channel, const char *address);

/* The pause before the next attempt. Each earlier failure doubles it, up to 64 times the first. */
uint64_t pacing_pause_ms(uint64_t first_ms, unsigned failures);
/* Whether a message for this address may be tried now. */
bool pacing_is_due(const struct pacing *pacing, struct pacing_key key, uint64_t now_ms);
/* Whether its last attempt has failed. Such an address comes after all others. */
bool pacing_has_failed(const struct pacing *pacing, struct pacing_key key);
/* Takes the answer to an attempt. */
enum pacing_verdict pacing_note(struct pacing *pacing, struct pacing_key key,
    const struct courier_answer *answer, uint64_t now_ms);

/* For a day after PACING_REST. */
bool pacing_rests(const struct pacing *pacing, struct pacing_key key, uint64_t now_ms);
/* The journal has recorded the rest, and from now on says when it ends. */
void pacing_forget(struct pacing *pacing, struct pacing_key key);

/* Nothing is due on this channel before that time, although its server works. */
void pacing_hold(struct pacing *pacing, enum courier_channel channel, uint64_t until_ms);

/* Whether the server seems to take nothing. Only a message that it takes ends that. */
bool pacing_is_failing(const struct pacing *pacing, enum courier_channel channel);
/* Whether new notices are better left to another portal. After mere refusals that lasts only for a
 * while, because nothing but a new address can show that the server works. */
bool pacing_is_avoided(const struct pacing *pacing, enum courier_channel channel, uint64_t now_ms);

#endif
