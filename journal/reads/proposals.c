#include "journal/reads/proposals.h"

#include "proto/short_names.h"

bool proposals_put_mark(struct source *source, struct overall_mark mark, Zhurnal__V1__Mark **to)
{
    if (mark.kind == 0) {
        return true;
    }
    *to = source_new(source, &zhurnal__v1__mark__descriptor);
    if (*to != NULL) {
        (*to)->mark_kind = (Zhurnal__V1__MarkKind)mark.kind;
        (*to)->number = mark.number;
    }
    return *to != NULL;
}

const struct fact *proposals_period(const struct period_list *periods)
{
    for (size_t i = 0; i < periods->n_at; i++) {
        if (periods->at[i]->period.period_kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_OVERALL) {
            return periods->at[i];
        }
    }
    return NULL;
}

const Zhurnal__V1__CoursesSet *proposals_courses(
    struct source *source, uint64_t year, uint8_t grade)
{
    const struct fact_list courses = overall_courses(&source->facts, year, grade);
    const Zhurnal__V1__Event *event = courses.count > 0 ? source_event(source, courses.at) : NULL;
    return event != NULL && event->kind_case == KIND(COURSES_SET) ? event->courses_set : NULL;
}

bool proposals_subjects(struct source *source, struct subject_list *subjects)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool ok = true;
    facts_walk_open(&walk, &source->facts, ROW_SUBJECT, 0, 0);
    while (ok && facts_walk_next(&walk, &row, &list)) {
        const struct fact *fact = facts_newest_in(&source->facts, list, KIND(SUBJECT_DEFINED));
        ok = fact == NULL || !fact->subject.marked || SOURCE_ADD(source, subjects, at, fact);
    }
    facts_walk_close(&walk);
    return ok;
}

/* Returns the pupil's result for the period, and adds one if there is none. NULL: no memory. */
static Zhurnal__V1__SubjectResult *result_for(
    struct source *source, uint64_t pupil, uint64_t period, struct result_list *list)
{
    for (size_t i = 0; i < list->n_at; i++) {
        if (list->at[i]->pupil == pupil && list->at[i]->period == period) {
            return list->at[i];
        }
    }
    Zhurnal__V1__SubjectResult *result =
        source_new(source, &zhurnal__v1__subject_result__descriptor);
    if (!SOURCE_ADD(source, list, at, result)) {
        return NULL;
    }
    result->pupil = pupil;
    result->period = period;
    return result;
}

bool proposals_add(struct source *source, uint64_t pupil, const struct fact *opened,
    const struct period_list *periods, struct result_list *list)
{
    const struct fact *period = proposals_period(periods);
    const struct fact *year = period != NULL ? pages_year(source, opened) : NULL;
    if (year == NULL) {
        return true;
    }
    struct overall_pupil way;
    struct overall overall = {0};
    overall_open(&way, &source->facts, pupil, opened->page.year,
        pages_pupil_grade(source, pupil, year->year.last_day));
    const uint64_t carrier = overall_carrier(way.courses, opened->page.subject);
    const bool is_own = carrier == opened->page.subject;
    if (is_own && overall_page_of(&way, carrier, way.grade) != 0) {
        overall_propose(&way, carrier, &overall);
    }
    if (is_own && overall.proposal.kind == 0) {
        return true;
    }
    Zhurnal__V1__SubjectResult *result = result_for(source, pupil, period->period.period, list);
    if (result == NULL) {
        return false;
    }
    result->subject = opened->page.subject;
    result->carried_by = is_own ? 0 : carrier;
    result->mean = overall.mean;
    return proposals_put_mark(source, overall.proposal, &result->proposal);
}
