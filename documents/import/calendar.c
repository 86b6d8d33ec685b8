/* Plans the days without lessons, and the bell schedules. */
#include "base/civil_day.h"
#include "base/time_units.h"
#include "documents/import/model/import_id.h"
#include "documents/import/steps.h"

#include <string.h>

enum { SHIFTS = 3, AFTERNOON = 13 * 60 };

static uint64_t *read_classes(struct lists *l, const struct roster_row *row, size_t *count)
{
    const char *at = row->fields[COLUMN_CLASS_IDS];
    uint64_t *ids = job_array(l, strlen(at), sizeof *ids);
    *count = 0;
    for (const char *id; (id = field_next_id(l, &at)) != NULL;) {
        const struct roster_row *named = roster_find(l, ROSTER_CLASSES, id);
        const struct list_class *class = named != NULL ? named->thing : NULL;
        if (class == NULL || !class->is_homeroom) {
            job_fault(l, row->place,
                SAY(l, "classSourcedIds names no homeroom class: %s", "Нет класса с кодом «%s»"),
                id);
        } else {
            ids[(*count)++] = class->id;
        }
    }
    return ids;
}

static uint32_t *numbers_of(struct lists *l, uint32_t bits, size_t *count)
{
    uint32_t *numbers = job_array(l, (size_t)__builtin_popcount(bits), sizeof *numbers);
    *count = 0;
    for (uint32_t number = 1; bits >> number != 0; number++) {
        if ((bits >> number & 1) != 0) {
            numbers[(*count)++] = number;
        }
    }
    return numbers;
}

/* ---- days ---- */

static bool is_for_all(const Zhurnal__V1__CalendarDaySet *set)
{
    return set->n_class_ids == 0 && set->n_grades == 0;
}

/* Ignores the reason and `remote`: a file has neither, and importing it must not remove them. */
static bool says_same_day(
    struct lists *l, const Zhurnal__V1__Event *held, const Zhurnal__V1__Event *of_file)
{
    Zhurnal__V1__Event event = *held;
    Zhurnal__V1__CalendarDaySet set = *held->calendar_day_set;
    set.remote = false;
    set.reason = of_file->calendar_day_set->reason;
    event.calendar_day_set = &set;
    return plan_says_same(l, &event, of_file);
}

/* Whether the file sets the event's day in the same way as the event does. */
static bool file_has(struct lists *l, const Zhurnal__V1__Event *event)
{
    MODEL_EACH (at, l, MODEL_DAYS, event->day, 0) {
        if (says_same_day(l, event, ((const struct planned *)at->thing)->event)) {
            return true;
        }
    }
    return false;
}

/* Plans one day of the calendar, unless somebody has set or voided that day in the portal. Returns
 * false if the journal then differs from the file. */
static bool plan_day(struct lists *l, struct planned *item)
{
    const uint32_t day = item->event->day;
    const held_fact *other = NULL;
    const held_fact *same = NULL;
    HOLDINGS_EACH (at, l, CALENDAR_DAY_SET, day, 0) {
        const Zhurnal__V1__Event *e = held_event(at->thing);
        if (says_same_day(l, e, item->event)) {
            same = same == NULL || !held_is_in_force(same) ? at->thing : same;
        } else if (held_is_in_force(at->thing) && !file_has(l, e) &&
            MODEL_FIRST(l, MODEL_REPAIRED, day, (uintptr_t)e) == NULL) {
            other = at->thing;
        }
    }
    const bool is_imported = other != NULL && import_id_read(other->fact->ref).import != 0;
    if (same != NULL ||
        (other != NULL && !is_imported && is_for_all(held_event(other)->calendar_day_set))) {
        plan_count_stored(l, THING_YEAR);
        return same != NULL && held_is_in_force(same);
    }
    if (is_imported) {
        plan_replace(item, other);
        MODEL_ADD(l, MODEL_REPAIRED, day, (uintptr_t)held_event(other), other);
    }
    if (plan_add(l, item) && is_imported) {
        (void)job_note(l, SECTION_CHANGED, item->place,
            SAY(l, "%s is set as this row says", "%s: день будет записан как в этой строке"),
            job_day(l, day));
    }
    return true;
}

static const struct list_year *year_of_days(
    struct lists *l, const struct roster_row *row, uint32_t first, uint32_t last)
{
    (void)years_usual(l);
    const struct list_year *year = years_find(l, first);
    if (last < first) {
        job_fault(
            l, row->place, "%s", SAY(l, "endDate is before startDate", "Конец раньше начала"));
        return NULL;
    }
    if (year != NULL && last <= year->last_day) {
        return year;
    }
    /* No error if the journal was not read and the file has no years: the year is unknown. */
    if (!l->options.founds || l->roster->tables[ROSTER_SESSIONS].count > 0) {
        job_fault(l, row->place, "%s",
            SAY(l, "its dates are not within the school year", "Даты выходят за учебный год"));
    }
    return NULL;
}

/* Plans an event for each day of the holiday on which there would be lessons. */
static void read_holiday(struct lists *l, const struct roster_row *row)
{
    Zhurnal__V1__CalendarDaySet *set = JOB_MESSAGE(l, calendar_day_set);
    (void)field_text(l, row, COLUMN_START_DATE);
    const uint32_t first = field_date(l, row, COLUMN_START_DATE);
    const uint32_t end = field_last_day(l, row);
    const uint32_t last = end != 0 ? end : first;
    set->as_weekday = field_number(l, row, COLUMN_AS_WEEKDAY, DAYS_IN_WEEK, 0);
    set->no_lessons = set->as_weekday == 0;
    set->class_ids = read_classes(l, row, &set->n_class_ids);
    set->grades =
        numbers_of(l, field_numbers(l, row, COLUMN_GRADES, CLASS_GRADE_MAX), &set->n_grades);
    const struct list_year *year = first != 0 ? year_of_days(l, row, first, last) : NULL;
    if (year == NULL ||
        (set->n_grades > 0 &&
            !plan_needs_level(
                l, row->place, SAY(l, "a holiday for some grades", "Каникулы параллели")))) {
        return;
    }
    for (uint32_t day = first; day <= last; day = holdings_day_after(day, 1)) {
        struct planned *item = PLAN_MAKE(l, YEAR, row->place, day, CALENDAR_DAY_SET);
        item->event->calendar_day_set = set;
        if ((civil_day_weekday(day) <= year->week_days || !set->no_lessons) &&
            !file_has(l, item->event)) { /* Holidays may overlap. */
            MODEL_ADD(l, MODEL_DAYS, day, 0, item);
            MODEL_ADD(l, MODEL_DAYS, 0, 0, item);
        }
    }
}

static void name_days_not_in_file(struct lists *l)
{
    const char *days = "";
    IN_FORCE_EACH (at, l, CALENDAR_DAY_SET, 0, 0) {
        const uint32_t day = held_event(at->thing)->day;
        if (years_find(l, day) != NULL && MODEL_FIRST(l, MODEL_DAYS, day, 0) == NULL) {
            days = job_format(l, "%s%s%s", days, days[0] != '\0' ? ", " : "", job_day(l, day));
        }
    }
    if (days[0] != '\0') {
        (void)job_note(l, SECTION_KEPT, NOWHERE,
            SAY(l, "the calendar keeps these days, which the file does not have: %s",
                "В календаре останутся дни, которых нет в файле: %s. Убрать их можно в «Школе»"),
            days);
    }
}

void calendar_plan(struct lists *l)
{
    ROSTER_EACH_TAKEN (row, l, ROSTER_HOLIDAYS) {
        read_holiday(l, row);
    }
    MODEL_EACH (at, l, MODEL_DAYS, 0, 0) {
        struct planned *item = at->thing;
        if (!plan_day(l, item)) {
            (void)job_note(l, SECTION_KEPT, item->place,
                SAY(l, "%s stays as the calendar has it: change it in the portal",
                    "%s останется как в календаре. Изменить день можно в «Школе»"),
                job_day(l, item->event->day));
        }
    }
    if (l->roster->tables[ROSTER_HOLIDAYS].count > 0) {
        name_days_not_in_file(l);
    }
}

/* ---- bells ---- */

static bool is_for_same(
    const Zhurnal__V1__BellScheduleSet *a, const Zhurnal__V1__BellScheduleSet *b)
{
    bool shares_day = false;
    for (size_t i = 0; i < a->n_weekdays; i++) {
        for (size_t k = 0; k < b->n_weekdays; k++) {
            shares_day = shares_day || a->weekdays[i] == b->weekdays[k];
        }
    }
    return shares_day && a->shift == b->shift &&
        bytes_equal(bytes_of(a->class_ids, a->n_class_ids * sizeof *a->class_ids),
            bytes_of(b->class_ids, b->n_class_ids * sizeof *b->class_ids));
}

/* Plans a bell schedule, which each school year records again. is_dated: the file gives its day. */
static void plan_bells(struct lists *l, struct planned *item, bool is_dated)
{
    const Zhurnal__V1__BellScheduleSet *set = item->event->bell_schedule_set;
    const held_fact *last = NULL;
    bool was_said = false;
    HOLDINGS_EACH (at, l, BELL_SCHEDULE_SET, 0, 0) {
        const Zhurnal__V1__Event *e = held_event(at->thing);
        if ((is_dated ? e->day != item->event->day : e->day < item->event->day) ||
            !is_for_same(e->bell_schedule_set, set)) {
            continue;
        }
        was_said = was_said || plan_says_same(l, e, item->event);
        if (held_is_in_force(at->thing) && (last == NULL || e->day >= held_event(last)->day)) {
            last = at->thing;
        }
    }
    if (was_said) {
        plan_count_stored(l, THING_YEAR);
        if (last == NULL || !plan_says_same(l, held_event(last), item->event)) {
            (void)job_note(l, SECTION_KEPT, item->place, "%s",
                SAY(l, "these bells were changed in the journal since, so the journal's are kept",
                    "Эти звонки в журнале уже меняли. Останутся те, что в журнале"));
        }
        return;
    }
    if (last != NULL && !is_dated && l->today > item->event->day) {
        item->event->day = l->today;
    }
    if (plan_add(l, item) && last != NULL) {
        (void)job_note(l, SECTION_CHANGED, item->place,
            SAY(l, "the bells change on %s", "Звонки изменятся с %s"),
            job_day(l, item->event->day));
    }
}

static void add_grades(struct lists *l, const struct roster_row *row, struct planned *item)
{
    Zhurnal__V1__BellScheduleSet *set = item->event->bell_schedule_set;
    const uint32_t grades = field_numbers(l, row, COLUMN_GRADES, CLASS_GRADE_MAX);
    size_t room = set->n_class_ids;
    for (const struct list_class *class = l->school->classes; class != NULL; class = class->next) {
        if (class->is_homeroom && (grades >> class->grade & 1) != 0 &&
            class->year == years_find(l, item->event->day)) {
            set->class_ids =
                job_grow(l, set->class_ids, set->n_class_ids, sizeof *set->class_ids, &room);
            set->class_ids[set->n_class_ids++] = class->id;
        }
    }
    if (grades != 0 && set->n_class_ids == 0) {
        job_fault(l, row->place, "%s",
            SAY(l, "the file has no class of these grades", "В файле нет классов этих параллелей"));
    }
}

static struct planned *begin_bells(struct lists *l, const struct roster_row *row)
{
    const uint32_t day = field_date(l, row, COLUMN_BEGIN_DATE);
    struct planned *item = PLAN_MAKE(
        l, YEAR, row->place, day != 0 ? day : years_usual(l)->first_day, BELL_SCHEDULE_SET);
    Zhurnal__V1__BellScheduleSet *set = item->event->bell_schedule_set;
    const uint32_t weekdays = row->fields[COLUMN_WEEKDAY][0] != '\0'
        ? field_numbers(l, row, COLUMN_WEEKDAY, DAYS_IN_WEEK)
        : (2U << years_usual(l)->week_days) - 2;
    set->weekdays = numbers_of(l, weekdays, &set->n_weekdays);
    set->bells = job_array(l, MODEL_SLOT_MAX, sizeof *set->bells);
    set->class_ids = read_classes(l, row, &set->n_class_ids);
    add_grades(l, row, item);
    set->shift = set->n_class_ids == 0 ? field_number(l, row, COLUMN_SHIFT, SHIFTS, 0) : 0;
    if (set->shift != 0) {
        (void)plan_needs_level(l, row->place, SAY(l, "a bell of one shift", "Звонки по сменам"));
    }
    MODEL_ADD(l, MODEL_BELLS, 0, 0, item);
    if (day != 0) {
        MODEL_ADD(l, MODEL_DATED, 0, (uintptr_t)item, item);
    }
    return item;
}

static void read_bell(struct lists *l, const struct roster_row *row)
{
    const char *const *f = row->fields;
    const struct lookup_key key = LOOKUP_KEY(MODEL_BELLS, 1,
        lookup_text(job_format(l, "%s|%s|%s|%s|%s", f[COLUMN_WEEKDAY], f[COLUMN_SHIFT],
            f[COLUMN_CLASS_IDS], f[COLUMN_GRADES], f[COLUMN_BEGIN_DATE])));
    struct planned *item = lookup_first(&l->school->lookup, key);
    if (item == NULL) {
        item = begin_bells(l, row);
        lookup_add(l, &l->school->lookup, key, item);
    }
    Zhurnal__V1__BellScheduleSet *set = item->event->bell_schedule_set;
    Zhurnal__V1__Bell *bell = JOB_MESSAGE(l, bell);
    bell->slot = field_number(l, row, COLUMN_SLOT, MODEL_SLOT_MAX, 0);
    bell->from_minute = field_time(l, row, COLUMN_START_TIME);
    bell->to_minute = field_time(l, row, COLUMN_END_TIME);
    if (bell->slot == 0 || bell->from_minute >= bell->to_minute ||
        (set->n_bells > 0 && set->bells[set->n_bells - 1]->slot >= bell->slot)) {
        job_fault(l, row->place, "%s",
            SAY(l,
                "each bell must have a higher slot than the one before, and must end after it "
                "begins",
                "Номера уроков должны расти, а урок — кончаться позже, чем начался"));
        return;
    }
    set->bells[set->n_bells++] = bell;
}

static bool is_for_class(const Zhurnal__V1__BellScheduleSet *set, const struct list_class *class)
{
    bool is_named = set->n_class_ids == 0;
    for (size_t i = 0; class != NULL && i < set->n_class_ids; i++) {
        is_named = is_named || set->class_ids[i] == class->id;
    }
    return is_named && (set->shift == 0 || class == NULL || set->shift == class->shift);
}

static const Zhurnal__V1__BellScheduleSet *bells_of(
    const struct lists *l, const struct list_class *class, unsigned weekday)
{
    const Zhurnal__V1__BellScheduleSet *found = NULL;
    unsigned best = 0;
    MODEL_EACH (at, l, MODEL_BELLS, 0, 0) {
        const Zhurnal__V1__BellScheduleSet *set =
            ((const struct planned *)at->thing)->event->bell_schedule_set;
        const unsigned rank = set->n_class_ids > 0 ? 2 : set->shift != 0 ? 1 : 0;
        for (size_t i = 0; i < set->n_weekdays; i++) {
            if (set->weekdays[i] == weekday && is_for_class(set, class) && rank >= best) {
                found = set;
                best = rank;
            }
        }
    }
    return found;
}

const Zhurnal__V1__Bell *bells_in_file(
    const struct lists *l, const struct list_class *class, unsigned weekday, unsigned slot)
{
    const Zhurnal__V1__BellScheduleSet *set = bells_of(l, class, weekday);
    for (size_t i = 0; set != NULL && i < set->n_bells; i++) {
        if (set->bells[i]->slot == slot) {
            return set->bells[i];
        }
    }
    return NULL;
}

void bells_plan(struct lists *l)
{
    ROSTER_EACH_TAKEN (row, l, ROSTER_BELLS) {
        read_bell(l, row);
    }
    MODEL_EACH (at, l, MODEL_BELLS, 0, 0) {
        plan_bells(l, at->thing, MODEL_FIRST(l, MODEL_DATED, 0, (uintptr_t)at->thing) != NULL);
    }
    for (const struct list_class *class = l->school->classes; class != NULL; class = class->next) {
        const Zhurnal__V1__BellScheduleSet *set = class->shift > 1 ? bells_of(l, class, 1) : NULL;
        if (class->shift > 1 && l->roster->tables[ROSTER_BELLS].count > 0 &&
            (set == NULL || set->n_bells == 0 ||
                set->bells[set->n_bells - 1]->from_minute < AFTERNOON)) {
            job_warn(l, class->place,
                SAY(l, "%s is in shift %u, but has no bells in the afternoon",
                    "%s учится в смену %u, но звонков во второй половине дня у него нет"),
                class->name, class->shift);
        }
    }
}
