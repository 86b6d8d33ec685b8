/* A hash table with linear probing (Knuth, TAOCP 6.4, algorithm L). A slot says where its row lies,
 * and has some bits of its hash. So a search reads no other row than the one that it finds. */
#include "node/journal/state/kept.h"

#include "node/journal/kind.h"

#include <stdlib.h>
#include <string.h>

enum {
    SLOT_BITS = 17,
    SLOTS = 1 << SLOT_BITS,
    ROWS_MAX = SLOTS / 4 * 3,
    /* Clients choose the ids, and could make searches long. So a row is not kept if so many slots
     * are taken. */
    PROBES = 64,
    PLACE_BITS = 20, /* The lower bits of a slot: an index in kept_memory.words. */
    WORD = sizeof(uint64_t),
    SIZE_EXPECTED = 160, /* Of most rows, with their keys. */
};

static_assert(KEPT_BYTES / WORD <= 1 << PLACE_BITS, "a slot can name every place");

struct kept_row {
    uint64_t school, a;
    uint16_t kind;
    bool is_dropped; /* Its slot waits for the same key. */
    uint32_t size;
    uint8_t value[];
};

/* Only the pages of it that are used take memory. */
struct kept_memory {
    uint32_t slots[SLOTS + PROBES]; /* 0: free. */
    uint64_t words[KEPT_BYTES / WORD];
};

void kept_init(struct kept *kept)
{
    *kept = (struct kept){0};
    arena_init(&kept->unpacked, SIZE_MAX);
}

void kept_deinit(struct kept *kept)
{
    arena_reset(&kept->unpacked);
    free(kept->memory);
    kept_init(kept);
}

/* The block stays. After a free() of this size, glibc would keep more of all memory that is freed.
 */
void kept_forget(struct kept *kept)
{
    if (kept->count > 0) {
        memset(kept->memory->slots, 0, sizeof kept->memory->slots);
    }
    kept->used = kept->count = 0;
    kept->is_full = false;
}

void kept_next(struct kept *kept)
{
    if (kept->is_full) {
        kept_forget(kept);
    }
    arena_reuse(&kept->unpacked);
}

/* ---- searching ---- */

/* The bits of the hash after those that choose the slot. Never 0. */
static uint32_t tag_of(uint64_t hash)
{
    return (uint32_t)(hash << SLOT_BITS >> (32 + PLACE_BITS)) | 1;
}

/* A search looks at these slots. */
struct probe {
    uint64_t hash;
    uint32_t *slot, *end;
};

static struct probe probe_of(const struct kept *kept, uint64_t hash)
{
    uint32_t *first = &kept->memory->slots[hash >> (64 - SLOT_BITS)];
    return (struct probe){.hash = hash, .slot = first, .end = first + PROBES};
}

/* Goes on to the first slot whose row may have the hash. NULL: it stands at a free slot, or at the
 * end. */
static struct kept_row *next_row(const struct kept *kept, struct probe *probe)
{
    for (; probe->slot < probe->end && *probe->slot != 0; probe->slot++) {
        if (*probe->slot >> PLACE_BITS == tag_of(probe->hash)) {
            return (struct kept_row *)&kept->memory->words[*probe->slot % (1 << PLACE_BITS)];
        }
    }
    return NULL;
}

/* Also a row that was dropped. *probe stays where the search has ended. */
static struct kept_row *find(
    const struct kept *kept, const struct fact_row *key, struct probe *probe)
{
    assert(key->b == 0);

    for (*probe = probe_of(kept, fact_row_hash(key));; probe->slot++) {
        struct kept_row *row = next_row(kept, probe);
        if (row == NULL ||
            (row->a == key->a && row->school == key->school && row->kind == key->kind)) {
            return row;
        }
    }
}

bool kept_find(const struct kept *kept, const struct fact_row *key, struct bytes *value)
{
    struct probe probe;
    const struct kept_row *row = kept->memory != NULL ? find(kept, key, &probe) : NULL;
    if (row == NULL || row->is_dropped) {
        return false;
    }
    *value = bytes_of(row->value, row->size);
    return true;
}

/* ---- changing ---- */

void kept_put(struct kept *kept, const struct fact_row *key, struct bytes value)
{
    size_t size = (sizeof(struct kept_row) + value.size + WORD - 1) / WORD * WORD;
    kept->is_full = kept->is_full || kept->count == ROWS_MAX || size > KEPT_BYTES - kept->used;
    if (kept->memory == NULL && (kept->memory = malloc(sizeof *kept->memory)) != NULL) {
        memset(kept->memory->slots, 0, sizeof kept->memory->slots);
    }
    if (kept->memory == NULL || kept->is_full) {
        return;
    }
    struct probe probe;
    bool is_new = find(kept, key, &probe) == NULL;
    if (probe.slot == probe.end) {
        return;
    }
    struct kept_row *row = (struct kept_row *)&kept->memory->words[kept->used / WORD];
    *row = (struct kept_row){.school = key->school,
        .a = key->a,
        .kind = (uint16_t)key->kind,
        .size = (uint32_t)value.size};
    memcpy(row->value, value.data, value.size);
    *probe.slot = tag_of(probe.hash) << PLACE_BITS | (uint32_t)(kept->used / WORD);
    kept->count += is_new;
    kept->used += size;
}

void kept_drop(struct kept *kept, const struct fact_row *key)
{
    struct probe probe;
    struct kept_row *row = kept->memory != NULL ? find(kept, key, &probe) : NULL;
    if (row != NULL) {
        row->is_dropped = true;
    }
}

/* ---- prefetching ---- */

static void want(struct kept *kept, uint64_t school, enum fact_row_kind kind, uint64_t a)
{
    if (kept->wanted_count < KEPT_WANTED_MAX) {
        uint64_t hash = fact_row_hash(&(struct fact_row){.school = school, .kind = kind, .a = a});
        kept->wanted[kept->wanted_count++] = hash;
        __builtin_prefetch(probe_of(kept, hash).slot);
    }
}

void kept_prefetch_slots(struct kept *kept, const Zhurnal__V1__Draft *draft)
{
    if (kept->memory == NULL) {
        return;
    }
    if (draft->actor != NULL) {
        want(kept, draft->school, ROW_PERSON, draft->actor->person);
    }
    for (size_t k = 0; k < draft->n_events; k++) {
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
        struct probe probe = probe_of(kept, kept->wanted[i]);
        uintptr_t row = (uintptr_t)next_row(kept, &probe);
        bytes_prefetch(row, row != 0 ? SIZE_EXPECTED : 0);
    }
    kept->wanted_count = 0;
}
