/* Grows an array on the heap. For one in an arena, see arena_grow(). Any thread. */
#ifndef BASE_ARRAY_H
#define BASE_ARRAY_H

#include <stddef.h>

/* Returns an array with space for `needed` items: `items` itself, or a larger array that replaces
 * it. The caller frees it. *room is the capacity in items; it is not read if items is NULL. Returns
 * NULL if there is not enough memory, and then changes nothing. */
void *array_grow(void *items, size_t needed, size_t item_size, size_t *room)
    __attribute__((warn_unused_result));

#endif
