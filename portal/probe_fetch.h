/* Fetches /health at the portal's public address, and finds out whether a portal of this cluster
 * answers. The request has a random challenge. The answer has the portal's name, its machine's host
 * name, and a MAC of all three under portal.key, which the portals of one address share. It is not
 * a signature, because anybody could then keep a portal busy signing.
 *
 * Threads: probe_fetch() blocks, and needs one of its own. Any for the others. */
#ifndef PORTAL_PROBE_FETCH_H
#define PORTAL_PROBE_FETCH_H

#include "portal/common/config.h"
#include "proto/credentials/keys.h"
#include "rpc/certs/identity.h"

#include <stdatomic.h>

#define PROBE_HEADER "Zhurnal-Probe" /* The HTTP header for the challenge and the proof. */

enum {
    PROBE_TARGETS_MAX = CONFIG_NODES_MAX + 1,
    PROBE_IP_SIZE = 48,
    PROBE_FAILURE_SIZE = 100,
    PROBE_PROOF_SIZE = IDENTITY_NAME_SIZE + CONFIG_NAME_SIZE + 72,
};

/* The portal that answers a probe. */
struct probe_witness {
    char name[IDENTITY_NAME_SIZE];
    char sub_name[CONFIG_NAME_SIZE];
};

struct probe_attempt {
    char sub_name[CONFIG_NAME_SIZE]; /* Input: the host to connect to. Empty: the main host. */
    bool is_made; /* False: skipped, because the host is an example name like journal.example. */
    char failure[PROBE_FAILURE_SIZE]; /* Empty: a portal has answered. */
    struct probe_witness witness;
    char ip[PROBE_IP_SIZE];
    int64_t begins_ms, ends_ms; /* The validity of the HTTPS certificate. 0: not known. */
};

struct probe_round {
    char address[CONFIG_TEXT_SIZE]; /* The portal's public address, with a slash at its end. */
    uint8_t key[KEYS_KEY_SIZE];
    struct probe_attempt attempts[PROBE_TARGETS_MAX];
    unsigned count;
    atomic_bool stop; /* Another thread may set this to abort probe_fetch(). */
};

/* Makes all attempts at once, and takes at most ten seconds. */
void probe_fetch(struct probe_round *round);

/* Writes the value of the answer's header PROBE_HEADER, and returns `proof`. */
const char *probe_prove(const uint8_t key[KEYS_KEY_SIZE], const char *challenge,
    const struct probe_witness *witness, char proof[PROBE_PROOF_SIZE]);
/* `proof` may be any text. *witness is valid only if the result is true. */
bool probe_verify(const uint8_t key[KEYS_KEY_SIZE], const char *challenge, const char *proof,
    struct probe_witness *witness);

/* Whether the host is below a domain that RFC 2606 reserves, such as journal.example. */
bool probe_is_example(const char *host);

#endif
