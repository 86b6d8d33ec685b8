#include "rpc/tls/tls.h"

#include "base/status.h"
#include "rpc/certs/mbed.h"
#include "rpc/tls/tls_chain.h"
#include "rpc/tls/tls_context.h"

#include <mbedtls/ssl.h>

#include <assert.h>
#include <stdlib.h>

/* ---- why a connection has failed, in a sentence for administrators ---- */

struct reason {
    int key;
    int status;
    const char *text;
};

/* A certificate may have several faults. The first matching row is reported, so the most important
 * one comes first. */
static const struct reason FLAGS[] = {
    {MBEDTLS_X509_BADCERT_MISSING, STATUS_UNAUTHENTICATED, "the peer sent no certificate"},
    {MBEDTLS_X509_BADCERT_NOT_TRUSTED, STATUS_UNAUTHENTICATED,
        "the peer's certificate is signed by an unknown CA"},
    {MBEDTLS_X509_BADCERT_EXPIRED, STATUS_UNAUTHENTICATED, TLS_PEER_EXPIRED},
    {MBEDTLS_X509_BADCERT_FUTURE, STATUS_UNAUTHENTICATED,
        "the peer's certificate is not valid yet: compare the clocks"},
};

static const struct reason FLAGS_AFTER_IDENTITY[] = {
    {MBEDTLS_X509_BADCERT_CN_MISMATCH, STATUS_UNAUTHENTICATED,
        "the peer's certificate is another host's"},
    {MBEDTLS_X509_BADCERT_EXT_KEY_USAGE, STATUS_UNAUTHENTICATED,
        "the peer's certificate is not meant for this side of a connection"},
};

static const struct reason CODES[] = {
    {MBEDTLS_ERR_SSL_NO_CLIENT_CERTIFICATE, STATUS_UNAUTHENTICATED, "the peer sent no certificate"},
    {MBEDTLS_ERR_SSL_ALLOC_FAILED, STATUS_NO_MEMORY, "TLS: out of memory"},
    {MBEDTLS_ERR_SSL_PEER_CLOSE_NOTIFY, STATUS_UNAVAILABLE, "the peer hung up in the handshake"},
    {MBEDTLS_ERR_SSL_INVALID_RECORD, STATUS_MALFORMED, "the peer does not speak TLS 1.2"},
#ifdef MBEDTLS_ERR_SSL_BAD_HS_CLIENT_HELLO /* mbedTLS 2. */
    {MBEDTLS_ERR_SSL_BAD_HS_CLIENT_HELLO, STATUS_MALFORMED, "the peer does not speak TLS 1.2"},
    {MBEDTLS_ERR_SSL_BAD_HS_PROTOCOL_VERSION, STATUS_MALFORMED, "the peer does not speak TLS 1.2"},
#else
    {MBEDTLS_ERR_SSL_BAD_PROTOCOL_VERSION, STATUS_MALFORMED, "the peer does not speak TLS 1.2"},
#endif
    {MBEDTLS_ERR_SSL_INVALID_MAC, STATUS_MALFORMED, "the connection was tampered with"},
};

/* Alerts from a peer that refuses us (RFC 5246 §7.2, RFC 7301 §3.2). */
static const struct reason ALERTS[] = {
    {MBEDTLS_SSL_ALERT_MSG_UNKNOWN_CA, STATUS_UNAUTHENTICATED,
        "the peer refuses our certificate: it is signed by a CA that the peer does not know"},
    {MBEDTLS_SSL_ALERT_MSG_CERT_EXPIRED, STATUS_UNAUTHENTICATED,
        "the peer refuses our certificate: it has expired, or is not valid yet"},
    {MBEDTLS_SSL_ALERT_MSG_CERT_REVOKED, STATUS_UNAUTHENTICATED, TLS_REFUSED_TEXT},
    {MBEDTLS_SSL_ALERT_MSG_BAD_CERT, STATUS_UNAUTHENTICATED, "the peer refuses our certificate"},
    {MBEDTLS_SSL_ALERT_MSG_UNSUPPORTED_CERT, STATUS_UNAUTHENTICATED,
        "the peer refuses our certificate: it is not meant for this side of a connection"},
    {MBEDTLS_SSL_ALERT_MSG_CERT_UNKNOWN, STATUS_UNAUTHENTICATED,
        "the peer refuses our certificate: it may not be valid yet by the peer's clock"},
    {MBEDTLS_SSL_ALERT_MSG_ACCESS_DENIED, STATUS_UNAUTHENTICATED,
        "the peer refuses our certificate: it expected another node or another cluster"},
    {MBEDTLS_SSL_ALERT_MSG_NO_APPLICATION_PROTOCOL, STATUS_MALFORMED,
        "the peer does not speak HTTP/2"},
    {MBEDTLS_SSL_ALERT_MSG_PROTOCOL_VERSION, STATUS_MALFORMED, "the peer does not speak TLS 1.2"},
    {MBEDTLS_SSL_ALERT_MSG_HANDSHAKE_FAILURE, STATUS_UNAUTHENTICATED,
        "the peer ended the handshake: no cipher in common, or it wants a certificate"},
};

#define ROWS(table) (sizeof(table) / sizeof(table)[0])

static int set(struct error *err, const struct reason *reason)
{
    return error_set(err, reason->status, "%s", reason->text);
}

static const struct reason *find(const struct reason *rows, size_t count, int key)
{
    for (size_t i = 0; i < count; i++) {
        if (rows[i].key == key) {
            return &rows[i];
        }
    }
    return NULL;
}

static const struct reason *find_flag(const struct reason *rows, size_t count, uint32_t flags)
{
    for (size_t i = 0; i < count; i++) {
        if ((flags & (uint32_t)rows[i].key) != 0) {
            return &rows[i];
        }
    }
    return NULL;
}

static int refusal(uint32_t flags, const struct error *identity, struct error *err)
{
    const struct reason *row = find_flag(FLAGS, ROWS(FLAGS), flags);
    if (row != NULL) {
        return set(err, row);
    }
    if (identity->status != STATUS_OK) {
        return error_set(err, identity->status, "%s", identity->text);
    }
    row = find_flag(FLAGS_AFTER_IDENTITY, ROWS(FLAGS_AFTER_IDENTITY), flags);
    if (row != NULL) {
        return set(err, row);
    }
    return error_set(err, STATUS_UNAUTHENTICATED,
        "the peer's certificate is refused: its key or signature is too weak (flags 0x%x)", flags);
}

/* Explains mbedTLS's code, and its flags if it refused a certificate. identity is our own reason to
 * refuse the peer's identity, if any. Returns the status. */
static int tls_reason(
    mbedtls_ssl_context *ssl, int code, const struct error *identity, struct error *err)
{
    if (code == MBEDTLS_ERR_X509_CERT_VERIFY_FAILED) {
        return refusal(mbedtls_ssl_get_verify_result(ssl), identity, err);
    }
    if (code == MBEDTLS_ERR_SSL_FATAL_ALERT_MESSAGE) {
        int alert = ssl->MBEDTLS_PRIVATE(in_msg)[1];
        const struct reason *row = find(ALERTS, ROWS(ALERTS), alert);
        return row != NULL ? set(err, row)
                           : error_set(err, STATUS_UNAVAILABLE,
                                 "the peer ended the connection with TLS alert %d", alert);
    }
    const struct reason *row = find(CODES, ROWS(CODES), code);
    return row != NULL ? set(err, row) : mbed_error(err, STATUS_MALFORMED, code, "TLS");
}

/* ---- the connection ---- */

enum { RECORD_MAX = 16 * 1024 }; /* The maximum size of one record's plaintext (RFC 5246 §6.2.1). */

struct tls_connection {
    struct tls_context *context;
    uint64_t node; /* The node that must answer; 0: any. */
    mbedtls_ssl_context ssl;
    struct bytes input; /* Borrowed while tls_feed() runs. */
    struct buffer output;
    struct tls_chain chain;
    struct identity peer;
    struct error refusal; /* Why the peer's identity was refused. */
    struct error failure; /* The first failure; the connection is over. */
    bool established;
    bool closed;
    bool ended;
};

/* ---- mbedTLS's side: never blocks, so a write is never partial ---- */

static int take_output(void *arg, const unsigned char *data, size_t size)
{
    struct tls_connection *connection = arg;
    if (buffer_append(&connection->output, data, size) != STATUS_OK) {
        return MBEDTLS_ERR_SSL_ALLOC_FAILED;
    }
    return (int)size;
}

static int give_input(void *arg, unsigned char *out, size_t size)
{
    struct tls_connection *connection = arg;
    struct bytes *input = &connection->input;
    if (input->size == 0) {
        return MBEDTLS_ERR_SSL_WANT_READ;
    }
    size_t n = size < input->size ? size : input->size;
    memcpy(out, input->data, n);
    input->data += n;
    input->size -= n;
    return (int)n;
}

static int check_peer(struct tls_connection *connection, struct bytes der, struct error *err)
{
    struct tls_context *context = connection->context;
    int status = identity_from_der(&connection->peer, der, err);
    if (status == STATUS_OK) {
        status = identity_check_cluster(&connection->peer, context->self.cluster, err);
    }
    if (status == STATUS_OK && context->role == TLS_CLIENT) {
        status = identity_check_node(&connection->peer, connection->node, err);
    }
    return status;
}

/* mbedTLS calls this function for each certificate of the peer's chain during the handshake. Depth
 * 0 is the peer's own. If it is refused, the peer gets an alert. */
static int verify(void *arg, mbedtls_x509_crt *crt, int depth, uint32_t *flags)
{
    struct tls_connection *connection = arg;
    if (depth == 0) {
        struct bytes der = bytes_of(crt->raw.p, crt->raw.len);
        if (check_peer(connection, der, &connection->refusal) != STATUS_OK) {
            *flags |= MBEDTLS_X509_BADCERT_OTHER;
        }
    }
    return 0;
}

/* ---- creating and destroying ---- */

static int set_up(struct tls_connection *connection, struct error *err)
{
    mbedtls_ssl_context *ssl = &connection->ssl;
    int code = mbedtls_ssl_setup(ssl, &connection->context->config);
    if (code == 0 && connection->context->role == TLS_CLIENT) {
        char host[IDENTITY_HOST_SIZE];
        /* Without a name mbedTLS checks none. check_peer() still requires one of our nodes. */
        code = mbedtls_ssl_set_hostname(
            ssl, connection->node == 0 ? NULL : identity_host(connection->node, host));
    }
    if (code != 0) {
        return tls_reason(ssl, code, &connection->refusal, err);
    }
    mbedtls_ssl_set_bio(ssl, connection, take_output, give_input, NULL);
    mbedtls_ssl_set_verify(ssl, verify, connection);
    return STATUS_OK;
}

int tls_connection_create(struct tls_connection **connection, struct tls_context *context,
    uint64_t node, struct error *err)
{
    assert(context->role == TLS_CLIENT || node == 0);
    *connection = NULL;
    struct tls_connection *made = calloc(1, sizeof *made);
    if (made == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "TLS: out of memory");
    }
    made->context = context;
    made->node = node;
    tls_context_hold(context);
    mbedtls_ssl_init(&made->ssl);
    buffer_init(&made->output);
    int status = set_up(made, err);
    if (status == STATUS_OK && context->role == TLS_CLIENT) {
        /* The client sends the first message. */
        struct buffer none = {0};
        status = tls_feed(made, bytes_of(NULL, 0), &none, err);
        assert(none.size == 0);
        buffer_deinit(&none);
    }
    if (status != STATUS_OK) {
        tls_connection_destroy(made);
        return status;
    }
    *connection = made;
    return STATUS_OK;
}

void tls_connection_destroy(struct tls_connection *connection)
{
    if (connection == NULL) {
        return;
    }
    mbedtls_ssl_free(&connection->ssl);
    buffer_deinit(&connection->output);
    tls_chain_deinit(&connection->chain);
    tls_context_release(connection->context);
    free(connection);
}

/* ---- bytes ---- */

static bool wants_more(int code)
{
    assert(code != MBEDTLS_ERR_SSL_WANT_WRITE);
    return code == MBEDTLS_ERR_SSL_WANT_READ;
}

static int fail(struct tls_connection *connection, int code)
{
    if (code == MBEDTLS_ERR_SSL_NO_CLIENT_CERTIFICATE) {
        /* mbedTLS sends no alert in this case (RFC 5246 §7.4.6). */
        (void)mbedtls_ssl_send_alert_message(&connection->ssl, MBEDTLS_SSL_ALERT_LEVEL_FATAL,
            MBEDTLS_SSL_ALERT_MSG_HANDSHAKE_FAILURE);
    }
    return tls_reason(&connection->ssl, code, &connection->refusal, &connection->failure);
}

/* Without ALPN the peer may speak any protocol. With "h2" it speaks HTTP/2 (RFC 9113 §3.2). */
bool tls_is_http2(const struct tls_connection *connection)
{
    const char *protocol = mbedtls_ssl_get_alpn_protocol(&connection->ssl);
    return protocol != NULL && strcmp(protocol, "h2") == 0;
}

static int finish_handshake(struct tls_connection *connection)
{
    if (connection->context->role == TLS_CLIENT && !tls_is_http2(connection)) {
        (void)mbedtls_ssl_send_alert_message(&connection->ssl, MBEDTLS_SSL_ALERT_LEVEL_FATAL,
            MBEDTLS_SSL_ALERT_MSG_NO_APPLICATION_PROTOCOL);
        return error_set(
            &connection->failure, STATUS_MALFORMED, "the peer does not offer HTTP/2 (ALPN \"h2\")");
    }
    /* mbedTLS has called verify(), because the configuration requires a certificate. */
    assert(connection->peer.kind != 0 && connection->refusal.status == STATUS_OK);
    connection->established = true;
    tls_chain_deinit(&connection->chain);
    return STATUS_OK;
}

static int shake_hands(struct tls_connection *connection)
{
    int code = mbedtls_ssl_handshake(&connection->ssl);
    if (code == 0) {
        return finish_handshake(connection);
    }
    return wants_more(code) ? STATUS_OK : fail(connection, code);
}

static int read_record(struct tls_connection *connection, struct buffer *plain)
{
    uint8_t *room = buffer_reserve(plain, RECORD_MAX);
    if (room == NULL) {
        return fail(connection, MBEDTLS_ERR_SSL_ALLOC_FAILED);
    }
    int code = mbedtls_ssl_read(&connection->ssl, room, RECORD_MAX);
    if (code > 0) {
        buffer_commit(plain, (size_t)code);
        return STATUS_OK;
    }
    if (code == 0 || code == MBEDTLS_ERR_SSL_PEER_CLOSE_NOTIFY) {
        connection->ended = true;
        return STATUS_OK;
    }
    return wants_more(code) ? STATUS_OK : fail(connection, code);
}

static int answer(const struct tls_connection *connection, struct error *err)
{
    const struct error *failure = &connection->failure;
    if (failure->status != STATUS_OK) {
        return error_set(err, failure->status, "%s", failure->text);
    }
    return STATUS_OK;
}

/* Refuses certificates that mbedTLS must not see. */
static void check_chain(struct tls_connection *connection, struct bytes ciphertext)
{
    struct error *failure = &connection->failure;
    int status = tls_chain_check(&connection->chain, &connection->context->authority, ciphertext);
    if (status == STATUS_UNAUTHENTICATED) {
        (void)mbedtls_ssl_send_alert_message(
            &connection->ssl, MBEDTLS_SSL_ALERT_LEVEL_FATAL, MBEDTLS_SSL_ALERT_MSG_UNKNOWN_CA);
        error_set(
            failure, status, "the peer sent certificates beside its own that are not our CA's");
    } else if (status != STATUS_OK) {
        error_set(failure, status, "TLS: out of memory");
    }
}

int tls_feed(struct tls_connection *connection, struct bytes ciphertext, struct buffer *plain,
    struct error *err)
{
    if (!connection->established && connection->failure.status == STATUS_OK) {
        check_chain(connection, ciphertext);
    }
    connection->input = ciphertext;
    /* Each iteration reads one record or a part of it, so the loop ends when all input is read. The
     * first iteration also runs without input, for a client's first message. */
    bool more = connection->failure.status == STATUS_OK && !connection->ended;
    while (more) {
        size_t before = connection->input.size;
        int status =
            connection->established ? read_record(connection, plain) : shake_hands(connection);
        assert(status == connection->failure.status);
        more = status == STATUS_OK && !connection->ended && connection->input.size > 0 &&
            connection->input.size < before;
    }
    connection->input = bytes_of(NULL, 0);
    return answer(connection, err);
}

int tls_write(struct tls_connection *connection, struct bytes plain, struct error *err)
{
    assert(connection->established && !connection->closed);
    while (plain.size > 0 && connection->failure.status == STATUS_OK) {
        int code = mbedtls_ssl_write(&connection->ssl, plain.data, plain.size);
        if (code <= 0) {
            (void)fail(connection, code);
        } else {
            plain.data += code;
            plain.size -= (size_t)code;
        }
    }
    return answer(connection, err);
}

void tls_close(struct tls_connection *connection)
{
    bool speaking = connection->established && connection->failure.status == STATUS_OK;
    if (speaking && !connection->closed) {
        connection->closed = true;
        /* This fails only without memory. The connection then ends without close_notify. */
        (void)mbedtls_ssl_close_notify(&connection->ssl);
    }
}

void tls_refuse(struct tls_connection *connection)
{
    connection->closed = true;
    (void)mbedtls_ssl_send_alert_message(
        &connection->ssl, MBEDTLS_SSL_ALERT_LEVEL_FATAL, MBEDTLS_SSL_ALERT_MSG_CERT_REVOKED);
}

struct buffer *tls_output(struct tls_connection *connection)
{
    return &connection->output;
}

bool tls_established(const struct tls_connection *connection)
{
    return connection->established;
}

bool tls_ended(const struct tls_connection *connection)
{
    return connection->ended;
}

const struct identity *tls_peer(const struct tls_connection *connection)
{
    assert(connection->established);
    return &connection->peer;
}

struct bytes tls_peer_der(const struct tls_connection *connection)
{
    assert(connection->established);
    const mbedtls_x509_crt *crt = mbedtls_ssl_get_peer_cert(&connection->ssl);
    assert(crt != NULL); /* MBEDTLS_SSL_KEEP_PEER_CERTIFICATE is on in every distribution. */
    return bytes_of(crt->raw.p, crt->raw.len);
}

const struct identity *tls_expired_peer(const struct tls_connection *connection)
{
    bool expired = !connection->established && connection->peer.kind != 0 &&
        mbedtls_ssl_get_verify_result(&connection->ssl) == MBEDTLS_X509_BADCERT_EXPIRED;
    return expired ? &connection->peer : NULL;
}

const char *tls_cipher(const struct tls_connection *connection)
{
    assert(connection->established);
    return mbedtls_ssl_get_ciphersuite(&connection->ssl);
}
