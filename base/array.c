#include "base/array.h"

#include <assert.h>
#include <stdint.h>
#include <stdlib.h>

enum { FIRST_BYTES = 1024 };

void *array_grow(void *items, size_t needed, size_t item_size, size_t *room)
{
    assert(item_size > 0);
    if (items != NULL && needed <= *room) {
        return items;
    }
    if (needed > PTRDIFF_MAX / 2 / item_size) {
        return NULL;
    }
    /* The capacity doubles, so that adding item by item takes linear time. */
    size_t wanted = item_size < FIRST_BYTES ? FIRST_BYTES / item_size : 1;
    while (wanted < needed) {
        wanted *= 2;
    }
    void *grown = realloc(items, wanted * item_size);
    if (grown != NULL) {
        *room = wanted;
    }
    return grown;
}
