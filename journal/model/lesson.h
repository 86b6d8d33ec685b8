/* One lesson with all that was recorded at it, for pages and diaries. Threads: the source's. */
#ifndef JOURNAL_MODEL_LESSON_H
#define JOURNAL_MODEL_LESSON_H

#include "journal/model/source.h"
#include <zhurnal/v1/page.pb-c.h>

/* Returns the lesson, or NULL if there is no memory. `held` is its LessonHeld, and `opened` the
 * PageOpened of its page. If `pupil` is not 0, the lesson has only what concerns this pupil. */
Zhurnal__V1__PageLesson *reading_lesson(
    struct source *source, const struct fact *held, const struct fact *opened, uint64_t pupil);

struct voided_marks {
    Zhurnal__V1__VoidedMark **at;
    size_t n_at;
};
/* Adds the lesson's voided marks: those of `pupil`, or all if he is 0. False: no memory. */
bool reading_voided_marks(struct source *source, uint64_t page, uint64_t lesson, uint64_t pupil,
    struct voided_marks *list);

/* Whether the lesson's roll call, an AttendanceTaken, covers the pupil: he was on the page when it
 * was recorded. If his enrolment was backdated later, his attendance is unknown. */
bool reading_was_called(
    struct source *source, const struct fact *opened, const struct fact *roll, uint64_t pupil);
/* Whether a later school order has taken an absent pupil off the page for the lesson's day. The
 * page then hides the absence. At feature level 1 he may never have been on the page. */
bool reading_has_moved(
    struct source *source, const struct fact *opened, const struct fact *absent, uint32_t day);

/* Returns the homework as pages and diaries show it, or NULL if there is no memory. */
Zhurnal__V1__PageHomework *reading_homework(struct source *source, const struct fact *fact);
/* Returns the WorkSet for this homework's photos. NULL: it wants none, or the work was voided. */
const struct fact *reading_work_of(struct source *source, const struct fact *homework);
/* Removes the names of all other pupils, which this pupil's family must not see. Returns false if
 * the homework is only for other pupils. With pupil 0, all names are kept. */
bool reading_homework_narrow(Zhurnal__V1__PageHomework *homework, uint64_t pupil);

/* Returns the weight of a mark on this page. The weight of its work may have changed since. */
uint32_t reading_weight(struct source *source, uint64_t page, const struct fact *mark);

/* ---- extensions.c ---- */

/* The functions below say whether a DeadlineExtended covers an event that was recorded before it.
 * Such an event keeps its verdict, but pages and reports do not count it as late. */

/* An event with the verdict GRACE or LATE. */
struct extensions_event {
    uint32_t kind;
    bool is_of_written_work; /* The mark is for a work other than an answer at the lesson. */
    bool is_late;
    uint64_t page, author;
    uint32_t day, recorded_day;
    uint32_t limit_day; /* The day of the time limit. Midnight counts as the day before. */
};

bool extensions_cover(struct source *source, const struct extensions_event *event);

/* Like extensions_cover(), for a lesson's fact with any verdict. `row` has the lesson's facts. */
bool extensions_cover_fact(
    struct source *source, uint64_t page, struct fact_list row, const struct fact *fact);

#endif
