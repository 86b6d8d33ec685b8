#include "journal/model/bells.h"

#include "base/civil_day.h"
#include "base/numbers.h"
#include "base/time_units.h"
#include "journal/facts/people.h"
#include "journal/model/pages.h"
#include "proto/short_names.h"

enum {
    /* The most lessons of one shift. A bell schedule with more is for two shifts, where the second
     * continues the lesson numbers of the first. */
    SHIFT_LESSONS_MAX = 8,
};

bool bells_open(struct bells *bells, struct source *source)
{
    *bells = (struct bells){.source = source};
    bool ok = true;
    FOR_EACH_FACT (fact, &source->facts, ROW_CALENDAR, 0, ANY_KIND) {
        if (fact->kind == KIND(CLASS_SHIFT_SET)) {
            ok = ok && SOURCE_ADD(source, bells, shifts, fact);
            continue;
        }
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

/* ---- the classes of a page ---- */

/* Returns false if the page has too many classes. */
static bool add_class(struct bells *bells, uint64_t class_id, uint32_t since)
{
    struct bells_classes *classes = &bells->classes;
    for (size_t i = 0; i < classes->count; i++) {
        if (classes->formed[i]->class_formed.class_id == class_id) {
            classes->since[i] = since < classes->since[i] ? since : classes->since[i];
            return true;
        }
    }
    const struct fact *formed =
        facts_newest(&bells->source->facts, ROW_CLASS, class_id, KIND(CLASS_FORMED));
    if (classes->count == BELLS_CLASSES_MAX) {
        return false;
    }
    if (formed != NULL) {
        classes->since[classes->count] = since;
        classes->formed[classes->count++] = formed;
    }
    return true;
}

/* Adds the pupil's class, as of the year's first day or later: in August he is in the old one. */
static bool add_class_of(
    struct bells *bells, const struct fact *opened, uint64_t pupil, uint32_t day, bool is_dated)
{
    const struct fact *year = pages_year(bells->source, opened);
    day = year != NULL && year->year.first_day > day ? year->year.first_day : day;
    const struct fact *enrolled = people_enrolment(&bells->source->facts, pupil, day);
    return enrolled == NULL || add_class(bells, enrolled->move.to, is_dated ? day : 0);
}

/* Returns the classes of the page's pupils. If a pupil joined a group at feature level 13 or later,
 * his class counts only from that day on. Otherwise it would change the days off, the times and the
 * pay of earlier lessons. */
static const struct bells_classes *classes_of(struct bells *bells, const struct fact *opened)
{
    if (bells->classes.page == opened->page.page) {
        return &bells->classes;
    }
    bool fits = true;
    bells->classes = (struct bells_classes){.page = opened->page.page};
    if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID) {
        fits = add_class(bells, opened->page.owner, 0);
    } else if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        fits = add_class_of(bells, opened, opened->page.owner, opened->day, false);
    } else {
        FOR_EACH_FACT (
            fact, &bells->source->facts, ROW_GROUP, opened->page.owner, KIND(GROUP_JOINED)) {
            fits = fits &&
                add_class_of(
                    bells, opened, fact->move.pupil, fact->day, fact->move.is_from_level_13);
        }
    }
    bells->classes.count = fits ? bells->classes.count : 0;
    return &bells->classes;
}

/* Whether class i counts on this day. The classes that joined first count on earlier days too. */
static bool counts_on(const struct bells_classes *classes, size_t i, uint32_t day)
{
    bool is_first = true;
    for (size_t k = 0; k < classes->count; k++) {
        is_first = is_first && classes->since[i] <= classes->since[k];
    }
    return is_first || classes->since[i] <= day;
}

/* ---- days ---- */

static bool is_among(const uint32_t *numbers, size_t count, uint32_t wanted)
{
    for (size_t i = 0; i < count; i++) {
        if (numbers[i] == wanted) {
            return true;
        }
    }
    return false;
}

/* A calendar day applies to a group's page if it is set for the classes of all its pupils. */
static bool is_day_for(struct bells *bells, const struct bells_event *e, const struct fact *opened)
{
    const Zhurnal__V1__CalendarDaySet *set = e->event->calendar_day_set;
    if (set->n_class_ids + set->n_grades == 0) {
        return true;
    }
    const bool ignores_classes = bells->ignores_days_off_of_classes && set->no_lessons;
    const struct bells_classes *classes = classes_of(bells, opened);
    bool is = classes->count > 0;
    for (size_t i = 0; i < classes->count && is; i++) {
        const struct fact *formed = classes->formed[i];
        is = !counts_on(classes, i, e->fact->day) ||
            is_among(set->grades, set->n_grades, formed->class_formed.grade) ||
            (!ignores_classes &&
                numbers_have(set->class_ids, set->n_class_ids, formed->class_formed.class_id));
    }
    return is;
}

static int64_t week_of(uint32_t day)
{
    return (civil_day_number(day) - (int64_t)civil_day_weekday(day) + 1) / DAYS_IN_WEEK;
}

static bool speaks_of(struct bells *bells, const struct bells_event *e, uint32_t day)
{
    return e->fact->day == day && e->event->kind_case == KIND(CALENDAR_DAY_SET) &&
        facts_in_force(&bells->source->facts, e->fact); /* A read may be as of an old index. */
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
    /* If two events are about the same day, the later one wins. */
    for (size_t i = 0; i < bells->n_events; i++) {
        const struct bells_event *e = bells->events[i];
        if (speaks_of(bells, e, day) && is_day_for(bells, e, opened)) {
            const Zhurnal__V1__CalendarDaySet *set = e->event->calendar_day_set;
            found.weekday = set->no_lessons ? 0 : set->as_weekday;
            found.remote = e->fact->calendar.remote ? set->reason : NULL;
            found.set = e;
        }
    }
    return found;
}

static bool is_day_of_pupil(struct bells *bells, const struct bells_event *e, uint64_t pupil)
{
    const Zhurnal__V1__CalendarDaySet *set = e->event->calendar_day_set;
    if (set->n_class_ids + set->n_grades == 0) {
        return true;
    }
    const struct fact *enrolled = people_enrolment(&bells->source->facts, pupil, e->fact->day);
    return enrolled != NULL &&
        (numbers_have(set->class_ids, set->n_class_ids, enrolled->move.to) ||
            is_among(
                set->grades, set->n_grades, source_class_grade(bells->source, enrolled->move.to)));
}

const struct bells_event *bells_day_of_pupil(struct bells *bells, uint64_t pupil, uint32_t day)
{
    for (size_t i = bells->n_events; i > 0; i--) {
        const struct bells_event *e = bells->events[i - 1];
        if (speaks_of(bells, e, day) && is_day_of_pupil(bells, e, pupil)) {
            return e;
        }
    }
    return NULL;
}

bool bells_find_remote(struct bells *bells, const struct fact *opened, uint64_t pupil, uint32_t day,
    Zhurnal__V1__RemoteDay **remote)
{
    if (!bells->has_remote_days || !civil_day_exists(day)) {
        return true;
    }
    char *reason = bells_day(bells, opened, day).remote;
    const struct bells_event *own =
        reason == NULL && pupil != 0 ? bells_day_of_pupil(bells, pupil, day) : NULL;
    if (own != NULL && own->fact->calendar.remote && own->fact->calendar.is_from_level_13) {
        reason = own->event->calendar_day_set->reason;
    }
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

/* ---- shifts and bells ---- */

struct class_on_day {
    uint64_t class_id;
    uint32_t shift;
    const struct fact *shift_set; /* The ClassShiftSet, or NULL if the shift was never changed. */
};

struct classes_on_day {
    struct class_on_day at[BELLS_CLASSES_MAX];
    size_t count;
};

static struct class_on_day class_on(
    const struct bells *bells, const struct fact *formed, uint32_t day)
{
    struct class_on_day class = {.class_id = formed->class_formed.class_id};
    for (size_t i = 0; i < bells->n_shifts; i++) {
        const struct fact *set = bells->shifts[i];
        if (set->class_formed.class_id == class.class_id && set->day <= day &&
            (class.shift_set == NULL || set->day >= class.shift_set->day)) {
            class.shift_set = set;
        }
    }
    const uint32_t shift = (class.shift_set != NULL ? class.shift_set : formed)->class_formed.shift;
    class.shift = shift != 0 ? shift : 1;
    return class;
}

static void find_classes_on(
    struct bells *bells, const struct fact *opened, uint32_t day, struct classes_on_day *found)
{
    const struct bells_classes *classes = classes_of(bells, opened);
    found->count = 0;
    for (size_t i = 0; i < classes->count; i++) {
        if (counts_on(classes, i, day)) {
            found->at[found->count++] = class_on(bells, classes->formed[i], day);
        }
    }
}

/* Compares facts by day. Of two facts of one day, the one that was recorded later counts. */
static bool is_before(const struct fact *a, const struct fact *b)
{
    return a->day != b->day    ? a->day < b->day
        : a->index != b->index ? a->index < b->index
                               : a->event < b->event;
}

static bool rings_for_class(const struct bells_event *e, const struct class_on_day *class)
{
    const Zhurnal__V1__BellScheduleSet *set = e->event->bell_schedule_set;
    const bool has_ended = class->shift_set != NULL && is_before(e->fact, class->shift_set);
    return set->shift == class->shift ||
        (!has_ended && numbers_have(set->class_ids, set->n_class_ids, class->class_id));
}

/* Bells apply to a group's page if they ring for the classes of all its pupils. */
static bool rings_for(const struct bells_event *e, const struct classes_on_day *classes)
{
    const Zhurnal__V1__BellScheduleSet *set = e->event->bell_schedule_set;
    if (set->n_class_ids + set->shift == 0) {
        return true;
    }
    bool rings = classes->count > 0;
    for (size_t i = 0; i < classes->count && rings; i++) {
        rings = rings_for_class(e, &classes->at[i]);
    }
    return rings;
}

/* The bells of a class override those of its shift, which override the whole school's. */
static int rank_of(const struct bells_event *e)
{
    const Zhurnal__V1__BellScheduleSet *set = e->event->bell_schedule_set;
    return set->n_class_ids > 0 ? 2 : set->shift != 0;
}

static const struct bells_event *find_schedule(
    const struct bells *bells, const struct classes_on_day *classes, uint32_t day, uint32_t weekday)
{
    const struct bells_event *found = NULL;
    for (size_t i = 0; i < bells->n_events; i++) {
        const struct bells_event *e = bells->events[i];
        if (e->event->kind_case != KIND(BELL_SCHEDULE_SET) || e->fact->day > day ||
            !is_among(e->event->bell_schedule_set->weekdays,
                e->event->bell_schedule_set->n_weekdays, weekday) ||
            !rings_for(e, classes)) {
            continue;
        }
        if (found == NULL || rank_of(e) > rank_of(found) ||
            (rank_of(e) == rank_of(found) && e->fact->day >= found->fact->day)) {
            found = e;
        }
    }
    return found;
}

/* A group with pupils from two shifts belongs to the earlier shift. */
static uint32_t shift_of(const struct classes_on_day *classes)
{
    uint32_t shift = classes->count > 0 ? classes->at[0].shift : 1;
    for (size_t i = 1; i < classes->count; i++) {
        shift = classes->at[i].shift < shift ? classes->at[i].shift : shift;
    }
    return shift;
}

/* Returns the bell schedule of these classes on that day, or NULL if they have none. */
static const struct bells_event *schedule_on(struct bells *bells, const struct fact *opened,
    const struct classes_on_day *classes, uint32_t day)
{
    const struct bells_event *found = find_schedule(bells, classes, day, civil_day_weekday(day));
    /* A working Saturday has the bells of the weekday whose timetable it follows. */
    return found != NULL
        ? found
        : find_schedule(bells, classes, day, bells_day(bells, opened, day).weekday);
}

/* Returns the slot's bell, or NULL if `schedule` is NULL or has no such bell. */
static const Zhurnal__V1__Bell *bell_of(const struct bells_event *schedule, uint32_t slot)
{
    const Zhurnal__V1__Bell *found = NULL;
    for (size_t i = 0; schedule != NULL && i < schedule->event->bell_schedule_set->n_bells; i++) {
        const Zhurnal__V1__Bell *bell = schedule->event->bell_schedule_set->bells[i];
        found = bell->slot == slot ? bell : found;
    }
    return found;
}

/* Whether the classes of a group have this bell, but none of them has it at the group's time. */
static bool differs_from_classes(struct bells *bells, const struct fact *opened,
    const struct classes_on_day *classes, uint32_t day, struct lesson_time time)
{
    bool differs = false;
    for (size_t i = 0; i < classes->count; i++) {
        const struct classes_on_day one = {.at = {classes->at[i]}, .count = 1};
        const Zhurnal__V1__Bell *bell = bell_of(schedule_on(bells, opened, &one, day), time.slot);
        if (bell != NULL && bell->from_minute == time.from_minute) {
            return false;
        }
        differs = differs || bell != NULL;
    }
    return differs;
}

struct lesson_time bells_find(
    struct bells *bells, const struct fact *opened, uint32_t day, uint32_t slot)
{
    struct classes_on_day classes;
    find_classes_on(bells, opened, day, &classes);
    struct lesson_time time = {.slot = slot, .shift = shift_of(&classes)};
    if (!civil_day_exists(day)) { /* Feature level 1 accepted lessons on invalid dates too. */
        return time;
    }
    const struct bells_event *found = schedule_on(bells, opened, &classes, day);
    const Zhurnal__V1__Bell *bell = bell_of(found, slot);
    if (bell != NULL) {
        time.from_minute = bell->from_minute;
        time.to_minute = bell->to_minute;
    }
    const bool has_morning_bells = found != NULL && rank_of(found) == 0 &&
        found->event->bell_schedule_set->n_bells <= SHIFT_LESSONS_MAX;
    time.lacks_own_bells = (found != NULL && bell == NULL) ||
        (time.shift > 1 && has_morning_bells) ||
        (classes.count > 1 && differs_from_classes(bells, opened, &classes, day, time));
    return time;
}
