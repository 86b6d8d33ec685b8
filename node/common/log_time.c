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
