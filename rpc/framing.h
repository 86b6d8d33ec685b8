/* Splits the body of a gRPC stream into messages. Each message has a prefix: one byte for
 * compression and four bytes for the length.
 *
 * A message above the limit is recognized by its prefix, before it is buffered. Threads: one at a
 * time. */
#ifndef RPC_FRAMING_H
#define RPC_FRAMING_H

#include "base/buffer.h"

enum { FRAMING_PREFIX_SIZE = 5 };

struct framing {
    struct buffer buffer;
    size_t message_max;
    size_t taken;      /* Bytes at the front of the buffer that framing_take() has returned. */
    bool takes_packed; /* Compressed messages are returned too, as they are. */
    bool was_packed;   /* The last message from framing_take() was compressed. */
};

void framing_init(struct framing *framing, size_t message_max);
void framing_deinit(struct framing *framing);

/* Bytes in the buffer that framing_take() has not returned yet. */
size_t framing_held(const struct framing *framing);

/* Returns STATUS_OK or STATUS_NO_MEMORY. The last message returned is no longer valid. */
int framing_push(struct framing *framing, struct bytes data);

/* Returns the next message without removing it. STATUS_OK: *message is borrowed until the next push
 * or take. STATUS_NOT_FOUND: the message is not complete. STATUS_TOO_LARGE: it is above the limit.
 * STATUS_MALFORMED: the first byte is neither 0 nor 1. STATUS_UNIMPLEMENTED: the message is
 * compressed, and takes_packed is false. */
int framing_peek(const struct framing *framing, struct bytes *message);
/* Returns and removes the next message. The result is the same as of framing_peek(). */
int framing_take(struct framing *framing, struct bytes *message);

void framing_prefix(uint8_t out[FRAMING_PREFIX_SIZE], size_t message_size);

#endif
