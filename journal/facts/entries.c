#include "journal/facts/entries.h"

#include "journal/facts/row.h"

enum { KEY_SIZE = 8 + ENTRY_ID_SIZE };

static void make_key(uint64_t school, const uint8_t entry_id[ENTRY_ID_SIZE], uint8_t key[KEY_SIZE])
{
    row_put(row_put_u64(key, school), entry_id, ENTRY_ID_SIZE);
}

uint64_t entries_find(struct txn *txn, struct checked_table table, uint64_t school,
    const uint8_t entry_id[ENTRY_ID_SIZE])
{
    uint8_t key[KEY_SIZE];
    struct bytes value;
    make_key(school, entry_id, key);
    if (!checked_get(txn, table, bytes_of(key, sizeof key), &value)) {
        return 0;
    }
    struct row_reader row = row_reader_of(value);
    uint64_t index = row_get_number(&row);
    if (row.malformed || index == 0) {
        checked_fail(txn, table);
        return 0;
    }
    return index;
}

void entries_add(struct txn *txn, struct checked_table table, uint64_t school,
    const uint8_t entry_id[ENTRY_ID_SIZE], uint64_t index)
{
    uint8_t key[KEY_SIZE];
    uint8_t row[ROW_NUMBER_MAX];
    make_key(school, entry_id, key);
    const uint8_t *end = row_put_number(row, index);
    checked_put(txn, table, bytes_of(key, sizeof key), bytes_of(row, (size_t)(end - row)));
}
