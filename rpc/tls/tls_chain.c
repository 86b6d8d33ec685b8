#include "rpc/tls/tls_chain.h"

#include "rpc/certs/mbed.h"

/* RFC 5246 §6.2.1 and §7.4. */
enum {
    CHANGE_CIPHER_SPEC = 20,
    HANDSHAKE = 22,
    CERTIFICATE = 11,
    LENGTH_SIZE = 3,
    MESSAGE_HEAD = 1 + LENGTH_SIZE,
    MESSAGE_MAX = 16 << 10, /* mbedTLS accepts no longer messages. */
};

void tls_chain_deinit(struct tls_chain *chain)
{
    buffer_deinit(&chain->message);
}

static size_t read_length(const uint8_t *at)
{
    return (size_t)at[0] << 16 | (size_t)at[1] << 8 | at[2];
}

/* Accepts any certificate with our CA's name and key, since the peer's may be older or newer than
 * ours. The same key costs mbedTLS no more time to check, and mbedTLS trusts only our copy. */
static bool is_trusted(const mbedtls_x509_crt *authority, struct bytes der)
{
    mbedtls_x509_crt crt;
    mbedtls_x509_crt_init(&crt);
    bool trusted = mbed_parse_der(&crt, der, NULL) == STATUS_OK && mbed_is_one_of(&crt, authority);
    mbedtls_x509_crt_free(&crt);
    return trusted;
}

/* Takes the next certificate out of the list. Returns false at its end. */
static bool next_certificate(struct bytes *list, struct bytes *der)
{
    if (list->size < LENGTH_SIZE) {
        return false;
    }
    size_t left = list->size - LENGTH_SIZE;
    size_t size = read_length(list->data);
    size = size < left ? size : left;
    *der = bytes_of(list->data + LENGTH_SIZE, size);
    *list = bytes_of(der->data + size, left - size);
    return true;
}

/* body: the length of the list, then the certificates. Each authority is needed once at most, so
 * there can be no more certificates than authorities. */
static int check_certificates(const mbedtls_x509_crt *authority, struct bytes body)
{
    struct bytes der;
    if (body.size < LENGTH_SIZE) {
        return STATUS_OK; /* mbedTLS will refuse this message. */
    }
    struct bytes list = bytes_of(body.data + LENGTH_SIZE, body.size - LENGTH_SIZE);
    const mbedtls_x509_crt *allowed = authority;
    (void)next_certificate(&list, &der); /* Skips the peer's own certificate. */
    while (next_certificate(&list, &der)) {
        if (allowed == NULL || !is_trusted(authority, der)) {
            return STATUS_UNAUTHENTICATED;
        }
        allowed = allowed->next;
    }
    return STATUS_OK;
}

/* A message may be split over several records, and a record may hold several messages. */
static int check_messages(
    struct tls_chain *chain, const mbedtls_x509_crt *authority, struct bytes piece)
{
    int status = buffer_append(&chain->message, piece.data, piece.size);
    struct bytes held = buffer_bytes(&chain->message);
    while (status == STATUS_OK && held.size >= MESSAGE_HEAD) {
        size_t size = read_length(held.data + 1);
        if (size > MESSAGE_MAX) {
            return STATUS_UNAUTHENTICATED;
        }
        if (held.size - MESSAGE_HEAD < size) {
            break;
        }
        if (held.data[0] == CERTIFICATE) {
            status = check_certificates(authority, bytes_of(held.data + MESSAGE_HEAD, size));
        }
        buffer_consume(&chain->message, MESSAGE_HEAD + size);
        held = buffer_bytes(&chain->message);
    }
    return status;
}

static void begin_record(struct tls_chain *chain, uint8_t byte)
{
    chain->head[chain->head_size++] = byte;
    if (chain->head_size == TLS_CHAIN_HEAD) {
        chain->head_size = 0;
        chain->record_left = (size_t)chain->head[3] << 8 | chain->head[4];
        chain->over = chain->head[0] == CHANGE_CIPHER_SPEC;
    }
}

int tls_chain_check(
    struct tls_chain *chain, const mbedtls_x509_crt *authority, struct bytes received)
{
    int status = STATUS_OK;
    while (status == STATUS_OK && received.size > 0 && !chain->over) {
        size_t size = 1;
        if (chain->record_left == 0) {
            begin_record(chain, received.data[0]);
        } else {
            size = chain->record_left < received.size ? chain->record_left : received.size;
            chain->record_left -= size;
            if (chain->head[0] == HANDSHAKE) {
                status = check_messages(chain, authority, bytes_of(received.data, size));
            }
        }
        received = bytes_of(received.data + size, received.size - size);
    }
    return status;
}
