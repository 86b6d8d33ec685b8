#include "cli/setup/pairing/pairing_wire.h"

#include "base/integer.h"

#include <errno.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

enum { SIZE_BYTES = 4, PIECE = 16 << 10 };

int pairing_context(struct tls_context **context, const struct pairing_code *code,
    const struct key_pair *own, enum tls_role role, struct error *err)
{
    struct throwaway made;
    *context = NULL;
    int status = throwaway_make(
        &made, bytes_of(code->secret, sizeof code->secret), own, role == TLS_SERVER, err);
    if (status == STATUS_OK) {
        const struct tls_credentials credentials = {.authority = buffer_bytes(&made.authority),
            .certificate = buffer_bytes(&made.certificate),
            .key = buffer_bytes(&own->key)};
        status = tls_context_create(context, role, &credentials, err);
    }
    throwaway_deinit(&made);
    return status;
}

int pairing_wire_open(
    struct pairing_wire *wire, int fd, struct tls_context *context, struct error *err)
{
    *wire = (struct pairing_wire){.fd = fd};
    return context != NULL ? tls_connection_create(&wire->tls, context, 0, err) : STATUS_OK;
}

void pairing_wire_close(struct pairing_wire *wire)
{
    if (wire->fd >= 0) {
        (void)close(wire->fd);
    }
    tls_connection_destroy(wire->tls);
    buffer_wipe(&wire->received);
    *wire = (struct pairing_wire){.fd = -1};
}

static int wait_for(int fd, short event, int wait_ms, struct error *err)
{
    struct pollfd waited = {.fd = fd, .events = event};
    int count;
    do {
        count = poll(&waited, 1, wait_ms);
    } while (count < 0 && errno == EINTR);
    return count > 0 ? STATUS_OK
                     : error_set(err, STATUS_DEADLINE, "the other side does not answer");
}

static int send_all(int fd, struct bytes data, struct error *err)
{
    while (data.size > 0) {
        int status = wait_for(fd, POLLOUT, PAIRING_HANDSHAKE_MS, err);
        if (status != STATUS_OK) {
            return status;
        }
        ssize_t sent = send(fd, data.data, data.size, MSG_NOSIGNAL | MSG_DONTWAIT);
        if (sent < 0 && errno != EINTR && errno != EAGAIN) {
            return error_set(err, STATUS_UNAVAILABLE, "the other side has closed the connection");
        }
        data = sent > 0 ? bytes_of(data.data + sent, data.size - (size_t)sent) : data;
    }
    return STATUS_OK;
}

static int flush(struct pairing_wire *wire, struct error *err)
{
    if (wire->tls == NULL) {
        return STATUS_OK;
    }
    int status = send_all(wire->fd, buffer_bytes(tls_output(wire->tls)), err);
    buffer_clear(tls_output(wire->tls));
    return status;
}

int pairing_wire_turn(struct pairing_wire *wire, int wait_ms, struct error *err)
{
    uint8_t piece[PIECE];
    int status = flush(wire, err);
    if (status == STATUS_OK) {
        status = wait_for(wire->fd, POLLIN, wait_ms, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    ssize_t size = recv(wire->fd, piece, sizeof piece, MSG_DONTWAIT);
    if (size < 0 && (errno == EINTR || errno == EAGAIN)) {
        return STATUS_OK;
    }
    if (size <= 0) {
        return error_set(err, STATUS_UNAVAILABLE, "the other side has closed the connection");
    }
    if (wire->tls == NULL) {
        return buffer_append(&wire->received, piece, (size_t)size) == STATUS_OK
            ? STATUS_OK
            : error_no_memory(err);
    }
    status = tls_feed(wire->tls, bytes_of(piece, (size_t)size), &wire->received, err);
    /* After a refusal, this flush sends the TLS alert. */
    int flushed = flush(wire, status == STATUS_OK ? err : NULL);
    return status != STATUS_OK ? status : flushed;
}

static int put(struct pairing_wire *wire, struct bytes data, struct error *err)
{
    int status =
        wire->tls != NULL ? tls_write(wire->tls, data, err) : send_all(wire->fd, data, err);
    return status == STATUS_OK ? flush(wire, err) : status;
}

static int refuse_size(struct error *err)
{
    return error_set(err, STATUS_TOO_LARGE, "a pairing message can have at most %d MiB",
        PAIRING_MESSAGE_MAX >> 20);
}

int pairing_wire_send(struct pairing_wire *wire, struct bytes message, struct error *err)
{
    uint8_t size[SIZE_BYTES];
    if (message.size > PAIRING_MESSAGE_MAX) {
        return refuse_size(err);
    }
    put_u32_le(size, (uint32_t)message.size);
    int status = put(wire, bytes_of(size, sizeof size), err);
    return status == STATUS_OK ? put(wire, message, err) : status;
}

int pairing_wire_send_message(
    struct pairing_wire *wire, const ProtobufCMessage *message, struct error *err)
{
    struct buffer packed = {0};
    uint8_t *room = buffer_reserve(&packed, protobuf_c_message_get_packed_size(message) + 1);
    if (room == NULL) {
        return error_no_memory(err);
    }
    buffer_commit(&packed, protobuf_c_message_pack(message, room));
    int status = pairing_wire_send(wire, buffer_bytes(&packed), err);
    buffer_wipe(&packed);
    return status;
}

int pairing_wire_take(struct pairing_wire *wire, struct buffer *message, struct error *err)
{
    const struct bytes all = buffer_bytes(&wire->received);
    if (all.size < SIZE_BYTES) {
        return STATUS_NOT_FOUND;
    }
    size_t size = get_u32_le(all.data);
    if (size > PAIRING_MESSAGE_MAX) {
        return refuse_size(err);
    }
    if (all.size - SIZE_BYTES < size) {
        return STATUS_NOT_FOUND;
    }
    buffer_clear(message);
    if (buffer_append(message, all.data + SIZE_BYTES, size) != STATUS_OK) {
        return error_no_memory(err);
    }
    buffer_consume(&wire->received, SIZE_BYTES + size);
    return STATUS_OK;
}

int pairing_wire_receive(
    struct pairing_wire *wire, int wait_ms, struct buffer *message, struct error *err)
{
    int status;
    while ((status = pairing_wire_take(wire, message, err)) == STATUS_NOT_FOUND) {
        status = pairing_wire_turn(wire, wait_ms, err);
        if (status != STATUS_OK) {
            break;
        }
    }
    return status;
}
