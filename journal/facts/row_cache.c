/* A hash table with linear probing (Knuth, TAOCP 6.4, algorithm L). A slot says where its row lies,
 * and has some bits of its hash. So a search reads no other row than the one that it finds. */
#include "journal/facts/row_cache.h"

#include "journal/facts/row_prefetch.h"
#include "proto/short_names.h"

#include <stdlib.h>
#include <string.h>

enum {
    SLOT_BITS = 17,
    SLOTS = 1 << SLOT_BITS,
    ROWS_MAX = SLOTS / 4 * 3,
    /* A search checks at most this many slots, and a row that finds none free is not cached.
     * Clients choose the ids, and could otherwise make searches long. */
    PROBES = 64,
    PLACE_BITS = 20, /* The lower bits of a slot: an index in row_cache_memory.words. */
    WORD = sizeof(uint64_t),
    SIZE_USUAL = 160, /* Most rows with their keys are at most this long. */
};

static_assert(ROW_CACHE_BYTES / WORD <= 1 << PLACE_BITS, "a slot can name every place");

struct cached_row {
    uint64_t school, a;
    uint16_t kind;
    bool is_dropped; /* The row is stale. Its slot stays reserved for the same key. */
    uint32_t size;
    uint8_t value[];
};

/* Only those pages of this struct that are used take memory. */
struct row_cache_memory {
    uint32_t slots[SLOTS + PROBES]; /* 0: free. */
    uint64_t words[ROW_CACHE_BYTES / WORD];
};

void row_cache_init(struct row_cache *cache)
{
    *cache = (struct row_cache){0};
    arena_init(&cache->unpacked, SIZE_MAX);
}

void row_cache_deinit(struct row_cache *cache)
{
    arena_reset(&cache->unpacked);
    free(cache->memory);
    row_cache_init(cache);
}

/* Empties the cache, but keeps its memory. After a free() of this size, glibc would return less of
 * all freed memory to the system. */
void row_cache_forget(struct row_cache *cache)
{
    if (cache->count > 0) {
        memset(cache->memory->slots, 0, sizeof cache->memory->slots);
    }
    cache->used = cache->count = 0;
    cache->is_full = false;
}

void row_cache_next(struct row_cache *cache)
{
    if (cache->is_full) {
        row_cache_forget(cache);
    }
    arena_reuse(&cache->unpacked);
}

/* ---- searching ---- */

/* The bits of the hash after those that choose the slot. Never 0. */
static uint32_t tag_of(uint64_t hash)
{
    return (uint32_t)(hash << SLOT_BITS >> (32 + PLACE_BITS)) | 1;
}

/* The slots that one search checks. */
struct probe {
    uint64_t hash;
    uint32_t *slot, *end;
};

static struct probe probe_of(const struct row_cache *cache, uint64_t hash)
{
    uint32_t *first = &cache->memory->slots[hash >> (64 - SLOT_BITS)];
    return (struct probe){.hash = hash, .slot = first, .end = first + PROBES};
}

/* Advances to the first slot whose row may have the hash. NULL: the probe is at a free slot, or at
 * the end. */
static struct cached_row *next_row(const struct row_cache *cache, struct probe *probe)
{
    for (; probe->slot < probe->end && *probe->slot != 0; probe->slot++) {
        if (*probe->slot >> PLACE_BITS == tag_of(probe->hash)) {
            return (struct cached_row *)&cache->memory->words[*probe->slot % (1 << PLACE_BITS)];
        }
    }
    return NULL;
}

/* Finds a row even if it was dropped. *probe stays where the search has ended. */
static struct cached_row *find(
    const struct row_cache *cache, const struct fact_row *key, struct probe *probe)
{
    assert(key->b == 0);

    for (*probe = probe_of(cache, fact_row_hash(key));; probe->slot++) {
        struct cached_row *row = next_row(cache, probe);
        if (row == NULL ||
            (row->a == key->a && row->school == key->school && row->kind == key->kind)) {
            return row;
        }
    }
}

bool row_cache_find(const struct row_cache *cache, const struct fact_row *key, struct bytes *value)
{
    struct probe probe;
    const struct cached_row *row = cache->memory != NULL ? find(cache, key, &probe) : NULL;
    if (row == NULL || row->is_dropped) {
        return false;
    }
    *value = bytes_of(row->value, row->size);
    return true;
}

/* ---- changing ---- */

void row_cache_put(struct row_cache *cache, const struct fact_row *key, struct bytes value)
{
    size_t size = (sizeof(struct cached_row) + value.size + WORD - 1) / WORD * WORD;
    cache->is_full =
        cache->is_full || cache->count == ROWS_MAX || size > ROW_CACHE_BYTES - cache->used;
    if (cache->memory == NULL && (cache->memory = malloc(sizeof *cache->memory)) != NULL) {
        memset(cache->memory->slots, 0, sizeof cache->memory->slots);
    }
    if (cache->memory == NULL || cache->is_full) {
        return;
    }
    struct probe probe;
    bool is_new = find(cache, key, &probe) == NULL;
    if (probe.slot == probe.end) {
        return;
    }
    struct cached_row *row = (struct cached_row *)&cache->memory->words[cache->used / WORD];
    *row = (struct cached_row){.school = key->school,
        .a = key->a,
        .kind = (uint16_t)key->kind,
        .size = (uint32_t)value.size};
    memcpy(row->value, value.data, value.size);
    *probe.slot = tag_of(probe.hash) << PLACE_BITS | (uint32_t)(cache->used / WORD);
    cache->count += is_new;
    cache->used += size;
}

void row_cache_drop(struct row_cache *cache, const struct fact_row *key)
{
    struct probe probe;
    struct cached_row *row = cache->memory != NULL ? find(cache, key, &probe) : NULL;
    if (row != NULL) {
        row->is_dropped = true;
    }
}

/* ---- prefetching ---- */

static void want(
    struct row_prefetch *prefetch, uint64_t school, enum fact_row_kind kind, uint64_t id)
{
    if (prefetch->cache->memory != NULL && prefetch->count < ROW_PREFETCH_MAX) {
        uint64_t hash = fact_row_hash(&(struct fact_row){.school = school, .kind = kind, .a = id});
        prefetch->hashes[prefetch->count++] = hash;
        __builtin_prefetch(probe_of(prefetch->cache, hash).slot);
    }
}

/* Rows are prefetched only for the events that teachers write all day. */
static void want_rows_of(
    struct row_prefetch *prefetch, uint64_t school, const Zhurnal__V1__Event *event)
{
    if (event->kind_case == KIND(MARK_SET)) {
        want(prefetch, school, ROW_PUPIL, event->mark_set->pupil);
    } else if (event->kind_case == KIND(FINAL_MARK_SET)) {
        want(prefetch, school, ROW_PUPIL, event->final_mark_set->pupil);
    } else if (event->kind_case == KIND(LESSON_HELD)) {
        want(prefetch, school, ROW_PAGE, event->lesson_held->page);
    } else if (event->kind_case == KIND(ATTENDANCE_TAKEN)) {
        for (size_t i = 0; i < event->attendance_taken->n_exceptions; i++) {
            want(prefetch, school, ROW_PUPIL, event->attendance_taken->exceptions[i]->pupil);
        }
    }
}

void row_prefetch_slots(
    struct row_prefetch *prefetch, const struct row_cache *cache, const Zhurnal__V1__Draft *draft)
{
    prefetch->cache = cache;
    prefetch->count = 0;
    if (draft->actor != NULL) {
        want(prefetch, draft->school, ROW_PERSON, draft->actor->person);
    }
    for (size_t i = 0; i < draft->n_events; i++) {
        want_rows_of(prefetch, draft->school, draft->events[i]);
    }
}

void row_prefetch_rows(const struct row_prefetch *prefetch)
{
    for (size_t i = 0; i < prefetch->count; i++) {
        struct probe probe = probe_of(prefetch->cache, prefetch->hashes[i]);
        const struct cached_row *row = next_row(prefetch->cache, &probe);
        if (row != NULL) {
            bytes_prefetch((uintptr_t)row, SIZE_USUAL);
        }
    }
}
