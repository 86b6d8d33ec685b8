/* The school, its people, its year and its subjects. */
#include "cli/import/import_plan.h"
#include "proto/base/civil_day.h"
#include "proto/base/wall_clock.h"
#include "proto/words/scales.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { MINUTES_MAX = 14 * 60, GRADE_MAX = 12, WEEKDAYS = 7, SLOT_MAX = 20, MOSCOW = 180 };
enum { MS_IN_MINUTE = 60 * 1000, MS_IN_DAY = 24 * 60 * MS_IN_MINUTE };

static const char *const yes_no[] = {"true", "false", NULL};

/* ---- the school ---- */

enum role {
    ROLE_PUPIL,
    ROLE_TEACHER,
    ROLE_GUARDIAN,
    ROLE_HEAD,
    ROLE_DEPUTY,
    ROLE_SECRETARY,
    ROLE_TECH
};
static const char *const roles[] = {
    "student", "teacher", "guardian", "head", "deputy", "secretary", "tech", NULL};

static void find_year(struct import_plan *plan)
{
    const struct roster_rows *sessions = &plan->roster->tables[ROSTER_SESSIONS];
    for (size_t i = 0; i < sessions->count; i++) {
        if (strcmp(sessions->at[i].fields[COLUMN_TYPE], "schoolYear") == 0) {
            if (plan->year != NULL) {
                roster_fault(plan->roster, &sessions->at[i],
                    "there is another schoolYear in line %u", plan->year->line);
            }
            plan->year = &sessions->at[i];
        }
    }
    if (plan->year == NULL) {
        const struct roster_row nowhere = {.file = "academicSessions", .line = 0};
        roster_fault(plan->roster, &nowhere, "one row must have the type schoolYear");
        return;
    }
    (void)import_text(plan, plan->year, COLUMN_START_DATE);
    (void)import_text(plan, plan->year, COLUMN_END_DATE);
    plan->first_day = import_date(plan, plan->year, COLUMN_START_DATE, 0);
    plan->last_day = import_date(plan, plan->year, COLUMN_END_DATE, 0);
    plan->week_days = import_number(plan, plan->year, COLUMN_WEEK_DAYS, 6, 5);
    if (plan->last_day < plan->first_day) {
        roster_fault(plan->roster, plan->year, "endDate is before startDate");
    }
}

static void grant(struct import_plan *plan, const struct roster_row *user, Zhurnal__V1__Role role)
{
    Zhurnal__V1__RoleGranted *granted = role == ZHURNAL__V1__ROLE__ROLE_HEAD
        ? IMPORT_ADD(plan, user, SCHOOL, FOUNDER, role_granted, ROLE_GRANTED)
        : IMPORT_ADD(plan, user, ROLES, HEAD, role_granted, ROLE_GRANTED);
    granted->person = user->id;
    granted->role = role;
}

/* All other roles follow from what the persons do in the school. */
static void import_roles(struct import_plan *plan)
{
    static const Zhurnal__V1__Role granted[] = {
        [ROLE_HEAD] = ZHURNAL__V1__ROLE__ROLE_HEAD,
        [ROLE_DEPUTY] = ZHURNAL__V1__ROLE__ROLE_DEPUTY,
        [ROLE_SECRETARY] = ZHURNAL__V1__ROLE__ROLE_SECRETARY,
        [ROLE_TECH] = ZHURNAL__V1__ROLE__ROLE_TECH,
    };
    const struct roster_rows *users = &plan->roster->tables[ROSTER_USERS];
    for (size_t i = 0; i < users->count; i++) {
        const struct roster_row *user = &users->at[i];
        unsigned role = import_word(plan, user, COLUMN_ROLE, roles);
        if (role >= ROLE_HEAD) {
            grant(plan, user, granted[role]);
        }
        plan->head = role == ROLE_HEAD && plan->head == 0 ? user->id : plan->head;
        plan->secretary =
            role == ROLE_SECRETARY && plan->secretary == 0 ? user->id : plan->secretary;
    }
    if (plan->head == 0 || plan->secretary == 0) {
        const struct roster_row nowhere = {.file = "users", .line = 0};
        roster_fault(plan->roster, &nowhere,
            "a head and a secretary are needed: they record what is imported");
    }
}

void import_school(struct import_plan *plan)
{
    const struct roster_rows *orgs = &plan->roster->tables[ROSTER_ORGS];
    const struct roster_row nowhere = {.file = "orgs", .line = 0};
    find_year(plan);
    if (orgs->count != 1) {
        roster_fault(plan->roster, &nowhere, "it must have one row: the school");
        return;
    }
    Zhurnal__V1__SchoolRegistered *school =
        IMPORT_ADD(plan, &orgs->at[0], SCHOOL, FOUNDER, school_registered, SCHOOL_REGISTERED);
    static char russia[] = "RU";
    school->school = plan->school;
    school->name = (char *)(uintptr_t)import_text(plan, &orgs->at[0], COLUMN_NAME);
    school->country = russia;
    school->utc_offset_minutes =
        (int32_t)import_number(plan, &orgs->at[0], COLUMN_UTC_OFFSET, MINUTES_MAX, MOSCOW);
    plan->today = civil_day_of_number(
        (wall_clock_ms() + (int64_t)school->utc_offset_minutes * MS_IN_MINUTE) / MS_IN_DAY);
    import_roles(plan);
}

/* ---- persons ---- */

/* «2015-09-01», however the file writes it: the same date is the same text. */
static const char *birth_date_of(struct import_plan *plan, const struct roster_row *user)
{
    enum { SIZE = 16, YEAR = 10000, MONTH = 100 };
    uint32_t day = import_date(plan, user, COLUMN_BIRTH_DATE, 0);
    char *text = day != 0 ? import_array(plan, SIZE, 1) : NULL;
    if (text == NULL) {
        return "";
    }
    (void)snprintf(text, SIZE, "%04" PRIu32 "-%02" PRIu32 "-%02" PRIu32, day / YEAR,
        day / MONTH % MONTH, day % MONTH);
    return text;
}

void import_persons(struct import_plan *plan)
{
    const struct roster_rows *users = &plan->roster->tables[ROSTER_USERS];
    for (size_t i = 0; i < users->count; i++) {
        const struct roster_row *user = &users->at[i];
        (void)import_text(plan, user, COLUMN_SOURCED_ID);
        (void)import_text(plan, user, COLUMN_FAMILY_NAME);
        const char *birth_date = birth_date_of(plan, user);
        Zhurnal__V1__PersonRegistered *person =
            IMPORT_ADD(plan, user, PERSONS, SECRETARY, person_registered, PERSON_REGISTERED);
        person->person = user->id;
        person->surname_part = import_part(plan, user->id, user->fields[COLUMN_FAMILY_NAME]);
        person->given_name_part = import_part(plan, user->id, user->fields[COLUMN_GIVEN_NAME]);
        person->patronymic_part = import_part(plan, user->id, user->fields[COLUMN_MIDDLE_NAME]);
        person->birth_date_part = import_part(plan, user->id, birth_date);
    }
}

/* ---- the year ---- */

enum session {
    SESSION_TERM,
    SESSION_TRIMESTER,
    SESSION_SEMESTER,
    SESSION_YEAR,
    SESSION_EXAM,
    SESSION_OVERALL
};
static const char *const sessions[] = {
    "term", "trimester", "semester", "schoolYear", "exam", "overall", NULL};

/* The place of a period among those of its type and grades. */
static uint32_t number_of(const struct import_plan *plan, const struct roster_row *row)
{
    const struct roster_rows *rows = &plan->roster->tables[ROSTER_SESSIONS];
    uint32_t number = 1;
    for (const struct roster_row *at = rows->at; at < row; at++) {
        number += strcmp(at->fields[COLUMN_TYPE], row->fields[COLUMN_TYPE]) == 0 &&
                strcmp(at->fields[COLUMN_GRADES], row->fields[COLUMN_GRADES]) == 0
            ? 1
            : 0;
    }
    return number;
}

static void import_period(struct import_plan *plan, const struct roster_row *row)
{
    static const Zhurnal__V1__PeriodKind kinds[] = {
        [SESSION_TERM] = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER,
        [SESSION_TRIMESTER] = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_TRIMESTER,
        [SESSION_SEMESTER] = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_HALF_YEAR,
        [SESSION_YEAR] = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR,
        [SESSION_EXAM] = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_EXAM,
        [SESSION_OVERALL] = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_OVERALL,
    };
    unsigned session = import_word(plan, row, COLUMN_TYPE, sessions);
    (void)import_text(plan, row, COLUMN_SOURCED_ID);
    const struct import_range grades = import_range(plan, row, COLUMN_GRADES, GRADE_MAX);
    Zhurnal__V1__PeriodDefined *period =
        IMPORT_ADD(plan, row, YEAR, HEAD, period_defined, PERIOD_DEFINED);
    period->period = row->id; /* The whole year is a period too, under the year's own id. */
    period->year = plan->year->id;
    period->period_kind = kinds[session];
    period->number = number_of(plan, row);
    period->first_day = import_date(plan, row, COLUMN_START_DATE, 0);
    period->last_day = import_date(plan, row, COLUMN_END_DATE, 0);
    period->first_grade = grades.from;
    period->last_grade = grades.to;
    /* Exams come after the last lesson. */
    bool is_late = period->last_day > plan->last_day && session <= SESSION_YEAR;
    if (period->first_day < plan->first_day || is_late || period->last_day < period->first_day) {
        roster_fault(plan->roster, row, "its dates are not within the school year");
    }
}

/* A day each, where there would be lessons. */
static void import_holiday(struct import_plan *plan, const struct roster_row *row)
{
    (void)import_text(plan, row, COLUMN_START_DATE);
    uint32_t first = import_date(plan, row, COLUMN_START_DATE, 0);
    uint32_t last = import_date(plan, row, COLUMN_END_DATE, first);
    if (first < plan->first_day || last > plan->last_day) {
        roster_fault(plan->roster, row, "its dates are not within the school year");
        return;
    }
    for (int64_t at = civil_day_number(first); first != 0 && at <= civil_day_number(last); at++) {
        uint32_t day = civil_day_of_number(at);
        if (civil_day_weekday(day) <= plan->week_days) {
            Zhurnal__V1__CalendarDaySet *set =
                IMPORT_ADD(plan, row, YEAR, HEAD, calendar_day_set, CALENDAR_DAY_SET);
            set->no_lessons = true;
            *import_day(plan) = day;
        }
    }
}

/* All bells of the weekdays that this row names. */
static void import_bells(struct import_plan *plan, const struct roster_row *first)
{
    const struct roster_rows *rows = &plan->roster->tables[ROSTER_BELLS];
    const struct import_range days = import_range(plan, first, COLUMN_WEEKDAY, WEEKDAYS);
    Zhurnal__V1__BellScheduleSet *set =
        IMPORT_ADD(plan, first, YEAR, HEAD, bell_schedule_set, BELL_SCHEDULE_SET);
    import_undated(plan, import_day(plan), 0);
    set->weekdays = import_array(plan, WEEKDAYS, sizeof *set->weekdays);
    set->bells = import_array(plan, rows->count, sizeof *set->bells);
    for (unsigned day = days.from; day != 0 && day <= days.to && !plan->no_memory; day++) {
        set->weekdays[set->n_weekdays++] = day;
    }
    for (const struct roster_row *row = first; row < rows->at + rows->count; row++) {
        if (strcmp(row->fields[COLUMN_WEEKDAY], first->fields[COLUMN_WEEKDAY]) != 0 ||
            plan->no_memory) {
            continue;
        }
        Zhurnal__V1__Bell *bell = import_message(plan, &zhurnal__v1__bell__descriptor);
        bell->slot = import_number(plan, row, COLUMN_SLOT, SLOT_MAX, 0);
        bell->from_minute = import_time(plan, row, COLUMN_START_TIME);
        bell->to_minute = import_time(plan, row, COLUMN_END_TIME);
        if (bell->slot == 0 || bell->from_minute >= bell->to_minute ||
            (set->n_bells > 0 && set->bells[set->n_bells - 1]->slot >= bell->slot)) {
            roster_fault(plan->roster, row,
                "a bell has a slot after the one before, and ends later than it begins");
        }
        set->bells[set->n_bells++] = bell;
    }
}

static bool is_first_of_weekday(const struct roster_rows *rows, size_t number)
{
    for (size_t i = 0; i < number; i++) {
        if (strcmp(rows->at[i].fields[COLUMN_WEEKDAY], rows->at[number].fields[COLUMN_WEEKDAY]) ==
            0) {
            return false;
        }
    }
    return true;
}

void import_year(struct import_plan *plan)
{
    const struct roster_rows *rows = &plan->roster->tables[ROSTER_SESSIONS];
    if (plan->year == NULL) {
        return;
    }
    Zhurnal__V1__SchoolYearOpened *year =
        IMPORT_ADD(plan, plan->year, YEAR, HEAD, school_year_opened, SCHOOL_YEAR_OPENED);
    year->year = plan->year->id;
    year->label = (char *)(uintptr_t)import_text(plan, plan->year, COLUMN_TITLE);
    year->first_day = plan->first_day;
    year->last_day = plan->last_day;
    year->week_days = plan->week_days;
    for (size_t i = 0; i < rows->count; i++) {
        import_period(plan, &rows->at[i]);
    }
    rows = &plan->roster->tables[ROSTER_HOLIDAYS];
    for (size_t i = 0; i < rows->count; i++) {
        import_holiday(plan, &rows->at[i]);
    }
    rows = &plan->roster->tables[ROSTER_BELLS];
    for (size_t i = 0; i < rows->count; i++) {
        if (is_first_of_weekday(rows, i)) {
            import_bells(plan, &rows->at[i]);
        }
    }
}

/* ---- subjects ---- */

void import_subjects(struct import_plan *plan)
{
    const char *names[SCALES_COUNT + 2] = {[SCALES_COUNT] = "none"};
    for (size_t i = 0; i < SCALES_COUNT; i++) {
        names[i] = scales[i].import_name;
    }
    const struct roster_rows *courses = &plan->roster->tables[ROSTER_COURSES];
    for (size_t i = 0; i < courses->count; i++) {
        const struct roster_row *row = &courses->at[i];
        unsigned scale = import_word(plan, row, COLUMN_SCALE, names);
        Zhurnal__V1__SubjectDefined *subject =
            IMPORT_ADD(plan, row, SUBJECTS, HEAD, subject_defined, SUBJECT_DEFINED);
        (void)import_text(plan, row, COLUMN_SOURCED_ID);
        subject->subject = row->id;
        subject->name = (char *)(uintptr_t)import_text(plan, row, COLUMN_TITLE);
        subject->marked = scale < SCALES_COUNT;
        subject->scale =
            scale < SCALES_COUNT ? scales[scale].value : ZHURNAL__V1__SCALE__SCALE_UNSPECIFIED;
        subject->homework = import_word(plan, row, COLUMN_HOMEWORK, yes_no) == 0;
    }
}
