#include "journal/facts/epochs.h"

#include "base/integer.h"
#include "journal/facts/row.h"

#include <assert.h>

enum { PREFIX = 'e', KEY_SIZE = 1 + 8, ROW_SIZE = 8 + 8 };

void epochs_end(
    struct txn *txn, struct checked_table table, uint64_t ended, uint64_t index, uint64_t certain)
{
    assert(index > 1);

    uint8_t key[KEY_SIZE] = {PREFIX};
    uint8_t row[ROW_SIZE];
    put_u64_be(key + 1, index);
    /* The record at `index` belongs to the new epoch, even if `certain` includes it. */
    (void)row_put_u64(row_put_u64(row, ended), certain < index ? certain : index - 1);
    checked_put(txn, table, bytes_of(key, sizeof key), bytes_of(row, sizeof row));
}

uint64_t epochs_certain(struct txn *txn, struct checked_table table, uint64_t epoch)
{
    const uint8_t prefix = PREFIX;
    struct checked_walk walk;
    struct bytes key;
    struct bytes value;
    bool is_since = false;
    uint64_t least = UINT64_MAX;
    checked_walk_open(&walk, txn, table, bytes_of(&prefix, 1), 1);
    while (checked_walk_next(&walk, &key, &value)) {
        struct row_reader row = row_reader_of(value);
        is_since |= row_get_u64(&row) == epoch;
        uint64_t certain = row_get_u64(&row);
        if (row.malformed) {
            checked_fail(txn, table);
        }
        least = is_since && certain < least ? certain : least;
    }
    checked_walk_close(&walk);
    return is_since && txn->status == STATUS_OK ? least : 0;
}

/* A row stores the epoch that a recovery ended. The epoch that it began is in the next row. */
struct epochs_recovery *epochs_list(struct txn *txn, struct checked_table table, uint64_t present,
    struct arena *arena, size_t *count)
{
    const uint8_t prefix = PREFIX;
    struct checked_walk walk;
    struct bytes key;
    struct bytes value;
    size_t room = 0;
    struct epochs_recovery *list = arena_grow(arena, NULL, 0, sizeof *list, &room);
    *count = 0;
    checked_walk_open(&walk, txn, table, bytes_of(&prefix, 1), 1);
    while (list != NULL && checked_walk_next(&walk, &key, &value)) {
        struct row_reader row = row_reader_of(value);
        uint64_t ended = row_get_u64(&row);
        if (*count > 0) {
            list[*count - 1].epoch = ended;
        }
        list[(*count)++] = (struct epochs_recovery){.epoch = present,
            .certain = row_get_u64(&row),
            .index = key.size == KEY_SIZE ? get_u64_be(key.data + 1) : 0};
        if (row.malformed) {
            checked_fail(txn, table);
        }
        list = arena_grow(arena, list, *count, sizeof *list, &room);
    }
    checked_walk_close(&walk);
    return list;
}
