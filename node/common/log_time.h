/* The times of entries, as the log has them. A record that cannot be read fails the reader.
 *
 * Threads: that of the reader. */
#ifndef NODE_COMMON_LOG_TIME_H
#define NODE_COMMON_LOG_TIME_H

#include "storage/log.h"

/* Returns when the last entry up to this index was recorded, or 0 if there is no such entry. */
int64_t log_time_at(struct log_reader *reader, uint64_t index);

#endif
