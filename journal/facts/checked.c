#include "journal/facts/checked.h"

#include "base/integer.h"
#include "journal/facts/sums.h"
#include "storage/bad_page.h"
#include "storage/disk/crc32c.h"

#include <assert.h>

enum { CHECKSUM_SIZE = 4 };

static uint32_t checksum(struct bytes key, struct bytes value)
{
    return crc32c(crc32c(0, key.data, key.size), value.data, value.size);
}

int checked_open(struct checked_table *table, struct env *env, const char *name,
    atomic_bool *damaged, struct error *err)
{
    *table = (struct checked_table){.damaged = damaged};
    int status = env_table(env, name, &table->table, err);
    return status == STATUS_NOT_FOUND ? STATUS_CORRUPT : status;
}

/* ---- writing ---- */

static void before_use(struct txn *txn, struct checked_table table, struct bytes key)
{
    if (table.sums != NULL && !txn->glances) {
        sums_check_first(txn, table.sums, key);
    }
}

/* Subtracts the old row from the table's sum (sums.h), exactly as stored, even if it is stale. */
static void before_change(struct txn *txn, struct checked_table table, struct bytes key)
{
    struct cursor cursor;
    struct bytes found;
    struct bytes row;
    before_use(txn, table, key);
    cache_note_change(table.cache, key, txn_number(txn));
    if (table.sums == NULL || table.sums->only_grows) {
        return;
    }
    cursor_open(&cursor, txn, table.table);
    bool is_there = cursor_seek(&cursor, key, &found, &row) && bytes_equal(found, key);
    cursor_close(&cursor);
    if (is_there && row.size >= CHECKSUM_SIZE) {
        sums_subtract(txn, table.sums, key, get_u32_le(row.data + row.size - CHECKSUM_SIZE));
    }
}

uint8_t *checked_append_room(
    struct txn *txn, struct checked_table table, struct bytes key, size_t size)
{
    before_change(txn, table, key);
    return txn_append_room(txn, table.table, key, size + CHECKSUM_SIZE);
}

void checked_seal(
    struct txn *txn, struct checked_table table, struct bytes key, uint8_t *value, size_t size)
{
    put_u32_be(value + size, checksum(key, bytes_of(value, size)));
    if (table.sums != NULL) {
        sums_add(txn, table.sums, key, checked_checksum(bytes_of(value, size)));
    }
}

void checked_put(struct txn *txn, struct checked_table table, struct bytes key, struct bytes value)
{
    before_change(txn, table, key);
    uint8_t *room = txn_put_room(txn, table.table, key, value.size + CHECKSUM_SIZE);
    if (room != NULL) {
        if (value.size > 0) {
            memcpy(room, value.data, value.size);
        }
        checked_seal(txn, table, key, room, value.size);
    }
}

/* ---- reading ---- */

void checked_fail(struct txn *txn, struct checked_table table)
{
    /* LMDB finds some damage itself, and calls it STATUS_CORRUPT. */
    if (txn->status == STATUS_OK || txn->status == STATUS_CORRUPT) {
        txn->status = STATUS_VIEWS_DAMAGED;
        atomic_store(table.damaged, true);
    }
}

/* LMDB may crash in a page that was not verified yet. Such a crash is then treated as damage. */
const char *checked_glance_begin(struct txn *txn)
{
    assert(!txn->writes && !txn->glances);

    txn->glances = true;
    return bad_page_blame(txn->env->free_list.directory);
}

void checked_glance_end(struct txn *txn, const char *begun)
{
    txn->glances = false;
    (void)bad_page_blame(begun);
}

uint32_t checked_checksum(struct bytes value)
{
    return get_u32_le(value.data + value.size);
}

/* Call this after a read that found nothing: LMDB may have reported damage. */
static void check_txn(struct txn *txn, struct checked_table table)
{
    if (txn->status == STATUS_CORRUPT) {
        checked_fail(txn, table);
    }
}

static bool verify(struct txn *txn, struct checked_table table, struct bytes key, struct bytes row,
    struct bytes *value)
{
    if (row.size >= CHECKSUM_SIZE) {
        *value = bytes_of(row.data, row.size - CHECKSUM_SIZE);
        uint8_t sum[CHECKSUM_SIZE];
        put_u32_be(sum, checksum(key, *value));
        if (memcmp(row.data + value->size, sum, sizeof sum) == 0) {
            return true;
        }
    }
    checked_fail(txn, table);
    return false;
}

bool checked_get(struct txn *txn, struct checked_table table, struct bytes key, struct bytes *value)
{
    struct checked_walk walk;
    struct bytes found;
    struct bytes its_value; /* This may be the value of the next row. */
    cache_note_row(table.rows, key);
    table.rows = NULL; /* The neighbouring rows are not noted for the cache. */
    checked_walk_open(&walk, txn, table, key, key.size);
    bool is_found = checked_walk_next(&walk, &found, &its_value) && found.size == key.size;
    checked_walk_close(&walk);
    if (is_found) {
        *value = its_value;
    }
    return is_found;
}

/* ---- walking ---- */

static bool begins_with(struct bytes key, struct bytes prefix)
{
    return key.size >= prefix.size && memcmp(key.data, prefix.data, prefix.size) == 0;
}

/* If the row is missing, a neighbour may be that row with a damaged key. So both neighbours are
 * verified: the one before here, and the one after by checked_walk_next(). The key must also lie
 * between them, because a wrong key in a branch page leads the search to a wrong place. */
void checked_walk_seek(struct checked_walk *walk, struct bytes from)
{
    struct txn *txn = walk->cursor.txn;
    struct bytes key;
    struct bytes row;
    struct bytes value;
    before_use(txn, walk->table, from);
    bool is_there = cursor_seek(&walk->cursor, from, &walk->key, &walk->row);
    if (!is_there || !begins_with(walk->key, from)) {
        bool has_before = is_there ? cursor_previous(&walk->cursor, &key, &row)
                                   : cursor_last(&walk->cursor, &key, &row);
        if ((has_before && !key_is_less(key, from)) || (is_there && key_is_less(walk->key, from))) {
            checked_fail(txn, walk->table);
        }
        if (has_before && verify(txn, walk->table, key, row, &value) && is_there) {
            (void)cursor_next(&walk->cursor, &key, &row);
        }
    }
    check_txn(txn, walk->table);
    walk->is_ahead = is_there && txn->status == STATUS_OK;
}

void checked_walk_begin(
    struct checked_walk *walk, struct txn *txn, struct checked_table table, struct bytes prefix)
{
    *walk = (struct checked_walk){.table = table, .prefix = prefix};
    cursor_open(&walk->cursor, txn, table.table);
}

void checked_walk_open(struct checked_walk *walk, struct txn *txn, struct checked_table table,
    struct bytes from, size_t prefix_size)
{
    assert(prefix_size <= from.size);

    cache_note_search(table.rows, from, prefix_size);
    checked_walk_begin(walk, txn, table, bytes_of(from.data, prefix_size));
    checked_walk_seek(walk, from);
}

bool checked_walk_next(struct checked_walk *walk, struct bytes *key, struct bytes *value)
{
    struct txn *txn = walk->cursor.txn;
    bool found = walk->is_ahead || cursor_next(&walk->cursor, &walk->key, &walk->row);
    walk->is_ahead = false;
    check_txn(txn, walk->table);
    *key = walk->key;
    return found && verify(txn, walk->table, walk->key, walk->row, value) &&
        begins_with(walk->key, walk->prefix);
}

void checked_walk_close(struct checked_walk *walk)
{
    cursor_close(&walk->cursor);
}
