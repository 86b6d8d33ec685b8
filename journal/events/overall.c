/* The school's settings and data for the calculation of overall marks. */
#include "journal/rules/overall.h"

#include "journal/facts/derive.h"
#include "journal/facts/people.h"
#include "journal/rules/known.h"
#include "journal/rules/marks.h"
#include "journal/rules/rights.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

enum { COURSES_MAX = 60 };

/* ---- subjects of several courses ---- */

static const Zhurnal__V1__Course *find_course(const Zhurnal__V1__CoursesSet *set, uint64_t subject)
{
    for (size_t i = 0; i < set->n_courses; i++) {
        if (set->courses[i]->subject == subject) {
            return set->courses[i];
        }
    }
    return NULL;
}

static bool rule_courses_set(struct validation *j)
{
    const Zhurnal__V1__CoursesSet *set = j->event->courses_set;
    bool ok = known_year(j, set->year) != NULL &&
        known_value(
            j, set->grade > 1 && set->grade <= KNOWN_GRADE_MAX && set->n_courses <= COURSES_MAX);
    for (size_t i = 0; ok && i < set->n_courses; i++) {
        const Zhurnal__V1__Course *course = set->courses[i];
        const Zhurnal__V1__Course *carrier = find_course(set, course->carrier);
        ok = known_subject(j, course->subject) != NULL &&
            known_value(j,
                find_course(set, course->subject) == course && carrier != NULL &&
                    carrier->carrier == carrier->subject && known_is_text(carrier->name));
    }
    return ok;
}

static void derive_courses_set(struct derivation *d)
{
    const Zhurnal__V1__CoursesSet *e = d->event->courses_set;
    d->fact.course.year = e->year;
    d->fact.course.grade = derive_byte(e->grade);
    derive_add(d);
    for (size_t i = 0; i < e->n_courses; i++) {
        d->fact.course.subject = e->courses[i]->subject;
        d->fact.course.carrier = e->courses[i]->carrier;
        d->fact.course.exam_for_all = e->courses[i]->exam_for_all;
        derive_add(d);
    }
}

static void rows_of_course(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_COURSES, fact->course.grade, 0);
}

const struct event_row event_courses_set = {
    .kind = KIND(COURSES_SET),
    .level = LEVEL_OF_SECOND_YEAR,
    .by = BY_HEADS,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_REGISTERED,
    .shown_by = "*",
    .needs = "the year and the subjects",
    .meaning = "which courses (учебные курсы) share one overall mark in a grade",
    .russian = "Состав предметов",
    .rule = rule_courses_set,
    .derive = derive_courses_set,
    .stored_in = rows_of_course,
    .scope = event_scope_of_school,
};

/* ---- marks of earlier grades ---- */

static bool is_teacher(const struct validation *j)
{
    return j->entry->draft->actor->role == ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER;
}

/* A teacher may copy only the earlier marks that count for an overall mark which she sets. */
static bool check_page(struct validation *j, uint64_t page, uint64_t pupil, uint64_t subject)
{
    if (page == 0 && !is_teacher(j)) {
        return true;
    }
    struct rights_grant grant = {0};
    const struct fact *opened = known_page(j, page);
    const struct fact *year = opened != NULL ? known_year(j, opened->page.year) : NULL;
    if (year == NULL ||
        (is_teacher(j) &&
            !rights_to_lesson(j, &(struct rights_place){.page = page, .day = j->today}, &grant))) {
        return false;
    }
    if (people_on_page(j->facts, opened, pupil, year->year.last_day) == NULL) {
        return validator_refuse_about(j, RULE_PUPIL_NOT_ON_PAGE, pupil);
    }
    const uint8_t grade = marks_grade_of(j, pupil, year->year.last_day);
    const struct fact_list courses = overall_courses(j->facts, opened->page.year, grade);
    return overall_carrier(courses, subject) == opened->page.subject ||
        validator_refuse(j, RULE_OVERALL_ELSEWHERE);
}

static bool may_void_earlier(struct validation *j)
{
    const struct fact *fact = j->replaced;
    if (is_teacher(j) && fact->earlier.page == 0) {
        return validator_refuse(j, RULE_ROLE_MAY_NOT);
    }
    return !is_teacher(j) ||
        check_page(j, fact->earlier.page, fact->earlier.pupil, fact->earlier.subject);
}

static bool rule_earlier_marks_copied(struct validation *j)
{
    const Zhurnal__V1__EarlierMarksCopied *e = j->event->earlier_marks_copied;
    const struct fact *subject =
        known_pupil(j, e->pupil) != NULL ? known_subject(j, e->subject) : NULL;
    bool ok = subject != NULL && check_page(j, e->page, e->pupil, e->subject) &&
        known_value(j,
            e->grade > 0 && e->grade < KNOWN_GRADE_MAX && e->n_period_marks < FACT_EARLIER_MAX &&
                e->document_part != 0) &&
        marks_check_value(j, subject, (uint8_t)e->grade, e->year_mark, MARKS_FINAL);
    for (size_t i = 0; ok && i < e->n_period_marks; i++) {
        ok = marks_check_value(j, subject, (uint8_t)e->grade, e->period_marks[i], MARKS_FINAL);
    }
    return ok;
}

static void derive_earlier_marks_copied(struct derivation *d)
{
    const Zhurnal__V1__EarlierMarksCopied *e = d->event->earlier_marks_copied;
    d->fact.earlier.pupil = e->pupil;
    d->fact.earlier.subject = e->subject;
    d->fact.earlier.page = e->page;
    d->fact.earlier.grade = derive_byte(e->grade);
    for (size_t i = 0; e->year_mark != NULL && i <= e->n_period_marks && i < FACT_EARLIER_MAX;
         i++) {
        const Zhurnal__V1__Mark *mark = i < e->n_period_marks ? e->period_marks[i] : e->year_mark;
        d->fact.earlier.mark_kinds[i] = derive_byte((uint32_t)mark->mark_kind);
        d->fact.earlier.numbers[i] = derive_byte(mark->number);
        d->fact.earlier.count++;
    }
    derive_add(d);
}

static void rows_of_earlier(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PERSON, fact->earlier.pupil, 0);
}

static struct event_scope scope_of_earlier(const struct fact *fact)
{
    return (struct event_scope){.person = fact->earlier.pupil, .is_private = true};
}

static bool is_same_earlier(const struct fact *a, const struct fact *b)
{
    return a->earlier.subject == b->earlier.subject && a->earlier.grade == b->earlier.grade;
}

const struct event_row event_earlier_marks_copied = {
    .kind = KIND(EARLIER_MARKS_COPIED),
    .level = LEVEL_OF_SECOND_YEAR,
    .by = BY_OFFICE | BY_SUBJECT_TEACHER,
    .flags = EVENT_ANY_WRITER_CORRECTS | EVENT_IS_LASTING,
    .persons = {PERSONS_RECORD, PERSON_AT(earlier.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_REGISTERED,
    .shown_by = "*",
    .needs = "the pupil and the subject",
    .meaning = "final marks of an earlier grade, from a document such as the pupil's personal file "
               "(личное дело)",
    .russian = "Отметки прошлых лет",
    .rule = rule_earlier_marks_copied,
    .derive = derive_earlier_marks_copied,
    .stored_in = rows_of_earlier,
    .scope = scope_of_earlier,
    .same_key = is_same_earlier,
    .may_void = may_void_earlier,
};
