#include "portal/notifications/pacing.h"

#include "base/array.h"
#include "base/integer.h"
#include "base/numbers.h"
#include "base/sha256.h"
#include "base/time_units.h"

#include <stdlib.h>
#include <string.h>

enum { DOUBLINGS_MAX = 6 };

/* The rules for the case that a server has received an address, and has refused its message. */
static const struct rule {
    enum pacing_verdict verdict;
    bool blames_address, blames_server; /* If both, answers for other addresses decide the blame. */
} RULES[COURIER_OUTCOMES] = {
    [COURIER_WRONG_ADDRESS] = {PACING_REST, .blames_address = true},
    [COURIER_REFUSED] = {PACING_ENDED, .blames_address = true},
    [COURIER_ADDRESS_BUSY] = {PACING_AGAIN, .blames_address = true},
    [COURIER_DENIED] = {PACING_AGAIN, .blames_address = true, .blames_server = true},
    [COURIER_LATER] = {PACING_AGAIN, .blames_server = true},
    [COURIER_UNCLEAR] = {PACING_AGAIN, .blames_server = true},
    [COURIER_FAILED] = {PACING_AGAIN, .blames_server = true},
};

struct pacing_address {
    struct pacing_key key;
    unsigned failures;
    const struct rule *refusal; /* The rule of the last refusal. NULL: the server was just down. */
    uint64_t refused_since_ms, failed_ms, due_ms, rests_until_ms;
};

/* ---- the addresses ---- */

/* Returns PACING_NO_SERVER if the address has no server now: the configuration may have changed. */
static unsigned server_of(
    const struct portal_config *config, enum courier_channel channel, const char *address)
{
    struct push_address push = {0};
    const bool has_server = courier_has(config, channel) &&
        (channel != COURIER_PUSH || push_address_read(&push, address, config->push_hosts));
    return has_server ? channel + push.service : PACING_NO_SERVER;
}

struct pacing_key pacing_key_of(
    const struct portal_config *config, enum courier_channel channel, const char *address)
{
    uint8_t hash[SHA256_SIZE];
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update_u32(&sha, (uint32_t)channel);
    sha256_update(&sha, address, strlen(address));
    sha256_final(&sha, hash);
    return (struct pacing_key){.channel = channel,
        .server = server_of(config, channel, address),
        .hash = get_u64_be(hash)};
}

/* Returns the index at which the address is, or would be inserted. */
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

bool pacing_is_late(uint64_t taken_ms, uint64_t now_ms)
{
    return now_ms - taken_ms >= PACING_GIVE_UP_MS;
}

bool pacing_is_due(const struct pacing *pacing, struct pacing_key key, uint64_t now_ms)
{
    const struct pacing_server *server = &pacing->servers[key.server];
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

bool pacing_is_refused(const struct pacing *pacing, struct pacing_key key)
{
    const struct pacing_address *address = find(pacing, key);
    return address != NULL && address->refusal != NULL;
}

/* Whether one of the last addresses for which the server took a message is still not refused. On a
 * quiet day, nothing else shows that a server works. */
static bool serves_somebody(const struct pacing *pacing, const struct pacing_server *server)
{
    for (size_t i = 0; i < sizeof server->served / sizeof *server->served; i++) {
        const struct pacing_key key = {.hash = server->served[i]};
        if (key.hash != 0 && !pacing_is_refused(pacing, key)) {
            return true;
        }
    }
    return false;
}

/* If the answer does not blame the address, it is at fault only while few addresses are refused so.
 * Many would have a common cause, such as their mobile operator. */
bool pacing_is_to_blame(const struct pacing *pacing, struct pacing_key key)
{
    const struct pacing_server *server = &pacing->servers[key.server];
    const struct pacing_address *address = find(pacing, key);
    if (address == NULL || address->refusal == NULL) {
        return false;
    }
    const bool takes_others = server->accepted_ms > address->refused_since_ms;
    if (!address->refusal->blames_address) {
        return takes_others && server->unblamed < PACING_REFUSALS_MAX;
    }
    return !address->refusal->blames_server || takes_others ||
        (serves_somebody(pacing, server) && !pacing_is_failing(pacing, key.server));
}

bool pacing_rests(const struct pacing *pacing, struct pacing_key key, uint64_t now_ms)
{
    const struct pacing_address *address = find(pacing, key);
    return address != NULL && now_ms < address->rests_until_ms;
}

bool pacing_is_failing(const struct pacing *pacing, unsigned server)
{
    const struct pacing_server *at = &pacing->servers[server];
    return at->pause_ms != 0 || at->refusals >= PACING_REFUSALS_MAX;
}

bool pacing_drops_all(const struct pacing *pacing, unsigned server, uint64_t now_ms)
{
    const struct pacing_server *at = &pacing->servers[server];
    return at->refusals >= PACING_REFUSALS_MAX && at->dropped_ms != 0 &&
        now_ms < at->dropped_ms + MS_IN_DAY;
}

bool pacing_is_avoided(const struct pacing *pacing, unsigned server, uint64_t now_ms)
{
    const struct pacing_server *at = &pacing->servers[server];
    return pacing_is_failing(pacing, server) &&
        (at->pause_ms != 0 || now_ms - at->refused_ms < PACING_PAUSE_MAX_MS);
}

/* ---- answers ---- */

void pacing_hold(struct pacing *pacing, unsigned server, uint64_t until_ms)
{
    pacing->servers[server].held_until_ms = until_ms;
}

/* Each earlier failure doubles the pause, up to 64 times the first. */
static uint64_t doubled(uint64_t first_ms, unsigned failures)
{
    return first_ms << min_u64(failures, DOUBLINGS_MAX);
}

/* Pauses the server, and doubles the pause unless the attempt was parallel or at the same address:
 * a setting may mistake one address's fault for the account's, which would delay everybody. */
static void pause_server(struct pacing_server *server, uint64_t hash, uint64_t now_ms)
{
    if (server->pause_ms == 0) {
        server->pause_ms = PACING_PAUSE_MS;
    } else if (hash != server->failed_hash && now_ms >= server->until_ms) {
        server->pause_ms = min_u64(2 * server->pause_ms, PACING_PAUSE_MAX_MS);
    }
    server->failed_hash = hash;
    server->until_ms = now_ms + server->pause_ms;
}

static uint64_t pause_after(
    const struct pacing *pacing, const struct courier_answer *answer, unsigned failures)
{
    uint64_t pause_ms = doubled(pacing->retry_ms, failures);
    if (answer->outcome == COURIER_FAILED) {
        pause_ms = min_u64(pause_ms, doubled(PACING_FAILED_PAUSE_MS, failures));
        pause_ms = min_u64(pause_ms, PACING_PAUSE_MAX_MS);
    }
    return answer->wait_ms > pause_ms ? answer->wait_ms : pause_ms;
}

static unsigned count_unblamed(const struct pacing *pacing, unsigned server)
{
    unsigned count = 0;
    for (size_t i = 0; i < pacing->count; i++) {
        const struct pacing_address *at = &pacing->addresses[i];
        count += at->key.server == server && at->refusal != NULL && !at->refusal->blames_address;
    }
    return count;
}

/* Counts a refusal towards PACING_REFUSALS_MAX. There may be no other address to try, so
 * COURIER_FAILED reaches that limit at once, unless the server has just worked. */
static void count_against(
    struct pacing_server *server, enum courier_outcome outcome, uint64_t now_ms)
{
    const bool has_worked =
        server->accepted_ms != 0 && now_ms - server->accepted_ms < PACING_PAUSE_MAX_MS;
    server->refusals += outcome == COURIER_FAILED && !has_worked ? PACING_REFUSALS_MAX : 1;
    server->refused_ms = now_ms;
}

/* Whether a push service seems to refuse everybody, though it has too few devices to reach
 * PACING_REFUSALS_MAX. A single refusal that blames its device is not enough. */
static bool refuses_all_devices(const struct pacing *pacing, const struct pacing_address *address)
{
    const struct pacing_server *server = &pacing->servers[address->key.server];
    return address->key.channel == COURIER_PUSH && !serves_somebody(pacing, server) &&
        (server->refusals > 1 || !address->refusal->blames_address);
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
    struct pacing_server *server = &pacing->servers[address->key.server];
    const struct rule *rule = &RULES[answer->outcome], *before = address->refusal;
    /* A refusal counts against the server even if it blames the address, because the sender may be
     * the cause. Only devices that are gone do not count, because they are so common. */
    const bool is_gone = address->key.channel == COURIER_PUSH && rule->verdict == PACING_REST;
    if (!is_gone && (before == NULL || (rule->blames_server && !before->blames_server))) {
        count_against(server, answer->outcome, now_ms);
    }
    if (!is_gone && rule->verdict != PACING_AGAIN) {
        server->dropped_ms = now_ms;
    }
    if (before == NULL || before->blames_address != rule->blames_address) {
        address->refused_since_ms = now_ms;
        address->failures = 0;
    }
    address->refusal = rule;
    if (refuses_all_devices(pacing, address)) {
        server->refusals = PACING_REFUSALS_MAX;
    }
    server->unblamed = count_unblamed(pacing, address->key.server);
    server->pause_ms = 0; /* The server has answered, so its next pause is short again. */
    if (rule->verdict == PACING_REST ||
        (rule->blames_address && keeps_failing(server, address, now_ms))) {
        address->rests_until_ms = now_ms + MS_IN_DAY;
        address->due_ms = 0;
        return PACING_REST;
    }
    if (rule->verdict == PACING_AGAIN) {
        address->due_ms = now_ms + pause_after(pacing, answer, address->failures++);
    }
    return rule->verdict;
}

enum pacing_verdict pacing_note(struct pacing *pacing, struct pacing_key key,
    const struct courier_answer *answer, uint64_t now_ms)
{
    struct pacing_server *server = &pacing->servers[key.server];
    if (answer->outcome == COURIER_HELD) {
        pacing_hold(pacing, key.server, now_ms + PACING_PAUSE_MS);
        return PACING_AGAIN;
    }
    if (answer->outcome == COURIER_SENT) {
        pacing_forget(pacing, key);
        const uint64_t other = server->served[server->served[0] == key.hash ? 1 : 0];
        *server = (struct pacing_server){.accepted_ms = now_ms,
            .unblamed = count_unblamed(pacing, key.server),
            .served = {key.hash, other}};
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
    address->due_ms = now_ms + doubled(PACING_PAUSE_MS, address->failures++);
    return PACING_AGAIN;
}
