/* The time of a lesson. The lesson's number (slot) does not give it, because each shift, and some
 * classes, have their own bells. Pure; any thread. */
#ifndef JOURNAL_MODEL_LESSON_TIME_H
#define JOURNAL_MODEL_LESSON_TIME_H

#include <stdbool.h>
#include <stdint.h>

struct lesson_time {
    uint32_t slot;
    uint32_t shift;                  /* The first shift is 1. */
    uint32_t from_minute, to_minute; /* Both are 0 if the slot has no bell. */
    /* The times are unreliable: they are other classes' bells, or this slot has no bell. */
    bool lacks_own_bells;
};

/* Whether two lessons of one day are held at once: they are of one shift, and share more than half
 * of the shorter one. Neighbouring lessons by different bells overlap by some minutes, and are not
 * together. Lessons of one teacher and one kind of subject that are together are one paid hour. */
bool lesson_time_is_together(struct lesson_time a, struct lesson_time b);

/* Whether two lessons of one day share any minute, so that nobody can be at both. If the minutes of
 * one are not known, they overlap only in the same slot of the same shift. */
bool lesson_time_overlaps(struct lesson_time a, struct lesson_time b);

#endif
