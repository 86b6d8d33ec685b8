#include "portal/notices/pacing.h"

#include "base/array.h"
#include "base/integer.h"
#include "base/sha256.h"
#include "base/time_units.h"

#include <stdlib.h>
#include <string.h>

enum { DOUBLINGS_MAX = 6 };

struct pacing_address {
    struct pacing_key key;
    unsigned failures;
    bool is_refused; /* The server has answered for this address, and was not just away. */
    uint64_t refused_since_ms, failed_ms, due_ms, rests_until_ms;
};

/* ---- the addresses ---- */

struct pacing_key pacing_key_of(enum courier_channel channel, const char *address)
{
    uint8_t hash[SHA256_SIZE];
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update_u32(&sha, (uint32_t)channel);
    sha256_update(&sha, address, strlen(address));
    sha256_final(&sha, hash);
    return (struct pacing_key){.channel = channel, .hash = get_u64_be(hash)};
}

/* Where the address stands, or would stand. */
static size_t place_of(const struct pacing *pacing, struct pacing_key key)
{
    size_t low = 0, high = pacing->count;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (pacing->addresses[middle].key.hash < key.hash) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static struct pacing_address *find(const struct pacing *pacing, struct pacing_key key)
{
    const size_t at = place_of(pacing, key);
    return at < pacing->count && pacing->addresses[at].key.hash == key.hash ? &pacing->addresses[at]
                                                                            : NULL;
}

static void forget_old(struct pacing *pacing, uint64_t now_ms)
{
    size_t kept = 0;
    for (size_t i = 0; i < pacing->count; i++) {
        if (now_ms - pacing->addresses[i].failed_ms < PACING_GIVE_UP_MS) {
            pacing->addresses[kept++] = pacing->addresses[i];
        }
    }
    pacing->count = kept;
}

/* NULL: out of memory. */
static struct pacing_address *find_or_add(struct pacing *pacing, struct pacing_key key)
{
    struct pacing_address *all = find(pacing, key);
    if (all != NULL) {
        return all;
    }
    all = array_grow(pacing->addresses, pacing->count + 1, sizeof *all, &pacing->room);
    if (all == NULL) {
        return NULL;
    }
    pacing->addresses = all;
    const size_t at = place_of(pacing, key);
    memmove(&all[at + 1], &all[at], (pacing->count++ - at) * sizeof *all);
    all[at] = (struct pacing_address){.key = key};
    return &all[at];
}

void pacing_forget(struct pacing *pacing, struct pacing_key key)
{
    struct pacing_address *address = find(pacing, key);
    if (address != NULL) {
        const size_t behind = --pacing->count - (size_t)(address - pacing->addresses);
        memmove(address, address + 1, behind * sizeof *address);
    }
}

void pacing_deinit(struct pacing *pacing)
{
    free(pacing->addresses);
    *pacing = (struct pacing){0};
}

/* ---- questions ---- */

bool pacing_is_due(const struct pacing *pacing, struct pacing_key key, uint64_t now_ms)
{
    const struct pacing_server *server = &pacing->servers[key.channel];
    if (now_ms < server->until_ms || now_ms < server->held_until_ms) {
        return false;
    }
    const struct pacing_address *address = find(pacing, key);
    return address == NULL || address->due_ms <= now_ms;
}

bool pacing_has_failed(const struct pacing *pacing, struct pacing_key key)
{
    return find(pacing, key) != NULL;
}

bool pacing_rests(const struct pacing *pacing, struct pacing_key key, uint64_t now_ms)
{
    const struct pacing_address *address = find(pacing, key);
    return address != NULL && now_ms < address->rests_until_ms;
}

bool pacing_is_failing(const struct pacing *pacing, enum courier_channel channel)
{
    const struct pacing_server *server = &pacing->servers[channel];
    return server->pause_ms != 0 || server->refusals >= PACING_REFUSALS_MAX;
}

bool pacing_is_avoided(const struct pacing *pacing, enum courier_channel channel, uint64_t now_ms)
{
    const struct pacing_server *server = &pacing->servers[channel];
    return pacing_is_failing(pacing, channel) &&
        (server->pause_ms != 0 || now_ms - server->refused_ms < PACING_PAUSE_MAX_MS);
}

/* ---- answers ---- */

void pacing_hold(struct pacing *pacing, enum courier_channel channel, uint64_t until_ms)
{
    pacing->servers[channel].held_until_ms = until_ms;
}

/* A provider may fail at one address again and again. That must not lengthen the pause of all. */
static void pause_server(struct pacing_server *server, uint64_t hash, uint64_t now_ms)
{
    if (server->pause_ms == 0) {
        server->pause_ms = PACING_PAUSE_MS;
    } else if (hash != server->failed_hash) {
        server->pause_ms =
            2 * server->pause_ms < PACING_PAUSE_MAX_MS ? 2 * server->pause_ms : PACING_PAUSE_MAX_MS;
    }
    server->failed_hash = hash;
    server->until_ms = now_ms + server->pause_ms;
}

uint64_t pacing_pause_ms(uint64_t first_ms, unsigned failures)
{
    return first_ms << (failures < DOUBLINGS_MAX ? failures : DOUBLINGS_MAX);
}

static void postpone(struct pacing_address *address, uint64_t pause_ms, uint64_t now_ms)
{
    address->due_ms = now_ms + pacing_pause_ms(pause_ms, address->failures++);
}

/* A server with wrong settings refuses everybody. So the address is to blame only while the server
 * takes the messages of others. */
static bool keeps_failing(
    const struct pacing_server *server, const struct pacing_address *address, uint64_t now_ms)
{
    return now_ms - address->refused_since_ms >= PACING_GIVE_UP_MS &&
        server->accepted_ms > address->refused_since_ms && now_ms - server->accepted_ms < MS_IN_DAY;
}

static enum pacing_verdict note_refusal(struct pacing *pacing, struct pacing_address *address,
    const struct courier_answer *answer, uint64_t now_ms)
{
    struct pacing_server *server = &pacing->servers[address->key.channel];
    if (!address->is_refused && answer->outcome == COURIER_LATER && !answer->blames_address) {
        server->refusals++;
        server->refused_ms = now_ms;
    }
    if (!address->is_refused) {
        address->is_refused = true;
        address->refused_since_ms = now_ms;
        address->failures = 0;
    }
    server->pause_ms = 0; /* It has answered. */
    if (answer->is_wrong_address || keeps_failing(server, address, now_ms)) {
        address->rests_until_ms = now_ms + MS_IN_DAY;
        address->due_ms = 0;
        return PACING_REST;
    }
    if (answer->outcome == COURIER_REFUSED) {
        return PACING_ENDED;
    }
    postpone(address, pacing->retry_ms, now_ms);
    return answer->may_be_sent && address->failures >= PACING_UNCLEAR_ATTEMPTS_MAX ? PACING_ENDED
                                                                                   : PACING_AGAIN;
}

enum pacing_verdict pacing_note(struct pacing *pacing, struct pacing_key key,
    const struct courier_answer *answer, uint64_t now_ms)
{
    struct pacing_server *server = &pacing->servers[key.channel];
    if (answer->is_held) {
        pacing_hold(pacing, key.channel, now_ms + PACING_PAUSE_MS);
        return PACING_AGAIN;
    }
    if (answer->outcome == COURIER_SENT) {
        *server = (struct pacing_server){.accepted_ms = now_ms};
        pacing_forget(pacing, key);
        return PACING_ENDED;
    }
    forget_old(pacing, now_ms);
    struct pacing_address *address = find_or_add(pacing, key);
    if (address == NULL) {
        pause_server(server, key.hash, now_ms);
        return PACING_AGAIN;
    }
    address->failed_ms = now_ms;
    if (answer->outcome != COURIER_DOWN) {
        return note_refusal(pacing, address, answer, now_ms);
    }
    pause_server(server, key.hash, now_ms);
    postpone(address, PACING_PAUSE_MS, now_ms);
    return PACING_AGAIN;
}
