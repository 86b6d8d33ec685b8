/* The checks for all that is recorded at a lesson: the lesson must exist, the writer must have a
 * right to it, its days must not be locked, and a time limit applies. */
#ifndef JOURNAL_RULES_LESSONS_H
#define JOURNAL_RULES_LESSONS_H

#include "journal/rules/deadlines.h"
#include "journal/rules/validator.h"

struct lesson_place {
    const struct fact *page; /* PageOpened. */
    uint64_t lesson;
    uint32_t day;
    uint8_t slot;
    int64_t possible_since_ms; /* When it first became possible to record this; 0: long ago. */
    bool until_limit;          /* The writer's right ends with the time limit. */
    bool is_opened;            /* The page is signed off, but unlocked. */
};

/* Caches the last event's checks, because an entry's next event is usually of the same lesson. */
struct lessons_found {
    /* facts.changes + 1 when `place` and `limit` were cached; valid while equal. 0: not cached. */
    uint64_t place_changes, limit_changes;
    struct lesson_place place;
    struct deadline_question question;
    struct event_verdict limit;
};

bool lessons_is_in_year(struct validation *j, uint64_t year, uint32_t day);
/* The page must exist, accept an entry for this day, and be the writer's. */
bool lessons_open_page(
    struct validation *j, uint64_t page, uint8_t slot, struct lesson_place *place);
/* Does the checks of lessons_open_page() for the page of a lesson that was held. */
bool lessons_open(struct validation *j, uint64_t lesson, struct lesson_place *place);
/* The pupil must be on the page on the lesson's day. */
bool lessons_check_pupil(struct validation *j, uint64_t pupil, struct lesson_place *place);
/* Sets j->result. Refuses if the writer's right has ended, the school accepts nothing this late, or
 * the event corrects what this person may not change. day: the limit counts from it. */
bool lessons_validate_time(
    struct validation *j, const struct lesson_place *place, enum event_limit limit, uint32_t day);
/* Checks the time of the answer to a handed-in work, or of its void. An answer has no time limit,
 * but a substitute may answer only for as long as he may mark the work. */
bool lessons_validate_answer(struct validation *j, const struct lesson_place *place);
/* Whether the actor may void j->replaced, which was recorded at this lesson. The same right and the
 * same time limit apply as for recording it. */
bool lessons_may_void(struct validation *j, uint64_t lesson);

/* The limits for the days of an AbsenceReported. That event is stored in ROW_MESSAGES under the
 * month of Event.day, so these limits also say which months a reader must search. */
enum {
    ABSENCES_BACK_DAYS = 31,  /* The absence may begin this many days before Event.day. */
    ABSENCES_AHEAD_DAYS = 92, /* The absence may end this many days after Event.day. */
};

#endif
