/* The retry rule for e-mail, SMS and push. A message is given up only when the answer blames its
 * address, or when its time limit is over. Otherwise it is tried again. A server's answer after it
 * got an address makes no other address wait, unless it blames the sender's account.
 *
 * It does no I/O. now_ms is of a steady clock. Threads: one. */
#ifndef PORTAL_NOTIFICATIONS_PACING_H
#define PORTAL_NOTIFICATIONS_PACING_H

#include "portal/notifications/courier.h"
#include "portal/notifications/push_address.h"

enum {
    /* The first pause for a server that accepts nothing. Each further pause is twice as long. */
    PACING_PAUSE_MS = 1000,
    PACING_PAUSE_MAX_MS = 600000,
    /* The first pause for an address at which the server has failed, unless retry_ms is less. */
    PACING_FAILED_PAUSE_MS = 10000,
    /* A server that refuses this many new addresses in a row is failing, whatever it answers. */
    PACING_REFUSALS_MAX = 3,
    /* The most attempts at an SMS that may have gone out: each costs money, and may repeat it. */
    PACING_UNCLEAR_ATTEMPTS_MAX = 3,
    /* After this time a notification is given up, and an address that kept failing is suspended. */
    PACING_GIVE_UP_MS = 3 * 24 * 60 * 60 * 1000,
};

/* Servers are numbered like their channels. Push services are numbered from COURIER_PUSH on. */
enum { PACING_NO_SERVER = 0, PACING_SERVERS = COURIER_PUSH + PUSH_SERVICES_MAX };

/* Identifies an address by a hash, so it has no personal data. */
struct pacing_key {
    enum courier_channel channel;
    unsigned server;
    uint64_t hash;
};

/* The retry state of all servers and addresses. Zero all fields at first, except retry_ms. */
struct pacing {
    uint64_t retry_ms; /* The pause after an address's first refusal. It grows up to 64-fold. */

    /* Private. */
    struct pacing_server {
        uint64_t until_ms, pause_ms; /* End and length of the pause of the whole server. */
        uint64_t failed_hash; /* The hash of the address whose attempt last paused the server. */
        uint64_t accepted_ms; /* When the server last accepted a message. */
        unsigned refusals;    /* Refusals of new addresses since accepted_ms. */
        uint64_t refused_ms;  /* When the last of `refusals` happened. */
        /* When this server's refusal last ended a message for good. 0: none since accepted_ms. */
        uint64_t dropped_ms;
        unsigned unblamed;  /* How many addresses are refused without being blamed for it. */
        uint64_t served[2]; /* The last two addresses whose messages it took. 0: none. */
        uint64_t held_until_ms;
    } servers[PACING_SERVERS];
    struct pacing_address *addresses; /* The failing addresses, sorted by their keys. */
    size_t count, room;
};

enum pacing_verdict {
    PACING_ENDED, /* The message was accepted, or is refused for good. */
    PACING_AGAIN,
    PACING_REST, /* The message is given up, and its address gets no others for now. */
};

void pacing_deinit(struct pacing *pacing);
struct pacing_key pacing_key_of(
    const struct portal_config *config, enum courier_channel channel, const char *address);

/* Whether the time limit of a notification that was claimed at taken_ms is over. */
bool pacing_is_late(uint64_t taken_ms, uint64_t now_ms);
bool pacing_is_due(const struct pacing *pacing, struct pacing_key key, uint64_t now_ms);
/* Whether the address's last attempt has failed. Such an address comes after all others. */
bool pacing_has_failed(const struct pacing *pacing, struct pacing_key key);
/* Whether the server has received the address, and has not accepted its message. */
bool pacing_is_refused(const struct pacing *pacing, struct pacing_key key);
/* Whether the refusal is the fault of this address, so that no administrator can help. */
bool pacing_is_to_blame(const struct pacing *pacing, struct pacing_key key);
/* Takes the answer to an attempt. After COURIER_UNCLEAR, also call message_note_unclear(). */
enum pacing_verdict pacing_note(struct pacing *pacing, struct pacing_key key,
    const struct courier_answer *answer, uint64_t now_ms);

/* Whether the address is suspended. That lasts for a day after PACING_REST. */
bool pacing_rests(const struct pacing *pacing, struct pacing_key key, uint64_t now_ms);
/* Forgets the address. Call it when the journal has recorded its suspension, and so controls it. */
void pacing_forget(struct pacing *pacing, struct pacing_key key);

/* Makes all messages for this server wait until that time, without counting it as failing. */
void pacing_hold(struct pacing *pacing, unsigned server, uint64_t until_ms);

/* Whether the server seems to accept nothing. Only an accepted message ends this state. */
bool pacing_is_failing(const struct pacing *pacing, unsigned server);
/* Whether the server is failing, and has refused a message for good within the last day. This state
 * expires, because in the holidays no message may come to show that the server works. */
bool pacing_drops_all(const struct pacing *pacing, unsigned server, uint64_t now_ms);
/* Whether new notifications are better left to another portal. If the server has only refused
 * addresses, this expires, because only a new address can show that the server works. */
bool pacing_is_avoided(const struct pacing *pacing, unsigned server, uint64_t now_ms);

#endif
