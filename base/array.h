/* Grows an array on the heap. For one in an arena, see arena_grow(). Any thread. */
#ifndef BASE_ARRAY_H
#define BASE_ARRAY_H

#include <stddef.h>

/* Returns room for `needed` items: items itself, or a larger array that takes its place. The caller
 * frees it. *room is for how many there is room; it is not read if items is NULL.
 * NULL: there is not so much memory, and nothing has changed. */
void *array_grow(void *items, size_t needed, size_t item_size, size_t *room)
    __attribute__((warn_unused_result));

#endif
