#include "node/journal/facts/progress.h"

#include "node/journal/facts/row.h"

#include <assert.h>

enum { ROW_VERSION = 2, ROW_SIZE = 1 + 8 + SHA256_SIZE + 4 + 4 + 8 + 8 + 8 };

static_assert(ROW_SIZE == 73, "rows are a format");

static const struct bytes the_key = {.data = (const uint8_t *)"", .size = 1};

struct journal_progress progress_get(struct txn *txn, struct checked_table table)
{
    struct journal_progress state = {.level = 1};
    struct bytes value;
    if (!checked_get(txn, table, the_key, &value)) {
        return state;
    }
    struct row_reader row = row_reader_of(value);
    uint8_t version = row_get_u8(&row);
    state.index = row_get_u64(&row);
    row_get_bytes(&row, state.digest, SHA256_SIZE);
    state.level = row_get_u32(&row);
    state.clock_epoch = row_get_u32(&row);
    state.last_stamp_ms = (int64_t)row_get_u64(&row);
    state.epoch = row_get_u64(&row);
    state.epoch_index = row_get_u64(&row);
    if (row.malformed || version != ROW_VERSION || state.level < 1) {
        checked_fail(txn, table);
    }
    return state;
}

void progress_put(struct txn *txn, struct checked_table table, const struct journal_progress *state)
{
    uint8_t row[ROW_SIZE];
    uint8_t *at = row_put_u8(row, ROW_VERSION);
    at = row_put_u64(at, state->index);
    at = row_put(at, state->digest, SHA256_SIZE);
    at = row_put_u32(at, state->level);
    at = row_put_u32(at, state->clock_epoch);
    at = row_put_u64(at, (uint64_t)state->last_stamp_ms);
    at = row_put_u64(at, state->epoch);
    at = row_put_u64(at, state->epoch_index);
    assert(at == row + sizeof row);
    checked_put(txn, table, the_key, bytes_of(row, sizeof row));
}
