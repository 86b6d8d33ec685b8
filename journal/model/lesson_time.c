#include "journal/model/lesson_time.h"

bool lesson_time_is_together(struct lesson_time a, struct lesson_time b)
{
    /* Compare shifts first: a second shift without its own bells gets the first shift's times. */
    if (a.shift != b.shift) {
        return false;
    }
    if (a.to_minute == 0 || b.to_minute == 0) {
        return a.slot == b.slot;
    }
    const uint32_t from = a.from_minute > b.from_minute ? a.from_minute : b.from_minute;
    const uint32_t to = a.to_minute < b.to_minute ? a.to_minute : b.to_minute;
    const uint32_t shared = to > from ? to - from : 0;
    return 2 * shared > a.to_minute - a.from_minute || 2 * shared > b.to_minute - b.from_minute;
}

bool lesson_time_overlaps(struct lesson_time a, struct lesson_time b)
{
    /* A later shift without its own bells gets the first shift's times, which are wrong for it. So
     * if a time is missing or unreliable, only shifts and slots are compared. */
    if (a.to_minute == 0 || b.to_minute == 0 || a.lacks_own_bells || b.lacks_own_bells) {
        return a.shift == b.shift && a.slot == b.slot;
    }
    return a.from_minute < b.to_minute && b.from_minute < a.to_minute;
}
