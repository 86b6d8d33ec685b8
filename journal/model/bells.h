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

/* The classes whose pupils are on a page. */
struct bells_classes {
    uint64_t page;
    size_t count; /* 0: none, or too many. Such a page goes by the whole school's days. */
    const struct fact *formed[BELLS_CLASSES_MAX];
    uint32_t since[BELLS_CLASSES_MAX]; /* The day on which the first pupil of each has joined. */
};

struct bells {
    struct source *source;
    struct bells_event **events; /* CalendarDaySet and BellScheduleSet. */
    size_t n_events;
    const struct fact **shifts; /* ClassShiftSet. */
    size_t n_shifts;
    struct bells_classes classes; /* Of the page that was asked about last. */
    bool has_remote_days;
    /* Set it after opening, to get the days as if no single class had a day off. */
    bool ignores_days_off_of_classes;
};

/* False: no memory. */
bool bells_open(struct bells *bells, struct source *source);

struct bells_day {
    uint32_t weekday; /* By whose timetable there are lessons, 1 … 7; 0: there are none. */
    uint32_t week;    /* Of the school year: 1 is odd, 2 is even. */
    char *remote;     /* The reason of a distance day, which may be "". NULL: it is none. */
    const struct bells_event *set; /* The CalendarDaySet in force; NULL: a usual day. */
};
/* Returns what the calendar says about this day for this page. */
struct bells_day bells_day(struct bells *bells, const struct fact *opened, uint32_t day);
/* Returns the CalendarDaySet in force for the pupil's class of that day, or NULL. */
const struct bells_event *bells_day_of_pupil(struct bells *bells, uint64_t pupil, uint32_t day);

/* Leaves *remote as it is unless this is a distance day of the page, or from feature level 13 on of
 * the pupil's class. The pupil may be 0. False: no memory. */
bool bells_find_remote(struct bells *bells, const struct fact *opened, uint64_t pupil, uint32_t day,
    Zhurnal__V1__RemoteDay **remote);

/* Returns a slot's times by the page's bells of that day. For own times, see schedule.h. */
struct lesson_time bells_find(
    struct bells *bells, const struct fact *opened, uint32_t day, uint32_t slot);

#endif
