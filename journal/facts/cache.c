#include "journal/facts/cache.h"

#include "storage/disk/crc32c.h"

#include <assert.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

enum {
    /* The number of row hashes. With fewer, unrelated writes would invalidate much of the cache. */
    ROWS = 1 << 18,
    SLOTS = 1 << 16,
    TRIES = 1000,
    PART_MAX = CACHE_BYTES / 64,
};

struct part {
    struct cache_key key;
    uint64_t txn;
    size_t size, row_count;
    uint32_t rows[]; /* The part's bytes follow the rows. */
};

struct slot {
    atomic_flag busy;
    struct part *part; /* Owned by the thread that has set busy. */
};

struct cache {
    uint64_t first; /* The transaction number to which the 32-bit numbers are relative. */
    _Atomic uint32_t changed[ROWS]; /* The newest transaction that wrote a row with this hash. */
    struct slot slots[SLOTS];
    atomic_size_t held; /* The total size of the cached data, in bytes. */
    atomic_size_t next; /* The next slot to evict when the cache is too large. */
};

struct cache *cache_create(uint64_t txn)
{
    struct cache *cache = calloc(1, sizeof *cache);
    if (cache != NULL) {
        cache->first = txn;
    }
    return cache;
}

void cache_destroy(struct cache *cache)
{
    for (size_t i = 0; cache != NULL && i < SLOTS; i++) {
        free(cache->slots[i].part);
    }
    free(cache);
}

/* ---- rows ---- */

/* txn must not be less than cache->first. Returns UINT32_MAX if the number is too large to be
 * distinguished from others. Then the cache finds nothing until the node starts again. */
static uint32_t number_of(const struct cache *cache, uint64_t txn)
{
    uint64_t number = txn - cache->first;
    return number < UINT32_MAX ? (uint32_t)number : UINT32_MAX;
}

void cache_note_change(struct cache *cache, struct bytes key, uint64_t txn)
{
    if (cache == NULL) {
        return;
    }
    assert(key.size > CACHE_LAST_ID);

    size_t before = key.size - CACHE_LAST_ID;
    uint32_t search = crc32c(0, key.data, before);
    uint32_t row = crc32c(search, key.data + before, CACHE_LAST_ID);
    uint32_t number = number_of(cache, txn);
    atomic_store_explicit(&cache->changed[search % ROWS], number, memory_order_release);
    atomic_store_explicit(&cache->changed[row % ROWS], number, memory_order_release);
}

static bool is_noted(const struct cache_rows *rows, uint32_t row)
{
    size_t i = 0;
    while (i < rows->count && rows->at[i] != row) {
        i++;
    }
    return i < rows->count;
}

void cache_note_row(struct cache_rows *rows, struct bytes key)
{
    if (rows == NULL || rows->count > CACHE_ROWS_MAX) {
        return;
    }
    uint32_t row = crc32c(0, key.data, key.size) % ROWS;
    if (!is_noted(rows, row) && rows->count++ < CACHE_ROWS_MAX) {
        rows->at[rows->count - 1] = row;
    }
}

void cache_note_search(struct cache_rows *rows, struct bytes from, size_t prefix_size)
{
    if (rows != NULL && prefix_size + CACHE_LAST_ID != from.size) {
        rows->count = CACHE_ROWS_MAX + 1;
    }
    cache_note_row(rows, bytes_of(from.data, prefix_size));
}

static void note_all(struct cache_rows *rows, const uint32_t *more, size_t count)
{
    if (rows == NULL) {
        return;
    }
    if (count <= CACHE_ROWS_MAX && rows->count <= CACHE_ROWS_MAX - count && count > 0) {
        memcpy(rows->at + rows->count, more, count * sizeof *more);
    }
    rows->count += count;
}

void cache_note_rows(struct cache_rows *rows, const struct cache_rows *more)
{
    note_all(rows, more->at, more->count);
}

/* Whether the rows are the same in both transactions: that of the part, and the reader's. */
static bool is_valid(struct cache *cache, const struct part *part, uint64_t txn)
{
    uint32_t first = number_of(cache, txn < part->txn ? txn : part->txn);
    bool is = first < UINT32_MAX;
    for (size_t i = 0; i < part->row_count && is; i++) {
        is = atomic_load(&cache->changed[part->rows[i]]) <= first;
    }
    return is;
}

/* ---- parts ---- */

static struct slot *slot_of(struct cache *cache, const struct cache_key *key)
{
    return &cache->slots[crc32c(0, key, sizeof *key) % SLOTS];
}

static bool enter(struct slot *slot)
{
    for (int i = 0; i < TRIES; i++) {
        if (!atomic_flag_test_and_set(&slot->busy)) {
            return true;
        }
    }
    return false;
}

static void leave(struct slot *slot)
{
    atomic_flag_clear(&slot->busy);
}

static size_t size_of(const struct part *part)
{
    return part != NULL ? sizeof *part + part->row_count * sizeof *part->rows + part->size : 0;
}

/* Copies the cached part, if it has the wanted key and is valid for the reader. */
static bool copy_part(struct cache *cache, const struct part *kept, const struct cache_key *key,
    const struct cache_reader *reader, struct bytes *part)
{
    if (kept == NULL || memcmp(&kept->key, key, sizeof *key) != 0 ||
        !is_valid(cache, kept, reader->txn)) {
        return false;
    }
    const char *copy = arena_copy(reader->arena, kept->rows + kept->row_count, kept->size);
    *part = bytes_of(copy, kept->size);
    if (copy != NULL) {
        note_all(reader->rows, kept->rows, kept->row_count);
    }
    return copy != NULL;
}

bool cache_find(struct cache *cache, const struct cache_key *key, const struct cache_reader *reader,
    struct bytes *part)
{
    /* Skip the cache for a transaction that failed to begin: its number is 0. */
    bool can_be = cache != NULL && reader->txn >= cache->first;
    struct slot *slot = can_be ? slot_of(cache, key) : NULL;
    bool found = false;
    if (slot != NULL && enter(slot)) {
        found = copy_part(cache, slot->part, key, reader, part);
        leave(slot);
    }
    return found;
}

/* Replaces the slot's part with `part`, which may be NULL. */
static void replace(struct cache *cache, struct slot *slot, struct part *part)
{
    struct part *old = part;
    atomic_fetch_add(&cache->held, size_of(part));
    if (enter(slot)) {
        old = slot->part;
        slot->part = part;
        leave(slot);
    }
    atomic_fetch_sub(&cache->held, size_of(old));
    free(old);
}

void cache_put(struct cache *cache, const struct cache_key *key, uint64_t txn,
    const struct cache_rows *rows, struct bytes part)
{
    if (cache == NULL || txn < cache->first || rows->count > CACHE_ROWS_MAX ||
        part.size > PART_MAX) {
        return;
    }
    size_t row_bytes = rows->count * sizeof *rows->at;
    struct part *kept = malloc(sizeof *kept + row_bytes + part.size);
    if (kept == NULL) {
        return;
    }
    *kept = (struct part){.key = *key, .txn = txn, .size = part.size, .row_count = rows->count};
    if (row_bytes > 0) {
        memcpy(kept->rows, rows->at, row_bytes);
    }
    if (part.size > 0) {
        memcpy(kept->rows + rows->count, part.data, part.size);
    }
    replace(cache, slot_of(cache, key), kept);
    while (atomic_load(&cache->held) > CACHE_BYTES) {
        replace(cache, &cache->slots[atomic_fetch_add(&cache->next, 1) % SLOTS], NULL);
    }
}
