/* GetOverallMarks: the proposed overall marks of a page or class, and the marks behind each. */
#include "journal/facts/people.h"
#include "journal/reads/calls.h"
#include "journal/reads/proposals.h"
#include "proto/short_names.h"
#include "proto/words/name_order.h"

struct response {
    struct source *source;
    Zhurnal__V1__GetOverallMarksResponse *reply;
    const struct fact *opened; /* The requested page, or NULL if a class is requested. */
    uint64_t class_id;
    uint32_t last_day; /* The last day of the school year. */
    uint32_t mark_day; /* The day on which a pupil must be on the page to get the mark. */
    struct subject_list subjects;
};

static bool add_term(
    struct source *source, const struct overall_term *from, Zhurnal__V1__OverallMark *mark)
{
    Zhurnal__V1__OverallTerm *term = source_new(source, &zhurnal__v1__overall_term__descriptor);
    if (!SOURCE_ADD(source, mark, terms, term)) {
        return false;
    }
    term->subject = from->subject;
    term->grade = from->grade;
    term->period_kind = (Zhurnal__V1__PeriodKind)from->period_kind;
    term->number = from->period_number;
    term->copied = from->is_copied;
    term->awaited = overall_awaits(from);
    return proposals_put_mark(source, from->mark, &term->mark);
}

/* The teacher's reason for departing from the mean is shown only if the mean is still the same. */
static bool put_recorded(
    struct source *source, const struct fact *fact, Zhurnal__V1__OverallMark *mark)
{
    const Zhurnal__V1__Event *event = source_event(source, fact);
    if (event->kind_case == KIND(FINAL_MARK_SET) && event->final_mark_set->mean == mark->mean) {
        mark->reason = source_stated_part(
            source, fact, event->final_mark_set->reason_part, &mark->reason_state);
    }
    mark->day = fact->day;
    mark->ref = source_ref(source, fact);
    return mark->ref != NULL && mark->reason != NULL &&
        proposals_put_mark(source, (struct overall_mark){fact->final.mark_kind, fact->final.number},
            &mark->final_mark);
}

static bool add_mark(struct response *r, const struct overall_pupil *way, uint64_t subject)
{
    struct overall overall;
    overall_propose(way, subject, &overall);
    if (overall.term_count == 0) {
        return true;
    }
    const struct fact *recorded = overall_final(way, subject, r->reply->period);
    Zhurnal__V1__OverallMark *mark = source_new(r->source, &zhurnal__v1__overall_mark__descriptor);
    if (!SOURCE_ADD(r->source, r->reply, marks, mark)) {
        return false;
    }
    mark->pupil = way->pupil;
    mark->subject = subject;
    mark->page = overall_page_of(way, subject, way->grade);
    mark->sum = overall.sum;
    mark->count = overall.count;
    mark->mean = overall.mean;
    bool ok = proposals_put_mark(r->source, overall.proposal, &mark->proposal) &&
        (recorded == NULL || put_recorded(r->source, recorded, mark));
    for (size_t i = 0; ok && i < overall.term_count; i++) {
        ok = add_term(r->source, &overall.terms[i], mark);
    }
    return ok;
}

/* Whether the pupil is on the page or in the class, and in its grade: a group may mix grades. */
static bool is_there(const struct response *r, uint64_t pupil, uint32_t day)
{
    struct facts *facts = &r->source->facts;
    const struct fact *enrolled = people_enrolment(facts, pupil, day);
    return enrolled != NULL &&
        source_class_grade(r->source, enrolled->move.to) == r->reply->grade &&
        (r->opened != NULL ? people_on_page(facts, r->opened, pupil, day) != NULL
                           : enrolled->move.to == r->class_id);
}

static bool add_pupil(struct response *r, uint64_t id)
{
    struct overall_pupil way;
    struct day_span enrolment = {.to = r->last_day};
    Zhurnal__V1__PagePupil *pupil = source_new(r->source, &zhurnal__v1__page_pupil__descriptor);
    if (!SOURCE_ADD(r->source, r->reply, pupils, pupil)) {
        return false;
    }
    pupil->person = id;
    pupil->name = source_stated_name(r->source, id, &pupil->name_state);
    if (r->mark_day > r->last_day && !is_there(r, id, r->mark_day)) {
        (void)pages_enrolment_in(r->source, id,
            r->opened != NULL ? r->opened->page.owner : r->class_id,
            (struct day_span){r->last_day, r->mark_day}, &enrolment);
        pupil->to_day = enrolment.to;
    }
    overall_open(&way, &r->source->facts, id, r->reply->year, (uint8_t)r->reply->grade);
    bool ok = pupil->name != NULL;
    for (size_t i = 0; ok && i < r->subjects.n_at; i++) {
        const uint64_t subject = r->subjects.at[i]->subject.subject;
        ok = (r->opened != NULL && r->opened->page.subject != subject) ||
            overall_carrier(way.courses, subject) != subject || add_mark(r, &way, subject);
    }
    return ok;
}

static bool add_pupils(struct response *r)
{
    struct pupil_ids ids = {0};
    bool ok = proposals_subjects(r->source, &r->subjects) &&
        (r->opened != NULL
                ? pages_pupils_ever(r->source, r->opened, &ids)
                : pages_pupils_of_row(r->source,
                      facts_with_history(&r->source->facts, ROW_CLASS, r->class_id, 0), &ids));
    for (size_t i = 0; ok && i < ids.count; i++) {
        ok = !is_there(r, ids.at[i], r->last_day) || add_pupil(r, ids.at[i]);
    }
    if (ok) {
        name_order_sort_pupils(r->reply->pupils, r->reply->n_pupils);
    }
    return ok;
}

static bool add_page(struct response *r, const struct fact *opened)
{
    Zhurnal__V1__PageSummary *page =
        pages_summary(r->source, opened, (struct day_span){r->mark_day, r->mark_day});
    return SOURCE_ADD(r->source, r->reply, pages, page);
}

static bool read_all(struct response *r, uint32_t today)
{
    const uint8_t grade = (uint8_t)r->reply->grade;
    const Zhurnal__V1__CoursesSet *set = proposals_courses(r->source, r->reply->year, grade);
    struct period_list periods = {0};
    struct page_list pages = {0};
    if (set != NULL) {
        r->reply->courses = set->courses;
        r->reply->n_courses = set->n_courses;
    }
    bool ok = results_periods(
        r->source, (struct day_span){0, READING_LAST_DAY}, r->reply->year, grade, &periods);
    const struct fact *period = ok && grade != 0 ? proposals_period(&periods) : NULL;
    r->reply->period = period != NULL ? period->period.period : 0;
    r->mark_day =
        period != NULL && period->period.last_day < today ? period->period.last_day : today;
    ok = ok &&
        (r->opened != NULL ? add_page(r, r->opened)
                           : pages_of_class(r->source, r->class_id,
                                 (struct day_span){r->last_day, r->last_day}, &pages));
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        ok = add_page(r, pages.at[i]->opened);
    }
    return ok && (period == NULL || add_pupils(r));
}

int reads_get_overall_marks(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__GetOverallMarksRequest *asked = request;
    struct source *source = &reading->source;
    struct response r = {.source = source,
        .reply = reply,
        .opened = pages_find(source, asked->page),
        .class_id = asked->class_id};
    const struct fact *formed =
        facts_newest(&source->facts, ROW_CLASS, r.class_id, KIND(CLASS_FORMED));
    if (asked->page != 0 ? !read_rights_to_page(&reading->access, r.opened)
                         : !read_rights_to_class(&reading->access, r.class_id)) {
        return reading_refuse(reading);
    }
    if (asked->page != 0 && asked->class_id != 0) {
        return error_set(reading->err, STATUS_INVALID, "give either page or class_id");
    }
    if (r.opened != NULL) {
        r.reply->year = r.opened->page.year;
        r.reply->grade = pages_grade(source, r.opened);
    } else if (formed != NULL) {
        r.reply->year = formed->class_formed.year;
        r.reply->grade = formed->class_formed.grade;
    }
    const struct fact *year = pages_year(source, &(struct fact){.page.year = r.reply->year});
    if (year == NULL) {
        return error_set(reading->err, STATUS_NOT_FOUND,
            "there is no such page or class: ListPages and GetSchool list them");
    }
    r.last_day = year->year.last_day;
    r.reply->level = source_level(source);
    return read_all(&r, reading->access.today) ? STATUS_OK : reading_no_memory(reading);
}
