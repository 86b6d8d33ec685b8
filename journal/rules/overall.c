#include "journal/rules/overall.h"

#include "journal/facts/days.h"
#include "journal/facts/people.h"
#include "journal/rules/half_years.h"
#include "journal/rules/marks.h"
#include "proto/short_names.h"

/* The first grades of the two stages that end with a certificate. */
enum { BASIC_BEGINS = 5, SECONDARY_BEGINS = 10, HUNDREDTHS = 100 };

/* Returns 0 if there is no such year. */
static uint32_t last_day_of(struct facts *facts, uint64_t year)
{
    const struct fact *opened = days_find_year(facts, year);
    return opened != NULL ? opened->year.last_day : 0;
}

/* ---- courses ---- */

struct fact_list overall_courses(struct facts *facts, uint64_t year, uint8_t grade)
{
    const struct fact_list list = facts_with_history(facts, ROW_COURSES, grade, 0);
    const uint32_t wanted = last_day_of(facts, year);
    struct fact_list found = {0};
    uint32_t newest = 1;
    bool is_taken = false;
    FOR_EACH_FACT_IN (fact, facts, list, KIND(COURSES_SET)) {
        if (fact->course.subject == 0) {
            const uint32_t day = last_day_of(facts, fact->course.year);
            is_taken = newest <= day && day <= wanted;
            newest = is_taken ? day : newest;
            if (is_taken) {
                found = (struct fact_list){.at = fact};
            }
        }
        found.count += is_taken;
    }
    return found;
}

static const struct fact *find_course(struct fact_list courses, uint64_t subject)
{
    for (size_t i = 1; i < courses.count; i++) {
        if (courses.at[i].course.subject == subject) {
            return &courses.at[i];
        }
    }
    return NULL;
}

uint64_t overall_carrier(struct fact_list courses, uint64_t subject)
{
    const struct fact *course = find_course(courses, subject);
    return course != NULL ? course->course.carrier : subject;
}

/* Iterates over a combined subject: `carrier`, its other courses, then 0. *at must begin as 0. */
static uint64_t next_course(const struct overall_pupil *p, uint64_t carrier, size_t *at)
{
    if (*at == 0) {
        *at = 1;
        return carrier;
    }
    while (*at < p->courses.count) {
        const struct fact *fact = &p->courses.at[(*at)++];
        if (fact->course.carrier == carrier && fact->course.subject != carrier) {
            return fact->course.subject;
        }
    }
    return 0;
}

/* ---- the pupil's years and pages ---- */

static void find_years(struct overall_pupil *p, uint32_t before)
{
    FOR_EACH_FACT (year, p->facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (year->year.last_day >= before) {
            continue;
        }
        const struct fact *enrolled = people_enrolment(p->facts, p->pupil, year->year.last_day);
        const struct fact *formed = enrolled != NULL
            ? facts_first(p->facts, ROW_CLASS, enrolled->move.to, KIND(CLASS_FORMED))
            : NULL;
        const uint8_t grade = formed != NULL ? formed->class_formed.grade : 0;
        if (formed != NULL && formed->class_formed.year == year->year.year && grade < p->grade &&
            last_day_of(p->facts, p->years[grade]) < year->year.last_day) {
            p->years[grade] = year->year.year;
        }
    }
}

uint64_t overall_page_of(const struct overall_pupil *p, uint64_t subject, uint8_t grade)
{
    for (size_t i = 0; i < p->page_count; i++) {
        if (p->pages[i].subject == subject && p->pages[i].grade == grade) {
            return p->pages[i].page;
        }
    }
    return 0;
}

/* `owner` is a class, a group, or the pupil himself. */
static void add_pages(struct overall_pupil *p, uint64_t owner, uint8_t grade, uint32_t day)
{
    FOR_EACH_FACT (opened, p->facts, ROW_PAGES_OF, owner, KIND(PAGE_OPENED)) {
        if (p->page_count < OVERALL_PAGES_MAX && opened->page.year == p->years[grade] &&
            overall_page_of(p, opened->page.subject, grade) == 0 &&
            people_on_page(p->facts, opened, p->pupil, day) != NULL) {
            p->pages[p->page_count++] =
                (struct overall_page){opened->page.page, opened->page.subject, grade};
        }
    }
}

/* Adds the pupil's pages of that grade. A voided enrolment adds no page, but its rows are still
 * read: rows that are read count against an entry's memory limit, which must not change. */
static void find_pages(struct overall_pupil *p, uint8_t grade)
{
    const struct fact_list moves = facts_with_history(p->facts, ROW_PUPIL, p->pupil, 0);
    const uint32_t day = last_day_of(p->facts, p->years[grade]);
    const size_t before = p->page_count;
    FOR_EACH_FACT_WITH_HISTORY (fact, moves) {
        const uint64_t owner = people_entered(fact);
        if (owner != 0) {
            add_pages(p, owner, grade, day);
        }
    }
    add_pages(p, p->pupil, grade, day);
    /* A year that has class lists but no pages says nothing about what was taught in it. */
    if (p->page_count == before && grade < p->grade) {
        p->years[grade] = 0;
    }
}

void overall_open(
    struct overall_pupil *p, struct facts *facts, uint64_t pupil, uint64_t year, uint8_t grade)
{
    grade = grade <= KNOWN_GRADE_MAX ? grade : KNOWN_GRADE_MAX; /* Level 1 accepted any grade. */
    *p = (struct overall_pupil){.facts = facts,
        .pupil = pupil,
        .first_grade = grade >= SECONDARY_BEGINS ? SECONDARY_BEGINS
            : grade >= BASIC_BEGINS              ? BASIC_BEGINS
                                                 : grade,
        .grade = grade,
        .courses = overall_courses(facts, year, grade)};
    p->years[grade] = year;
    find_years(p, last_day_of(facts, year));
    for (uint8_t at = p->first_grade; at <= grade; at++) {
        if (p->years[at] != 0) {
            find_pages(p, at);
        }
    }
}

/* ---- the marks of one course in one grade ---- */

const struct fact *overall_final(const struct overall_pupil *p, uint64_t subject, uint64_t period)
{
    const struct fact_list list = facts_with_history(p->facts, ROW_FINALS, p->pupil, subject);
    FOR_EACH_FACT_BACKWARDS_IN (fact, p->facts, list, ANY_KIND) {
        if (fact->final.period == period && fact_is_final_mark(fact)) {
            return fact;
        }
    }
    return NULL;
}

/* Returns the next period of this kind after `after` (NULL: the first) in that grade's year. */
static const struct fact *next_period(
    const struct overall_pupil *p, uint8_t grade, uint8_t kind, const struct fact *after)
{
    const struct fact *next = NULL;
    FOR_EACH_FACT (fact, p->facts, ROW_YEARS, 0, KIND(PERIOD_DEFINED)) {
        if (fact->period.year == p->years[grade] && fact->period.period_kind == kind &&
            marks_period_serves(fact, grade) &&
            (after == NULL || fact->period.first_day > after->period.first_day) &&
            (next == NULL || fact->period.first_day < next->period.first_day)) {
            next = fact;
        }
    }
    return next;
}

static struct overall_mark mark_in(
    const struct overall_pupil *p, uint64_t subject, const struct fact *period)
{
    const struct fact *fact =
        period != NULL ? overall_final(p, subject, period->period.period) : NULL;
    return fact != NULL ? (struct overall_mark){fact->final.mark_kind, fact->final.number}
                        : (struct overall_mark){0};
}

/* Chooses among half-years, trimesters and quarters: the longest kind that has a mark, if any. */
static uint8_t kind_of_parts(const struct overall_pupil *p, uint64_t subject, uint8_t grade)
{
    uint8_t longest = 0;
    for (uint8_t kind = PERIOD(HALF_YEAR); kind >= PERIOD(QUARTER); kind--) {
        for (const struct fact *at = next_period(p, grade, kind, NULL); at != NULL;
             at = next_period(p, grade, kind, at)) {
            if (mark_in(p, subject, at).kind != 0) {
                return kind;
            }
            longest = longest != 0 ? longest : kind;
        }
    }
    return longest;
}

static const struct fact *find_copy(const struct overall_pupil *p, uint64_t subject, uint8_t grade)
{
    const struct fact *last = NULL;
    FOR_EACH_FACT (fact, p->facts, ROW_PERSON, p->pupil, KIND(EARLIER_MARKS_COPIED)) {
        if (grade < p->grade && fact->earlier.subject == subject && fact->earlier.grade == grade &&
            (last == NULL || fact->index >= last->index)) {
            last = fact;
        }
    }
    return last;
}

/* Adds one period's mark. If it is missing, takes it from `copy` (EarlierMarksCopied, or NULL). */
static void add_term(struct overall *overall, struct overall_term term, const struct fact *copy)
{
    if (copy != NULL && term.mark.kind == 0 && term.period_number < copy->earlier.count) {
        const size_t i = (term.period_number != 0 ? term.period_number : copy->earlier.count) - 1U;
        term.mark = (struct overall_mark){copy->earlier.mark_kinds[i], copy->earlier.numbers[i]};
        term.is_copied = true;
    }
    if (overall->term_count < OVERALL_TERMS_MAX) {
        overall->terms[overall->term_count++] = term;
    }
}

static void add_course(const struct overall_pupil *p, uint64_t subject, uint8_t grade,
    bool with_parts, struct overall *overall)
{
    static const uint8_t kind_of_count[FACT_EARLIER_MAX + 1] = {
        0, 0, PERIOD(HALF_YEAR), PERIOD(HALF_YEAR), PERIOD(TRIMESTER), PERIOD(QUARTER)};
    const struct fact *copy = find_copy(p, subject, grade);
    const struct overall_term year = {subject, grade, PERIOD(YEAR),
        .mark = mark_in(p, subject, next_period(p, grade, PERIOD(YEAR), NULL))};
    const bool is_here = year.mark.kind != 0 || overall_page_of(p, subject, grade) != 0;
    struct overall_term part = {.subject = subject, .grade = grade};
    if (with_parts && is_here) {
        const uint8_t kind = kind_of_parts(p, subject, grade);
        for (const struct fact *at = next_period(p, grade, kind, NULL); at != NULL;
             at = next_period(p, grade, kind, at)) {
            const bool is_half = half_years_first_part(p->facts, at, grade, subject) != at;
            part.period_kind = is_half ? PERIOD(HALF_YEAR) : kind;
            part.period_number = is_half ? at->period.number / 2 : at->period.number;
            part.mark = mark_in(p, subject, at);
            if (!half_years_skips(p->facts, at, grade, subject)) {
                add_term(overall, part, copy);
            }
        }
    } else if (with_parts && copy != NULL) {
        part.period_kind = kind_of_count[copy->earlier.count];
        while (++part.period_number < copy->earlier.count) {
            add_term(overall, part, copy);
        }
    }
    if (is_here || copy != NULL) {
        add_term(overall, year, copy);
    }
}

void overall_add_grade(
    const struct overall_pupil *p, uint64_t subject, uint8_t grade, struct overall *overall)
{
    add_course(p, subject, grade, true, overall);
}

/* ---- the terms of a subject ---- */

/* Adds the subject's exam mark, from any of its courses. A later exam is a retake, and wins. */
static void add_exam(const struct overall_pupil *p, uint64_t carrier, struct overall *overall)
{
    const struct fact *said = find_course(p->courses, carrier);
    struct overall_term term = {.subject = carrier, .grade = p->grade, .period_kind = PERIOD(EXAM)};
    for (const struct fact *exam = next_period(p, p->grade, PERIOD(EXAM), NULL); exam != NULL;
         exam = next_period(p, p->grade, PERIOD(EXAM), exam)) {
        struct overall_mark mark = {0};
        uint64_t course;
        for (size_t at = 0; mark.kind == 0 && (course = next_course(p, carrier, &at)) != 0;) {
            mark = mark_in(p, course, exam);
        }
        term.mark = mark.kind != 0 ? mark : term.mark;
    }
    if (term.mark.kind != 0 || (said != NULL && said->course.exam_for_all)) {
        add_term(overall, term, NULL);
    }
}

/* For basic school: adds the year marks of the last grade that had the subject, and the exam. */
static void add_basic(const struct overall_pupil *p, uint64_t carrier, struct overall *overall)
{
    uint64_t course;
    for (int grade = p->grade; grade >= p->first_grade && overall->term_count == 0; grade--) {
        for (size_t at = 0; (course = next_course(p, carrier, &at)) != 0;) {
            add_course(p, course, (uint8_t)grade, false, overall);
        }
    }
    if (overall->term_count > 0) {
        add_exam(p, carrier, overall);
    }
}

/* For secondary school: adds all marks of periods and years from grade 10 on. If the journal lacks
 * a grade, the marks of each course that the pupil has now count as missing there. */
static void add_secondary(const struct overall_pupil *p, uint64_t carrier, struct overall *overall)
{
    uint64_t course;
    for (size_t at = 0; (course = next_course(p, carrier, &at)) != 0;) {
        for (uint8_t grade = p->first_grade; grade <= p->grade; grade++) {
            const size_t before = overall->term_count;
            overall_add_grade(p, course, grade, overall);
            if (overall->term_count == before && p->years[grade] == 0 &&
                overall_page_of(p, course, p->grade) != 0) {
                add_term(overall, (struct overall_term){course, grade, .period_kind = PERIOD(YEAR)},
                    NULL);
            }
        }
    }
}

/* ---- the proposal ---- */

/* A 2 for a half-year needs no retake, so it enters the proposal like any other number. */
bool overall_awaits(const struct overall_term *term)
{
    const struct fact final = {
        .final = {.mark_kind = term->mark.kind, .number = term->mark.number}};
    return term->mark.kind == 0 || term->mark.kind == MARK_KIND(NOT_ASSESSED) ||
        (term->period_kind >= PERIOD(YEAR) && marks_is_failing(&final));
}

void overall_propose(const struct overall_pupil *p, uint64_t carrier, struct overall *overall)
{
    struct overall_mark proposal = {.kind = MARK_KIND(EXEMPT)};
    uint32_t sum = 0;
    uint32_t count = 0;
    *overall = (struct overall){0};
    if (p->grade > SECONDARY_BEGINS) {
        add_secondary(p, carrier, overall);
    } else {
        add_basic(p, carrier, overall);
    }
    if (overall->term_count == 0 || overall->term_count == OVERALL_TERMS_MAX ||
        p->page_count == OVERALL_PAGES_MAX) {
        return;
    }
    for (size_t i = 0; i < overall->term_count; i++) {
        const struct overall_mark mark = overall->terms[i].mark;
        if (overall_awaits(&overall->terms[i])) {
            return;
        }
        proposal.kind = mark.kind == MARK_KIND(PASSED) ? mark.kind : proposal.kind;
        sum += mark.kind == MARK_KIND(NUMBER) ? mark.number : 0;
        count += mark.kind == MARK_KIND(NUMBER);
    }
    if (count > 0) { /* The mean is rounded only once, and a half is rounded up. */
        proposal =
            (struct overall_mark){MARK_KIND(NUMBER), (uint8_t)((2 * sum + count) / (2 * count))};
        overall->mean = HUNDREDTHS * sum / count;
    }
    overall->proposal = proposal;
    overall->sum = sum;
    overall->count = count;
}
