/* GetReportCard: a pupil's final marks and absences in a school year, and the other data that the
 * pupil's next school needs. */
#include "journal/facts/days.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/model/excuses.h"
#include "journal/reads/calls.h"
#include "journal/reads/proposals.h"
#include "journal/rules/locks.h"
#include "proto/short_names.h"
#include "proto/words/name_order.h"

#include <stdlib.h>

#define REASON(name) ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_##name

struct response {
    const Zhurnal__V1__GetReportCardRequest *asked;
    Zhurnal__V1__GetReportCardResponse *reply;
    struct source *source;
    uint64_t pupil;
    struct day_span enrolment; /* The pupil's days in the class. */
    struct day_span days;      /* The days of the school year. */
    uint32_t day;              /* Today, or the nearest day within `enrolment` and `days`. */
    struct period_list periods;
    struct page_list pages;
    struct subject_list subjects;
};

/* ---- the class, and who signs ---- */

/* If no year is requested, this finds the pupil's last class, but not one that he enters later. */
static void find_class(struct response *r, uint32_t today)
{
    const struct day_span days = {0, READING_LAST_DAY};
    struct facts *facts = &r->source->facts;
    const struct fact *entered;
    struct day_span enrolment;
    for (size_t at = 0;
         (entered = pages_next_class(r->source, r->pupil, &at, days, &enrolment)) != NULL;) {
        const struct fact *formed =
            facts_first(facts, ROW_CLASS, entered->move.to, KIND(CLASS_FORMED));
        if (formed != NULL && enrolment.from >= r->enrolment.from &&
            (r->asked->year != 0 ? formed->class_formed.year == r->asked->year
                                 : enrolment.from <= today)) {
            r->enrolment = enrolment;
            r->reply->class_id = entered->move.to;
            r->reply->year = formed->class_formed.year;
            r->reply->grade = formed->class_formed.grade;
        }
    }
    if (r->enrolment.to != READING_LAST_DAY &&
        people_enrolment(facts, r->pupil, fact_day_beside(r->enrolment.to, 1)) == NULL) {
        r->reply->left_day = r->enrolment.to;
    }
}

static bool is_head(struct response *r, struct fact_list person)
{
    const struct fact *granted = facts_newest_in(&r->source->facts, person, KIND(ROLE_GRANTED));
    const struct fact *role = granted != NULL
        ? people_role(&r->source->facts, granted->role.person, ZHURNAL__V1__ROLE__ROLE_HEAD, r->day)
        : NULL;
    return role != NULL && role->kind == KIND(ROLE_GRANTED);
}

static bool put_names(struct response *r)
{
    Zhurnal__V1__GetReportCardResponse *reply = r->reply;
    struct page_teachers teachers = {0};
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    uint64_t head = 0;
    facts_walk_open(&walk, &r->source->facts, ROW_PERSON, 0, 0);
    while (head == 0 && facts_walk_next(&walk, &row, &list)) {
        head = is_head(r, list) ? row.a : 0;
    }
    facts_walk_close(&walk);
    if (!pages_class_teachers(
            r->source, reply->class_id, (struct day_span){r->day, r->day}, &teachers)) {
        return false;
    }
    if (teachers.n_at > 0) {
        reply->class_teacher_name = teachers.at[teachers.n_at - 1]->name;
    }
    if (head != 0) {
        reply->head_name = source_person_name(r->source, head);
    }
    reply->name = source_stated_name(r->source, r->pupil, &reply->name_state);
    reply->class_name = source_class_name(r->source, reply->class_id);
    return reply->head_name != NULL && reply->name != NULL && reply->class_name != NULL;
}

/* ---- periods and absences ---- */

static int by_order(const void *left, const void *right)
{
    const struct fact *a = *(const struct fact *const *)left;
    const struct fact *b = *(const struct fact *const *)right;
    return a->period.period_kind != b->period.period_kind
        ? a->period.period_kind - b->period.period_kind
        : (a->period.first_day > b->period.first_day) - (a->period.first_day < b->period.first_day);
}

static bool add_periods(struct response *r)
{
    bool ok = results_periods(r->source, (struct day_span){0, READING_LAST_DAY}, r->reply->year,
        (uint8_t)r->reply->grade, &r->periods);
    if (ok && r->periods.n_at > 1) {
        qsort((void *)r->periods.at, r->periods.n_at, sizeof(void *), by_order);
    }
    for (size_t i = 0; ok && i < r->periods.n_at; i++) {
        const Zhurnal__V1__Event *event = source_event(r->source, r->periods.at[i]);
        Zhurnal__V1__CardPeriod *period =
            source_new(r->source, &zhurnal__v1__card_period__descriptor);
        ok = event->kind_case == KIND(PERIOD_DEFINED) &&
            SOURCE_ADD(r->source, r->reply, periods, period);
        if (ok) {
            period->period = event->period_defined;
        }
    }
    return ok;
}

static bool count_absence(void *arg, const struct fact *fact)
{
    struct response *r = arg;
    if (fact->kind == KIND(MARK_SET) || fact->attendance.pupil != r->pupil ||
        fact->attendance.code != ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT ||
        !facts_in_force(&r->source->facts, fact)) {
        return true;
    }
    const uint8_t reason = excuses_reason(r->source, r->pupil, fact->day);
    for (size_t i = 0; i < r->reply->n_periods; i++) {
        Zhurnal__V1__CardPeriod *in = r->reply->periods[i];
        if (in->period->period_kind <= PERIOD(YEAR) && in->period->first_day <= fact->day &&
            fact->day <= in->period->last_day) {
            in->absences++;
            in->ill += reason == REASON(ILLNESS);
            in->unexcused += reason == REASON(NOT_VALID);
        }
    }
    return true;
}

/* ---- subjects ---- */

static void name_whole_subject(struct response *r, Zhurnal__V1__CardSubject *row)
{
    const Zhurnal__V1__CoursesSet *set =
        proposals_courses(r->source, r->reply->year, (uint8_t)r->reply->grade);
    for (size_t i = 0; set != NULL && i < set->n_courses; i++) {
        if (set->courses[i]->subject == row->subject && set->courses[i]->carrier == row->subject) {
            row->overall_name = set->courses[i]->name;
        }
    }
}

/* Another school's marks count also in a subject of which the pupil has no page here. */
static bool add_subject(struct response *r, uint64_t subject)
{
    const struct fact no_page = {.page.subject = subject};
    struct page_enrolment no_enrolment = {.opened = &no_page, .days = {.from = 1}};
    struct page_enrolment *none = &no_enrolment;
    struct page_list pages = {0};
    struct result_list results = {0};
    struct brought_list marks = {0};
    bool is_taught = false;
    bool ok = true;
    for (size_t i = 0; ok && i < r->pages.n_at; i++) {
        struct page_enrolment *enrolment = r->pages.at[i];
        const struct day_span days = day_span_common(enrolment->days, r->days);
        if (enrolment->opened->page.subject == subject &&
            enrolment->opened->page.year == r->reply->year) {
            is_taught = is_taught || (days.from <= r->day && r->day <= days.to);
            ok = SOURCE_ADD(r->source, &pages, at, enrolment) &&
                (days.from > days.to || !pages_counts_absences(r->source, enrolment->opened) ||
                    days_results(&r->source->facts, enrolment->opened->page.page, days.from,
                        days.to, count_absence, r));
        }
    }
    pages = pages.n_at > 0 ? pages : (struct page_list){.at = &none, .n_at = 1};
    ok = ok && results_add(r->source, r->pupil, subject, &pages, &r->periods, &results) &&
        (!r->asked->for_next_school ||
            results_brought(r->source, r->pupil, &no_page, &pages, &r->periods, &marks));
    if (!ok || (!is_taught && results.n_at == 0)) {
        return ok;
    }
    Zhurnal__V1__CardSubject *row = source_new(r->source, &zhurnal__v1__card_subject__descriptor);
    if (!SOURCE_ADD(r->source, r->reply, subjects, row)) {
        return false;
    }
    row->subject = subject;
    row->name = source_subject_name(r->source, subject);
    row->results = results.at;
    row->n_results = results.n_at;
    row->marks = marks.at;
    row->n_marks = marks.n_at;
    name_whole_subject(r, row);
    return row->name != NULL;
}

/* Finds the first signature for the year. If no period covers the year, only YearClosed counts. */
static void find_first_signing(struct response *r)
{
    uint64_t whole_year = 0;
    for (size_t i = 0; i < r->periods.n_at; i++) {
        if (r->periods.at[i]->period.period_kind == PERIOD(YEAR)) {
            whole_year = r->periods.at[i]->period.period;
        }
    }
    for (size_t i = 0; i < r->pages.n_at; i++) {
        const struct fact *opened = r->pages.at[i]->opened;
        const struct fact *signing = opened->page.year == r->reply->year
            ? locks_find_signing(&r->source->facts, opened, whole_year)
            : NULL;
        if (signing != NULL &&
            (r->reply->signed_index == 0 || signing->index < r->reply->signed_index)) {
            r->reply->signed_index = signing->index;
        }
    }
}

/* ---- earlier grades ---- */

/* A mark's position says its period, so a missing one is filled in as "not assessed" («н/а»). */
static bool add_grade(
    struct response *r, const struct overall_pupil *way, uint64_t subject, uint8_t grade)
{
    const struct overall_mark missing = {.kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NOT_ASSESSED};
    struct overall all = {0};
    overall_add_grade(way, subject, grade, &all);
    if (all.term_count == 0 || all.terms[all.term_count - 1].mark.kind == 0) {
        return true;
    }
    Zhurnal__V1__EarlierMarksCopied *row =
        source_new(r->source, &zhurnal__v1__earlier_marks_copied__descriptor);
    if (!SOURCE_ADD(r->source, r->reply, earlier, row)) {
        return false;
    }
    row->subject = subject;
    row->grade = grade;
    bool ok = proposals_put_mark(r->source, all.terms[all.term_count - 1].mark, &row->year_mark);
    for (size_t i = 0; ok && i + 1 < all.term_count; i++) {
        Zhurnal__V1__Mark *mark = NULL;
        ok = proposals_put_mark(
                 r->source, all.terms[i].mark.kind != 0 ? all.terms[i].mark : missing, &mark) &&
            SOURCE_ADD(r->source, row, period_marks, mark);
    }
    return ok;
}

static bool add_earlier(struct response *r)
{
    struct overall_pupil way;
    bool ok = true;
    overall_open(&way, &r->source->facts, r->pupil, r->reply->year, (uint8_t)r->reply->grade);
    for (uint8_t grade = way.first_grade; grade < way.grade; grade++) {
        for (size_t i = 0; ok && i < r->subjects.n_at; i++) {
            ok = add_grade(r, &way, r->subjects.at[i]->subject.subject, grade);
        }
    }
    return ok;
}

/* ---- the call ---- */

static uint32_t held_within(uint32_t day, struct day_span days)
{
    return day < days.from ? days.from : day > days.to ? days.to : day;
}

int reads_get_report_card(struct reading *reading, const void *request, void *reply)
{
    const struct read_rights *access = &reading->access;
    struct response r = {.asked = request, .reply = reply, .source = &reading->source};
    r.pupil = merges_kept(&r.source->facts, r.asked->pupil);
    find_class(&r, access->today);
    /* A class teacher may still print the card of a pupil who has left her class. */
    if (!reading_may_read_person(reading, READ_RIGHTS_DIARY, r.pupil) &&
        !read_rights_to_class(access, r.reply->class_id)) {
        return reading_refuse(reading);
    }
    const struct fact *year = pages_year(r.source, &(struct fact){.page.year = r.reply->year});
    if (year == NULL) {
        return error_set(reading->err, STATUS_NOT_FOUND,
            "the pupil was in no class in that school year: GetPerson lists the classes");
    }
    r.days = (struct day_span){year->year.first_day, year->year.last_day};
    r.day = held_within(held_within(access->today, r.days), r.enrolment);
    bool ok = put_names(&r) && add_periods(&r) && proposals_subjects(r.source, &r.subjects) &&
        pages_of_marks(r.source, r.pupil, r.days, &r.pages);
    for (size_t i = 0; ok && i < r.subjects.n_at; i++) {
        ok = add_subject(&r, r.subjects.at[i]->subject.subject);
    }
    find_first_signing(&r);
    if (ok) {
        name_order_sort_subjects(r.reply->subjects, r.reply->n_subjects);
    }
    return ok && (!r.asked->for_next_school || add_earlier(&r)) ? STATUS_OK
                                                                : reading_no_memory(reading);
}
