/* The table `timetable` of a roster: the hours of each page in the week. */
#include "documents/import/steps.h"
#include "documents/import/timetable/timetable.h"

#include <string.h>

enum { WEEKDAYS = 7, WEEKS = 2, HOURS_MAX = WEEKDAYS * MODEL_SLOT_MAX * WEEKS };

/* The kinds of keys in the table of hours_plan(). */
enum { SETS, SET_OF_PAGE, BUSY_TEACHER, BUSY_ROOM, BUSY_CLASS };

struct page_hours {
    const struct list_class *page;
    struct planned *item;
    bool is_dated;
    size_t room;
};

/* ---- warnings ---- */

static const Zhurnal__V1__Bell *bell_of(
    const struct lists *l, const struct list_class *page, const Zhurnal__V1__TimetableHour *hour)
{
    const Zhurnal__V1__BellScheduleSet *set = bells_of(l, page->homeroom, hour->weekday);
    for (size_t i = 0; set != NULL && i < set->n_bells; i++) {
        if (set->bells[i]->slot == hour->slot) {
            return set->bells[i];
        }
    }
    return NULL;
}

static void occupy(struct lists *l, struct lookup *table, const struct timetable_booking *busy,
    struct lookup_key key, const char *who)
{
    const struct timetable_booking *other = timetable_find_clash(lookup_all(table, key), busy);
    if (other != NULL) {
        job_warn(l, *busy->place,
            SAY(l, "%s has two lessons at once: %s and %s (%s)",
                "%s: два урока сразу — «%s» и «%s» (%s)"),
            who, busy->page_name, other->page_name, notes_place(&l->notes, *other->place));
    }
    lookup_add(l, table, key, busy);
}

static void check_hour(struct lists *l, struct lookup *table, const struct roster_row *row,
    const struct list_class *page, const Zhurnal__V1__TimetableHour *hour, uint32_t from)
{
    struct timetable_booking *busy = job_array(l, 1, sizeof *busy);
    *busy = (struct timetable_booking){row, page->name, &row->place, hour, bell_of(l, page, hour)};
    const uint64_t when = (uint64_t)from << 16 | hour->weekday << 8 | hour->slot;
    const struct lookup_key teachers = LOOKUP_KEY(MODEL_TEACHERS, (uintptr_t)page, 0);
    if (hour->weekday > page->year->week_days) {
        job_warn(l, row->place,
            SAY(l, "the weekday %u is no school day: the week has %u days",
                "День %u — не учебный: дней в неделе %u"),
            (unsigned)hour->weekday, page->year->week_days);
    } else if (l->roster->tables[ROSTER_BELLS].count > 0 && busy->bell == NULL) {
        job_warn(l, row->place, SAY(l, "the slot %u has no bell", "Для урока %u нет звонка"),
            (unsigned)hour->slot);
    }
    for (const struct lookup_item *at = lookup_all(&l->school->lookup, teachers); at != NULL;
         at = at->next) {
        const struct list_enrolment *e = at->thing;
        if (e->end == 0) {
            occupy(l, table, busy, LOOKUP_KEY(BUSY_TEACHER, (uintptr_t)e->person, when),
                e->person->text);
        }
    }
    if (hour->room[0] != '\0') {
        occupy(l, table, busy, LOOKUP_KEY(BUSY_ROOM, lookup_name(hour->room), when),
            job_format(l, SAY(l, "the room %s", "Кабинет %s"), hour->room));
    }
    if (page->homeroom != NULL) {
        occupy(
            l, table, busy, LOOKUP_KEY(BUSY_CLASS, page->homeroom->id, when), page->homeroom->name);
    }
}

/* ---- the file ---- */

static struct page_hours *hours_of(struct lists *l, struct lookup *table,
    const struct roster_row *row, const struct list_class *page)
{
    const uint32_t day = field_date(l, row, COLUMN_BEGIN_DATE);
    const struct lookup_key key = LOOKUP_KEY(SET_OF_PAGE, page->id, day);
    struct page_hours *hours = lookup_first(table, key);
    if (hours == NULL) {
        hours = job_array(l, 1, sizeof *hours);
        hours->page = page;
        hours->is_dated = day != 0;
        hours->item = PLAN_MAKE(l, TIMETABLE, row->place, day != 0 ? day : page->year->first_day,
            timetable_set, TIMETABLE_SET);
        hours->item->event->timetable_set->page = page->id;
        lookup_add(l, table, key, hours);
        lookup_add(l, table, LOOKUP_KEY(SETS, 0, 0), hours);
    }
    return hours;
}

static void read_hour(struct lists *l, struct lookup *table, const struct roster_row *row)
{
    const struct roster_row *class = field_row(l, row, COLUMN_CLASS, ROSTER_CLASSES);
    const struct list_class *page = class != NULL ? class->thing : NULL;
    Zhurnal__V1__TimetableHour *hour = JOB_MESSAGE(l, timetable_hour);
    unsigned weekday = 0;
    hour->weekday = value_weekday(row->fields[COLUMN_WEEKDAY], &weekday)
        ? weekday
        : field_number(l, row, COLUMN_WEEKDAY, WEEKDAYS, 0);
    hour->slot = field_number(l, row, COLUMN_SLOT, MODEL_SLOT_MAX, 0);
    hour->week = field_number(l, row, COLUMN_WEEK, WEEKS, 0);
    hour->room = plan_text(row->fields[COLUMN_ROOM]);
    /* A row with only a beginDate says that the page has no lessons from then on. */
    const bool is_empty =
        row->fields[COLUMN_BEGIN_DATE][0] != '\0' && hour->weekday + hour->slot == 0;
    if (!is_empty && (hour->weekday == 0 || hour->slot == 0)) {
        job_fault(l, row->place, "%s",
            SAY(l, "weekday and slot begin at 1", "День недели и урок считаются с 1"));
    } else if (page != NULL && page->is_homeroom) {
        job_fault(l, row->place,
            SAY(l, "a lesson has a scheduled class, with a subject: %s",
                "Уроку нужна страница с предметом, а «%s» — класс"),
            row->fields[COLUMN_CLASS]);
    } else if (page != NULL && !page->is_missing) {
        struct page_hours *hours = hours_of(l, table, row, page);
        Zhurnal__V1__TimetableSet *set = hours->item->event->timetable_set;
        if (set->n_hours == HOURS_MAX) {
            job_fault(l, row->place, "%s",
                SAY(l, "the page has more lessons than a week",
                    "У страницы больше уроков, чем бывает в неделе"));
        } else if (!is_empty) {
            set->hours = job_grow(l, set->hours, set->n_hours, sizeof *set->hours, &hours->room);
            set->hours[set->n_hours++] = hour;
            check_hour(l, table, row, page, hour, hours->item->event->day);
        }
    }
}

/* ---- the journal ---- */

/* has_begun: lessons of this school year were held. A page that is added then has missed none. */
static void plan_hours(struct lists *l, const struct page_hours *hours, bool has_begun)
{
    struct planned *item = hours->item;
    const uint64_t page = hours->page->id;
    const held_fact *last = NULL;
    bool was_said = false;
    for (const struct lookup_item *at = holdings_all(l, EVENT_KIND(TIMETABLE_SET), page, 0);
         at != NULL; at = at->next) {
        const Zhurnal__V1__Event *e = held_event(at->thing);
        if (hours->is_dated && e->day != item->event->day) {
            continue;
        }
        was_said = was_said || plan_says_same(l, e, item->event);
        if (held_is_in_force(at->thing) && (last == NULL || e->day >= held_event(last)->day)) {
            last = at->thing;
        }
    }
    if (was_said) {
        plan_stands(l, THING_TIMETABLE);
        if (last == NULL || !plan_says_same(l, held_event(last), item->event)) {
            (void)job_note(l, SECTION_KEPT, item->place,
                SAY(l, "the journal has changed the timetable of %s since, and keeps its own",
                    "Расписание «%s» в журнале уже меняли. Останется то, что в журнале"),
                hours->page->name);
        }
        return;
    }
    if (!hours->is_dated) {
        const bool is_new = holdings_find(l, EVENT_KIND(PAGE_OPENED), page, 0) == NULL;
        item->event->day =
            stays_usual_day(l, hours->page->year, last != NULL || (has_begun && is_new));
    }
    if (plan_add(l, item) && last != NULL) {
        (void)job_note(l, SECTION_CHANGED, item->place,
            SAY(l, "the timetable of %s changes on %s", "Расписание «%s» изменится с %s"),
            hours->page->name, job_day(l, item->event->day));
    }
}

void hours_plan(struct lists *l)
{
    const struct roster_rows *rows = &l->roster->tables[ROSTER_TIMETABLE];
    struct lookup table = {0};
    bool has_begun = false;
    for (size_t i = 0; i < rows->count; i++) {
        if (!rows->at[i]->is_left_out) {
            read_hour(l, &table, rows->at[i]);
        }
    }
    for (const struct list_class *page = l->school->classes; page != NULL; page = page->next) {
        has_begun = has_begun || (!page->is_homeroom && holdings_is_taught(l, page->id));
    }
    for (const struct lookup_item *at = lookup_all(&table, LOOKUP_KEY(SETS, 0, 0)); at != NULL;
         at = at->next) {
        plan_hours(l, at->thing, has_begun);
    }
}
