#include "proto/base/spare.h"

#include <malloc.h>
#include <stdlib.h>
#include <string.h>

enum { STEP = 32, LISTS = SPARE_SIZE_MAX / STEP + 1 };

struct block {
    struct block *next;
};

static _Thread_local struct {
    struct block *lists[LISTS]; /* Blocks in list n have at least n * STEP bytes. */
    size_t room;                /* So many bytes more may be kept. */
} spare;

void spare_keep(size_t bytes)
{
    for (size_t n = 0; n < LISTS; n++) {
        while (spare.lists[n] != NULL) {
            struct block *block = spare.lists[n];
            spare.lists[n] = block->next;
            free(block);
        }
    }
#ifdef __SANITIZE_ADDRESS__
    bytes = 0;
#endif
    spare.room = bytes;
}

void *spare_malloc(size_t size)
{
    if (size > SPARE_SIZE_MAX) {
        return malloc(size);
    }
    size_t n = (size + STEP - 1) / STEP;
    struct block *block = spare.lists[n];
    if (block == NULL) {
        return malloc(spare.room > 0 ? n * STEP : size);
    }
    spare.lists[n] = block->next;
    spare.room += n * STEP;
    __builtin_prefetch(block->next);
    return block;
}

void *spare_zeroed(size_t size)
{
    void *block = spare_malloc(size);
    if (block != NULL) {
        memset(block, 0, size);
    }
    return block;
}

void spare_free(void *block)
{
    size_t n = block != NULL && spare.room > 0 ? malloc_usable_size(block) / STEP : 0;
    if (n == 0 || n >= LISTS || n * STEP > spare.room) {
        free(block);
        return;
    }
    ((struct block *)block)->next = spare.lists[n];
    spare.lists[n] = block;
    spare.room -= n * STEP;
}
