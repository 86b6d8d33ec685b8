#include "node/journal/state/kept.h"

#include "node/journal/kind.h"

#include <stdint.h>
#include <string.h>

enum { BUCKET_BITS = 16, CACHE_LINE = 64, LINES_EXPECTED = 3 };

struct kept_row {
    struct kept_row *next; /* In its bucket. */
    uint64_t school, a;
    uint32_t kind, size;
    uint8_t value[];
};

void kept_init(struct kept *kept)
{
    *kept = (struct kept){0};
    arena_init(&kept->arena, SIZE_MAX);
    arena_init(&kept->unpacked, SIZE_MAX);
}

static void forget_packed(struct kept *kept)
{
    arena_reset(&kept->arena);
    kept->buckets = NULL;
    kept->wanted_count = 0;
}

void kept_forget(struct kept *kept)
{
    forget_packed(kept);
    arena_reset(&kept->unpacked);
}

static struct kept_row **bucket_of(const struct kept *kept, const struct fact_row *key)
{
    assert(key->b == 0);
    return &kept->buckets[fact_row_hash(key) >> (64 - BUCKET_BITS)];
}

static bool has_key(const struct kept_row *row, const struct fact_row *key)
{
    return row->a == key->a && row->school == key->school && row->kind == key->kind;
}

bool kept_find(const struct kept *kept, const struct fact_row *key, struct bytes *value)
{
    const struct kept_row *row = kept->buckets != NULL ? *bucket_of(kept, key) : NULL;
    while (row != NULL && !has_key(row, key)) {
        row = row->next;
    }
    if (row != NULL) {
        *value = bytes_of(row->value, row->size);
    }
    return row != NULL;
}

void kept_put(struct kept *kept, const struct fact_row *key, struct bytes value)
{
    if (kept->arena.held > KEPT_BYTES) {
        forget_packed(kept);
    }
    if (kept->buckets == NULL) {
        kept->buckets = arena_alloc(&kept->arena, sizeof(struct kept_row *) << BUCKET_BITS);
    }
    struct kept_row *row = arena_take(&kept->arena, sizeof *row + value.size);
    if (kept->buckets == NULL || row == NULL) {
        forget_packed(kept);
        return;
    }
    struct kept_row **bucket = bucket_of(kept, key);
    *row = (struct kept_row){.next = *bucket,
        .school = key->school,
        .a = key->a,
        .kind = key->kind,
        .size = (uint32_t)value.size};
    memcpy(row->value, value.data, value.size);
    *bucket = row;
}

void kept_drop(struct kept *kept, const struct fact_row *key)
{
    if (kept->buckets == NULL) {
        return;
    }
    struct kept_row **at = bucket_of(kept, key);
    while (*at != NULL && !has_key(*at, key)) {
        at = &(*at)->next;
    }
    if (*at != NULL) {
        *at = (*at)->next;
    }
}

/* ---- prefetching ---- */

static void want(struct kept *kept, uint64_t school, enum fact_row_kind kind, uint64_t a)
{
    if (kept->wanted_count < KEPT_WANTED_MAX) {
        struct kept_row **bucket =
            bucket_of(kept, &(struct fact_row){.school = school, .kind = kind, .a = a});
        kept->wanted[kept->wanted_count++] = bucket;
        __builtin_prefetch(bucket);
    }
}

void kept_prefetch_buckets(struct kept *kept, const Zhurnal__V1__Draft *draft)
{
    for (size_t k = 0; kept->buckets != NULL && k < draft->n_events; k++) {
        const Zhurnal__V1__Event *event = draft->events[k];
        if (event->kind_case == KIND(MARK_SET)) {
            want(kept, draft->school, ROW_PUPIL, event->mark_set->pupil);
        } else if (event->kind_case == KIND(FINAL_MARK_SET)) {
            want(kept, draft->school, ROW_PUPIL, event->final_mark_set->pupil);
        } else if (event->kind_case == KIND(LESSON_HELD)) {
            want(kept, draft->school, ROW_PAGE, event->lesson_held->page);
        } else if (event->kind_case == KIND(ATTENDANCE_TAKEN)) {
            for (size_t i = 0; i < event->attendance_taken->n_exceptions; i++) {
                want(kept, draft->school, ROW_PUPIL, event->attendance_taken->exceptions[i]->pupil);
            }
        }
    }
}

void kept_prefetch_rows(struct kept *kept)
{
    for (size_t i = 0; i < kept->wanted_count; i++) {
        uintptr_t row = (uintptr_t)*kept->wanted[i]; /* The processor ignores a wrong address. */
        for (size_t line = 0; line < LINES_EXPECTED; line++) {
            __builtin_prefetch((const void *)(row + line * CACHE_LINE));
        }
    }
    kept->wanted_count = 0;
}
