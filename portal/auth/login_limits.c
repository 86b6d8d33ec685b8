#include "portal/auth/login_limits.h"

#include "base/numbers.h"
#include "base/sha256.h"
#include "base/time_units.h"
#include "base/uuid.h"

#include <string.h>

static const uint64_t WAIT_MAX_MS = (uint64_t)LOGIN_LIMITS_WAIT_MAX_S * MS_IN_S;

void login_limits_init(struct login_limits *login_limits)
{
    memset(login_limits, 0, sizeof *login_limits);
    random_bytes(login_limits->seed, sizeof login_limits->seed);
}

static uint64_t hash(const struct login_limits *login_limits, const void *key, size_t size)
{
    struct sha256 sha;
    uint8_t out[SHA256_SIZE];
    uint64_t number;
    sha256_init(&sha);
    sha256_update(&sha, login_limits->seed, sizeof login_limits->seed);
    sha256_update(&sha, key, size);
    sha256_final(&sha, out);
    memcpy(&number, out, sizeof number);
    return number != 0 ? number : 1;
}

static struct guess *places_of(struct login_limits *login_limits, uint64_t key)
{
    return &login_limits->table[key % (LOGIN_LIMITS_MAX / LOGIN_LIMITS_WAYS) * LOGIN_LIMITS_WAYS];
}

static struct guess *find(struct login_limits *login_limits, uint64_t key)
{
    struct guess *places = places_of(login_limits, key);
    for (size_t i = 0; i < LOGIN_LIMITS_WAYS; i++) {
        if (places[i].key == key) {
            return &places[i];
        }
    }
    return NULL;
}

/* How long one failure counts. */
static uint64_t period_ms(unsigned free_tries)
{
    return LOGIN_LIMITS_FORGIVEN_MS / free_tries;
}

unsigned login_limits_wait_s(struct login_limits *login_limits, const void *key, size_t size,
    unsigned free_tries, uint64_t now_ms)
{
    const struct guess *guess = find(login_limits, hash(login_limits, key, size));
    if (guess == NULL || guess->forgiven_ms <= now_ms) {
        return 0;
    }
    uint64_t failures = (guess->forgiven_ms - now_ms - 1) / period_ms(free_tries) + 1;
    if (failures < free_tries) {
        return 0;
    }
    uint64_t wait_ms = MS_IN_S;
    for (uint64_t i = free_tries; i < failures && wait_ms < WAIT_MAX_MS; i++) {
        wait_ms *= 2;
    }
    wait_ms = min_u64(wait_ms, WAIT_MAX_MS);
    uint64_t end_ms = guess->last_ms + wait_ms;
    return now_ms >= end_ms ? 0 : (unsigned)((end_ms - now_ms + MS_IN_S - 1) / MS_IN_S);
}

static struct guess *find_or_add(
    struct login_limits *login_limits, uint64_t hashed, uint64_t now_ms)
{
    struct guess *guess = find(login_limits, hashed);
    if (guess == NULL) {
        struct guess *places = places_of(login_limits, hashed);
        guess = &places[0];
        for (size_t i = 1; i < LOGIN_LIMITS_WAYS; i++) {
            guess = places[i].last_ms < guess->last_ms ? &places[i] : guess;
        }
        *guess = (struct guess){.key = hashed};
    }
    guess->last_ms = now_ms;
    return guess;
}

void login_limits_begin(struct login_limits *login_limits, const void *key, size_t size,
    unsigned free_tries, uint64_t now_ms)
{
    struct guess *guess = find_or_add(login_limits, hash(login_limits, key, size), now_ms);
    guess->forgiven_ms =
        (guess->forgiven_ms > now_ms ? guess->forgiven_ms : now_ms) + period_ms(free_tries);
}

bool login_limits_remember(struct login_limits *login_limits, const void *key, size_t size)
{
    return find(login_limits, hash(login_limits, key, size)) != NULL;
}

void login_limits_forget(struct login_limits *login_limits, const void *key, size_t size)
{
    struct guess *guess = find(login_limits, hash(login_limits, key, size));
    if (guess != NULL) {
        *guess = (struct guess){0};
    }
}

void login_limits_undo(
    struct login_limits *login_limits, const void *key, size_t size, unsigned free_tries)
{
    struct guess *guess = find(login_limits, hash(login_limits, key, size));
    if (guess != NULL && guess->forgiven_ms > period_ms(free_tries)) {
        guess->forgiven_ms -= period_ms(free_tries);
    }
}

/* ---- the failures of one login at an address ---- */

static uint64_t hash_of_both(
    const struct login_limits *login_limits, struct bytes address, struct bytes login)
{
    return (hash(login_limits, address.data, address.size) +
               hash(login_limits, login.data, login.size)) |
        1;
}

/* Returns how many failures of one login a success may subtract from its IP address's count. That
 * is 0 once the first of them begins to expire there. Otherwise a failure would be forgiven twice,
 * and an attacker could save up failures of his own login. */
static unsigned count_unforgiven(const struct guess *own, uint64_t now_ms)
{
    return now_ms + period_ms(LOGIN_LIMITS_OF_ADDRESS) <= own->forgiven_ms ? own->failures : 0;
}

void login_limits_note_failure(
    struct login_limits *login_limits, struct bytes address, struct bytes login, uint64_t now_ms)
{
    const struct guess *all = find(login_limits, hash(login_limits, address.data, address.size));
    const uint64_t forgiven_ms = all != NULL ? all->forgiven_ms : 0;
    struct guess *own =
        find_or_add(login_limits, hash_of_both(login_limits, address, login), now_ms);
    own->failures = count_unforgiven(own, now_ms) + 1;
    own->forgiven_ms = own->failures == 1 ? forgiven_ms : own->forgiven_ms;
}

void login_limits_note_success(
    struct login_limits *login_limits, struct bytes address, struct bytes login, uint64_t now_ms)
{
    struct guess *own = find(login_limits, hash_of_both(login_limits, address, login));
    if (own != NULL) {
        for (unsigned i = count_unforgiven(own, now_ms); i > 0; i--) {
            login_limits_undo(login_limits, address.data, address.size, LOGIN_LIMITS_OF_ADDRESS);
        }
        *own = (struct guess){0};
    }
}
