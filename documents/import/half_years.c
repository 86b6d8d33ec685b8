/* Plans the subjects that a grade marks by half-years, which the rows of its classes list. An
 * import only adds such subjects. */
#include "base/numbers.h"
#include "documents/import/steps.h"
#include "proto/feature_levels.h"
#include "proto/words/quarters.h"

bool half_years_are_in_files(const struct lists *l)
{
    ROSTER_EACH_TAKEN (row, l, ROSTER_CLASSES) {
        if (row->fields[COLUMN_HALF_YEARS][0] != '\0') {
            return true;
        }
    }
    return false;
}

/* ---- what the journal would refuse ---- */

static bool is_class_of(
    struct lists *l, uint64_t class_id, const Zhurnal__V1__HalfYearMarksSet *set)
{
    const Zhurnal__V1__ClassFormed *formed = holdings_class(l, class_id);
    return formed != NULL && formed->year == set->year && formed->grade == set->grade;
}

static bool is_result_of(
    struct lists *l, uint64_t pupil, uint64_t period, const Zhurnal__V1__HalfYearMarksSet *set)
{
    const Zhurnal__V1__PeriodDefined *defined = holdings_period(l, period);
    bool is_in_grade = false;
    IN_FORCE_EACH (at, l, PUPIL_ENROLLED, holdings_kept_id(l, pupil), 0) {
        is_in_grade = is_in_grade || is_class_of(l, holdings_class_in(held_event(at->thing)), set);
    }
    return is_in_grade && defined != NULL && defined->year == set->year;
}

/* Whether the subject has final marks or sign-offs in the grade and year of `set`, or the year is
 * closed. To be safe, a signed page of a group or of a pupil counts for every grade. */
static bool has_results(struct lists *l, const Zhurnal__V1__HalfYearMarksSet *set, uint64_t subject)
{
    bool has = false;
    IN_FORCE_EACH (at, l, YEAR_CLOSED, 0, 0) {
        has = has || held_event(at->thing)->year_closed->year == set->year;
    }
    IN_FORCE_EACH (at, l, PAGE_SIGNED_OFF, 0, 0) {
        const Zhurnal__V1__PageOpened *page =
            holdings_page(l, held_event(at->thing)->page_signed_off->page);
        has = has ||
            (page != NULL && page->subject == subject && page->year == set->year &&
                (holdings_class(l, page->class_id) == NULL || is_class_of(l, page->class_id, set)));
    }
    IN_FORCE_EACH (at, l, FINAL_MARK_SET, 0, 0) {
        const Zhurnal__V1__FinalMarkSet *e = held_event(at->thing)->final_mark_set;
        const Zhurnal__V1__PageOpened *page = holdings_page(l, e->page);
        has = has ||
            (page != NULL && page->subject == subject && is_result_of(l, e->pupil, e->period, set));
    }
    IN_FORCE_EACH (at, l, MARKS_BROUGHT, 0, 0) {
        const Zhurnal__V1__MarksBrought *e = held_event(at->thing)->marks_brought;
        has = has ||
            (e->final_mark != NULL && e->subject == subject &&
                is_result_of(l, e->pupil, e->period, set));
    }
    return has;
}

/* ---- the plan ---- */

static void add_subject(struct lists *l, const struct list_class *class,
    Zhurnal__V1__HalfYearMarksSet *set, const struct roster_row *course)
{
    if (numbers_have(set->subjects, set->n_subjects, course->id)) {
        return;
    }
    if (set->grade == 1 || set->n_subjects == QUARTERS_HALF_YEAR_SUBJECTS_MAX) {
        job_fault(l, class->place,
            SAY(l, "grade 1 has no marks by half-years, and any other at most %d such subjects",
                "В 1-м классе нет отметок по полугодиям, а в других таких предметов не больше %d"),
            (int)QUARTERS_HALF_YEAR_SUBJECTS_MAX);
    } else if (has_results(l, set, course->id)) {
        (void)job_note(l, SECTION_KEPT, class->place,
            SAY(l, "%s stays marked by quarters in %s, because the year has its results already",
                "Предмет «%s» в %s по-прежнему оценивается по четвертям: итоги уже подводились"),
            course->fields[COLUMN_TITLE], class->name);
    } else {
        set->subjects[set->n_subjects++] = course->id;
        (void)job_note(l, plan_may(l, RANK_DEPUTY) ? SECTION_CHANGED : SECTION_DEPUTY, class->place,
            SAY(l, "%s is marked by half-years in grade %u",
                "Предмет «%s» в параллели %u оценивается по полугодиям"),
            course->fields[COLUMN_TITLE], class->grade);
    }
}

static void read_class(
    struct lists *l, const struct list_class *class, Zhurnal__V1__HalfYearMarksSet *set)
{
    const char *at = class->row->fields[COLUMN_HALF_YEARS];
    if (at[0] == '\0' ||
        !plan_can_keep(l, LEVEL_OF_FAMILIES, class->place,
            SAY(l, "marking by half-years", "Оценивание по полугодиям"))) {
        return;
    }
    for (const char *id; (id = field_next_id(l, &at)) != NULL;) {
        const struct roster_row *course = roster_find(l, ROSTER_COURSES, id);
        if (course == NULL) {
            job_fault(l, class->place,
                SAY(l, "halfYearCourseSourcedIds names nothing in courses: %s",
                    "Предметы по полугодиям: в таблице courses нет кода «%s»"),
                notes_excerpt(&l->notes, id));
        } else if (!course->is_left_out) {
            add_subject(l, class, set, course);
        }
    }
}

static void plan_grade(struct lists *l, const struct list_year *year, unsigned grade)
{
    struct planned *item = PLAN_MAKE(l, YEAR, year->place, l->today, HALF_YEAR_MARKS_SET);
    Zhurnal__V1__HalfYearMarksSet *set = item->event->half_year_marks_set;
    const held_fact *held = holdings_find(l, KIND(HALF_YEAR_MARKS_SET), year->id, grade);
    const size_t before = held != NULL ? held_event(held)->half_year_marks_set->n_subjects : 0;
    set->year = year->id;
    set->grade = grade;
    set->subjects = job_array(l, QUARTERS_HALF_YEAR_SUBJECTS_MAX, sizeof *set->subjects);
    for (size_t i = 0; i < before && i < QUARTERS_HALF_YEAR_SUBJECTS_MAX; i++) {
        const uint64_t subject = held_event(held)->half_year_marks_set->subjects[i];
        if (holdings_subject(l, subject) != NULL) {
            set->subjects[set->n_subjects++] = subject;
        }
    }
    const size_t kept = set->n_subjects;
    for (const struct list_class *class = l->school->classes; class != NULL; class = class->next) {
        if (class->is_homeroom && class->row != NULL && class->year == year &&
            class->grade == grade) {
            read_class(l, class, set);
        }
    }
    if (set->n_subjects > kept) {
        (void)plan_add(l, item);
    }
}

void half_years_plan(struct lists *l)
{
    for (const struct list_year *year = l->school->years; year != NULL; year = year->next) {
        for (unsigned grade = 1; grade <= CLASS_GRADE_MAX; grade++) {
            plan_grade(l, year, grade);
        }
    }
}
