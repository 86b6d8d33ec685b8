/* Imports the table `timetable` of a roster. It names pages by id, so nothing must be matched or
 * asked. It replaces the hours of these pages only, and a row may give its own first day. */
#include "base/time_units.h"
#include "documents/import/steps.h"
#include "documents/import/timetable/timetable.h"
#include "proto/feature_levels.h"

enum { WEEKS = 2, HOURS_MAX = DAYS_IN_WEEK * MODEL_SLOT_MAX * WEEKS };

/* Finds which hours the file replaces, and from when. An old file does not restore old hours. */
static void compare_page(struct lists *l, struct timetable_page *page, bool has_begun)
{
    const bool is_dated = page->day != 0;
    const Zhurnal__V1__Event *last = NULL;
    Zhurnal__V1__Event *wanted = PLAN_MAKE(l, TIMETABLE, page->place, 0, TIMETABLE_SET)->event;
    bool was_said = false;
    wanted->timetable_set = page->listed;
    HOLDINGS_EACH (at, l, TIMETABLE_SET, page->id, 0) {
        const Zhurnal__V1__Event *e = held_event(at->thing);
        if (!is_dated || e->day == page->day) {
            was_said = was_said || plan_says_same(l, e, wanted);
            last = held_is_in_force(at->thing) && (last == NULL || e->day >= last->day) ? e : last;
        }
    }
    if (was_said && (last == NULL || !plan_says_same(l, last, wanted))) {
        (void)job_note(l, SECTION_KEPT, page->place,
            SAY(l, "the timetable of %s was changed in the journal since, so the journal's is kept",
                "Расписание «%s» в журнале уже меняли. Останется то, что в журнале"),
            page->name);
    }
    page->held = was_said ? page->listed : last != NULL ? last->timetable_set : NULL;
    page->result = page->listed;
    if (!is_dated) {
        /* A page added after lessons have begun starts today, so it lacks no past lesson. */
        const bool is_new = holdings_find(l, KIND(PAGE_OPENED), page->id, 0) == NULL;
        page->day =
            enrolments_usual_day(l, page->of_roster->year, last != NULL || (has_begun && is_new));
    }
}

static struct timetable_page *page_of(
    struct timetable_import *import, const struct roster_row *row, const struct list_class *named)
{
    struct lists *l = import->l;
    const uint32_t day = field_date(l, row, COLUMN_BEGIN_DATE);
    struct timetable_page *page =
        lookup_first(&import->lookup, LOOKUP_KEY(TIMETABLE_PAGE_BY_ID, named->id, day));
    if (page != NULL) {
        return page;
    }
    page = timetable_add_page(import,
        (struct timetable_page){.id = named->id,
            .name = named->name,
            .of_roster = named,
            .day = day,
            .edition = day != 0 ? day : named->year->first_day});
    timetable_list_hour(l, page, row->place, NULL);
    if (named->homeroom != NULL) {
        struct timetable_class *class = job_array(l, 1, sizeof *class);
        *class = (struct timetable_class){
            .id = named->homeroom->id, .name = named->homeroom->name, .shift = 1};
        page->class = class;
    }
    MODEL_EACH (at, l, MODEL_TEACHERS, (uintptr_t)named, 0) {
        const struct list_enrolment *e = at->thing;
        struct timetable_teacher *teacher = job_array(l, 1, sizeof *teacher);
        *teacher = (struct timetable_teacher){.id = e->person->id, .name = e->person->text};
        timetable_add_teacher(l, &page->teachers, e->end == 0 ? teacher : NULL);
    }
    return page;
}

static void read_own_times(struct lists *l, const struct roster_row *row, struct listed_hour *hour)
{
    if ((row->fields[COLUMN_OWN_START][0] == '\0' && row->fields[COLUMN_OWN_END][0] == '\0') ||
        !plan_can_keep(
            l, LEVEL_OF_FAMILIES, row->place, SAY(l, "the hour's own time", "Время занятия"))) {
        return;
    }
    hour->from_minute = field_time(l, row, COLUMN_OWN_START);
    hour->to_minute = field_time(l, row, COLUMN_OWN_END);
    if (hour->from_minute >= hour->to_minute) {
        job_fault(l, row->place, "%s",
            SAY(l, "a lesson must end after it begins",
                "Занятие должно кончаться позже, чем начинается"));
    }
}

static void read_row(struct timetable_import *import, const struct roster_row *row)
{
    struct lists *l = import->l;
    const struct roster_row *class = field_row(l, row, COLUMN_CLASS, ROSTER_CLASSES);
    const struct list_class *named = class != NULL ? class->thing : NULL;
    struct listed_hour hour = {.place = row->place, .room = row->fields[COLUMN_ROOM]};
    if (!value_weekday(row->fields[COLUMN_WEEKDAY], &hour.weekday)) {
        hour.weekday = field_number(l, row, COLUMN_WEEKDAY, DAYS_IN_WEEK, 0);
    }
    hour.slot = field_number(l, row, COLUMN_SLOT, MODEL_SLOT_MAX, 0);
    hour.week = field_number(l, row, COLUMN_WEEK, WEEKS, 0);
    read_own_times(l, row, &hour);
    /* A row with only a beginDate says that the page has no lessons from then on. */
    const bool is_empty =
        row->fields[COLUMN_BEGIN_DATE][0] != '\0' && hour.weekday + hour.slot == 0;
    if (!is_empty && (hour.weekday == 0 || hour.slot == 0)) {
        job_fault(l, row->place, "%s",
            SAY(l, "weekday and slot begin at 1", "День недели и урок считаются с 1"));
    } else if (named != NULL && named->is_homeroom) {
        job_fault(l, row->place,
            SAY(l, "a lesson needs a scheduled class with a subject, not a homeroom class: %s",
                "Уроку нужна страница с предметом, а «%s» — класс"),
            row->fields[COLUMN_CLASS]);
    } else if (named != NULL && !named->is_missing) {
        struct timetable_page *page = page_of(import, row, named);
        if (page->listed->n_hours == HOURS_MAX) {
            job_fault(l, row->place, "%s",
                SAY(l, "the page has more lessons than fit into a week",
                    "У страницы больше уроков, чем бывает в неделе"));
        } else if (!is_empty) {
            timetable_list_hour(l, page, row->place, &hour);
            timetable_check_hour(import, &hour, named->year->week_days,
                hour.to_minute != 0 || l->roster->tables[ROSTER_BELLS].count == 0 ||
                    bells_in_file(l, named->homeroom, hour.weekday, hour.slot) != NULL);
        }
    }
}

void roster_plan_timetable(struct lists *l)
{
    struct timetable_import import = {.l = l, .bell_of = bells_in_file};
    bool has_begun = false;
    ROSTER_EACH_TAKEN (row, l, ROSTER_TIMETABLE) {
        read_row(&import, row);
    }
    for (const struct list_class *page = l->school->classes; page != NULL; page = page->next) {
        has_begun = has_begun || (!page->is_homeroom && holdings_is_taught(l, page->id));
    }
    for (struct timetable_page *page = import.pages; page != NULL; page = page->next) {
        compare_page(l, page, has_begun);
    }
    timetable_plan_pages(&import);
}
