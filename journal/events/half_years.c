/* The school chooses the subjects that are marked by half-years in a grade that has quarters. */
#include "journal/rules/half_years.h"

#include "journal/facts/derive.h"
#include "journal/rules/known.h"
#include "journal/rules/locks.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"
#include "proto/words/quarters.h"

/* A subject in the year and grade of the event. */
struct taught {
    struct facts *facts;
    uint64_t year, subject;
    uint8_t grade;
};

static bool has_signed_page(const struct taught *t)
{
    FOR_EACH_FACT (opened, t->facts, ROW_NAMED_BY, t->subject, KIND(PAGE_OPENED)) {
        if (opened->page.year == t->year &&
            facts_newest(t->facts, ROW_PAGE, opened->page.page, KIND(PAGE_SIGNED_OFF)) != NULL &&
            half_years_is_page_of(t->facts, opened, t->grade)) {
            return true;
        }
    }
    return false;
}

/* Whether the pupil has a final mark in this subject and year, even one from another school. */
static bool has_final_mark_of(const struct taught *t, uint64_t pupil)
{
    FOR_EACH_FACT_OF_PAIR (fact, t->facts, ROW_FINALS, pupil, t->subject, ANY_KIND) {
        const struct fact *period =
            fact_is_final_mark(fact) ? locks_find_period(t->facts, fact->final.period) : NULL;
        if (period != NULL && period->period.year == t->year) {
            return true;
        }
    }
    return false;
}

static bool has_final_mark(const struct taught *t)
{
    FOR_EACH_FACT (formed, t->facts, ROW_NAMED_BY, t->year, KIND(CLASS_FORMED)) {
        if (formed->class_formed.grade != t->grade) {
            continue;
        }
        FOR_EACH_FACT (move, t->facts, ROW_CLASS, formed->class_formed.class_id,
            KIND(PUPIL_ENROLLED), KIND(PUPIL_MOVED)) {
            if (has_final_mark_of(t, move->move.pupil)) {
                return true;
            }
        }
    }
    return false;
}

/* Returns the subject's position in the event, from 0, or n_subjects if it is not there. */
static size_t place_of(const Zhurnal__V1__HalfYearMarksSet *set, uint64_t subject)
{
    size_t i = 0;
    while (i < set->n_subjects && set->subjects[i] != subject) {
        i++;
    }
    return i;
}

/* A subject with a signed page or a final mark cannot be added or removed: its means change. */
static bool check_change(struct validation *j, uint64_t subject)
{
    const Zhurnal__V1__HalfYearMarksSet *set = j->event->half_year_marks_set;
    const struct taught t = {j->facts, set->year, subject, (uint8_t)set->grade};
    const bool is_named = place_of(set, subject) < set->n_subjects;
    return is_named == half_years_has(j->facts, t.year, t.grade, subject) ||
        (!has_signed_page(&t) && !has_final_mark(&t)) ||
        validator_refuse_about(j, RULE_SUBJECT_HAS_RESULTS, subject);
}

static bool rule_half_year_marks_set(struct validation *j)
{
    const Zhurnal__V1__HalfYearMarksSet *set = j->event->half_year_marks_set;
    bool ok = known_year(j, set->year) != NULL &&
        known_value(j,
            set->grade > 1 && set->grade <= KNOWN_GRADE_MAX &&
                set->n_subjects <= QUARTERS_HALF_YEAR_SUBJECTS_MAX);
    if (ok && locks_find_closing(j->facts, set->year) != NULL) {
        return validator_refuse_about(j, RULE_YEAR_CLOSED, set->year);
    }
    for (size_t i = 0; ok && i < set->n_subjects; i++) {
        ok = known_subject(j, set->subjects[i]) != NULL &&
            known_value(j, place_of(set, set->subjects[i]) == i) &&
            check_change(j, set->subjects[i]);
    }
    if (!ok) {
        return false;
    }
    /* Read the grade's newest list backwards. A fact without a subject marks its beginning. */
    FOR_EACH_FACT_BACKWARDS (named, j->facts, ROW_HALF_YEARS, set->year, ANY_KIND) {
        if (named->course.grade != set->grade) {
            continue;
        }
        if (named->course.subject == 0) {
            break;
        }
        ok = ok && check_change(j, named->course.subject);
    }
    return ok;
}

static void derive_half_year_marks_set(struct derivation *d)
{
    const Zhurnal__V1__HalfYearMarksSet *e = d->event->half_year_marks_set;
    d->fact.course.year = e->year;
    d->fact.course.grade = derive_byte(e->grade);
    derive_add(d);
    for (size_t i = 0; i < e->n_subjects; i++) {
        d->fact.course.subject = e->subjects[i];
        derive_add(d);
    }
}

static void rows_of_half_years(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_HALF_YEARS, fact->course.year, 0);
}

/* This event can be neither corrected nor voided, so that its rule checks every change. */
const struct event_row event_half_year_marks_set = {
    .kind = KIND(HALF_YEAR_MARKS_SET),
    .level = LEVEL_OF_FAMILIES,
    .by = BY_HEADS,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_HAS_NO_LIMIT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_REFUSED,
    .shown_by = "*",
    .needs = "the year, open, and the subjects",
    .meaning = "which subjects of a grade with quarters are marked by half-years (оценивание по "
               "полугодиям). The newest event applies",
    .russian = "Оценивание по полугодиям",
    .rule = rule_half_year_marks_set,
    .derive = derive_half_year_marks_set,
    .stored_in = rows_of_half_years,
    .scope = event_scope_of_school,
};
