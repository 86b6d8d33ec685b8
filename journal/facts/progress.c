#include "journal/facts/progress.h"

#include "journal/facts/row.h"

#include <assert.h>

enum { ROW_VERSION = 2, ROW_SIZE = 1 + 8 + SHA256_SIZE + 4 + 4 + 8 + 8 + 8 };

static_assert(ROW_SIZE == 73, "rows are a format");

static const struct bytes the_key = {.data = (const uint8_t *)"", .size = 1};

struct journal_progress progress_get(struct txn *txn, struct checked_table table)
{
    struct journal_progress progress = {.level = 1};
    struct bytes value;
    if (!checked_get(txn, table, the_key, &value)) {
        return progress;
    }
    struct row_reader row = row_reader_of(value);
    uint8_t version = row_get_u8(&row);
    progress.index = row_get_u64(&row);
    row_get_bytes(&row, progress.digest, SHA256_SIZE);
    progress.level = row_get_u32(&row);
    progress.clock_epoch = row_get_u32(&row);
    progress.last_stamp_ms = (int64_t)row_get_u64(&row);
    progress.epoch = row_get_u64(&row);
    progress.epoch_index = row_get_u64(&row);
    if (row.malformed || version != ROW_VERSION || progress.level < 1) {
        checked_fail(txn, table);
    }
    return progress;
}

void progress_put(
    struct txn *txn, struct checked_table table, const struct journal_progress *progress)
{
    uint8_t row[ROW_SIZE];
    uint8_t *at = row_put_u8(row, ROW_VERSION);
    at = row_put_u64(at, progress->index);
    at = row_put(at, progress->digest, SHA256_SIZE);
    at = row_put_u32(at, progress->level);
    at = row_put_u32(at, progress->clock_epoch);
    at = row_put_u64(at, (uint64_t)progress->last_stamp_ms);
    at = row_put_u64(at, progress->epoch);
    at = row_put_u64(at, progress->epoch_index);
    assert(at == row + sizeof row);
    checked_put(txn, table, the_key, bytes_of(row, sizeof row));
}
