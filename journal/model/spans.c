#include "journal/model/spans.h"

#include "journal/facts/people.h"
#include "journal/model/pages.h"
#include "proto/short_names.h"

#include <stdlib.h>

static Zhurnal__V1__Span *add_span(
    struct source *source, const struct fact *begin, uint64_t person, struct span_list *list)
{
    Zhurnal__V1__Span *span = source_new(source, &zhurnal__v1__span__descriptor);
    if (!SOURCE_ADD(source, list, at, span)) {
        return NULL;
    }
    span->person = person;
    span->begun_by = source_ref(source, begin);
    return span->begun_by != NULL ? span : NULL;
}

/* Day 0, which level 1 accepted as an end, becomes 1, because to_day 0 would mean "no end". */
static bool add_end(
    struct source *source, Zhurnal__V1__Span *span, const struct fact *end, uint32_t last_day)
{
    Zhurnal__V1__EventRef *ref = source_ref(source, end);
    span->to_day = last_day != 0 ? last_day : 1;
    return SOURCE_ADD(source, span, ended_by, ref);
}

/* ---- enrolment periods ---- */

static bool end_enrolment(
    struct source *source, struct fact_list row, const struct fact *begin, Zhurnal__V1__Span *span)
{
    const struct fact *end = people_forestalling(&source->facts, row, begin);
    uint32_t last_day = READING_LAST_DAY;
    bool ok = true;
    if (end != NULL) {
        return add_end(source, span, end, end->day);
    }
    while (ok && (end = pages_next_end(source, row, begin, end, &last_day)) != NULL) {
        ok = add_end(source, span, end, last_day);
    }
    return ok;
}

bool spans_add_enrolment(
    struct source *source, struct fact_list row, const struct fact *fact, struct span_list *list)
{
    const bool is_plan = fact->kind == KIND(INDIVIDUAL_PLAN_SET);
    const bool is_group = fact->kind == KIND(GROUP_JOINED);
    const bool is_class = fact->kind == KIND(PUPIL_ENROLLED) || fact->kind == KIND(PUPIL_MOVED);
    if (!(is_plan || is_group || is_class) || !facts_in_force(&source->facts, fact)) {
        return true;
    }
    Zhurnal__V1__Span *span =
        add_span(source, fact, is_plan ? fact->plan.pupil : fact->move.pupil, list);
    if (span == NULL) {
        return false;
    }
    if (is_plan) {
        const uint32_t end = people_plan_end(&source->facts, fact);
        span->of_case = ZHURNAL__V1__SPAN__OF_SUBJECT;
        span->subject = fact->plan.subject;
        span->from_day = fact->plan.from_day;
        /* An end computed from the school year may be an invalid date, so make it valid. */
        span->to_day = end != fact->plan.to_day ? fact_day_beside(end + 1, -1) : end;
        return true;
    }
    span->of_case = is_group ? ZHURNAL__V1__SPAN__OF_GROUP : ZHURNAL__V1__SPAN__OF_CLASS_ID;
    span->class_id = fact->move.to; /* `group` shares this union member. */
    span->from_day = fact->day;
    return end_enrolment(source, row, fact, span);
}

/* ---- assignments ---- */

static bool is_role(const struct fact *fact)
{
    return (fact->kind == KIND(ROLE_GRANTED) || fact->kind == KIND(ACTING_HEAD_APPOINTED)) &&
        people_rank_of_grant(fact) != RANK_OF_OTHERS;
}

static bool end_assignment(
    struct source *source, struct fact_list row, const struct fact *begin, Zhurnal__V1__Span *span)
{
    struct facts *facts = &source->facts;
    bool ok = true;
    FOR_EACH_FACT_IN (fact, facts, facts_from(row, begin), ANY_KIND) {
        const bool ends = is_role(begin) ? people_revokes(fact, begin)
                                         : people_ends_assignment(facts, fact, begin);
        const uint32_t last_day = is_role(begin) ? fact->role.to_day : fact->assignment.to_day;
        if (ok && ends && (span->to_day == 0 || last_day <= span->to_day)) {
            ok = add_end(source, span, fact, last_day);
        }
    }
    const uint32_t last_day = dismissals_cut(facts, begin, span->to_day);
    for (const struct fact *fact = dismissals_next(facts, span->person, NULL);
         ok && fact != NULL && span->to_day != last_day;
         fact = dismissals_next(facts, span->person, fact)) {
        ok = fact->dismissal.last_day != last_day || add_end(source, span, fact, last_day);
    }
    return ok;
}

bool spans_add_assignment(
    struct source *source, struct fact_list row, const struct fact *fact, struct span_list *list)
{
    const bool is_page = fact->kind == KIND(TEACHING_ASSIGNED);
    const bool is_class = fact->kind == KIND(CLASS_TEACHER_ASSIGNED);
    if (!(is_page || is_class || is_role(fact)) || !facts_in_force(&source->facts, fact)) {
        return true;
    }
    Zhurnal__V1__Span *span = add_span(source, fact, dismissals_holder(fact), list);
    if (span == NULL) {
        return false;
    }
    if (is_role(fact)) {
        span->of_case = ZHURNAL__V1__SPAN__OF_ROLE;
        span->role = (Zhurnal__V1__Role)fact->role.role;
        span->is_acting = fact->kind == KIND(ACTING_HEAD_APPOINTED);
        span->from_day = fact->role.from_day;
        span->to_day = fact->role.to_day;
    } else {
        span->of_case = is_page ? ZHURNAL__V1__SPAN__OF_PAGE : ZHURNAL__V1__SPAN__OF_CLASS_ID;
        span->page = fact->assignment.of; /* `class_id` shares this union member. */
        span->from_day = fact->assignment.from_day;
        span->to_day = fact->assignment.to_day;
    }
    return end_assignment(source, row, fact, span);
}

/* ---- on a page ---- */

static int by_first_day(const void *left, const void *right)
{
    const uint32_t a = (*(struct page_enrolment *const *)left)->days.from;
    const uint32_t b = (*(struct page_enrolment *const *)right)->days.from;
    return (a > b) - (a < b);
}

bool spans_on_page(
    struct source *source, const struct fact *opened, uint64_t pupil, struct span_list *list)
{
    struct page_list enrolments = {0};
    Zhurnal__V1__Span *span = NULL;
    if (!pages_add_enrolments(
            source, opened, pupil, (struct day_span){0, READING_LAST_DAY}, &enrolments)) {
        return false;
    }
    if (enrolments.n_at > 1) {
        qsort(enrolments.at, enrolments.n_at, sizeof *enrolments.at, by_first_day);
    }
    for (size_t i = 0; i < enrolments.n_at; i++) {
        const struct day_span days = enrolments.at[i]->days;
        if (span == NULL ||
            (days.from > span->to_day && fact_day_beside(days.from, -1) > span->to_day)) {
            span = source_new(source, &zhurnal__v1__span__descriptor);
            if (!SOURCE_ADD(source, list, at, span)) {
                return false;
            }
            span->from_day = days.from;
        }
        span->to_day = days.to > span->to_day ? days.to : span->to_day;
    }
    return true;
}
