/* The logs in LMDB. Its tables, with integers that are little-endian in values:
 *
 *     log.<group>  key index u64 BE → record (storage/record.h)
 *     bounds       key group u32 BE → bounds
 *                  key "ahead"      → the next frame of the write-ahead file
 *                  key group u32 BE, index u64 BE → a record that takes the place of one in
 *                      log.<group>, because the disk has damaged that
 *
 *     bounds                                       next frame
 *     offset  size  field                          offset  size  field
 *          0     4  format, 2                           0     4  format, 2
 *          4     8  last_index                          4     8  number
 *         12     8  last_term                          12     4  CRC-32C over all before it
 *         20     8  committed
 *         28     8  membership_index
 *         36     8  last_stamp_ms
 *         44     8  write_term (not in format 1)
 *         52     4  CRC-32C over group u32 and all before it
 *
 * Versions without a write-ahead file wrote format 1. They refuse format 2, because they would lose
 * what only the write-ahead file has.
 *
 * Format 1 of the next frame says that the write-ahead file has one copy of each block. Such a file
 * is read once, and the first fill writes format 2. */
#include "base/integer.h"
#include "storage/disk/crc32c.h"
#include "storage/disk/damage.h"
#include "storage/log_private.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

struct bytes log_key_of(uint64_t index, struct log_key *key)
{
    put_u64_be(key->data, index);
    return bytes_of(key->data, sizeof key->data);
}

/* ---- bounds ---- */

enum {
    FORMAT_OLD = 1,
    FORMAT = 2,
    AT_FORMAT = 0,
    AT_LAST_INDEX = 4,
    AT_LAST_TERM = 12,
    AT_COMMITTED = 20,
    AT_MEMBERSHIP = 28,
    AT_STAMP = 36,
    AT_WRITE_TERM = 44,
    CRC_SIZE = 4,
    SIZE_OLD = AT_WRITE_TERM + CRC_SIZE,
    SIZE = AT_WRITE_TERM + 8 + CRC_SIZE,
};

struct bounds_key {
    uint8_t data[sizeof(uint32_t)];
};

static struct bytes bounds_key(const struct log *log, struct bounds_key *key)
{
    put_u32_be(key->data, log->group);
    return bytes_of(key->data, sizeof key->data);
}

static uint32_t checksum(uint32_t group, struct bytes value)
{
    uint8_t place[sizeof group];
    put_u32_le(place, group);
    return crc32c(crc32c(0, place, sizeof place), value.data, value.size - CRC_SIZE);
}

static bool are_sound(const struct log_bounds *bounds)
{
    return bounds->membership_index <= bounds->committed && bounds->committed <= bounds->last_index;
}

static void put_bounds(struct txn *txn, const struct log *log, const struct log_bounds *bounds)
{
    assert(are_sound(bounds));

    /* Write the newer format only if there is a write-ahead file: older versions refuse it. */
    bool is_new = write_ahead_is_open(&log->files->ahead);
    uint8_t value[SIZE];
    size_t size = is_new ? SIZE : SIZE_OLD;
    put_u32_le(value + AT_FORMAT, is_new ? FORMAT : FORMAT_OLD);
    put_u64_le(value + AT_LAST_INDEX, bounds->last_index);
    put_u64_le(value + AT_LAST_TERM, bounds->last_term);
    put_u64_le(value + AT_COMMITTED, bounds->committed);
    put_u64_le(value + AT_MEMBERSHIP, bounds->membership_index);
    put_u64_le(value + AT_STAMP, (uint64_t)bounds->last_stamp_ms);
    if (is_new) {
        put_u64_le(value + AT_WRITE_TERM, bounds->write_term);
    }
    put_u32_le(value + size - CRC_SIZE, checksum(log->group, bytes_of(value, size)));
    struct bounds_key key;
    txn_put(txn, log->files->bounds, bounds_key(log, &key), bytes_of(value, size));
}

static int decode(const struct log *log, struct bytes value, struct log_bounds *bounds)
{
    const uint8_t *at = value.data;
    if (value.size < AT_LAST_INDEX + CRC_SIZE ||
        get_u32_le(at + value.size - CRC_SIZE) != checksum(log->group, value)) {
        return STATUS_CORRUPT;
    }
    uint32_t format = get_u32_le(at + AT_FORMAT);
    if (format != FORMAT && format != FORMAT_OLD) {
        return STATUS_UNIMPLEMENTED;
    }
    if (value.size != (format == FORMAT ? SIZE : SIZE_OLD)) {
        return STATUS_CORRUPT;
    }
    *bounds = (struct log_bounds){
        .last_index = get_u64_le(at + AT_LAST_INDEX),
        .last_term = get_u64_le(at + AT_LAST_TERM),
        .committed = get_u64_le(at + AT_COMMITTED),
        .membership_index = get_u64_le(at + AT_MEMBERSHIP),
        .last_stamp_ms = (int64_t)get_u64_le(at + AT_STAMP),
        .write_term = format == FORMAT ? get_u64_le(at + AT_WRITE_TERM) : 0,
    };
    /* The newer format needs the row with the next write-ahead frame (0: it is missing). */
    if (format == FORMAT && log->files->filled == 0) {
        return STATUS_CORRUPT;
    }
    return are_sound(bounds) ? STATUS_OK : STATUS_CORRUPT;
}

/* Reads the group's bounds. Returns false if it has none, or txn failed. */
static bool find_bounds(struct txn *txn, const struct log *log, struct log_bounds *bounds)
{
    struct bounds_key key;
    struct bytes value;
    if (!txn_get(txn, log->files->bounds, bounds_key(log, &key), &value)) {
        return false;
    }
    txn_fail(txn, decode(log, value, bounds));
    return txn->status == STATUS_OK;
}

/* ---- the next frame ---- */

enum { NEXT_FORMAT_OLD = 1, NEXT_FORMAT = 2, NEXT_AT_NUMBER = 4, NEXT_AT_CRC = 12, NEXT_SIZE = 16 };

static struct bytes next_key(void)
{
    return bytes_of("ahead", sizeof "ahead" - 1);
}

static void put_next(struct txn *txn, const struct log_files *files, uint64_t next)
{
    assert(files->ahead.copies == WRITE_AHEAD_COPIES);

    uint8_t value[NEXT_SIZE];
    put_u32_le(value, NEXT_FORMAT);
    put_u64_le(value + NEXT_AT_NUMBER, next);
    put_u32_le(value + NEXT_AT_CRC, crc32c(0, value, NEXT_AT_CRC));
    txn_put(txn, files->bounds, next_key(), bytes_of(value, sizeof value));
}

bool log_find_next(struct txn *txn, const struct log_files *files, uint64_t *next, unsigned *copies)
{
    struct bytes value;
    if (!txn_get(txn, files->bounds, next_key(), &value)) {
        return false;
    }
    const uint8_t *at = value.data;
    if (value.size < CRC_SIZE ||
        get_u32_le(at + value.size - CRC_SIZE) != crc32c(0, at, value.size - CRC_SIZE)) {
        txn_fail(txn, STATUS_CORRUPT);
        return false;
    }
    uint32_t format = get_u32_le(at);
    if (value.size != NEXT_SIZE || (format != NEXT_FORMAT && format != NEXT_FORMAT_OLD)) {
        txn_fail(txn, STATUS_UNIMPLEMENTED);
        return false;
    }
    *next = get_u64_le(at + NEXT_AT_NUMBER);
    *copies = format == NEXT_FORMAT ? WRITE_AHEAD_COPIES : 1;
    txn_fail(txn, *next % WRITE_AHEAD_PAGE_BLOCKS == 0 ? STATUS_OK : STATUS_CORRUPT);
    return txn->status == STATUS_OK;
}

/* ---- damaged records ---- */

struct repaired_key {
    uint8_t data[sizeof(uint32_t) + sizeof(uint64_t)];
};

static struct bytes repaired_key(const struct log *log, uint64_t index, struct repaired_key *key)
{
    put_u32_be(key->data, log->group);
    put_u64_be(key->data + sizeof(uint32_t), index);
    return bytes_of(key->data, sizeof key->data);
}

/* The table `bounds` has a row for each group and one more. All other rows are repaired records. */
uint64_t log_count_repaired(struct txn *txn, const struct log *log)
{
    uint64_t rows = txn_count(txn, log->files->bounds);
    uint64_t others = log->files->group_count + 1;
    return rows > others ? rows - others : 0;
}

bool log_find_repaired(struct txn *txn, const struct log *log, uint64_t index, struct bytes *value)
{
    struct repaired_key key;
    return log_count_repaired(txn, log) > 0 &&
        txn_get(txn, log->files->bounds, repaired_key(log, index, &key), value);
}

static bool can_be_read(const struct log *log, uint64_t index)
{
    struct log_reader reader;
    struct record record;
    log_reader_open(&reader, log);
    bool found = log_read(&reader, index, &record);
    (void)log_reader_close(&reader);
    return found;
}

static void put_repaired(struct txn *txn, const struct log *log, const struct record *record)
{
    struct repaired_key key;
    size_t size = record->payload.size;
    uint8_t *value = txn_put_room(
        txn, log->files->bounds, repaired_key(log, record->index, &key), RECORD_HEADER_SIZE + size);
    if (value != NULL) {
        record_encode_header(record, log->group, value);
        if (size > 0) {
            memcpy(value + RECORD_HEADER_SIZE, record->payload.data, size);
        }
    }
}

int log_repair(const struct log *log, const struct record *records, size_t count)
{
    struct txn txn;
    txn_begin_write(&txn, &log->files->log_env);
    for (size_t i = 0; i < count; i++) {
        assert(records[i].index <= log->state->flushed.bounds.committed);
        if (!can_be_read(log, records[i].index)) {
            (void)pthread_mutex_lock(&log->files->lock);
            log->state->is_repaired = true;
            (void)pthread_mutex_unlock(&log->files->lock);
            txn_fail(&txn, log_scrubbed_delete(log->files));
            put_repaired(&txn, log, &records[i]);
        }
    }
    bool fits = txn.status == STATUS_OK;
    int status = txn_commit(&txn);
    /* If the disk became full during the commit, it is unknown what was written. */
    return fits && status == STATUS_FULL ? STATUS_IO : status;
}

/* ---- loading a log ---- */

/* Returns the index of the last row and sets *last to its record. 0 where the table is empty. */
static uint64_t last_record(struct txn *txn, const struct log *log, struct record *last)
{
    struct cursor cursor;
    struct bytes key;
    struct bytes value;
    uint64_t index = 0;
    cursor_open(&cursor, txn, log->records);
    if (cursor_last(&cursor, &key, &value)) {
        index = key.size == LOG_KEY_SIZE ? get_u64_be(key.data) : 0;
        txn_fail(txn, record_decode(value, log->group, index, last));
    }
    cursor_close(&cursor);
    return index;
}

/* Checks that the table ends where the bounds say. Damaged pages can make it look shorter than it
 * is. */
static int check_end(
    struct txn *txn, const struct log *log, struct log_bounds *bounds, struct error *err)
{
    bool found = find_bounds(txn, log, bounds);
    if (txn->status != STATUS_OK) {
        return log_explain(log, 0, txn->status, err);
    }
    uint64_t count = txn_count(txn, log->records);
    if (!found && count == 0 && txn->status == STATUS_OK) {
        return STATUS_NOT_FOUND;
    }
    struct record last = {0};
    uint64_t index = last_record(txn, log, &last);
    if (txn->status != STATUS_OK) {
        return log_explain(log, index, txn->status, err);
    }
    if (!found || index != bounds->last_index || count != index || last.term != bounds->last_term) {
        return error_set(err, STATUS_CORRUPT,
            "log %" PRIu32 " is damaged: it should end at index %" PRIu64 ", but has %" PRIu64
            " records up to index %" PRIu64 ". %s",
            log->group, bounds->last_index, count, index, DAMAGED_LOG_ADVICE);
    }
    return STATUS_OK;
}

int log_load(struct log_group *group, struct error *err)
{
    struct log *log = &group->log;
    struct env *env = &log->files->log_env;
    char name[sizeof "log.4294967295"];
    (void)snprintf(name, sizeof name, "log.%" PRIu32, log->group);
    int status = env_table(env, name, &log->records, err);
    if (status != STATUS_OK) {
        return status;
    }
    struct txn txn;
    struct log_bounds bounds = {0};
    txn_begin_read(&txn, env);
    status = check_end(&txn, log, &bounds, err);
    txn_abort(&txn);
    if (status == STATUS_OK || status == STATUS_NOT_FOUND) {
        group->changed_from = bounds.last_index + 1;
        group->staged = (struct log_view){.first = group->changed_from, .bounds = bounds};
        group->flushed = group->staged;
    }
    return status;
}

/* ---- filling ---- */

static void truncate(struct txn *txn, const struct log *log, uint64_t from)
{
    struct cursor cursor;
    struct log_key at;
    struct bytes key;
    struct bytes value;
    cursor_open(&cursor, txn, log->records);
    bool more = cursor_seek(&cursor, log_key_of(from, &at), &key, &value);
    while (more) {
        cursor_delete(&cursor);
        more = cursor_next(&cursor, &key, &value);
    }
    cursor_close(&cursor);
}

static void store(struct txn *txn, const struct log_group *group)
{
    const struct log_view *view = &group->staged;
    const struct log *log = &group->log;
    truncate(txn, log, view->first);
    for (uint64_t i = view->first; i <= view->bounds.last_index; i++) {
        const struct log_item *item = log_item_at(view, i);
        struct log_key key;
        bytes_prefetch((uintptr_t)(item->data + item->size), 2 * item->size); /* The next items. */
        txn_append(txn, log->records, log_key_of(i, &key), bytes_of(item->data, item->size));
    }
    put_bounds(txn, log, &view->bounds);
}

/* LMDB skips a commit that changes nothing. This one always writes the bounds. */
int log_fill(struct log_files *files, uint64_t next)
{
    struct txn txn;
    txn_begin_write(&txn, &files->log_env);
    for (size_t i = 0; i < files->group_count; i++) {
        store(&txn, files->groups[i]);
    }
    if (write_ahead_is_open(&files->ahead)) {
        put_next(&txn, files, next);
    }
    int status = txn_commit(&txn);
    if (status == STATUS_EXISTS || status == STATUS_NOT_FOUND) {
        return STATUS_CORRUPT; /* The table's last key has changed: a page was used twice. */
    }
    if (status != STATUS_OK) {
        /* If the disk becomes full during a commit, it is unknown what was written. */
        return status == STATUS_FULL ? STATUS_IO : status;
    }
    for (size_t i = 0; i < files->group_count; i++) {
        struct log_view *view = &files->groups[i]->staged;
        log_tail_unref(view->tail);
        view->tail = NULL;
        view->first = view->bounds.last_index + 1;
    }
    files->filled = next;
    files->waiting = 0;
    return STATUS_OK;
}
