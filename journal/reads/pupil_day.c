#include "journal/reads/pupil_day.h"

#include "base/civil_day.h"
#include "journal/rules/deadlines.h"

typedef Zhurnal__V1__PupilDay Day;

/* Whether the calendar day was recorded so late that it changed one of the coming days. */
static bool is_short_notice(struct bells *bells, const struct fact *set)
{
    const uint32_t recorded = deadlines_day_at(&bells->source->facts, set->recorded_at_ms);
    const int64_t days_ahead = civil_day_number(set->day) - civil_day_number(recorded);
    return days_ahead >= 0 && days_ahead < DAY_NOTIFICATIONS_DAYS;
}

void pupil_day_begin(Day *day, struct bells *bells, uint64_t pupil, uint32_t date)
{
    const struct bells_event *found = bells_day_of_pupil(bells, pupil, date);
    zhurnal__v1__pupil_day__init(day);
    day->day = date;
    day->state = DAY_STATE(OFF);
    if (found != NULL) {
        const Zhurnal__V1__CalendarDaySet *set = found->event->calendar_day_set;
        const bool is_for_all = set->n_class_ids + set->n_grades == 0;
        day->reason = set->reason;
        day->is_day_off = set->no_lessons;
        day->is_holiday = set->no_lessons && is_for_all && set->reason[0] == '\0' &&
            !is_short_notice(bells, found->fact);
        day->as_weekday =
            set->no_lessons || set->as_weekday == civil_day_weekday(date) ? 0 : set->as_weekday;
    }
}

/* Nobody has to attend a club or the after-school group (ГПД). */
static bool must_attend(Zhurnal__V1__SubjectKind kind)
{
    return kind == 0 || kind == ZHURNAL__V1__SUBJECT_KIND__SUBJECT_KIND_EXTRACURRICULAR;
}

static void count_at_school(Day *day, const Zhurnal__V1__DayLesson *lesson, bool is_required)
{
    const bool has_required = day->state == DAY_STATE(AT_SCHOOL) || day->state == DAY_STATE(MIXED);
    if (day->come_slot == 0 || (is_required && !has_required)) {
        day->come_slot = lesson->slot;
        day->come_minute = lesson->from_minute;
    }
    /* The last lesson need not end last: a club may end before the after-school group. */
    if (lesson->to_minute == 0 || lesson->to_minute > day->leave_minute) {
        day->leave_slot = lesson->slot;
        day->leave_minute = lesson->to_minute;
    }
}

void pupil_day_count(Day *day, const Zhurnal__V1__DayLesson *lesson)
{
    const bool is_required = must_attend(lesson->subject_kind);
    if (is_required && day->usual_slot == 0 && !lesson->is_moved_here) {
        day->usual_slot = lesson->slot;
    }
    if (!lesson->cancelled && !lesson->remote) {
        count_at_school(day, lesson, is_required);
    }
    if (lesson->cancelled || !is_required) {
        return;
    }
    const Zhurnal__V1__DayState state = lesson->remote ? DAY_STATE(DISTANT) : DAY_STATE(AT_SCHOOL);
    if (day->state == DAY_STATE(OFF)) {
        day->state = state;
        day->begin_slot = lesson->slot;
        day->begin_minute = lesson->from_minute;
    }
    day->state = day->state == state ? state : DAY_STATE(MIXED);
    if (lesson->to_minute == 0 || lesson->to_minute > day->end_minute) {
        day->end_minute = lesson->to_minute;
    }
}

bool pupil_day_is_blank(const Day *day)
{
    return day->state == DAY_STATE(OFF) && day->come_slot == 0 && day->usual_slot == 0 &&
        !day->is_day_off;
}

/* Returns a value for comparing times. The slot is used only if the lesson has no bell. */
static int64_t time_of(uint32_t slot, uint32_t minute)
{
    return minute != 0 ? minute : -(int64_t)slot;
}

bool pupil_day_has_same_start(const Day *a, const Day *b)
{
    return a->state == b->state &&
        time_of(a->begin_slot, a->begin_minute) == time_of(b->begin_slot, b->begin_minute) &&
        time_of(a->come_slot, a->come_minute) == time_of(b->come_slot, b->come_minute);
}

bool pupil_day_has_same_end(const Day *a, const Day *b)
{
    return time_of(a->leave_slot, a->leave_minute) == time_of(b->leave_slot, b->leave_minute);
}
