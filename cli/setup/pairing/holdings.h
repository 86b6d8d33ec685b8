/* The holdings are what a machine returns to a new CA: the keys of its portal, and what it knows of
 * the cluster. The pairing code alone must not be enough to get them. So the CA signs its request
 * for this one run of join, and the answer is encrypted for a key that the request names.
 *
 * This module touches no file. Threads: one. */
#ifndef CLI_SETUP_PAIRING_HOLDINGS_H
#define CLI_SETUP_PAIRING_HOLDINGS_H

#include "cli/common/fingerprint.h"
#include "cli/setup/pairing/assignment.h"
#include "proto/credentials/sealed_box.h"
#include "rpc/certs/authority.h"

/* ---- the administrator's side ---- */

/* A request for a machine's keys. It points into itself, so do not move it. Always call
 * holdings_asking_deinit(). */
struct holdings_asking {
    Zhurnal__Pairing__V1__Assignment message; /* The message to send. */
    /* The fields below are private. */
    Zhurnal__Pairing__V1__HoldingsRequest request;
    struct buffer authority, signature;
    struct sealed_box_keys box;
};

/* Builds the signed request. machine_key is the machine's public key from the TLS handshake. */
int holdings_ask(struct holdings_asking *asking, const struct authority *authority,
    struct bytes machine_key, struct error *err);
/* Decrypts and checks the answer. *holdings is allocated in the arena. */
int holdings_open(const struct holdings_asking *asking, struct bytes sealed, struct arena *arena,
    const Zhurnal__Pairing__V1__Holdings **holdings, struct error *err);
void holdings_asking_deinit(struct holdings_asking *asking);

/* ---- the machine's side ---- */

/* Returns STATUS_DENIED unless the CA's certificate, in DER, has the fingerprint of the offer. */
int holdings_check_authority(
    struct bytes authority, const Zhurnal__Pairing__V1__Offer *offer, struct error *err);
/* Checks that the request's CA has the offer's fingerprint, and signed it for this machine. */
int holdings_check_request(const Zhurnal__Pairing__V1__Assignment *message,
    const Zhurnal__Pairing__V1__Offer *offer, struct bytes machine_key, struct error *err);
/* Appends the encrypted answer to `sealed`. The request must have passed the check above. */
int holdings_seal(const Zhurnal__Pairing__V1__Holdings *holdings,
    const Zhurnal__Pairing__V1__HoldingsRequest *request, struct buffer *sealed, struct error *err);

#endif
