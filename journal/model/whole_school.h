/* The timetable of the whole school, while GetTimetable makes its answer from it: the classes of
 * each page, and the lessons that are joined.
 *
 * Threads: the source's. Functions that return bool return false where there is no memory. */
#ifndef JOURNAL_MODEL_WHOLE_SCHOOL_H
#define JOURNAL_MODEL_WHOLE_SCHOOL_H

#include "journal/model/pages.h"
#include "journal/model/schedule.h"

struct whole_school_page {
    const struct fact *opened;
    Zhurnal__V1__PageSummary *summary;
    struct pupil_ids pupils; /* All who were ever on the page. Not set for a class's page. */
};

struct whole_school_lesson {
    Zhurnal__V1__PlannedLesson *shown;
    const struct whole_school_page *page;
    const struct schedule_lesson *found;
    struct lesson_time time;
};

struct whole_school {
    struct source *source;
    struct bells *bells;
    struct day_span days;
    struct whole_school_page **pages;
    size_t n_pages;
    struct whole_school_lesson **lessons; /* Sorted by day and slot. */
    size_t n_lessons;
};

/* Sets `pupils` of each page, and class_ids of its summary. */
bool whole_school_put_classes(const struct whole_school *school);

/* Whether both lessons name the same room. Upper and lower case count as equal. */
bool whole_school_share_room(
    const struct whole_school_lesson *a, const struct whole_school_lesson *b);
/* Whether one teacher gives both lessons together, in one named room, and as one kind of subject. A
 * combined class is recorded in this way. */
bool whole_school_are_joined(
    const struct whole_school_lesson *a, const struct whole_school_lesson *b);
/* Lists in each lesson's joined_pages the pages whose lessons are given together with it. */
bool whole_school_put_joined(const struct whole_school *school);

/* Whether the person is one of those who teach the lesson. */
bool whole_school_is_holder(const struct whole_school_lesson *lesson, uint64_t person);
/* The kind of the subject that is taught. A substitute may bring another subject. */
Zhurnal__V1__SubjectKind whole_school_kind_of(const struct whole_school_lesson *lesson);

#endif
