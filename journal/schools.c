#include "journal/schools.h"

#include "journal/facts/row.h"

enum { ROW_VERSION = 2, ROW_MAX = 1 + 8 + SHA256_SIZE + TREE_TAIL_MAX };

void schools_read(struct txn *txn, struct checked_table table, struct school_row *school)
{
    uint8_t key[8];
    struct bytes value;
    put_u64_be(key, school->school);
    if (checked_get(txn, table, bytes_of(key, sizeof key), &value)) {
        struct row_reader row = row_reader_of(value);
        uint8_t version = row_get_u8(&row);
        school->tree.size = row_get_u64(&row);
        row_get_bytes(&row, school->chain, SHA256_SIZE);
        tree_get_tail(&row, &school->tree);
        if (row.malformed || version != ROW_VERSION) {
            checked_fail(txn, table);
        }
    }
}

static void write_row(struct txn *txn, struct checked_table table, struct school_row *school)
{
    uint8_t key[8];
    uint8_t row[ROW_MAX];
    put_u64_be(key, school->school);
    uint8_t *at = row_put_u8(row, ROW_VERSION);
    at = row_put_u64(at, school->tree.size);
    at = row_put(at, school->chain, SHA256_SIZE);
    at = tree_put_tail(at, &school->tree);
    checked_put(txn, table, bytes_of(key, sizeof key), bytes_of(row, (size_t)(at - row)));
    school->is_changed = false;
}

struct school_row *schools_get(struct txn *txn, struct schools *schools, uint64_t school)
{
    struct school_row *row = &schools->rows[school % SCHOOLS_KEPT];
    if (!row->is_read || row->school != school) {
        if (row->is_changed) {
            write_row(txn, schools->table, row);
        }
        *row = (struct school_row){.school = school, .is_read = true};
        schools_read(txn, schools->table, row);
    }
    return row;
}

void schools_write(struct txn *txn, struct schools *schools)
{
    for (size_t i = 0; i < SCHOOLS_KEPT; i++) {
        if (schools->rows[i].is_changed) {
            write_row(txn, schools->table, &schools->rows[i]);
        }
    }
}

void schools_forget(struct schools *schools)
{
    for (size_t i = 0; i < SCHOOLS_KEPT; i++) {
        schools->rows[i].is_read = schools->rows[i].is_changed = false;
    }
}
