#include "journal/reads/shared/bells.h"

#include "base/civil_day.h"
#include "journal/entry/kind.h"
#include "journal/facts/people.h"
#include "journal/reads/shared/pages.h"

enum { WEEK_DAYS = 7 };

bool bells_open(struct bells *bells, struct source *source)
{
    *bells = (struct bells){.source = source};
    bool ok = true;
    FOR_EACH_FACT (fact, &source->facts, ROW_CALENDAR, 0, ANY_KIND) {
        struct bells_event *event = arena_alloc(source->arena, sizeof *event);
        if (event != NULL) {
            *event = (struct bells_event){fact, source_event(source, fact)};
        }
        if (fact->kind == KIND(CALENDAR_DAY_SET) && fact->calendar.remote) {
            bells->has_remote_days = true;
        }
        ok = ok && SOURCE_ADD(source, bells, events, event);
    }
    return ok;
}

/* ---- whom a day or a bell is for ---- */

/* False: there are too many. */
static bool add_class(struct bells *bells, uint64_t class_id)
{
    struct bells_classes *classes = &bells->classes;
    for (size_t i = 0; i < classes->count; i++) {
        if (classes->formed[i]->class_formed.class_id == class_id) {
            return true;
        }
    }
    const struct fact *formed =
        facts_newest(&bells->source->facts, ROW_CLASS, class_id, KIND(CLASS_FORMED));
    if (classes->count == BELLS_CLASSES_MAX) {
        return false;
    }
    if (formed != NULL) {
        classes->formed[classes->count++] = formed;
    }
    return true;
}

/* Groups are formed in August too, when their pupils are still in the classes of the year before.
 */
static bool add_class_of(
    struct bells *bells, const struct fact *opened, uint64_t pupil, uint32_t day)
{
    const struct fact *year = pages_year(bells->source, opened);
    day = year != NULL && year->year.first_day > day ? year->year.first_day : day;
    const struct fact *enrolled = people_enrolment(&bells->source->facts, pupil, day);
    return enrolled == NULL || add_class(bells, enrolled->move.to);
}

static const struct bells_classes *classes_of(struct bells *bells, const struct fact *opened)
{
    if (bells->classes.page == opened->page.page) {
        return &bells->classes;
    }
    bool fits = true;
    bells->classes = (struct bells_classes){.page = opened->page.page};
    if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID) {
        fits = add_class(bells, opened->page.owner);
    } else if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        fits = add_class_of(bells, opened, opened->page.owner, opened->day);
    } else {
        FOR_EACH_FACT (
            fact, &bells->source->facts, ROW_GROUP, opened->page.owner, KIND(GROUP_JOINED)) {
            fits = fits && add_class_of(bells, opened, fact->move.pupil, fact->day);
        }
    }
    bells->classes.count = fits ? bells->classes.count : 0;
    return &bells->classes;
}

/* The classes that an event names. With none of the three it is for the whole school. */
struct audience {
    const uint64_t *class_ids;
    size_t n_class_ids;
    const uint32_t *grades;
    size_t n_grades;
    uint32_t shift;
};

static bool has_class(const struct audience *audience, const struct fact *formed)
{
    uint32_t shift = formed->class_formed.shift != 0 ? formed->class_formed.shift : 1;
    bool has = audience->shift == shift;
    for (size_t i = 0; i < audience->n_class_ids && !has; i++) {
        has = audience->class_ids[i] == formed->class_formed.class_id;
    }
    for (size_t i = 0; i < audience->n_grades && !has; i++) {
        has = audience->grades[i] == formed->class_formed.grade;
    }
    return has;
}

/* The page of a group goes by an event that is for the classes of all its pupils. */
static bool is_for(struct bells *bells, const struct audience *audience, const struct fact *opened)
{
    if (audience->n_class_ids + audience->n_grades + audience->shift == 0) {
        return true;
    }
    const struct bells_classes *classes = classes_of(bells, opened);
    bool is = classes->count > 0;
    for (size_t i = 0; i < classes->count && is; i++) {
        is = has_class(audience, classes->formed[i]);
    }
    return is;
}

/* ---- days and bells ---- */

static int64_t week_of(uint32_t day)
{
    return (civil_day_number(day) - (int64_t)civil_day_weekday(day) + 1) / WEEK_DAYS;
}

struct bells_day bells_day(struct bells *bells, const struct fact *opened, uint32_t day)
{
    struct bells_day found = {.weekday = civil_day_weekday(day), .week = 1};
    const struct fact *year = pages_year(bells->source, opened);
    if (year != NULL && civil_day_exists(year->year.first_day)) {
        if (day < year->year.first_day || day > year->year.last_day) {
            return (struct bells_day){0};
        }
        found.week = 1 + (uint32_t)((week_of(day) - week_of(year->year.first_day)) % 2);
    }
    /* The later of two that speak of the same day holds. */
    for (size_t i = 0; i < bells->n_events; i++) {
        const struct bells_event *e = bells->events[i];
        if (e->fact->day != day || e->event->kind_case != KIND(CALENDAR_DAY_SET)) {
            continue;
        }
        const Zhurnal__V1__CalendarDaySet *set = e->event->calendar_day_set;
        const bool ignores_classes = bells->ignores_days_off_of_classes && set->no_lessons;
        if (ignores_classes && set->n_class_ids > 0 && set->n_grades == 0) {
            continue;
        }
        const struct audience audience = {.class_ids = set->class_ids,
            .n_class_ids = ignores_classes ? 0 : set->n_class_ids,
            .grades = set->grades,
            .n_grades = set->n_grades};
        if (is_for(bells, &audience, opened)) {
            found.weekday = set->no_lessons ? 0 : set->as_weekday;
            found.remote = e->fact->calendar.remote ? set->reason : NULL;
        }
    }
    return found;
}

bool bells_find_remote(
    struct bells *bells, const struct fact *opened, uint32_t day, Zhurnal__V1__RemoteDay **remote)
{
    const bool may_be_remote = bells->has_remote_days && civil_day_exists(day);
    char *reason = may_be_remote ? bells_day(bells, opened, day).remote : NULL;
    if (reason == NULL) {
        return true;
    }
    *remote = source_new(bells->source, &zhurnal__v1__remote_day__descriptor);
    if (*remote != NULL) {
        (*remote)->day = day;
        (*remote)->reason = reason;
    }
    return *remote != NULL;
}

static bool rings_on(const Zhurnal__V1__BellScheduleSet *set, uint32_t weekday)
{
    for (size_t i = 0; i < set->n_weekdays; i++) {
        if (set->weekdays[i] == weekday) {
            return true;
        }
    }
    return false;
}

/* Bells of a class come before those of its shift, and these before the whole school's. */
static int rank_of(const struct bells_event *e)
{
    const Zhurnal__V1__BellScheduleSet *set = e->event->bell_schedule_set;
    return set->n_class_ids > 0 ? 2 : set->shift != 0;
}

static const struct bells_event *find_schedule(
    struct bells *bells, const struct fact *opened, uint32_t day, uint32_t weekday)
{
    const struct bells_event *found = NULL;
    for (size_t i = 0; i < bells->n_events; i++) {
        const struct bells_event *e = bells->events[i];
        if (e->event->kind_case != KIND(BELL_SCHEDULE_SET) || e->fact->day > day ||
            !rings_on(e->event->bell_schedule_set, weekday)) {
            continue;
        }
        const Zhurnal__V1__BellScheduleSet *set = e->event->bell_schedule_set;
        const struct audience audience = {
            .class_ids = set->class_ids, .n_class_ids = set->n_class_ids, .shift = set->shift};
        if (is_for(bells, &audience, opened) &&
            (found == NULL || rank_of(e) > rank_of(found) ||
                (rank_of(e) == rank_of(found) && e->fact->day >= found->fact->day))) {
            found = e;
        }
    }
    return found;
}

void bells_find(struct bells *bells, const struct fact *opened, uint32_t day,
    Zhurnal__V1__PlannedLesson *lesson)
{
    const struct bells_event *found = find_schedule(bells, opened, day, civil_day_weekday(day));
    if (found == NULL) { /* A working Saturday has the bells of the day that it stands for. */
        found = find_schedule(bells, opened, day, bells_day(bells, opened, day).weekday);
    }
    for (size_t i = 0; found != NULL && i < found->event->bell_schedule_set->n_bells; i++) {
        const Zhurnal__V1__Bell *bell = found->event->bell_schedule_set->bells[i];
        if (bell->slot == lesson->slot) {
            lesson->from_minute = bell->from_minute;
            lesson->to_minute = bell->to_minute;
        }
    }
}
