/* Plans quarters, half-years and other periods. */
#include "documents/import/steps.h"
#include "proto/short_names.h"

#include <inttypes.h>

struct period {
    struct roster_row *row; /* NULL if only the journal has the period. */
    struct planned *item;
    const held_fact *held;
    Zhurnal__V1__PeriodDefined *wanted;     /* The period as the file has it. */
    const Zhurnal__V1__PeriodDefined *live; /* The journal's period, with the plan so far. */
    bool is_done;
};

struct periods {
    struct period *at;
    size_t count, room;
};

static const char *const types[] = {"term|quarter|четверть", "trimester|триместр",
    "semester|полугодие", YEARS_TYPE, "year|год", "exam|экзамен", "overall|итог|итоговая",
    "gradingPeriod", NULL};
enum { TYPE_SCHOOL_YEAR = 3, TYPE_GRADING_PERIOD = 7 };
static const Zhurnal__V1__PeriodKind kinds[] = {PERIOD(QUARTER), PERIOD(TRIMESTER),
    PERIOD(HALF_YEAR), PERIOD(YEAR), PERIOD(YEAR), PERIOD(EXAM), PERIOD(OVERALL), PERIOD(QUARTER)};

static const char *described(struct lists *l, const Zhurnal__V1__PeriodDefined *p)
{
    static const char *const names[][2] = {{"period", "период"}, {"quarter", "четверть"},
        {"trimester", "триместр"}, {"half-year", "полугодие"}, {"year", "год"}, {"exam", "экзамен"},
        {"overall mark", "итог"}};
    const unsigned kind = p->period_kind <= PERIOD(OVERALL) ? (unsigned)p->period_kind : 0;
    const char *grades = p->last_grade == 0
        ? ""
        : job_format(l, SAY(l, ", grades %" PRIu32 "-%" PRIu32, ", классы %" PRIu32 "–%" PRIu32),
              p->first_grade, p->last_grade);
    return job_format(l, "%s %" PRIu32 ", %s–%s%s", names[kind][l->options.is_russian], p->number,
        job_day(l, p->first_day), job_day(l, p->last_day), grades);
}

static bool has_grade(const Zhurnal__V1__PeriodDefined *p, unsigned grade)
{
    return p->first_grade <= grade && (p->last_grade == 0 || grade <= p->last_grade);
}

static bool overlap(const Zhurnal__V1__PeriodDefined *a, const Zhurnal__V1__PeriodDefined *b)
{
    return a->period_kind == b->period_kind && a->first_day <= b->last_day &&
        b->first_day <= a->last_day &&
        (has_grade(a, b->first_grade) || has_grade(b, a->first_grade));
}

static struct period *add_period(struct lists *l, struct periods *all)
{
    all->at = job_grow(l, all->at, all->count, sizeof *all->at, &all->room);
    all->at[all->count] = (struct period){0};
    return &all->at[all->count++];
}

/* An invalid row is an error in a school's own file, but is skipped in another system's roster. */
static void refuse(struct lists *l, struct roster_row *row, const char *text)
{
    (void)job_note(l, l->roster->is_foreign ? SECTION_UNREAD : SECTION_FAULTS, row->place, "%s%s",
        l->roster->is_foreign ? SAY(l, "not read: ", "Период не прочитан. ") : "", text);
    row->is_left_out = true;
}

/* ---- the file ---- */

/* Returns the last year begun by the period's first day: exams may come after their year ends. */
static struct list_year *year_of(const struct lists *l, const Zhurnal__V1__PeriodDefined *p)
{
    struct list_year *found = NULL;
    for (struct list_year *year = l->school->years; year != NULL; year = year->next) {
        if (year->first_day <= p->first_day &&
            (found == NULL || year->first_day > found->first_day)) {
            found = year;
        }
    }
    return found;
}

static bool read_values(struct lists *l, struct roster_row *row, Zhurnal__V1__PeriodDefined *p)
{
    const uint32_t grades = field_numbers(l, row, COLUMN_GRADES, CLASS_GRADE_MAX);
    if (grades != 0) {
        p->first_grade = (uint32_t)__builtin_ctz(grades);
        p->last_grade = (uint32_t)(31 - __builtin_clz(grades));
    }
    if (grades != 0 && grades != (2U << p->last_grade) - (1U << p->first_grade)) {
        job_fault(l, row->place, "%s",
            SAY(l, "the grades of a period must be consecutive: write a row for each range",
                "Параллели периода должны идти подряд. Сделайте строку для каждого промежутка"));
    }
    struct list_year *year = row->thing;
    if (year != NULL) { /* The whole year is a period too, under the year's own id. */
        p->first_day = year->first_day;
        p->last_day = year->last_day;
        p->year = year->id;
        return true;
    }
    (void)field_text(l, row, COLUMN_START_DATE);
    (void)field_text(l, row, COLUMN_END_DATE);
    p->first_day = field_date(l, row, COLUMN_START_DATE);
    p->last_day = field_last_day(l, row);
    if (p->first_day == 0 || p->last_day == 0 || l->school->years == NULL) {
        return false;
    }
    row->thing = year = year_of(l, p);
    if (p->last_day < p->first_day) {
        refuse(l, row, SAY(l, "endDate is before startDate", "Конец раньше начала"));
    } else if (year == NULL || (p->period_kind <= PERIOD(YEAR) && p->last_day > year->last_day)) {
        refuse(l, row,
            SAY(l, "its dates are not within the school year", "Даты выходят за учебный год"));
    } else {
        p->year = year->id;
    }
    return !row->is_left_out;
}

static void read_period(struct lists *l, struct periods *all, struct roster_row *row)
{
    const unsigned type = field_word(l, row, COLUMN_TYPE, types);
    struct planned *item = PLAN_MAKE(l, YEAR, row->place, 0, PERIOD_DEFINED);
    Zhurnal__V1__PeriodDefined *p = item->event->period_defined;
    (void)field_text(l, row, COLUMN_SOURCED_ID);
    p->period = row->id;
    p->period_kind = kinds[type];
    if ((type == TYPE_SCHOOL_YEAR && !field_yes(l, row, COLUMN_YEAR_PERIOD, true)) ||
        !read_values(l, row, p)) {
        return;
    }
    for (size_t i = 0; i < all->count; i++) {
        if (overlap(all->at[i].wanted, p)) {
            refuse(l, row,
                job_format(l,
                    SAY(l, "it has some of the days of another period of its kind: see %s",
                        "Дни пересекаются с другим таким же периодом: см. %s"),
                    notes_place(&l->notes, all->at[i].row->place)));
            return;
        }
    }
    item->event->day = ((struct list_year *)row->thing)->first_day;
    *add_period(l, all) = (struct period){.row = row, .item = item, .wanted = p};
}

/* ---- the journal ---- */

/* Matches a period of the journal with the row that has its id, or else some of its days. */
static void match_held(struct lists *l, struct periods *all, const held_fact *held, bool by_id)
{
    const Zhurnal__V1__PeriodDefined *p = held_event(held)->period_defined;
    for (size_t i = 0; i < all->count; i++) {
        if (all->at[i].held == held) {
            return;
        }
    }
    for (size_t i = 0; i < all->count; i++) {
        struct period *period = &all->at[i];
        if (period->held == NULL &&
            (by_id ? period->wanted->period == p->period : overlap(period->wanted, p))) {
            (void)classes_check_year(l, period->row->place, p->year, period->wanted->year);
            period->held = held;
            period->live = p;
            period->wanted->period = period->row->id = p->period;
            return;
        }
    }
    if (!by_id) {
        *add_period(l, all) = (struct period){.held = held, .live = p, .is_done = true};
    }
}

/* Returns the period's number. Periods of one kind are numbered by their dates, for each grade. */
static uint32_t number_of(const struct periods *all, const Zhurnal__V1__PeriodDefined *p)
{
    uint32_t before[CLASS_GRADE_MAX + 1] = {0};
    uint32_t most = 0;
    for (size_t i = 0; i < all->count; i++) {
        const Zhurnal__V1__PeriodDefined *other =
            all->at[i].wanted != NULL ? all->at[i].wanted : all->at[i].live;
        if (other->year != p->year || other->period_kind != p->period_kind ||
            other->last_day >= p->first_day) {
            continue;
        }
        for (unsigned grade = 1; grade <= CLASS_GRADE_MAX; grade++) {
            before[grade] += has_grade(p, grade) && has_grade(other, grade) ? 1 : 0;
            most = before[grade] > most ? before[grade] : most;
        }
    }
    return most + 1;
}

static const struct period *in_the_way(const struct periods *all, const struct period *period)
{
    for (size_t i = 0; i < all->count; i++) {
        if (&all->at[i] != period && all->at[i].live != NULL &&
            overlap(all->at[i].live, period->wanted)) {
            return &all->at[i];
        }
    }
    return NULL;
}

static void define(struct lists *l, struct period *period)
{
    const char *is = described(l, period->wanted);
    const char *was = period->live != NULL ? described(l, period->live) : "";
    period->is_done = true;
    if (period->held != NULL && !plan_says_same(l, held_event(period->held), period->item->event) &&
        holdings_all(l, KIND(PAGE_SIGNED_OFF), period->wanted->period, 0) != NULL) {
        (void)job_note(l, SECTION_KEPT, period->row->place,
            SAY(l, "the file has %s. The journal keeps %s, because pages of it are signed off",
                "В файле — %s. В журнале останется %s: страницы за этот период уже подписаны"),
            is, was);
    } else if (plan_define(l, period->item, period->held, is, was) || !plan_may(l, RANK_DEPUTY)) {
        period->live = period->wanted;
    }
}

/* Plans all periods. A period that grows is planned after the one that makes room for it. */
static void define_all(struct lists *l, struct periods *all)
{
    for (bool goes_on = true; goes_on;) {
        goes_on = false;
        for (size_t i = 0; i < all->count; i++) {
            if (!all->at[i].is_done && in_the_way(all, &all->at[i]) == NULL) {
                define(l, &all->at[i]);
                goes_on = true;
            }
        }
    }
    for (size_t i = 0; i < all->count; i++) {
        const struct period *other = all->at[i].is_done ? NULL : in_the_way(all, &all->at[i]);
        if (other != NULL) { /* If the file has `other` too, another note says why it stays. */
            (void)job_note(l,
                other->row != NULL && other->is_done && all->at[i].live != NULL ? SECTION_KEPT
                                                                                : SECTION_FAULTS,
                all->at[i].row->place,
                SAY(l, "the journal has some of these days in %s",
                    "Часть этих дней в журнале уже занимает %s"),
                described(l, other->live));
        }
    }
}

/* Marks the period's grades in its year. Adds a note if only the journal has the period. */
static void sum_up(struct lists *l, const struct period *period)
{
    const Zhurnal__V1__PeriodDefined *p = period->live;
    struct list_year *year = p != NULL ? years_find(l, p->first_day) : NULL;
    if (year == NULL || p->period_kind > PERIOD(HALF_YEAR)) {
        return;
    }
    for (unsigned grade = 1; grade <= CLASS_GRADE_MAX; grade++) {
        year->grades_with_periods |= has_grade(p, grade) ? 1U << grade : 0;
    }
    if (period->row == NULL && year->place.row != 0) {
        (void)job_note(l, SECTION_KEPT, NOWHERE,
            SAY(l, "the file does not have %s. It stays in the journal",
                "В файле нет периода: %s. В журнале он останется"),
            described(l, p));
    }
}

void periods_plan(struct lists *l)
{
    struct periods all = {0};
    /* Grading periods are read last, and are used only where no term has their days. */
    for (unsigned grading = 0; grading < 2; grading++) {
        ROSTER_EACH_TAKEN (row, l, ROSTER_SESSIONS) {
            if (value_is(row->fields[COLUMN_TYPE], types[TYPE_GRADING_PERIOD]) == (grading == 1)) {
                read_period(l, &all, row);
            }
        }
    }
    for (unsigned by_days = 0; by_days < 2; by_days++) {
        IN_FORCE_EACH (at, l, PERIOD_DEFINED, 0, 0) {
            match_held(l, &all, at->thing, by_days == 0);
        }
    }
    for (size_t i = 0; i < all.count; i++) {
        if (all.at[i].wanted != NULL) {
            all.at[i].wanted->number = number_of(&all, all.at[i].wanted);
        }
    }
    define_all(l, &all);
    for (size_t i = 0; i < all.count; i++) {
        sum_up(l, &all.at[i]);
    }
}
