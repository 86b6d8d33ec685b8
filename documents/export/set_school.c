/* The school in the OneRoster set: years, periods, subjects, classes, pages, bells and timetable.
 */
#include "base/time_units.h"
#include "documents/export/export_job.h"
#include "proto/short_names.h"

#include <inttypes.h>
#include <string.h>

#define OWNER(name) ZHURNAL__V1__PAGE_OPENED__OWNER_##name

enum { YEAR = 10000, MINUTES = 60 };

/* OneRoster demands a course for each class, also for one such as 7Б. */
static const char HOMEROOM[] = "homeroom";

/* ---- the school and its years ---- */

static void write_org(struct school_export *x)
{
    ONEROSTER_ROW(&x->set, ONEROSTER_ORGS, {"sourcedId", .number = x->options.school},
        {"name", .text = x->school_name}, {"type", .text = "school"},
        {"utcOffsetMinutes", .text = job_format(x->lists, "%" PRId32, x->utc_offset_minutes)});
}

static void write_period(struct school_export *x, const Zhurnal__V1__SchoolYearOpened *year,
    const Zhurnal__V1__PeriodDefined *period)
{
    static const char *const types[][2] = {[PERIOD(UNSPECIFIED)] = {"gradingPeriod", ""},
        [PERIOD(QUARTER)] = {"term", "term"},
        [PERIOD(TRIMESTER)] = {"term", "trimester"},
        [PERIOD(HALF_YEAR)] = {"semester", "semester"},
        [PERIOD(YEAR)] = {"gradingPeriod", "year"},
        [PERIOD(EXAM)] = {"gradingPeriod", "exam"},
        [PERIOD(OVERALL)] = {"gradingPeriod", "overall"}};
    char title[WORDS_SIZE];
    const size_t kind = (size_t)period->period_kind;
    const char *const *type = types[kind < sizeof types / sizeof *types ? kind : 0];
    ONEROSTER_ROW(&x->set, ONEROSTER_SESSIONS, {"sourcedId", .number = period->period},
        {"title", .text = words_period(period, title)}, {"type", .text = type[0]},
        {"startDate", .day = period->first_day},
        {"endDate", .day = oneroster_end(period->last_day)},
        {"parentSourcedId", .number = year->year}, {"schoolYear", .number = year->last_day / YEAR},
        {"type", .text = type[1]}, {"grades", .text = export_grades(x, period)});
}

/* An import gives the period of the whole year the year's own id. */
static void write_year(struct school_export *x, const Zhurnal__V1__SchoolYearOpened *year)
{
    const bool has_period = holdings_find(x->lists, KIND(PERIOD_DEFINED), year->year, 0) != NULL;
    ONEROSTER_ROW(&x->set, ONEROSTER_SESSIONS, {"sourcedId", .number = year->year},
        {"title", .text = year->label}, {"type", .text = "schoolYear"},
        {"startDate", .day = year->first_day}, {"endDate", .day = oneroster_end(year->last_day)},
        {"schoolYear", .number = year->last_day / YEAR}, {"weekDays", .number = year->week_days},
        {"yearPeriod", .text = has_period ? "true" : "false"});
    EXPORT_EACH (x, at, PERIOD_DEFINED, 0, 0) {
        const Zhurnal__V1__PeriodDefined *period = held_event(at->thing)->period_defined;
        if (period->year == year->year && period->period != year->year) {
            write_period(x, year, period);
        }
    }
}

/* ---- subjects, classes and pages ---- */

static const char *clock_text(struct school_export *x, uint32_t minute)
{
    return job_format(x->lists, "%02" PRIu32 ":%02" PRIu32, minute / MINUTES, minute % MINUTES);
}

static void write_subjects(struct school_export *x)
{
    static const char *const kinds[] = {"", "extracurricular", "club", "afterSchool"};
    ONEROSTER_ROW(&x->set, ONEROSTER_COURSES, {"sourcedId", .text = HOMEROOM},
        {"title", .text = "Класс"}, {"orgSourcedId", .number = x->options.school});
    EXPORT_EACH (x, at, SUBJECT_DEFINED, 0, 0) {
        const Zhurnal__V1__SubjectDefined *subject = held_event(at->thing)->subject_defined;
        const char *scale = export_scale(subject)->import_name;
        ONEROSTER_ROW(&x->set, ONEROSTER_COURSES, {"sourcedId", .number = subject->subject},
            {"title", .text = subject->name}, {"orgSourcedId", .number = x->options.school},
            {"scale", .text = subject->marked ? scale : "none"},
            {"homework", .text = subject->homework ? "true" : "false"},
            {"subjectKind", .text = kinds[subject->subject_kind]});
    }
}

static const char *list_half_years(struct school_export *x, const Zhurnal__V1__ClassFormed *formed)
{
    const held_fact *held =
        holdings_find(x->lists, KIND(HALF_YEAR_MARKS_SET), formed->year, formed->grade);
    const char *text = "";
    for (size_t i = 0; held != NULL && i < held_event(held)->half_year_marks_set->n_subjects; i++) {
        const uint64_t subject = held_event(held)->half_year_marks_set->subjects[i];
        if (holdings_subject(x->lists, subject) != NULL) {
            text = job_format(x->lists, "%s%s%" PRIu64, text, text[0] != '\0' ? "," : "", subject);
        }
    }
    return text;
}

static void write_class(struct school_export *x, const Zhurnal__V1__ClassFormed *formed)
{
    ONEROSTER_ROW(&x->set, ONEROSTER_CLASSES, {"sourcedId", .number = formed->class_id},
        {"title", .text = holdings_class_name(x->lists, formed->class_id)},
        {"grades", .text = job_format(x->lists, "%02" PRIu32, formed->grade)},
        {"courseSourcedId", .text = HOMEROOM}, {"classType", .text = "homeroom"},
        {"schoolSourcedId", .number = x->options.school},
        {"termSourcedIds", .number = formed->year},
        {"shift", .number = holdings_shift(x->lists, formed, x->lists->today)},
        {"halfYearCourseSourcedIds", .text = list_half_years(x, formed)});
    x->counts.classes++;
}

/* Returns the days of the individual plan for which a pupil's own page was opened. */
static struct held_span plan_of(struct school_export *x, const Zhurnal__V1__PageOpened *opened)
{
    const held_fact *year = holdings_find(x->lists, KIND(SCHOOL_YEAR_OPENED), opened->year, 0);
    struct held_span span = {0};
    if (opened->owner_case != OWNER(PUPIL) || year == NULL) {
        return span;
    }
    EXPORT_EACH (
        x, at, INDIVIDUAL_PLAN_SET, holdings_kept_id(x->lists, opened->pupil), opened->subject) {
        const Zhurnal__V1__IndividualPlanSet *plan = held_event(at->thing)->individual_plan_set;
        if (plan->from_day <= held_event(year)->school_year_opened->last_day) {
            span = (struct held_span){.from = plan->from_day, .to = plan->to_day};
        }
    }
    return span;
}

static void write_page(struct school_export *x, const struct export_page *page)
{
    const Zhurnal__V1__PageOpened *opened = page->opened;
    const struct held_span plan = plan_of(x, opened);
    const Zhurnal__V1__Event *timetable = export_timetable(x, opened->page);
    const bool is_of_group = opened->owner_case == OWNER(GROUP);
    ONEROSTER_ROW(&x->set, ONEROSTER_CLASSES, {"sourcedId", .text = page->sourced_id},
        {"title", .text = is_of_group ? page->owner : holdings_page_name(x->lists, opened->page)},
        {"courseSourcedId", .number = opened->subject}, {"classType", .text = "scheduled"},
        {"schoolSourcedId", .number = x->options.school},
        {"termSourcedIds", .number = opened->year},
        {"classSourcedId", .number = opened->owner_case == OWNER(CLASS_ID) ? opened->class_id : 0},
        {"groupSourcedId", .number = is_of_group ? opened->group : 0},
        {"userSourcedId",
            .number =
                opened->owner_case == OWNER(PUPIL) ? holdings_kept_id(x->lists, opened->pupil) : 0},
        {"beginDate", .day = plan.from}, {"endDate", .day = oneroster_end(plan.to)});
    for (size_t i = 0; timetable != NULL && i < timetable->timetable_set->n_hours; i++) {
        const Zhurnal__V1__TimetableHour *hour = timetable->timetable_set->hours[i];
        ONEROSTER_ROW(&x->set, ONEROSTER_TIMETABLE, {"classSourcedId", .text = page->sourced_id},
            {"weekday", .number = hour->weekday}, {"slot", .number = hour->slot},
            {"week", .number = hour->week}, {"room", .text = hour->room},
            {"beginDate", .day = timetable->day},
            {"ownStartTime", .text = hour->to_minute != 0 ? clock_text(x, hour->from_minute) : ""},
            {"ownEndTime", .text = hour->to_minute != 0 ? clock_text(x, hour->to_minute) : ""});
    }
    x->counts.pages_in_all++;
}

/* ---- the calendar and the bells ---- */

static const char *list_ids(struct school_export *x, const uint64_t *ids, size_t count)
{
    const char *text = "";
    for (size_t i = 0; i < count; i++) {
        text = job_format(x->lists, "%s%s%" PRIu64, text, i > 0 ? "," : "", ids[i]);
    }
    return text;
}

static const char *list_grades(struct school_export *x, const Zhurnal__V1__CalendarDaySet *set)
{
    const char *text = "";
    for (size_t i = 0; i < set->n_grades; i++) {
        text = job_format(x->lists, "%s%s%" PRIu32, text, i > 0 ? "," : "", set->grades[i]);
    }
    return text;
}

static void write_calendar_day(struct school_export *x, const Zhurnal__V1__Event *event)
{
    const Zhurnal__V1__CalendarDaySet *set = event->calendar_day_set;
    const char *classes = list_ids(x, set->class_ids, set->n_class_ids);
    const char *grades = list_grades(x, set);
    const Zhurnal__V1__CalendarDaySet *newest = set;
    EXPORT_EACH (x, at, CALENDAR_DAY_SET, event->day, 0) {
        const Zhurnal__V1__CalendarDaySet *other = held_event(at->thing)->calendar_day_set;
        if (strcmp(classes, list_ids(x, other->class_ids, other->n_class_ids)) == 0 &&
            strcmp(grades, list_grades(x, other)) == 0) {
            newest = other;
        }
    }
    if (newest == set) {
        ONEROSTER_ROW(&x->set, ONEROSTER_HOLIDAYS, {"startDate", .day = event->day},
            {"endDate", .day = oneroster_end(event->day)}, {"grades", .text = grades},
            {"classSourcedIds", .text = classes}, {"asWeekday", .number = set->as_weekday});
    }
}

/* Returns the bell schedule that was set last for this weekday and the same classes as `like`. */
static const Zhurnal__V1__Event *newest_bells(
    struct school_export *x, const Zhurnal__V1__BellScheduleSet *like, uint32_t weekday)
{
    const Zhurnal__V1__Event *newest = NULL;
    EXPORT_EACH (x, at, BELL_SCHEDULE_SET, 0, 0) {
        const Zhurnal__V1__Event *event = held_event(at->thing);
        const Zhurnal__V1__BellScheduleSet *set = event->bell_schedule_set;
        bool fits = set->shift == like->shift && set->n_class_ids == like->n_class_ids &&
            (newest == NULL || event->day >= newest->day);
        for (size_t i = 0; fits && i < set->n_class_ids; i++) {
            fits = set->class_ids[i] == like->class_ids[i];
        }
        for (size_t i = 0; fits && i < set->n_weekdays; i++) {
            newest = set->weekdays[i] == weekday ? event : newest;
        }
    }
    return newest;
}

/* Lists the classes to which this bell schedule applies. The export has only today's shifts, so a
 * class is omitted if a later change of its shift has ended this schedule for it. */
static const char *list_ringing_classes(struct school_export *x, const held_fact *bells)
{
    const Zhurnal__V1__BellScheduleSet *set = held_event(bells)->bell_schedule_set;
    const uint32_t day = held_event(bells)->day;
    uint64_t *ids = job_array(x->lists, set->n_class_ids + 1, sizeof *ids);
    size_t count = 0;
    for (size_t i = 0; i < set->n_class_ids; i++) {
        const held_fact *change =
            holdings_shift_change(x->lists, set->class_ids[i], x->lists->today);
        if (change == NULL || day > held_event(change)->day ||
            (day == held_event(change)->day && held_is_after(bells, change))) {
            ids[count++] = set->class_ids[i];
        }
    }
    return list_ids(x, ids, count);
}

static void write_bells(struct school_export *x, const held_fact *bells)
{
    const Zhurnal__V1__Event *event = held_event(bells);
    const Zhurnal__V1__BellScheduleSet *set = event->bell_schedule_set;
    const char *classes = list_ringing_classes(x, bells);
    if (set->n_class_ids > 0 && classes[0] == '\0') {
        return;
    }
    for (uint32_t weekday = 1; weekday <= DAYS_IN_WEEK; weekday++) {
        const size_t count = newest_bells(x, set, weekday) == event ? set->n_bells : 0;
        for (size_t i = 0; i < count; i++) {
            ONEROSTER_ROW(&x->set, ONEROSTER_BELLS, {"weekday", .number = weekday},
                {"slot", .number = set->bells[i]->slot},
                {"startTime", .text = clock_text(x, set->bells[i]->from_minute)},
                {"endTime", .text = clock_text(x, set->bells[i]->to_minute)},
                {"shift", .number = set->shift}, {"classSourcedIds", .text = classes},
                {"beginDate", .day = event->day});
        }
    }
}

void set_school_write(struct school_export *x)
{
    static const char *const categories[][2] = {{"lesson", "Урок"}, {"work", "Работа"},
        {"final", "Итоговая отметка"}, {"brought", "Отметки другой школы"}};
    write_org(x);
    EXPORT_EACH (x, at, SCHOOL_YEAR_OPENED, 0, 0) {
        write_year(x, held_event(at->thing)->school_year_opened);
    }
    write_subjects(x);
    EXPORT_EACH (x, at, CLASS_FORMED, 0, 0) {
        write_class(x, held_event(at->thing)->class_formed);
    }
    EXPORT_EACH (x, at, PAGE_OPENED, 0, 0) {
        write_page(x, export_page(x, held_event(at->thing)->page_opened));
    }
    EXPORT_EACH (x, at, CALENDAR_DAY_SET, 0, 0) {
        write_calendar_day(x, held_event(at->thing));
    }
    EXPORT_EACH (x, at, BELL_SCHEDULE_SET, 0, 0) {
        write_bells(x, at->thing);
    }
    for (size_t i = 0; i < sizeof categories / sizeof *categories; i++) {
        ONEROSTER_ROW(&x->set, ONEROSTER_CATEGORIES, {"sourcedId", .text = categories[i][0]},
            {"title", .text = categories[i][1]});
    }
}
