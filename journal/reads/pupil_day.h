/* A pupil's day: at school, distant or off, and when to come and leave. The diary, the digest and
 * the notifications of changed days all get it from here. Threads: the source's. */
#ifndef JOURNAL_READS_PUPIL_DAY_H
#define JOURNAL_READS_PUPIL_DAY_H

#include "journal/model/bells.h"

#define DAY_STATE(name) ZHURNAL__V1__DAY_STATE__DAY_STATE_##name

enum {
    DAY_NOTIFICATIONS_DAYS = 14
}; /* Families are notified when one of this many coming days changes. */

/* Initializes a day without lessons, with what the calendar says about the pupil's class. */
void pupil_day_begin(
    Zhurnal__V1__PupilDay *day, struct bells *bells, uint64_t pupil, uint32_t date);
/* Updates the day for its next lesson, in the order of time. It does not add to day->lessons. */
void pupil_day_count(Zhurnal__V1__PupilDay *day, const Zhurnal__V1__DayLesson *lesson);
/* Whether neither the timetable nor the calendar has anything for this day. */
bool pupil_day_is_blank(const Zhurnal__V1__PupilDay *day);

/* Whether both days have the same state, and the same times to begin and to come to school. */
bool pupil_day_has_same_start(const Zhurnal__V1__PupilDay *a, const Zhurnal__V1__PupilDay *b);
/* Whether the pupil leaves the school at the same time on both days. */
bool pupil_day_has_same_end(const Zhurnal__V1__PupilDay *a, const Zhurnal__V1__PupilDay *b);

#endif
