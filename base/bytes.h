/* A pointer to borrowed bytes. A function that returns one documents how long it is valid. */
#ifndef BASE_BYTES_H
#define BASE_BYTES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

struct bytes {
    const uint8_t *data;
    size_t size;
};

static inline struct bytes bytes_of(const void *data, size_t size)
{
    return (struct bytes){.data = data, .size = size};
}

/* The bytes do not include the text's final NUL. */
static inline struct bytes bytes_of_text(const char *text)
{
    return bytes_of(text, strlen(text));
}

static inline bool bytes_equal(struct bytes a, struct bytes b)
{
    return a.size == b.size && (a.size == 0 || memcmp(a.data, b.data, a.size) == 0);
}

static inline bool bytes_equal_text(struct bytes bytes, const char *text)
{
    return bytes_equal(bytes, bytes_of_text(text));
}

/* Lets the processor fetch the first bytes, up to a page, while it does other work. It can only
 * save time: a wrong address is ignored. */
static inline void bytes_prefetch(uintptr_t address, size_t size)
{
    enum { CACHE_LINE = 64, MOST = 4096 };
    uintptr_t end = address + (size < MOST ? size : MOST);
    for (uintptr_t at = address & ~(uintptr_t)(CACHE_LINE - 1); at < end; at += CACHE_LINE) {
        __builtin_prefetch((const void *)at);
    }
}

#endif
