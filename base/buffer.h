/* A queue of bytes: append at the end, consume from the front.
 *
 * The contents are the size bytes from bytes + begin. Consumed space is reused when the end of the
 * memory is reached; only buffer_deinit() frees memory. A zeroed struct is an empty buffer. The
 * buffer has no limit of its own: callers must enforce theirs. (BUFFER_SIZE_MAX only prevents
 * overflow in arithmetic.)
 *
 * Threads: one at a time. */
#ifndef BASE_BUFFER_H
#define BASE_BUFFER_H

#include "base/bytes.h"

enum { BUFFER_SIZE_MAX = 1 << 30 };

struct buffer {
    uint8_t *bytes;
    size_t begin;
    size_t size;
    size_t capacity;
};

void buffer_init(struct buffer *buffer);
/* Frees the memory. The buffer is then empty and can be used again. */
void buffer_deinit(struct buffer *buffer);
/* Like buffer_deinit(), but erases the memory first. Use it for secret keys. */
void buffer_wipe(struct buffer *buffer);

/* Returns the contents. They are valid until the buffer next changes. */
struct bytes buffer_bytes(const struct buffer *buffer);

/* Returns room for size bytes after the contents. Write there and call buffer_commit() with the
 * number of bytes written, before any other call on this buffer. Returns NULL without memory; the
 * contents are then unchanged. */
uint8_t *buffer_reserve(struct buffer *buffer, size_t size);
void buffer_commit(struct buffer *buffer, size_t size);

/* Returns STATUS_OK, or STATUS_NO_MEMORY with the contents unchanged. data must not point into this
 * buffer. */
int buffer_append(struct buffer *buffer, const void *data, size_t size);

/* Removes the first size bytes. The buffer must hold that many. */
void buffer_consume(struct buffer *buffer, size_t size);
void buffer_clear(struct buffer *buffer);

#endif
