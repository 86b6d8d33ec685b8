#include "node/common/log_time.h"

#include "journal/entry/entry.h"

int64_t log_time_at(struct log_reader *reader, uint64_t index)
{
    struct record record;
    for (; index > 0 && log_read(reader, index, &record); index--) {
        if (record_is_entry(record.kind)) {
            return entry_recorded_at(record.payload);
        }
    }
    return 0;
}

int64_t log_time_before(struct log_reader *reader, uint64_t index, int64_t limit_ms)
{
    uint64_t before = 0;
    while (before < index) {
        const uint64_t middle = index - (index - before) / 2;
        if (log_time_at(reader, middle) < limit_ms) {
            before = middle;
        } else {
            index = middle - 1;
        }
    }
    return log_time_at(reader, before);
}
