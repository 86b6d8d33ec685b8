/* Says when it is night in the schools' time zone. Work that would disturb the schools waits for
 * the night. The machine's time zone is ignored, because servers often run in UTC.
 *
 * Threads: any one, over a read transaction. */
#ifndef JOURNAL_MODEL_NIGHT_H
#define JOURNAL_MODEL_NIGHT_H

#include "base/time_units.h"
#include "journal/model/source.h"

enum { NIGHT_BEGINS_MS = MS_IN_HOUR, NIGHT_MS = 5 * MS_IN_HOUR };

/* Returns the offset from UTC that most schools have now, in minutes from 0 up to a day. */
int32_t night_zone_minutes(const struct journal_reader *reader);

static inline bool night_is_at(int64_t at_ms, int32_t zone_minutes)
{
    return (at_ms + (int64_t)zone_minutes * MS_IN_MINUTE - NIGHT_BEGINS_MS) % MS_IN_DAY < NIGHT_MS;
}

#endif
