/* Limits how fast passwords can be guessed: for each login, and for each address, since one machine
 * may try many logins.
 *
 * The first few failures cause no wait. Each further one doubles the wait, up to a quarter of an
 * hour. Each hour forgives as many failures as cause no wait. Memory is limited: if the table is
 * full, the key that was unused for longest is forgotten. Threads: one. */
#ifndef PORTAL_AUTH_LOGIN_LIMITS_H
#define PORTAL_AUTH_LOGIN_LIMITS_H

#include "base/bytes.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    LOGIN_LIMITS_MAX = 16384,
    LOGIN_LIMITS_WAYS = 8, /* The number of table slots in which one key can be stored. */
    LOGIN_LIMITS_OF_LOGIN = 5,
    LOGIN_LIMITS_OF_ADDRESS = 200, /* Failures without a wait. A school may share an IP address. */
    LOGIN_LIMITS_WAIT_MAX_S = 900,
    LOGIN_LIMITS_FORGIVEN_MS = 3600 * 1000,
};

struct guess {
    uint64_t key; /* The hash of the key, such as a login or an IP address. 0: a free slot. */
    uint64_t last_ms;
    uint64_t forgiven_ms; /* When all failures have expired. Each failure adds a fixed time. */
    /* Failures of one login from one IP address. forgiven_ms then refers to the first of them. */
    unsigned failures;
};

struct login_limits {
    uint64_t seed[2]; /* Random, so that nobody can choose keys that collide. */
    struct guess table[LOGIN_LIMITS_MAX];
};

void login_limits_init(struct login_limits *login_limits);

/* free_tries: LOGIN_LIMITS_OF_LOGIN or LOGIN_LIMITS_OF_ADDRESS, the same for all calls with a key.
 */

/* Returns how many seconds this key must wait, or 0 if it may try now. */
unsigned login_limits_wait_s(struct login_limits *login_limits, const void *key, size_t size,
    unsigned free_tries, uint64_t now_ms);
/* Notes that an attempt begins. It counts as failed until it is undone or forgotten, so parallel
 * attempts get no more tries than sequential ones. */
void login_limits_begin(struct login_limits *login_limits, const void *key, size_t size,
    unsigned free_tries, uint64_t now_ms);
/* Takes back login_limits_begin(), so that the attempt does not count. */
void login_limits_undo(
    struct login_limits *login_limits, const void *key, size_t size, unsigned free_tries);
/* Whether the table still has the key. */
bool login_limits_remember(struct login_limits *login_limits, const void *key, size_t size);
/* Forgives all earlier failures of this key. */
void login_limits_forget(struct login_limits *login_limits, const void *key, size_t size);

/* A whole school may share one IP address, and mistype. So a successful sign-in subtracts its
 * login's failures from the address's count. Call this for each failure added to that count. */
void login_limits_note_failure(
    struct login_limits *login_limits, struct bytes address, struct bytes login, uint64_t now_ms);
void login_limits_note_success(
    struct login_limits *login_limits, struct bytes address, struct bytes login, uint64_t now_ms);

#endif
