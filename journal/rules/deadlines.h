/* When an event becomes late.
 *
 * Limits are moments, and exclusive: what is recorded at the limit is past it. They follow from the
 * lesson's day, the school's offset from UTC and its policy of that day. Three things move them: a
 * DeadlineExtended; a right, page or enrolment that was recorded so late that nobody could have
 * been in time; and the day on which a written work was checked.
 *
 * The defaults of a policy are only in deadlines.c. Reports ask for limits by SQL functions, and
 * front ends get the policies from GetSchool.
 *
 * Pure; threads: those of the facts' transaction. */
#ifndef JOURNAL_RULES_DEADLINES_H
#define JOURNAL_RULES_DEADLINES_H

#include "journal/facts/facts.h"
#include "journal/rules/event_table.h"
#include "journal/rules/verdict.h"

struct deadline_question {
    enum event_limit limit;
    uint32_t
        day; /* The day that the limit counts from: the lesson's, or of a period the last one. */
    uint64_t page, author; /* An extension of the limit may be for this page or this author. */
    int64_t recorded_at_ms;
    /* Since when the event could be recorded: the latest of the times at which the writer's right,
     * the page and the pupil's enrolment were recorded. 0: long ago. */
    int64_t possible_since_ms;
};

/* Sets the timeliness and due_at_ms of the result. */
void deadlines_validate(
    struct facts *facts, const struct deadline_question *question, struct event_verdict *result);

/* The school's offset from UTC in force at that moment. */
int32_t deadlines_offset_minutes(struct facts *facts, int64_t at_ms);
/* The school's day at that moment. */
uint32_t deadlines_day_at(struct facts *facts, int64_t at_ms);
/* The school's own time limits on one day. Values that it left 0 get the regulation's defaults. */
struct deadlines_policy {
    uint32_t day_end_minutes, next_day_minutes, checking_days, composition_days, refuse_after_days,
        marks_minimum;
    bool next_school_day;
};
struct deadlines_policy deadlines_policy_of(struct facts *facts, uint32_t day);

struct deadline_work {
    uint64_t page;
    uint32_t day; /* The day of the work's lesson. */
    bool is_composition;
    bool of_any_grade; /* Before feature level 10 every composition has the longer limit. */
};
/* The last day on which a written work may be checked. A composition in grades 10 and 11 has more
 * days. The page of a group or of a pupil has the highest grade of those who are on it that day. */
uint32_t deadlines_last_checking_day(struct facts *facts, const struct deadline_work *work);

#endif
