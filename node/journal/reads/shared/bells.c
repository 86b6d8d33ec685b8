#include "node/journal/reads/shared/bells.h"

#include "node/journal/entry/kind.h"
#include "node/journal/reads/shared/pages.h"
#include "proto/base/civil_day.h"

enum { WEEK_DAYS = 7 };

bool bells_open(struct bells *bells, struct source *source)
{
    const struct fact_list list = facts_of(&source->facts, ROW_CALENDAR, 0, 0);
    *bells = (struct bells){.source = source};
    bool ok = true;
    for (size_t i = 0; ok && i < list.count; i++) {
        if (!source_holds(source, &list.at[i])) {
            continue;
        }
        struct bells_event *event = arena_alloc(source->arena, sizeof *event);
        if (event != NULL) {
            *event = (struct bells_event){&list.at[i], source_event(source, &list.at[i])};
        }
        ok = SOURCE_ADD(source, bells, events, event);
    }
    return ok;
}

/* Empty ids: the whole school. Pages of groups and single pupils go by the whole school's days. */
static bool is_for(const uint64_t *ids, size_t count, const struct fact *opened)
{
    bool is = count == 0;
    for (size_t i = 0; i < count && !is; i++) {
        is = opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID &&
            ids[i] == opened->page.owner;
    }
    return is;
}

static int64_t week_of(uint32_t day)
{
    return (civil_day_number(day) - (int64_t)civil_day_weekday(day) + 1) / WEEK_DAYS;
}

struct bells_day bells_day(const struct bells *bells, const struct fact *opened, uint32_t day)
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
        if (is_for(set->class_ids, set->n_class_ids, opened)) {
            found.weekday = set->no_lessons ? 0 : set->as_weekday;
        }
    }
    return found;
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

void bells_find(const struct bells *bells, const struct fact *opened, uint32_t day,
    Zhurnal__V1__PlannedLesson *lesson)
{
    const struct bells_event *found = NULL;
    for (size_t i = 0; i < bells->n_events; i++) {
        const struct bells_event *e = bells->events[i];
        if (e->event->kind_case != KIND(BELL_SCHEDULE_SET) || e->fact->day > day ||
            !rings_on(e->event->bell_schedule_set, civil_day_weekday(day))) {
            continue;
        }
        const Zhurnal__V1__BellScheduleSet *set = e->event->bell_schedule_set;
        bool is_own = set->n_class_ids > 0;
        bool was_own = found != NULL && found->event->bell_schedule_set->n_class_ids > 0;
        /* Bells of the class come before those of the school. */
        if (is_for(set->class_ids, set->n_class_ids, opened) &&
            (found == NULL || (is_own && !was_own) ||
                (is_own == was_own && e->fact->day >= found->fact->day))) {
            found = e;
        }
    }
    for (size_t i = 0; found != NULL && i < found->event->bell_schedule_set->n_bells; i++) {
        const Zhurnal__V1__Bell *bell = found->event->bell_schedule_set->bells[i];
        if (bell->slot == lesson->slot) {
            lesson->from_minute = bell->from_minute;
            lesson->to_minute = bell->to_minute;
        }
    }
}
