#include "journal/reads/day_differences.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "journal/facts/clock_resets.h"
#include "journal/facts/days.h"
#include "journal/reads/subscribers.h"
#include "proto/short_names.h"

#include <string.h>

enum { END_WITHOUT_BELLS = 19 * MINUTES_IN_HOUR }; /* 19:00, when even a second shift is over. */

typedef Zhurnal__V1__PupilDay Day;
typedef Zhurnal__V1__DayLesson Lesson;

bool day_differences_open(
    struct day_differences *all, struct source *now, const Zhurnal__V1__ChangedDaysQuery *query)
{
    if (!pupil_plans_open(&all->before, now, query->from_index, query->day) ||
        !pupil_plans_open(&all->after, now, query->through_index, query->day)) {
        return false;
    }
    const int64_t at_ms =
        clock_resets_cap(&now->facts, query->through_index, source_index_ms(&all->after.source));
    all->changed_ms = subscribers_school_time_ms(&now->facts, at_ms);
    all->now_ms =
        subscribers_school_time_ms(&now->facts, now->reader->now_ms - now->reader->unsure_ms);
    return true;
}

/* ---- one day ---- */

/* The next lesson that takes place, or NULL. */
static const Lesson *next_lesson(const Day *day, size_t *at)
{
    while (*at < day->n_lessons && day->lessons[*at]->cancelled) {
        (*at)++;
    }
    return *at < day->n_lessons ? day->lessons[(*at)++] : NULL;
}

static bool is_same_lesson(const Lesson *a, const Lesson *b)
{
    return a->slot == b->slot && a->from_minute == b->from_minute && a->to_minute == b->to_minute &&
        a->subject == b->subject && a->remote == b->remote && strcmp(a->room, b->room) == 0;
}

static bool have_same_lessons(const Day *a, const Day *b)
{
    size_t at_a = 0, at_b = 0;
    const Lesson *of_a, *of_b;
    do {
        of_a = next_lesson(a, &at_a);
        of_b = next_lesson(b, &at_b);
    } while (of_a != NULL && of_b != NULL && is_same_lesson(of_a, of_b));
    return of_a == NULL && of_b == NULL;
}

static uint32_t last_minute_of(const Day *day)
{
    uint32_t last = 0;
    const Lesson *lesson;
    for (size_t at = 0; (lesson = next_lesson(day, &at)) != NULL;) {
        const uint32_t end = lesson->to_minute != 0 ? lesson->to_minute : END_WITHOUT_BELLS;
        last = end > last ? end : last;
    }
    return last;
}

static struct day_difference compare(
    const struct day_differences *all, struct pupil_plan_day *then, struct pupil_plan_day *now)
{
    Day *before = &then->value, *after = &now->value;
    const bool has_same_start = pupil_day_has_same_start(before, after);
    /* A pupil who has left the school must not be notified that he has no lessons. */
    if (!then->is_enrolled || !now->is_enrolled ||
        (has_same_start && have_same_lessons(before, after))) {
        return (struct day_difference){0};
    }
    const int64_t minute =
        all->now_ms / MS_IN_MINUTE - civil_day_number(after->day) * MINUTES_IN_DAY;
    if (minute >= last_minute_of(before) && minute >= last_minute_of(after)) {
        return (struct day_difference){0};
    }
    const bool has_begun = before->begin_minute != 0 && minute >= before->begin_minute;
    return (struct day_difference){.before = before,
        .after = after,
        .has_timetables = then->has_timetable && now->has_timetable,
        .changes_start = has_begun ? before->state != after->state : !has_same_start,
        .changes_end = !pupil_day_has_same_end(before, after),
        .has_come = before->come_minute != 0 && minute >= before->come_minute};
}

/* Whether the calendar or the office has made an exception for this day. */
static bool has_exception(const Day *day)
{
    bool has = day->is_day_off || day->as_weekday != 0;
    for (size_t i = 0; i < day->n_lessons && !has; i++) {
        const Lesson *lesson = day->lessons[i];
        has = lesson->cancelled || lesson->is_moved_here || lesson->is_replacement ||
            lesson->remote || lesson->room_changed;
    }
    return has;
}

bool day_differences_is_of_timetable(const struct day_difference *day)
{
    return day->after != NULL && !has_exception(day->before) && !has_exception(day->after);
}

bool day_differences_of(struct day_differences *all, uint64_t pupil, struct pupil_difference *found)
{
    struct pupil_plan *after = pupil_plans_read(&all->after, pupil, NULL);
    struct pupil_plan *before = after != NULL ? pupil_plans_read(&all->before, pupil, after) : NULL;
    found->plan = after;
    for (int i = 0; before != NULL && i < PUPIL_PLANS_DAYS; i++) {
        found->days[i] = compare(all, &before->days[i], &after->days[i]);
    }
    return before != NULL;
}

/* ---- whose days ---- */

uint64_t day_differences_class_of(struct day_differences *all, uint64_t pupil)
{
    const struct day_span days = pupil_plans_days(&all->after);
    const struct fact *entered;
    struct day_span enrolment;
    uint64_t class_id = 0;
    for (size_t at = 0;
         (entered = pages_next_class(&all->after.source, pupil, &at, days, &enrolment));) {
        class_id = entered->move.to;
    }
    return class_id;
}

static bool add_class(
    struct day_differences *all, uint64_t class_id, struct fact_list row, struct class_pupils *list)
{
    struct source *source = &all->after.source;
    const struct fact *formed = facts_newest_in(&source->facts, row, KIND(CLASS_FORMED));
    struct day_span year = {0};
    struct pupil_ids ids = {0};
    if (formed != NULL) {
        days_of_year(&source->facts, formed->class_formed.year, &year.from, &year.to);
    }
    bool ok =
        year.to < pupil_plans_days(&all->after).from || pages_pupils_of_row(source, row, &ids);
    for (size_t i = 0; ok && i < ids.count; i++) {
        if (day_differences_class_of(all, ids.at[i]) != class_id) {
            continue;
        }
        struct class_pupil *found = arena_alloc(source->arena, sizeof *found);
        ok = SOURCE_ADD(source, list, at, found);
        if (ok) {
            *found = (struct class_pupil){ids.at[i], class_id};
        }
    }
    return ok;
}

bool day_differences_list_pupils(struct day_differences *all, struct class_pupils *pupils)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool ok = true;
    *pupils = (struct class_pupils){0};
    facts_walk_open(&walk, &all->after.source.facts, ROW_CLASS, 0, 0);
    while (ok && facts_walk_next(&walk, &row, &list)) {
        ok = add_class(all, row.a, list, pupils);
    }
    facts_walk_close(&walk);
    return ok;
}
