#include "journal/facts/clock_resets.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "journal/facts/row.h"

enum { PREFIX_SIZE = 8 + 1, KEY_SIZE = PREFIX_SIZE + 8 };

static struct bytes make_key(uint8_t key[KEY_SIZE], uint64_t index)
{
    (void)row_put_u64(row_put_u8(row_put_u64(key, 0), ROW_RESETS), index);
    return bytes_of(key, KEY_SIZE);
}

void clock_resets_add(struct txn *txn, struct checked_table table, uint64_t index, int64_t at_ms)
{
    uint8_t key[KEY_SIZE];
    uint8_t value[sizeof at_ms];
    (void)row_put_u64(value, (uint64_t)at_ms);
    checked_put(txn, table, make_key(key, index), bytes_of(value, sizeof value));
}

int64_t clock_resets_cap(struct facts *facts, uint64_t index, int64_t ms)
{
    uint8_t from[KEY_SIZE];
    struct checked_walk walk;
    struct bytes key, value;
    checked_walk_open(&walk, facts->txn, facts->table, make_key(from, index), PREFIX_SIZE);
    while (checked_walk_next(&walk, &key, &value)) {
        struct row_reader row = row_reader_of(value);
        const int64_t reset_ms = (int64_t)row_get_u64(&row);
        ms = reset_ms < ms ? reset_ms : ms;
    }
    checked_walk_close(&walk);
    return ms;
}

int64_t clock_resets_time_of(struct facts *facts, const struct fact *fact)
{
    return clock_resets_cap(facts, fact->index, fact->recorded_at_ms);
}

uint32_t clock_resets_day_of(struct facts *facts, const struct fact *fact, uint32_t day)
{
    const int64_t days =
        fact->recorded_at_ms / MS_IN_DAY - clock_resets_time_of(facts, fact) / MS_IN_DAY;
    return days > 0 && civil_day_exists(day) && civil_day_number(day) > days
        ? civil_day_of_number(civil_day_number(day) - days)
        : day;
}
