/* TLS without sockets: ciphertext in, plaintext out, and back.
 *
 * Both sides show a certificate and check the other's: our authority signed it, it is valid today,
 * and it contains an identity of our cluster (identity.h). Our cluster is that of our own
 * certificate. A client accepts only nodes. If it expects a certain node, it accepts only that one,
 * by its name <id>.zhurnal, never by its address. A peer is refused during the handshake, before
 * any plaintext is exchanged. tls_peer() tells who the peer is; the services decide what it may do.
 *
 * Only TLS 1.2 is accepted, with ECDHE and AEAD as HTTP/2 requires (RFC 9113 §9.2). A client
 * demands ALPN "h2". A server also accepts HTTP/1, and must ask tls_is_http2().
 * There is no renegotiation and no resumption, so every connection is checked completely. ChaCha20
 * is preferred to AES, because libsodium computes it for us (tls_library.c), and P-256 to X25519,
 * because mbedTLS 2.28 is 50 % faster with it.
 *
 * Call tls_library_init() before any thread starts: the detection of AES instructions is a race
 * (CVE-2025-52496). A client always sets the expected name (CVE-2025-27809).
 *
 * Threads: a connection belongs to one thread at a time. A context does not change after it is
 * created, so threads may share it. A handshake takes up to 5 ms of processor time and should not
 * run on the loop. */
#ifndef RPC_TLS_TLS_H
#define RPC_TLS_TLS_H

#include "base/buffer.h"
#include "base/bytes.h"
#include "base/status.h"
#include "rpc/certs/identity.h"

/* The reason that a connection failed, if the peer's certificate has ended. */
#define TLS_PEER_EXPIRED "the peer's certificate, or its authority's, has expired"

/* If the key is wrong, the error of tls_context_load() has these words between the two paths. */
#define TLS_WRONG_KEY " cannot be the key of "

enum tls_role { TLS_CLIENT, TLS_SERVER };

struct tls_context;
struct tls_connection;

/* PEM text: the authority's certificate, our certificate and our key. */
struct tls_credentials {
    struct bytes authority;
    struct bytes certificate;
    struct bytes key;
};

/* Like struct tls_credentials, but with the paths of PEM files. */
struct tls_files {
    const char *authority;
    const char *certificate;
    const char *key;
};

/* Call it once, before any other function of this header and before threads start. */
void tls_library_init(void);

/* The caller owns *context; it is NULL on failure. The credentials are copied. Returns
 * STATUS_INVALID with a sentence if they do not parse or do not match, or if a server's certificate
 * is not a node's. An expired certificate is accepted here: peers will refuse it and say why. */
int tls_context_create(struct tls_context **context, enum tls_role role,
    const struct tls_credentials *credentials, struct error *err);
int tls_context_load(struct tls_context **context, enum tls_role role,
    const struct tls_files *files, struct error *err);
/* Reads only the key from its file. The two certificates are given as PEM text. */
int tls_context_load_key(struct tls_context **context, enum tls_role role,
    const struct tls_files *files, struct bytes authority, struct bytes certificate,
    struct error *err);

/* Open connections keep what they need. To renew a certificate, load a new context, use it for new
 * connections and destroy the old one. NULL is allowed. */
void tls_context_destroy(struct tls_context *context);

/* Our own identity; borrowed as long as the context. */
const struct identity *tls_context_identity(const struct tls_context *context);

/* A client passes the node that it expects, or 0 for any node of the cluster; a server passes 0. A
 * client's first message is in tls_output() at once. The caller owns *connection; it is NULL on
 * failure. */
int tls_connection_create(struct tls_connection **connection, struct tls_context *context,
    uint64_t node, struct error *err);
void tls_connection_destroy(struct tls_connection *connection);

/* Processes all of the ciphertext, in pieces of any size, and appends the plaintext to plain. That
 * is never more than came in. After a failure the connection is over: every later call returns the
 * same status. tls_output() may then hold an alert that should be sent before closing.
 *
 * Failures, each with a sentence: STATUS_UNAUTHENTICATED if one side refuses the other.
 * STATUS_MALFORMED if the peer does not speak TLS 1.2, if a server lacks "h2", or if data was
 * changed on the way. STATUS_NO_MEMORY. */
int tls_feed(struct tls_connection *connection, struct bytes ciphertext, struct buffer *plain,
    struct error *err);

/* Encrypts plain and appends it to tls_output(). Call it only after the handshake and before
 * tls_close(). Failures are those of tls_feed(). */
int tls_write(struct tls_connection *connection, struct bytes plain, struct error *err);

/* Sends close_notify, once. Does nothing before the end of the handshake and after a failure. */
void tls_close(struct tls_connection *connection);

/* Tells the peer that its certificate is revoked. Only tls_close() may follow. */
void tls_refuse(struct tls_connection *connection);
/* The error that a refused peer reports, both during the handshake and during a call. */
#define TLS_REFUSED_TEXT "the node refuses this certificate: it is revoked"

/* Ciphertext to send. The caller consumes what it has sent. */
struct buffer *tls_output(struct tls_connection *connection);

/* Whether the handshake is complete and the peer was accepted. Stays true after a later failure. */
bool tls_established(const struct tls_connection *connection);

/* Whether both sides have agreed on HTTP/2. Call this only after the handshake. */
bool tls_is_http2(const struct tls_connection *connection);

/* Whether the peer sent close_notify. If the connection ends without it, data may be missing. */
bool tls_ended(const struct tls_connection *connection);

/* The peer's identity. Only after the handshake; borrowed as long as the connection. */
const struct identity *tls_peer(const struct tls_connection *connection);
/* The peer's certificate as DER. Only after the handshake; borrowed as long as the connection. */
struct bytes tls_peer_der(const struct tls_connection *connection);

/* Returns the peer's identity if the handshake failed only because its certificate has expired, or
 * else NULL. Our authority has signed it, but the peer has not proved that it has the key. */
const struct identity *tls_expired_peer(const struct tls_connection *connection);

/* The name of the cipher suite; static text. Only after the handshake. */
const char *tls_cipher(const struct tls_connection *connection);

#endif
