#include "portal/probe_fetch.h"

#include "base/hex.h"
#include "base/uuid.h"
#include "portal/notifications/courier_get.h"

#include <sodium.h>

#include <assert.h>
#include <netdb.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

enum { CHALLENGE_BYTES = 16, MAC_BYTES = 32 };

/* ---- the proof ---- */

const char *probe_prove(const uint8_t key[KEYS_KEY_SIZE], const char *challenge,
    const struct probe_witness *witness, char proof[PROBE_PROOF_SIZE])
{
    const char *const parts[] = {"zhurnal probe", challenge, witness->name, witness->sub_name};
    crypto_generichash_state state;
    uint8_t mac[MAC_BYTES];
    char digits[2 * MAC_BYTES + 1];
    (void)crypto_generichash_init(&state, key, KEYS_KEY_SIZE, sizeof mac);
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        (void)crypto_generichash_update(&state, (const uint8_t *)parts[i], strlen(parts[i]) + 1);
    }
    (void)crypto_generichash_final(&state, mac, sizeof mac);
    (void)snprintf(proof, PROBE_PROOF_SIZE, "%s/%s/%s", witness->name, witness->sub_name,
        hex_encode(mac, sizeof mac, digits));
    return proof;
}

/* Names that are too long get cut here. That is safe: the proof then differs, and is refused. */
bool probe_verify(const uint8_t key[KEYS_KEY_SIZE], const char *challenge, const char *proof,
    struct probe_witness *witness)
{
    char right[PROBE_PROOF_SIZE];
    const size_t size = strcspn(proof, "/");
    const char *rest = proof + size + (proof[size] == '/');
    (void)snprintf(witness->name, sizeof witness->name, "%.*s", (int)size, proof);
    (void)snprintf(
        witness->sub_name, sizeof witness->sub_name, "%.*s", (int)strcspn(rest, "/"), rest);
    return strcmp(probe_prove(key, challenge, witness, right), proof) == 0;
}

/* ---- names that lead nowhere ---- */

bool probe_is_example(const char *host)
{
    static const char *const domains[] = {
        "example", "test", "invalid", "example.com", "example.net", "example.org"};
    size_t size = strlen(host);
    size -= size > 0 && host[size - 1] == '.';
    for (size_t i = 0; i < sizeof domains / sizeof *domains; i++) {
        const size_t tail = strlen(domains[i]);
        if (size >= tail && strncasecmp(host + size - tail, domains[i], tail) == 0 &&
            (size == tail || host[size - tail - 1] == '.')) {
            return true;
        }
    }
    return false;
}

/* Reads only the machine's own hosts file, because the DNS cannot list its names. No other thread
 * of the portal iterates over that file. */
static bool is_in_hosts_file(const char *host)
{
    enum { ROOM = 8192 };
    char room[ROOM];
    struct hostent entry, *read = NULL;
    int why;
    bool found = false;
    sethostent(0); /* NOLINT(concurrency-mt-unsafe) */
    while (!found && gethostent_r(&entry, room, sizeof room, &read, &why) == 0 && read != NULL) {
        found = strcasecmp(entry.h_name, host) == 0;
        for (char **alias = entry.h_aliases; *alias != NULL; alias++) {
            found = found || strcasecmp(*alias, host) == 0;
        }
    }
    endhostent(); /* NOLINT(concurrency-mt-unsafe) */
    return found;
}

/* Example names are not fetched, so copying the manual's commands sends nothing to strangers. */
static bool leads_somewhere(const char *address, const char *sub_name)
{
    char host[CONFIG_NAME_SIZE];
    const char *name = sub_name[0] != '\0' ? sub_name : strchr(address, '/') + 2;
    (void)snprintf(host, sizeof host, "%.*s", (int)strcspn(name, ":/"), name);
    return !probe_is_example(host) || is_in_hosts_file(host);
}

/* ---- fetching ---- */

/* A portal's 503 counts as an answer: it reports the faults of its schools by itself. */
static void validate(
    const struct courier_get *get, const uint8_t *key, struct probe_attempt *attempt)
{
    (void)snprintf(attempt->ip, sizeof attempt->ip, "%s", get->ip);
    attempt->begins_ms = get->begins_ms;
    attempt->ends_ms = get->ends_ms;
    if (get->failure != NULL) {
        (void)snprintf(attempt->failure, sizeof attempt->failure, "%s", get->failure);
    } else if (!probe_verify(key, get->sent, get->received, &attempt->witness)) {
        (void)snprintf(attempt->failure, sizeof attempt->failure,
            "HTTP %ld, not from a portal of this cluster", get->status);
    }
}

void probe_fetch(struct probe_round *round)
{
    static_assert((int)PROBE_TARGETS_MAX <= (int)COURIER_GETS_MAX, "all go at once");
    static_assert((int)PROBE_PROOF_SIZE <= (int)COURIER_HEADER_SIZE, "a proof is read whole");
    struct courier_get requests[PROBE_TARGETS_MAX] = {0};
    char url[CONFIG_TEXT_SIZE + sizeof "health"];
    unsigned count = 0;
    for (unsigned i = 0; i < round->count; i++) {
        struct probe_attempt *attempt = &round->attempts[i];
        uint8_t challenge[CHALLENGE_BYTES];
        attempt->is_made = leads_somewhere(round->address, attempt->sub_name);
        if (attempt->is_made) {
            random_bytes(challenge, sizeof challenge);
            (void)hex_encode(challenge, sizeof challenge, requests[count].sent);
            requests[count++].via = attempt->sub_name;
        }
    }
    (void)snprintf(url, sizeof url, "%shealth", round->address);
    courier_get(url, PROBE_HEADER, requests, count, &round->stop);
    for (unsigned i = 0, next = 0; i < round->count; i++) {
        if (round->attempts[i].is_made) {
            validate(&requests[next++], round->key, &round->attempts[i]);
        }
    }
}
