/* The connection between `zhurnalctl join` and the administrator. It uses the cluster's TLS, with a
 * temporary CA made from the code. Each message is preceded by its size in four bytes.
 *
 * Threads: one. */
#ifndef CLI_SETUP_PAIRING_PAIRING_WIRE_H
#define CLI_SETUP_PAIRING_PAIRING_WIRE_H

#include "cli/setup/pairing/pairing_code.h"
#include "rpc/certs/throwaway.h"
#include "rpc/tls/tls.h"

#include <protobuf-c/protobuf-c.h>

enum {
    PAIRING_PORT = 7400,
    PAIRING_SECOND_PORT = 7402, /* Used if a node already listens on PAIRING_PORT. */
    PAIRING_MESSAGE_MAX = 16 << 20,
    PAIRING_HANDSHAKE_MS = 10 * 1000,
    /* The wait for join's answer. It is long, as a restored node reads its whole log at start. */
    PAIRING_ANSWER_MS = 10 * 60 * 1000,
};

struct pairing_wire {
    int fd;                     /* -1: closed. */
    struct tls_connection *tls; /* NULL: a socket between two processes of this machine. */
    struct buffer received;
};

/* Creates the TLS context for pairing from the pairing code. The caller destroys *context. */
int pairing_context(struct tls_context **context, const struct pairing_code *code,
    const struct key_pair *own, enum tls_role role, struct error *err);

/* The wire takes ownership of fd. Always call pairing_wire_close(). A NULL context means no TLS. */
int pairing_wire_open(
    struct pairing_wire *wire, int fd, struct tls_context *context, struct error *err);
void pairing_wire_close(struct pairing_wire *wire);

/* Sends the pending bytes, and waits up to wait_ms to read some. STATUS_DEADLINE: none came.
 * STATUS_UNAVAILABLE: the other side has closed. Other failures are those of tls_feed(). */
int pairing_wire_turn(struct pairing_wire *wire, int wait_ms, struct error *err);

int pairing_wire_send(struct pairing_wire *wire, struct bytes message, struct error *err);
int pairing_wire_send_message(
    struct pairing_wire *wire, const ProtobufCMessage *message, struct error *err);

/* Replaces the contents of `message` by the next complete message. Returns STATUS_NOT_FOUND if
 * there is none yet, or STATUS_TOO_LARGE. */
int pairing_wire_take(struct pairing_wire *wire, struct buffer *message, struct error *err);
/* Like pairing_wire_take(), but waits up to wait_ms for each piece of the message. */
int pairing_wire_receive(
    struct pairing_wire *wire, int wait_ms, struct buffer *message, struct error *err);

#endif
