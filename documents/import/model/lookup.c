#include "documents/import/model/lookup.h"

#include "base/integer.h"
#include "base/sha256.h"
#include "documents/import/model/job.h"
#include "proto/words/fold.h"

enum { ROOM_AT_FIRST = 64, HALF = 32 };

struct lookup_slot {
    struct lookup_key key;
    struct lookup_item *first, *last; /* NULL: the slot is free. */
};

static struct lookup_slot *slot_of(const struct lookup *table, struct lookup_key key)
{
    const uint64_t odd = UINT64_C(0x9E3779B97F4A7C15);
    uint64_t hash = (key.a ^ key.a >> HALF) * odd + key.kind;
    hash = (hash ^ hash >> HALF ^ key.b) * odd;
    hash = (hash ^ hash >> HALF) * odd;
    for (size_t at = (size_t)(hash >> HALF);; at++) {
        struct lookup_slot *slot = &table->slots[at & (table->room - 1)];
        if (slot->first == NULL ||
            (slot->key.kind == key.kind && slot->key.a == key.a && slot->key.b == key.b)) {
            return slot;
        }
    }
}

static void grow(struct lists *l, struct lookup *table)
{
    const struct lookup old = *table;
    const size_t room = old.room == 0 ? ROOM_AT_FIRST : 2 * old.room;
    table->slots = job_array(l, room, sizeof *table->slots);
    table->room = room;
    for (size_t i = 0; i < old.room; i++) {
        if (old.slots[i].first != NULL) {
            *slot_of(table, old.slots[i].key) = old.slots[i];
        }
    }
}

void lookup_add(struct lists *l, struct lookup *table, struct lookup_key key, const void *thing)
{
    if (4 * table->count >= 3 * table->room) {
        grow(l, table);
    }
    struct lookup_item *item = job_array(l, 1, sizeof *item);
    struct lookup_slot *slot = slot_of(table, key);
    item->thing = (void *)(uintptr_t)thing;
    if (slot->first == NULL) {
        slot->key = key;
        slot->first = item;
        table->count++;
    } else {
        slot->last->next = item;
    }
    slot->last = item;
}

const struct lookup_item *lookup_all(const struct lookup *table, struct lookup_key key)
{
    return table->room != 0 ? slot_of(table, key)->first : NULL;
}

void *lookup_first(const struct lookup *table, struct lookup_key key)
{
    const struct lookup_item *item = lookup_all(table, key);
    return item != NULL ? item->thing : NULL;
}

void *lookup_claim(struct lists *l, struct lookup *table, struct lookup_key key, const void *thing)
{
    void *first = lookup_first(table, key);
    if (first == NULL) {
        lookup_add(l, table, key, thing);
    }
    return first;
}

uint64_t lookup_text(const char *text)
{
    uint8_t digest[SHA256_SIZE];
    sha256_of(bytes_of_text(text), digest);
    return get_u64_be(digest);
}

uint64_t lookup_name(const char *name)
{
    char folded[FOLD_SIZE];
    return lookup_text(fold_name(name, folded));
}
