/* Plans the school years: those of the file, those of the journal, or one that the file implies. */
#include "documents/import/steps.h"
#include "proto/words/school_year.h"

#include <inttypes.h>

enum { DAYS_OF_YEAR = 10000, JULY = 701, JUNE = 601, FIRST_DAY = 901, LAST_DAY = 531 };
enum { WEEK_SHORT = 5, WEEK_LONG = 6 };

static const char *described(struct lists *l, const Zhurnal__V1__SchoolYearOpened *year)
{
    return job_format(l,
        SAY(l, "the school year %s, %s–%s, %" PRIu32 " days a week",
            "учебный год %s, %s–%s, дней в неделе: %" PRIu32),
        year->label, job_day(l, year->first_day), job_day(l, year->last_day), year->week_days);
}

static struct list_year *add_year(
    struct lists *l, const Zhurnal__V1__SchoolYearOpened *opened, struct place place)
{
    struct list_year **end = &l->school->years;
    for (; *end != NULL; end = &(*end)->next) {
        if ((*end)->id == opened->year) {
            return *end;
        }
    }
    *end = job_array(l, 1, sizeof **end);
    **end = (struct list_year){.id = opened->year,
        .first_day = opened->first_day,
        .last_day = opened->last_day,
        .week_days = opened->week_days,
        .place = place};
    return *end;
}

static struct list_year *overlapping(const struct lists *l, uint32_t first_day, uint32_t last_day)
{
    struct list_year *year = l->school->years;
    while (year != NULL && (year->last_day < first_day || last_day < year->first_day)) {
        year = year->next;
    }
    return year;
}

struct list_year *years_find(const struct lists *l, uint32_t day)
{
    return overlapping(l, day, day);
}

static const held_fact *held_with_days(
    const struct lists *l, uint32_t first_day, uint32_t last_day, uint64_t except)
{
    IN_FORCE_EACH (at, l, SCHOOL_YEAR_OPENED, 0, 0) {
        const Zhurnal__V1__SchoolYearOpened *e = held_event(at->thing)->school_year_opened;
        if (e->year != except && e->first_day <= last_day && first_day <= e->last_day) {
            return at->thing;
        }
    }
    return NULL;
}

static struct list_year *define(struct lists *l, struct planned *item, const held_fact *held)
{
    const Zhurnal__V1__SchoolYearOpened *opened = item->event->school_year_opened;
    const Zhurnal__V1__SchoolYearOpened *old =
        held != NULL ? held_event(held)->school_year_opened : NULL;
    const bool holds =
        plan_define(l, item, held, described(l, opened), old != NULL ? described(l, old) : "");
    struct list_year *year = add_year(l, holds || old == NULL ? opened : old, item->place);
    year->is_missing = !holds && old == NULL;
    return year;
}

/* ---- the rows of the type schoolYear ---- */

static const held_fact *held_of_row(
    struct lists *l, const struct roster_row *row, const Zhurnal__V1__SchoolYearOpened *opened)
{
    const held_fact *held = holdings_find(l, KIND(SCHOOL_YEAR_OPENED), row->id, 0);
    if (held == NULL) {
        held = held_with_days(l, opened->first_day, opened->last_day, 0);
    } else {
        (void)classes_check_year(l, row->place,
            held_event(held)->school_year_opened->first_day / DAYS_OF_YEAR,
            opened->first_day / DAYS_OF_YEAR);
    }
    if (held == NULL) {
        return NULL;
    }
    const Zhurnal__V1__SchoolYearOpened *old = held_event(held)->school_year_opened;
    const held_fact *other = held_with_days(l, opened->first_day, opened->last_day, old->year);
    if (other == NULL && old->year != row->id &&
        old->first_day / DAYS_OF_YEAR != opened->first_day / DAYS_OF_YEAR) {
        other = held;
    }
    if (other != NULL) {
        job_fault(l, row->place,
            SAY(l, "some of its days belong to %s", "Часть этих дней уже занимает %s"),
            described(l, held_event(other)->school_year_opened));
    }
    return held;
}

/* Whether the journal has a year with these days. An older feature level accepted longer years, and
 * the export of such a school must import. */
static bool is_held(struct lists *l, const Zhurnal__V1__SchoolYearOpened *opened)
{
    const held_fact *held = held_with_days(l, opened->first_day, opened->last_day, 0);
    return held != NULL && held_event(held)->school_year_opened->first_day == opened->first_day &&
        held_event(held)->school_year_opened->last_day == opened->last_day;
}

static bool read_days(
    struct lists *l, const struct roster_row *row, Zhurnal__V1__SchoolYearOpened *opened)
{
    (void)field_text(l, row, COLUMN_START_DATE);
    (void)field_text(l, row, COLUMN_END_DATE);
    opened->first_day = field_date(l, row, COLUMN_START_DATE);
    opened->last_day = field_last_day(l, row);
    opened->week_days = field_number(l, row, COLUMN_WEEK_DAYS, WEEK_LONG, WEEK_SHORT);
    if (opened->first_day == 0 || opened->last_day == 0) {
        return false;
    }
    const char *fault = opened->last_day < opened->first_day
        ? SAY(l, "endDate is before startDate", "Конец раньше начала")
        : !school_year_fits(opened->first_day, opened->last_day) && !is_held(l, opened)
        ? SAY(l, "a school year has at most 500 days", "Учебный год длиннее 500 дней")
        : opened->week_days < WEEK_SHORT
        ? SAY(l, "weekDays must be 5 or 6", "В неделе 5 или 6 учебных дней")
        : NULL;
    if (fault != NULL) {
        job_fault(l, row->place, "%s", fault);
    }
    return fault == NULL;
}

static void plan_year(struct lists *l, struct roster_row *row)
{
    struct planned *item = PLAN_MAKE(l, YEAR, row->place, 0, SCHOOL_YEAR_OPENED);
    Zhurnal__V1__SchoolYearOpened *opened = item->event->school_year_opened;
    opened->label = plan_text(field_text(l, row, COLUMN_TITLE));
    if (!read_days(l, row, opened)) {
        row->is_left_out = true;
        return;
    }
    struct list_year *other = overlapping(l, opened->first_day, opened->last_day);
    if (other != NULL) { /* A district's set may have the year once for each school. */
        (void)job_note(l, l->roster->is_foreign ? SECTION_UNREAD : SECTION_FAULTS, row->place,
            SAY(l, "there is another schoolYear with these days in line %u",
                "Эти дни уже занимает учебный год из строки %u"),
            (unsigned)other->place.row);
        row->thing = other;
        row->is_left_out = true;
        return;
    }
    const held_fact *held = held_of_row(l, row, opened);
    if (held != NULL && row->fields[COLUMN_WEEK_DAYS][0] == '\0') {
        opened->week_days = held_event(held)->school_year_opened->week_days;
    }
    opened->year = held != NULL ? held_event(held)->school_year_opened->year : row->id;
    item->event->day = opened->first_day;
    row->thing = define(l, item, held);
}

/* ---- a year that no row describes ---- */

static uint32_t autumn_of(uint32_t day, uint32_t from)
{
    return day / DAYS_OF_YEAR - (day % DAYS_OF_YEAR < from ? 1 : 0);
}

static struct list_year *imply(
    struct lists *l, uint32_t first_day, uint32_t last_day, struct place place)
{
    enum { CENTURY = 100 };
    const held_fact *held = held_with_days(l, first_day, last_day, 0);
    if (held != NULL) {
        return add_year(l, held_event(held)->school_year_opened, place);
    }
    struct planned *item = PLAN_MAKE(l, YEAR, place, first_day, SCHOOL_YEAR_OPENED);
    Zhurnal__V1__SchoolYearOpened *opened = item->event->school_year_opened;
    const uint32_t autumn = autumn_of(first_day, JULY);
    opened->label = job_format(l, "%" PRIu32 "/%02" PRIu32, autumn, (autumn + 1) % CENTURY);
    opened->year =
        roster_id(lists_school(l), ROSTER_SESSIONS, job_format(l, "year %s", opened->label));
    opened->first_day = first_day;
    opened->last_day = last_day;
    opened->week_days = WEEK_SHORT;
    struct list_year *year = define(l, item, NULL);
    if (!year->is_missing) {
        job_warn(l, place,
            SAY(l, "neither the file nor the journal has the year, so this is recorded: %s",
                "Учебного года нет ни в файле, ни в журнале. Будет записан %s"),
            described(l, opened));
    }
    return year;
}

/* Reads the dates without notes: periods_plan() reports what is wrong with them. */
static bool days_of_period(
    const struct lists *l, const struct roster_row *row, uint32_t *first, uint32_t *last)
{
    if (row->is_left_out ||
        value_date(row->fields[COLUMN_START_DATE], row->dates, first) != VALUE_DATE_OK ||
        value_date(row->fields[COLUMN_END_DATE], row->dates, last) != VALUE_DATE_OK) {
        return false;
    }
    *last = l->roster->is_oneroster ? holdings_day_after(*last, -1) : *last;
    return *first <= *last && school_year_fits(*first, *last);
}

/* Implies a year that covers all periods that begin between one July and the next. */
static void imply_by_periods(struct lists *l, const struct roster_row *row)
{
    uint32_t first_day;
    uint32_t last_day;
    if (!days_of_period(l, row, &first_day, &last_day) || years_find(l, first_day) != NULL) {
        return;
    }
    ROSTER_EACH (other, l, ROSTER_SESSIONS) {
        uint32_t first;
        uint32_t last;
        if (days_of_period(l, other, &first, &last) &&
            autumn_of(first, JULY) == autumn_of(first_day, JULY)) {
            first_day = first < first_day ? first : first_day;
            last_day = last > last_day ? last : last_day;
        }
    }
    if (overlapping(l, first_day, last_day) == NULL) {
        (void)imply(l, first_day, last_day, row->place);
    }
}

/* Prefers today's year, in the summer the next one, and otherwise the last one. */
static bool is_nearer(const struct lists *l, uint32_t last_day, uint32_t than)
{
    return than == 0 ||
        (than < l->today ? last_day > than : last_day >= l->today && last_day < than);
}

struct list_year *years_usual(struct lists *l)
{
    struct list_year *found = NULL;
    for (struct list_year *year = l->school->years; year != NULL; year = year->next) {
        found = is_nearer(l, year->last_day, found != NULL ? found->last_day : 0) ? year : found;
    }
    if (found != NULL) {
        return found;
    }
    const Zhurnal__V1__SchoolYearOpened *held = NULL;
    IN_FORCE_EACH (at, l, SCHOOL_YEAR_OPENED, 0, 0) {
        const Zhurnal__V1__SchoolYearOpened *e = held_event(at->thing)->school_year_opened;
        if (is_nearer(l, e->last_day, held != NULL ? held->last_day : 0)) {
            held = e;
        }
    }
    if (held != NULL && held->last_day < l->today) {
        job_warn(l, NOWHERE,
            SAY(l,
                "the list goes into the school year %s, which has ended: open the next one first",
                "Список попадёт в %s учебный год, а он закончился. Сначала откройте новый"),
            held->label);
    }
    const uint32_t autumn = autumn_of(l->today, JUNE) * DAYS_OF_YEAR;
    return held != NULL ? add_year(l, held, NOWHERE)
                        : imply(l, autumn + FIRST_DAY, autumn + DAYS_OF_YEAR + LAST_DAY, NOWHERE);
}

void years_plan(struct lists *l)
{
    enum { SESSIONS_MAX = 2000 };
    size_t count = 0;
    ROSTER_EACH (row, l, ROSTER_SESSIONS) {
        if (++count > SESSIONS_MAX) {
            job_fault(l, row->place,
                SAY(l, "a school has at most %d periods", "У школы не больше %d учебных периодов"),
                (int)SESSIONS_MAX);
            return;
        }
    }
    ROSTER_EACH_TAKEN (row, l, ROSTER_SESSIONS) {
        if (value_is(row->fields[COLUMN_TYPE], YEARS_TYPE)) {
            plan_year(l, row);
        }
    }
    const bool has_years = l->school->years != NULL;
    for (const struct roster_row *row = l->roster->tables[ROSTER_SESSIONS].first;
         row != NULL && !has_years && !job_has_faults(l); row = row->next) {
        imply_by_periods(l, row);
    }
}
