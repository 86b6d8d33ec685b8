/* Finds how the coming days of pupils differ between two log indexes, whatever the events were. A
 * change of teachers, reasons or homework does not count as a difference.
 *
 * Threads: the source's. Functions that return bool return false where there is no memory. */
#ifndef JOURNAL_READS_DAY_DIFFERENCES_H
#define JOURNAL_READS_DAY_DIFFERENCES_H

#include "journal/reads/pupil_plans.h"

/* The plans at the two indexes that are compared. The struct must not be moved in memory. */
struct day_differences {
    struct pupil_plans before, after;
    int64_t now_ms;     /* This time and changed_ms are in the school's local time. */
    int64_t changed_ms; /* When the entry at the later index was recorded. */
};

struct day_difference {
    Zhurnal__V1__PupilDay *before, *after; /* NULL: the day is the same, or it is over. */
    bool has_timetables;                   /* There is a timetable at both indexes. */
    bool changes_start; /* The start differs. Once the day has begun, only a new `state` counts. */
    bool changes_end;
    bool has_come; /* By the old plan, the pupil is at school already. */
};

struct pupil_difference {
    struct day_difference days[PUPIL_PLANS_DAYS];
    struct pupil_plan *plan; /* The pupil's plan at the later index. */
};

bool day_differences_open(
    struct day_differences *all, struct source *now, const Zhurnal__V1__ChangedDaysQuery *query);
bool day_differences_of(
    struct day_differences *all, uint64_t pupil, struct pupil_difference *found);
/* Whether the day has changed, and has no exception at either index. The cause is then a change of
 * the timetable or of the bells. */
bool day_differences_is_of_timetable(const struct day_difference *day);

struct class_pupil {
    uint64_t pupil, class_id;
};
struct class_pupils {
    struct class_pupil **at;
    size_t n_at;
};
/* Lists the pupils of the compared days at the later index, by class, in a stable order. */
bool day_differences_list_pupils(struct day_differences *all, struct class_pupils *pupils);
/* The class that the pupil enters last on those days, or 0. */
uint64_t day_differences_class_of(struct day_differences *all, uint64_t pupil);

#endif
