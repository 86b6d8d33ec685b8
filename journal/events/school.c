/* The school itself, its years and periods, its calendar and its bells. */
#include "base/time_units.h"
#include "journal/facts/derive.h"
#include "journal/facts/people.h"
#include "journal/rules/change_day.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/imports.h"
#include "journal/rules/known.h"
#include "journal/rules/locks.h"
#include "journal/rules/references.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"
#include "proto/words/school_year.h"

#include <string.h>

enum {
    OFFSET_MIN = -12 * 60, /* The range of the world's time zones, in minutes from UTC. */
    OFFSET_MAX = 14 * 60,
    OFFSETS_IN_DAY_MAX = 20,
    SCHOOL_NAME_MAX = 510, /* Bytes. */
    DAY_REASON_MAX = 400,
    POLICY_DAYS_MAX = 366,
};

/* ---- the school ---- */

static bool rule_school_registered(struct validation *j)
{
    const Zhurnal__V1__SchoolRegistered *school = j->event->school_registered;
    const struct fact_row row = {.school = school->school, .kind = ROW_SCHOOL};
    if (!known_value(j,
            school->school != 0 && known_is_text(school->name) &&
                school->utc_offset_minutes >= OFFSET_MIN &&
                school->utc_offset_minutes <= OFFSET_MAX)) {
        return false;
    }
    const struct fact *holder =
        facts_newest_in(j->facts, facts_row_with_history(j->facts, &row), KIND(SCHOOL_REGISTERED));
    return holder == NULL || validator_refuse_clash(j, holder);
}

static void derive_school_registered(struct derivation *d)
{
    const Zhurnal__V1__SchoolRegistered *e = d->event->school_registered;
    d->fact.school.school = e->school;
    d->fact.school.utc_offset_minutes = e->utc_offset_minutes;
    derive_add(d);
}

static void rows_of_registration(struct fact_rows *rows, const struct fact *fact)
{
    rows->school = fact->school.school; /* The event itself is recorded in school 0. */
    fact_rows_add_one(rows, ROW_SCHOOL);
}

const struct event_row event_school_registered = {
    .kind = KIND(SCHOOL_REGISTERED),
    .level = 1,
    .by = BY_FOUNDER,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_OF_CLUSTER,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "a school (школа) is added to the cluster; recorded in school 0",
    .russian = "Регистрация школы",
    .rule = rule_school_registered,
    .derive = derive_school_registered,
    .stored_in = rows_of_registration,
    .scope = event_scope_of_school,
};

static bool is_day_near(struct validation *j)
{
    return change_day_is_near(j->event->day, j->today) || validator_refuse(j, RULE_DAY_MISSING);
}

/* Limits the changes of time zone in one day, because computing a time limit reads all that are
 * near it. Changes that were voided at feature level 1 count too. */
static bool has_room_for_offset(struct validation *j, int64_t from_ms)
{
    const struct fact_list list = facts_with_history(j->facts, ROW_SCHOOL, 0, 0);
    size_t count = 0;
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        count += fact->kind == KIND(UTC_OFFSET_SET) &&
            fact->utc_offset.from_ms / MS_IN_DAY == from_ms / MS_IN_DAY;
    }
    return count < OFFSETS_IN_DAY_MAX || validator_refuse(j, RULE_ROW_FULL);
}

/* The offset never changes for the past, because entries validated with it keep their verdicts. */
static bool rule_utc_offset_set(struct validation *j)
{
    const Zhurnal__V1__UtcOffsetSet *set = j->event->utc_offset_set;
    if (set->from_ms <= j->entry->recorded_at_ms) {
        return validator_refuse(j, RULE_IN_PAST);
    }
    return known_value(j, set->minutes >= OFFSET_MIN && set->minutes <= OFFSET_MAX) &&
        (j->level < LEVEL_OF_SIGNATURES ||
            ((j->event->day <= j->today || is_day_near(j)) &&
                has_room_for_offset(j, set->from_ms)));
}

static void derive_utc_offset_set(struct derivation *d)
{
    const Zhurnal__V1__UtcOffsetSet *e = d->event->utc_offset_set;
    d->fact.utc_offset.from_ms = e->from_ms;
    d->fact.utc_offset.minutes = e->minutes;
    d->fact.utc_offset.is_from_level_12 = !d->facts->until_level_11;
    derive_add(d);
}

const struct event_row event_utc_offset_set = {
    .kind = KIND(UTC_OFFSET_SET),
    .level = 1,
    .by = BY_HEAD | BY_FOUNDER,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "the school's offset from UTC, from a moment on (часовой пояс)",
    .russian = "Часовой пояс",
    .rule = rule_utc_offset_set,
    .derive = derive_utc_offset_set,
    .stored_in = event_rows_of_school,
    .scope = event_scope_of_school,
};

/* The name appears in the headers of e-mails and in the cells of tables. */
static bool is_school_name(const char *name)
{
    bool has_word = false;
    for (size_t i = 0; name[i] != '\0'; i++) {
        if (i == SCHOOL_NAME_MAX || (unsigned char)name[i] < ' ' || name[i] == '\x7f') {
            return false;
        }
        has_word = has_word || name[i] != ' ';
    }
    return has_word;
}

static bool rule_school_renamed(struct validation *j)
{
    return is_day_near(j) && known_value(j, is_school_name(j->event->school_renamed->name));
}

const struct event_row event_school_renamed = {
    .kind = KIND(SCHOOL_RENAMED),
    .level = LEVEL_OF_SIGNATURES,
    .by = BY_HEAD | BY_FOUNDER,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_HAS_NO_LIMIT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning =
        "the school has this name from `day` on (переименование школы). The newest event applies",
    .russian = "Переименование школы",
    .rule = rule_school_renamed,
    .derive = derive_add,
    .stored_in = event_rows_of_school,
    .scope = event_scope_of_school,
};

/* A policy cannot begin in the past: earlier lessons keep the limits that their teachers knew. */
static bool rule_policy_adopted(struct validation *j)
{
    const Zhurnal__V1__PolicyAdopted *policy = j->event->policy_adopted;
    if (!known_day(j)) {
        return false;
    }
    if (j->event->day < j->today) {
        return validator_refuse(j, RULE_IN_PAST);
    }
    return known_value(j,
        policy->day_end_minutes <= MINUTES_IN_DAY && policy->next_day_minutes <= MINUTES_IN_DAY &&
            policy->checking_days <= POLICY_DAYS_MAX &&
            policy->composition_days <= POLICY_DAYS_MAX &&
            policy->refuse_after_days <= POLICY_DAYS_MAX);
}

static void derive_policy_adopted(struct derivation *d)
{
    const Zhurnal__V1__PolicyAdopted *e = d->event->policy_adopted;
    d->fact.policy.day_end_minutes = e->day_end_minutes;
    d->fact.policy.next_day_minutes = e->next_day_minutes;
    d->fact.policy.checking_days = e->checking_days;
    d->fact.policy.composition_days = e->composition_days;
    d->fact.policy.refuse_after_days = e->refuse_after_days;
    d->fact.policy.marks_minimum = e->marks_minimum;
    d->fact.policy.next_school_day = e->next_school_day;
    derive_add(d);
}

/* A policy that began before today cannot be voided, because lessons were validated by it. */
static bool may_void_policy(struct validation *j)
{
    return j->replaced->day >= j->today || validator_refuse(j, RULE_IN_PAST);
}

const struct event_row event_policy_adopted = {
    .kind = KIND(POLICY_ADOPTED),
    .level = 2,
    .by = BY_HEAD,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "the school's own time limits (локальный акт), from `day` on; a field that is 0 has "
               "its default",
    .russian = "Локальный акт",
    .rule = rule_policy_adopted,
    .derive = derive_policy_adopted,
    .stored_in = event_rows_of_school,
    .scope = event_scope_of_school,
    .same_key = event_key_is_row,
    .may_void = may_void_policy,
};

/* The day from which the school uses this journal cannot move past a lesson that a teacher has
 * recorded. Otherwise the office could import old records for days that are already kept here. */
static bool rule_journal_started(struct validation *j)
{
    uint32_t before = imports_kept_from(j->facts);
    uint32_t day = j->event->day;
    return known_day(j) &&
        (day <= before || !imports_is_any_taught(j->facts, before, day - 1) ||
            validator_refuse(j, RULE_KEPT_HERE));
}

const struct event_row event_journal_started = {
    .kind = KIND(JOURNAL_STARTED),
    .level = 10,
    .by = BY_HEADS,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "no teacher's lesson before `day`",
    .meaning = "the school uses this journal from `day` on (начало ведения журнала); the office "
               "may import earlier lessons and marks. The newest event applies",
    .russian = "Начало ведения журнала",
    .rule = rule_journal_started,
    .derive = derive_add,
    .stored_in = event_rows_of_school,
    .scope = event_scope_of_school,
};

/* ---- years and periods ---- */

static bool overlap(uint32_t first_a, uint32_t last_a, uint32_t first_b, uint32_t last_b)
{
    return first_a <= last_b && first_b <= last_a;
}

static bool rule_school_year_opened(struct validation *j)
{
    const Zhurnal__V1__SchoolYearOpened *opened = j->event->school_year_opened;
    if (!known_value(j,
            opened->year != 0 && opened->first_day != 0 && opened->last_day != 0 &&
                (opened->week_days == 5 || opened->week_days == 6)) ||
        !known_days(j, opened->first_day, opened->last_day)) {
        return false;
    }
    if (j->level >= LEVEL_OF_SECOND_YEAR &&
        !school_year_fits(opened->first_day, opened->last_day)) {
        return validator_refuse(j, RULE_YEAR_TOO_LONG);
    }
    FOR_EACH_FACT (fact, j->facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (!validator_replaces(j, fact) &&
            (fact->year.year == opened->year ||
                overlap(opened->first_day, opened->last_day, fact->year.first_day,
                    fact->year.last_day))) {
            return validator_refuse_clash(j, fact);
        }
    }
    return true;
}

static void derive_school_year_opened(struct derivation *d)
{
    const Zhurnal__V1__SchoolYearOpened *e = d->event->school_year_opened;
    d->fact.year.year = e->year;
    d->fact.year.first_day = e->first_day;
    d->fact.year.last_day = e->last_day;
    d->fact.year.week_days = derive_byte(e->week_days);
    derive_add(d);
}

static bool is_same_year(const struct fact *a, const struct fact *b)
{
    return a->year.year == b->year.year;
}

static bool has_period(struct validation *j, uint64_t year)
{
    FOR_EACH_FACT (fact, j->facts, ROW_YEARS, 0, KIND(PERIOD_DEFINED)) {
        if (fact->period.year == year) {
            return true;
        }
    }
    return false;
}

static bool is_year_referred_to(struct validation *j, const struct fact *fact)
{
    return has_period(j, fact->year.year) ||
        references_in_row(j, ROW_NAMED_BY, fact->year.year, fact);
}

const struct event_row event_school_year_opened = {
    .kind = KIND(SCHOOL_YEAR_OPENED),
    .level = 1,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_SHOWN,
    .shown_by = "*",
    .needs = "",
    .meaning = "a school year (учебный год), of 5- or 6-day weeks",
    .russian = "Учебный год",
    .rule = rule_school_year_opened,
    .derive = derive_school_year_opened,
    .stored_in = event_rows_of_years,
    .scope = event_scope_of_school,
    .same_key = is_same_year,
    .is_referred_to = is_year_referred_to,
};

/* A period whose first and last grade are 0 is for all grades. */
static bool share_a_grade(const struct fact *a, const Zhurnal__V1__PeriodDefined *b)
{
    uint32_t last_a = a->period.last_grade != 0 ? a->period.last_grade : UINT8_MAX;
    uint32_t last_b = b->last_grade != 0 ? b->last_grade : UINT8_MAX;
    return overlap(a->period.first_grade, last_a, b->first_grade, last_b);
}

static bool check_other_periods(struct validation *j, const Zhurnal__V1__PeriodDefined *defined)
{
    FOR_EACH_FACT (fact, j->facts, ROW_YEARS, 0, KIND(PERIOD_DEFINED)) {
        if (validator_replaces(j, fact)) {
            continue;
        }
        if (fact->period.period == defined->period) {
            return validator_refuse_clash(j, fact);
        }
        if (fact->period.period_kind == (uint32_t)defined->period_kind &&
            share_a_grade(fact, defined) &&
            overlap(defined->first_day, defined->last_day, fact->period.first_day,
                fact->period.last_day)) {
            return validator_refuse_about(j, RULE_PERIOD_OVERLAPS, fact->period.period);
        }
    }
    return true;
}

/* Whether the period is within the signed one: a quarter's printout shows its year's signature. */
static bool is_part_of(struct validation *j, const struct fact *period, uint64_t signed_period)
{
    const struct fact *whole =
        j->level >= LEVEL_OF_FAMILIES ? locks_find_period(j->facts, signed_period) : NULL;
    return whole != NULL && locks_has_lessons(whole) && locks_has_lessons(period) &&
        whole->period.period_kind > period->period.period_kind &&
        whole->period.first_day <= period->period.first_day &&
        period->period.last_day <= whole->period.last_day;
}

/* The period's days decide which lessons are locked. Closing a year signs all its periods. */
static bool is_signed_off(struct validation *j, const struct fact *period)
{
    if (j->level >= LEVEL_OF_SIGNATURES &&
        locks_find_closing(j->facts, period->period.year) != NULL) {
        return true;
    }
    /* Keep reading voided pages too: the rows read count against a limit that decides verdicts. */
    FOR_EACH_FACT_WITH_HISTORY (
        page, facts_with_history(j->facts, ROW_NAMED_BY, period->period.year, 0)) {
        if (page->kind != KIND(PAGE_OPENED)) {
            continue;
        }
        FOR_EACH_FACT (signing, j->facts, ROW_PAGE, page->page.page, KIND(PAGE_SIGNED_OFF)) {
            if (signing->control.period == period->period.period ||
                is_part_of(j, period, signing->control.period)) {
                return true;
            }
        }
    }
    return false;
}

static bool rule_period_defined(struct validation *j)
{
    const Zhurnal__V1__PeriodDefined *defined = j->event->period_defined;
    if (!known_value(j,
            defined->period != 0 && defined->number != 0 && defined->first_day != 0 &&
                defined->last_day != 0 &&
                defined->period_kind >= ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER &&
                defined->period_kind <= ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_OVERALL &&
                defined->first_grade <= KNOWN_GRADE_MAX && defined->last_grade <= KNOWN_GRADE_MAX &&
                (defined->last_grade == 0 || defined->first_grade <= defined->last_grade)) ||
        !known_days(j, defined->first_day, defined->last_day)) {
        return false;
    }
    const struct fact *year = known_year(j, defined->year);
    if (year == NULL) {
        return false;
    }
    if (j->replaced != NULL && is_signed_off(j, j->replaced)) {
        return validator_refuse_about(j, RULE_SIGNED_OFF, defined->period);
    }
    /* Exams come after the last lesson, so their periods may end after the year. */
    bool has_lessons = defined->period_kind <= ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR;
    if (defined->first_day < year->year.first_day ||
        (has_lessons && defined->last_day > year->year.last_day)) {
        return validator_refuse_about(j, RULE_OUTSIDE_YEAR, defined->year);
    }
    return check_other_periods(j, defined);
}

static void derive_period_defined(struct derivation *d)
{
    const Zhurnal__V1__PeriodDefined *e = d->event->period_defined;
    d->fact.period.period = e->period;
    d->fact.period.year = e->year;
    d->fact.period.first_day = e->first_day;
    d->fact.period.last_day = e->last_day;
    d->fact.period.period_kind = derive_byte((uint32_t)e->period_kind);
    d->fact.period.number = derive_byte(e->number);
    d->fact.period.first_grade = derive_byte(e->first_grade);
    d->fact.period.last_grade = derive_byte(e->last_grade);
    derive_add(d);
}

static bool is_same_period(const struct fact *a, const struct fact *b)
{
    return a->period.period == b->period.period && a->period.year == b->period.year;
}

const struct event_row event_period_defined = {
    .kind = KIND(PERIOD_DEFINED),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS | EVENT_IS_KEPT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_SHOWN,
    .shown_by = "*",
    .needs = "the year",
    .meaning = "a quarter, half-year or year (учебный период) for some grades",
    .russian = "Учебный период",
    .rule = rule_period_defined,
    .derive = derive_period_defined,
    .stored_in = event_rows_of_years,
    .scope = event_scope_of_school,
    .same_key = is_same_period,
};

/* ---- days and bells ---- */

static bool check_classes(struct validation *j, const uint64_t *classes, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (known_class(j, classes[i], j->event->day) == NULL) {
            return false;
        }
    }
    return true;
}

static bool are_grades(const uint32_t *grades, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (grades[i] == 0 || grades[i] > KNOWN_GRADE_MAX) {
            return false;
        }
    }
    return true;
}

static bool rule_calendar_day_set(struct validation *j)
{
    const Zhurnal__V1__CalendarDaySet *set = j->event->calendar_day_set;
    return known_day(j) &&
        known_value(j,
            set->as_weekday <= DAYS_IN_WEEK && set->no_lessons == (set->as_weekday == 0) &&
                are_grades(set->grades, set->n_grades)) &&
        known_value(
            j, !(set->remote && set->no_lessons) && strlen(set->reason) <= DAY_REASON_MAX) &&
        check_classes(j, set->class_ids, set->n_class_ids);
}

static void derive_calendar_day_set(struct derivation *d)
{
    const Zhurnal__V1__CalendarDaySet *e = d->event->calendar_day_set;
    d->fact.calendar.whole_school = e->n_class_ids == 0 && e->n_grades == 0;
    d->fact.calendar.no_lessons = e->no_lessons;
    d->fact.calendar.remote = e->remote;
    d->fact.calendar.is_from_level_13 = !d->facts->until_level_12;
    d->fact.calendar.as_weekday = derive_byte(e->as_weekday);
    derive_add(d);
}

static void rows_of_calendar(struct fact_rows *rows, const struct fact *fact)
{
    (void)fact;
    fact_rows_add_one(rows, ROW_CALENDAR);
}

const struct event_row event_calendar_day_set = {
    .kind = KIND(CALENDAR_DAY_SET),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "a day without lessons (выходной, карантин), with the lessons of another weekday, "
               "or with remote lessons",
    .russian = "День календаря",
    .rule = rule_calendar_day_set,
    .derive = derive_calendar_day_set,
    .stored_in = rows_of_calendar,
    .scope = event_scope_of_school,
    .same_key = event_key_is_row,
};

static bool are_bells(const Zhurnal__V1__BellScheduleSet *set)
{
    for (size_t i = 0; i < set->n_weekdays; i++) {
        if (set->weekdays[i] == 0 || set->weekdays[i] > DAYS_IN_WEEK) {
            return false;
        }
    }
    for (size_t i = 0; i < set->n_bells; i++) {
        const Zhurnal__V1__Bell *bell = set->bells[i];
        uint32_t slot_before = i > 0 ? set->bells[i - 1]->slot : 0;
        if (bell->slot <= slot_before || bell->slot > UINT8_MAX ||
            bell->from_minute >= bell->to_minute || bell->to_minute > MINUTES_IN_DAY) {
            return false;
        }
    }
    return set->n_weekdays > 0 && set->n_bells > 0 && set->shift <= KNOWN_SHIFTS &&
        (set->shift == 0 || set->n_class_ids == 0) && strlen(set->name) <= KNOWN_LABEL_MAX;
}

static bool rule_bell_schedule_set(struct validation *j)
{
    const Zhurnal__V1__BellScheduleSet *set = j->event->bell_schedule_set;
    return known_day(j) && known_value(j, are_bells(set)) &&
        check_classes(j, set->class_ids, set->n_class_ids);
}

/* The fact only points to the event. Readers take the bell schedule from the log. */
static void derive_bell_schedule_set(struct derivation *d)
{
    derive_add(d);
}

const struct event_row event_bell_schedule_set = {
    .kind = KIND(BELL_SCHEDULE_SET),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "the times of lessons (расписание звонков), from `day` on",
    .russian = "Расписание звонков",
    .rule = rule_bell_schedule_set,
    .derive = derive_bell_schedule_set,
    .stored_in = rows_of_calendar,
    .scope = event_scope_of_school,
    .same_key = event_key_is_row,
};
