#include "journal/facts/setting_entries.h"

#include "base/integer.h"
#include "journal/facts/row.h"

/* These keys sort last in the table, so the rows that every transaction reads share a page. */
enum { PREFIX = 0xF0, KEY_SIZE = 1 + 8, ROW_SIZE = 8 };

void setting_entries_add(struct txn *txn, struct checked_table table, uint64_t index)
{
    uint8_t key[KEY_SIZE] = {PREFIX};
    uint8_t row[ROW_SIZE];
    put_u64_be(key + 1, index);
    (void)row_put_u64(row, index);
    checked_put(txn, table, bytes_of(key, sizeof key), bytes_of(row, sizeof row));
}

uint64_t setting_entries_next(struct txn *txn, struct checked_table table, uint64_t after)
{
    uint8_t from[KEY_SIZE] = {PREFIX};
    struct checked_walk walk;
    struct bytes key;
    struct bytes value;
    uint64_t index = 0;
    put_u64_be(from + 1, after + 1);
    checked_walk_open(&walk, txn, table, bytes_of(from, sizeof from), 1);
    if (checked_walk_next(&walk, &key, &value)) {
        struct row_reader row = row_reader_of(value);
        index = row_get_u64(&row);
        if (row.malformed || index <= after) {
            checked_fail(txn, table);
        }
    }
    checked_walk_close(&walk);
    return txn->status == STATUS_OK ? index : 0;
}
