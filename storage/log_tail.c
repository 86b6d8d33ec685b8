#include "storage/log_tail.h"

#include <assert.h>
#include <stdlib.h>

struct log_tail *log_tail_copy(const struct log_tail *tail, size_t count, size_t more)
{
    assert(count == 0 || count <= tail->count);

    struct log_tail *copy = malloc(sizeof *copy + (count + more) * sizeof(struct log_item *));
    if (copy == NULL) {
        return NULL;
    }
    atomic_init(&copy->refs, 1);
    arena_init(&copy->arena, SIZE_MAX);
    copy->count = 0;
    copy->room = count + more;
    for (size_t i = 0; i < count; i++) {
        struct log_item *item = log_tail_push(copy, tail->items[i]->size);
        if (item == NULL) {
            log_tail_unref(copy);
            return NULL;
        }
        memcpy(item->data, tail->items[i]->data, item->size);
    }
    return copy;
}

void log_tail_ref(struct log_tail *tail)
{
    if (tail != NULL) {
        atomic_fetch_add(&tail->refs, 1);
    }
}

void log_tail_unref(struct log_tail *tail)
{
    if (tail != NULL && atomic_fetch_sub(&tail->refs, 1) == 1) {
        arena_reset(&tail->arena);
        free(tail);
    }
}

struct log_item *log_tail_push(struct log_tail *tail, size_t size)
{
    assert(tail->count < tail->room);

    const struct arena_mark before = arena_mark(&tail->arena);
    struct log_item *item = arena_take(&tail->arena, sizeof *item + size);
    if (item != NULL) {
        *item = (struct log_item){.before = before, .size = size};
        tail->items[tail->count++] = item;
    }
    return item;
}

void log_tail_cut(struct log_tail *tail, size_t count)
{
    if (tail->count > count) {
        const struct arena_mark before = tail->items[count]->before; /* The item is freed below. */
        arena_return(&tail->arena, &before);
        tail->count = count;
    }
}
