/* The school's calendar: on which days there are lessons, and when its bells ring. Threads: the
 * source's. */
#ifndef JOURNAL_MODEL_BELLS_H
#define JOURNAL_MODEL_BELLS_H

#include "journal/model/lesson_time.h"
#include "journal/model/source.h"
#include <zhurnal/v1/journal.pb-c.h>

struct bells_event {
    const struct fact *fact;
    const Zhurnal__V1__Event *event;
};

enum { BELLS_CLASSES_MAX = 16 };

struct bells_classes {
    uint64_t page;
    size_t count; /* 0: none, or too many. The page then uses the whole school's calendar. */
    const struct fact *formed[BELLS_CLASSES_MAX];
    uint32_t since[BELLS_CLASSES_MAX]; /* For each class, the day when its first pupil joined. */
};

struct bells {
    struct source *source;
    struct bells_event **events; /* CalendarDaySet and BellScheduleSet. */
    size_t n_events;
    const struct fact **shifts; /* ClassShiftSet. */
    size_t n_shifts;
    struct bells_classes classes; /* Cached for the page that was asked about last. */
    bool has_remote_days;
    /* Set it after opening, to get the days as if no single class had a day off. */
    bool ignores_days_off_of_classes;
};

/* Reads the calendar, the shifts and the bells. Returns false if there is no memory. */
bool bells_open(struct bells *bells, struct source *source);

struct bells_day {
    uint32_t weekday; /* The weekday whose timetable applies, 1 … 7. 0: there are no lessons. */
    uint32_t week;    /* The week of the school year: 1 is odd, 2 is even. */
    char *remote;     /* The reason for distance learning, which may be "". NULL on other days. */
    const struct bells_event *set; /* The CalendarDaySet in force; NULL: a usual day. */
};
/* Returns what the calendar says about this day for this page. */
struct bells_day bells_day(struct bells *bells, const struct fact *opened, uint32_t day);
/* Returns the CalendarDaySet in force for the pupil's class of that day, or NULL. */
const struct bells_event *bells_day_of_pupil(struct bells *bells, uint64_t pupil, uint32_t day);

/* Sets *remote only if this is a day of distance learning for the page, or (from feature level 13
 * on) for the pupil's class. The pupil may be 0. Returns false if there is no memory. */
bool bells_find_remote(struct bells *bells, const struct fact *opened, uint64_t pupil, uint32_t day,
    Zhurnal__V1__RemoteDay **remote);

/* Returns a slot's times by the page's bells of that day. schedule.h adds a lesson's own times. */
struct lesson_time bells_find(
    struct bells *bells, const struct fact *opened, uint32_t day, uint32_t slot);

#endif
