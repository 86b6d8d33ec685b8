/* Checks the certificates that a peer sends, before mbedTLS sees them. Private to tls.
 *
 * mbedTLS first checks the signatures along the whole chain that the peer has sent, with the keys
 * in that chain, and only then whether it trusts the last one. One large RSA key costs more than a
 * second of processor time. So beside the peer's own certificate only our authority's may come;
 * many gRPC clients send it.
 *
 * TLS 1.2 sends certificates unencrypted, so this module can read them. */
#ifndef RPC_TLS_TLS_CHAIN_H
#define RPC_TLS_TLS_CHAIN_H

#include "base/buffer.h"
#include "base/status.h"

#include <mbedtls/x509_crt.h>

enum { TLS_CHAIN_HEAD = 5 };

/* The state of parsing one peer's handshake. Initialize it with zeros. */
struct tls_chain {
    uint8_t head[TLS_CHAIN_HEAD]; /* The header of the current record. */
    size_t head_size;
    size_t record_left;    /* Bytes of the current record that have not arrived. */
    struct buffer message; /* The handshake messages that are not complete. */
    bool over;             /* From here on everything is encrypted. */
};

void tls_chain_deinit(struct tls_chain *chain);

/* Checks received data of a handshake, in pieces of any size. Returns STATUS_UNAUTHENTICATED for a
 * certificate that is not the peer's own and lacks the name and key of one in `authority`.
 * Otherwise returns STATUS_OK or STATUS_NO_MEMORY. */
int tls_chain_check(
    struct tls_chain *chain, const mbedtls_x509_crt *authority, struct bytes received);

#endif
