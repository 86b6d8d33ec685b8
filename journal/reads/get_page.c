#include "journal/facts/days.h"
#include "journal/facts/people.h"
#include "journal/model/lesson.h"
#include "journal/model/planned_works.h"
#include "journal/model/quote.h"
#include "journal/model/spans.h"
#include "journal/reads/calls.h"
#include "journal/reads/proposals.h"
#include "journal/reads/works_to_hand_in.h"
#include "proto/short_names.h"
#include "proto/words/name_order.h"

#include <assert.h>
#include <inttypes.h>

struct response {
    struct reading *reading;
    struct source *source;
    const struct fact *opened; /* The page's PageOpened. */
    uint64_t id;
    struct day_span days;
    Zhurnal__V1__GetPageResponse *page;
};

/* ---- people ---- */

/* Returns the days of the page's school year, or all days if the year is not known. */
static struct day_span year_of(struct response *r)
{
    const struct fact *year = pages_year(r->source, r->opened);
    return year != NULL && year->year.last_day != 0
        ? (struct day_span){year->year.first_day, year->year.last_day}
        : (struct day_span){0, READING_LAST_DAY};
}

/* Adds the individual plans, which explain why the pupil is away from this page. */
static bool add_plans(struct response *r, Zhurnal__V1__PagePupil *pupil, struct day_span year)
{
    const struct fact_list row = facts_with_history(&r->source->facts, ROW_PUPIL, pupil->person, 0);
    struct span_list plans = {0};
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &r->source->facts, row, KIND(INDIVIDUAL_PLAN_SET)) {
        if (ok && fact->plan.subject == r->opened->page.subject && fact->plan.from_day <= year.to) {
            const uint32_t end = people_plan_end(&r->source->facts, fact);
            ok = (end != 0 && end < year.from) || spans_add_enrolment(r->source, row, fact, &plans);
        }
    }
    pupil->plans = plans.at;
    pupil->n_plans = plans.n_at;
    return ok;
}

/* Adds the pupil only if he was on the page on one of the requested days. A first or last day
 * outside the school year is omitted. */
static bool add_pupil(struct response *r, uint64_t id)
{
    struct span_list enrolments = {0};
    const struct day_span year = year_of(r);
    bool is_there = false;
    if (!spans_on_page(r->source, r->opened, id, &enrolments)) {
        return false;
    }
    for (size_t i = 0; i < enrolments.n_at && !is_there; i++) {
        is_there =
            enrolments.at[i]->from_day <= r->days.to && enrolments.at[i]->to_day >= r->days.from;
    }
    if (!is_there) {
        return true;
    }
    Zhurnal__V1__PagePupil *pupil = source_new(r->source, &zhurnal__v1__page_pupil__descriptor);
    if (!SOURCE_ADD(r->source, r->page, pupils, pupil)) {
        return false;
    }
    Zhurnal__V1__Span *first = enrolments.at[0];
    Zhurnal__V1__Span *last = enrolments.at[enrolments.n_at - 1];
    pupil->from_day = first->from_day = first->from_day > year.from ? first->from_day : 0;
    pupil->to_day = last->to_day = last->to_day < year.to ? last->to_day : 0;
    pupil->stays = enrolments.at;
    pupil->n_stays = enrolments.n_at;
    pupil->person = id;
    pupil->name = source_stated_name(r->source, id, &pupil->name_state);
    return pupil->name != NULL && add_plans(r, pupil, year);
}

static bool add_assignments(struct response *r, Zhurnal__V1__PageTeacher *teacher)
{
    const struct fact_list row = facts_with_history(&r->source->facts, ROW_PAGE, r->id, 0);
    struct span_list assignments = {0};
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &r->source->facts, row, ANY_KIND) {
        ok = ok &&
            (dismissals_holder(fact) != teacher->person ||
                spans_add_assignment(r->source, row, fact, &assignments));
    }
    teacher->posts = assignments.at;
    teacher->n_posts = assignments.n_at;
    return ok;
}

static int read_people(struct response *r)
{
    struct page_teachers teachers = {0};
    bool ok = pages_teachers(r->source, r->opened, r->days, &teachers);
    r->page->teachers = teachers.at;
    r->page->n_teachers = teachers.n_at;
    for (size_t i = 0; ok && i < teachers.n_at; i++) {
        ok = add_assignments(r, teachers.at[i]);
    }
    struct pupil_ids ids = {0};
    ok = ok && pages_pupils_ever(r->source, r->opened, &ids);
    for (size_t i = 0; ok && i < ids.count; i++) {
        ok = add_pupil(r, ids.at[i]);
    }
    if (!ok) {
        return reading_no_memory(r->reading);
    }
    name_order_sort_pupils(r->page->pupils, r->page->n_pupils);
    return STATUS_OK;
}

/* ---- the page's own names ---- */

static char *year_label(struct response *r)
{
    FOR_EACH_FACT_BACKWARDS (fact, &r->source->facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (fact->year.year == r->opened->page.year) {
            const Zhurnal__V1__Event *event = source_event(r->source, fact);
            if (event->kind_case == KIND(SCHOOL_YEAR_OPENED)) {
                return event->school_year_opened->label;
            }
        }
    }
    return source_copy(r->source, "");
}

static int read_head(struct response *r)
{
    Zhurnal__V1__GetPageResponse *page = r->page;
    page->school = r->source->facts.school;
    page->page = r->id;
    page->level = source_level(r->source);
    page->subject = r->opened->page.subject;
    page->grade = pages_grade(r->source, r->opened);
    const uint32_t year_end = year_of(r).to;
    page->school_name = quote_school_name(r->source, r->days.to < year_end ? r->days.to : year_end);
    page->class_name = pages_owner_name(r->source, r->opened);
    page->subject_name = source_subject_name(r->source, r->opened->page.subject);
    page->year = r->opened->page.year;
    page->year_label = year_label(r);
    return page->school_name != NULL && page->class_name != NULL && page->subject_name != NULL &&
            page->year_label != NULL
        ? STATUS_OK
        : reading_no_memory(r->reading);
}

/* ---- the plan and the results ---- */

static const Zhurnal__V1__PlanSet *plan_on(struct source *source, uint64_t page, uint32_t day)
{
    const struct fact *set = source_latest(
        source, facts_with_history(&source->facts, ROW_PAGE, page, 0), KIND(PLAN_SET), day);
    const Zhurnal__V1__Event *event = set != NULL ? source_event(source, set) : NULL;
    return event != NULL && event->kind_case == KIND(PLAN_SET) ? event->plan_set : NULL;
}

static void read_plan(struct response *r)
{
    const Zhurnal__V1__PlanSet *set = plan_on(r->source, r->id, r->days.to);
    if (set != NULL) {
        r->page->plan = set->topics;
        r->page->n_plan = set->n_topics;
    }
}

static const struct fact *year_before(struct response *r)
{
    const uint32_t first_day = year_of(r).from;
    const struct fact *found = NULL;
    FOR_EACH_FACT (fact, &r->source->facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (fact->year.first_day < first_day &&
            (found == NULL || fact->year.first_day > found->year.first_day)) {
            found = fact;
        }
    }
    return found;
}

/* Adds last year's topic plans of this subject and grade. They name no pupil, so need no right. */
static bool read_former_plans(struct response *r)
{
    const struct fact *year = year_before(r);
    size_t size = 0;
    FOR_EACH_FACT (opened, &r->source->facts, ROW_NAMED_BY, r->page->subject, KIND(PAGE_OPENED)) {
        const bool fits = year != NULL && size < READING_REPLY_MAX / 4 &&
            opened->page.year == year->year.year &&
            opened->page.owner_kind != ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL &&
            pages_grade(r->source, opened) == r->page->grade;
        const Zhurnal__V1__PlanSet *set =
            fits ? plan_on(r->source, opened->page.page, READING_LAST_DAY) : NULL;
        if (set == NULL) {
            continue;
        }
        Zhurnal__V1__FormerPlan *plan =
            source_new(r->source, &zhurnal__v1__former_plan__descriptor);
        if (!SOURCE_ADD(r->source, r->page, former_plans, plan)) {
            return false;
        }
        plan->topics = set->topics;
        plan->n_topics = set->n_topics;
        plan->page = pages_summary(
            r->source, opened, (struct day_span){year->year.first_day, year->year.last_day});
        if (plan->page == NULL) {
            return false;
        }
        size += protobuf_c_message_get_packed_size(&set->base);
    }
    return true;
}

static bool read_pupil_results(struct response *r, Zhurnal__V1__PagePupil *pupil,
    const struct period_list *periods, struct result_list *results)
{
    struct page_list pages = {0};
    struct brought_list brought = {0};
    bool ok = pages_of_marks(r->source, pupil->person, results_days(periods), &pages) &&
        results_add(r->source, pupil->person, r->opened->page.subject, &pages, periods, results) &&
        proposals_add(r->source, pupil->person, r->opened, periods, results) &&
        results_brought(r->source, pupil->person, r->opened, &pages, periods, &brought);
    pupil->brought = brought.at;
    pupil->n_brought = brought.n_at;
    return ok;
}

static bool read_results(struct response *r)
{
    const struct day_span days = day_span_common(r->days, year_of(r));
    struct result_list results = {0};
    bool ok = true;
    for (size_t i = 0; ok && i < r->page->n_pupils; i++) {
        struct period_list periods = {0};
        uint8_t grade = pages_pupil_grade(r->source, r->page->pupils[i]->person, days.to);
        ok = results_periods(r->source, r->days, r->opened->page.year, grade, &periods) &&
            read_pupil_results(r, r->page->pupils[i], &periods, &results);
    }
    r->page->results = results.at;
    r->page->n_results = results.n_at;
    return ok;
}

/* ---- lessons: as many whole days as fit into a message ---- */

struct lessons {
    uint32_t number; /* The count of the page's lessons so far, with those of earlier days. */
    struct reading_cut cut;
};

/* Adds the pupils of that day whose enrolment was recorded only after the roll call. */
static bool add_not_called(
    struct response *r, const struct fact *held, Zhurnal__V1__PageLesson *lesson)
{
    const struct fact *roll = NULL;
    FOR_EACH_FACT (
        fact, &r->source->facts, ROW_LESSON, held->lesson.lesson, KIND(ATTENDANCE_TAKEN)) {
        if (fact->attendance.pupil == 0) {
            roll = fact;
            break;
        }
    }
    if (roll == NULL) {
        return true;
    }
    lesson->not_called =
        arena_alloc(r->source->arena, (r->page->n_pupils + 1) * sizeof *lesson->not_called);
    for (size_t i = 0; lesson->not_called != NULL && i < r->page->n_pupils; i++) {
        uint64_t pupil = r->page->pupils[i]->person;
        if (!reading_was_called(r->source, r->opened, roll, pupil) &&
            people_on_page(&r->source->facts, r->opened, pupil, held->day) != NULL) {
            lesson->not_called[lesson->n_not_called++] = pupil;
        }
    }
    return lesson->not_called != NULL;
}

/* Flags late records that a DeadlineExtended covers. Diaries skip this: they show no lateness. */
static void note_extensions(
    struct response *r, const struct fact *held, Zhurnal__V1__PageLesson *lesson)
{
    const struct fact_list list =
        facts_with_history(&r->source->facts, ROW_LESSON, held->lesson.lesson, 0);
    size_t marks = 0; /* lesson->marks is in the same order as the marks in `list`. */
    lesson->extended_later = extensions_cover_fact(r->source, r->id, list, held);
    FOR_EACH_FACT_IN (fact, &r->source->facts, list, ANY_KIND) {
        if (fact->kind == KIND(MARK_SET)) {
            assert(marks < lesson->n_marks);
            lesson->marks[marks++]->extended_later =
                extensions_cover_fact(r->source, r->id, list, fact);
        } else if (fact->kind == KIND(ATTENDANCE_TAKEN) && fact->attendance.pupil == 0) {
            lesson->attendance_extended_later = extensions_cover_fact(r->source, r->id, list, fact);
        }
    }
}

/* A lesson of level 1 keeps its recorded number. Any other gets the previous number plus 1. */
static uint32_t number_of(const struct fact *held, uint32_t before)
{
    return held->lesson.number != 0 ? held->lesson.number : before + 1;
}

static int add_lesson(struct response *r, struct lessons *lessons, const struct fact *held)
{
    Zhurnal__V1__PageLesson *lesson = reading_lesson(r->source, held, r->opened, 0);
    if (!SOURCE_ADD(r->source, r->page, lessons, lesson) || !add_not_called(r, held, lesson)) {
        return reading_no_memory(r->reading);
    }
    note_extensions(r, held, lesson);
    lesson->number = lessons->number = number_of(held, lessons->number);
    reading_cut_at(r->reading, &lessons->cut, held->day, &lesson->base, &r->page->n_lessons);
    r->page->next_day = lessons->cut.next_day;
    return STATUS_OK;
}

/* Returns the day's next lesson by slot. Lessons of one slot come in the order in which they were
 * recorded. With `after` NULL, returns the first. */
static const struct fact *next_lesson(
    const struct response *r, struct fact_list list, const struct fact *after)
{
    const struct fact *next = NULL;
    FOR_EACH_FACT_IN (fact, &r->source->facts, list, KIND(LESSON_HELD)) {
        bool is_later = after == NULL || fact->slot > after->slot ||
            (fact->slot == after->slot && fact > after);
        if (is_later && (next == NULL || fact->slot < next->slot)) {
            next = fact;
        }
    }
    return next;
}

/* Homework given on earlier days has no continuation, so it must fit beside a full answer. */
enum { EARLIER_HOMEWORK_MAX = 100 };

/* `list` has the facts of the day on which the homework is due. */
static int add_earlier_homework(struct response *r, struct fact_list list)
{
    FOR_EACH_FACT_IN (fact, &r->source->facts, list, KIND(HOMEWORK_SET)) {
        if (fact->day >= r->days.from || r->page->n_earlier_homework >= EARLIER_HOMEWORK_MAX) {
            continue;
        }
        Zhurnal__V1__PageHomework *homework = reading_homework(r->source, fact);
        if (!SOURCE_ADD(r->source, r->page, earlier_homework, homework)) {
            return reading_no_memory(r->reading);
        }
    }
    return STATUS_OK;
}

static int add_day(struct response *r, struct lessons *lessons, struct fact_list list)
{
    int status = add_earlier_homework(r, list);
    for (const struct fact *held = next_lesson(r, list, NULL);
         held != NULL && status == STATUS_OK && r->page->next_day == 0;
         held = next_lesson(r, list, held)) {
        status = add_lesson(r, lessons, held);
    }
    return status;
}

/* Opens the page's days in this range, without those outside its school year. */
static void open_days(struct response *r, uint32_t from, uint32_t to, struct days *days)
{
    uint32_t first;
    uint32_t last;
    days_of_year(&r->source->facts, r->opened->page.year, &first, &last);
    days_open(days, &r->source->facts, r->id, from > first ? from : first, to < last ? to : last);
}

/* Returns the number of the page's last lesson before the first requested day, or 0. */
static uint32_t number_before(struct response *r)
{
    struct days days;
    struct fact_list list;
    uint32_t day;
    uint32_t number = 0;
    if (r->days.from == 0) {
        return 0;
    }
    open_days(r, 0, r->days.from - 1, &days);
    while (days_next(&days, &day, &list)) {
        for (const struct fact *held = next_lesson(r, list, NULL); held != NULL;
             held = next_lesson(r, list, held)) {
            number = number_of(held, number);
        }
    }
    days_close(&days);
    return number;
}

static int read_lessons(struct response *r)
{
    struct lessons lessons = {.number = number_before(r), .cut = {.reply = &r->page->base}};
    struct days days;
    struct fact_list list;
    uint32_t day;
    int status = STATUS_OK;
    open_days(r, r->days.from, r->days.to, &days);
    while (status == STATUS_OK && r->page->next_day == 0 && days_next(&days, &day, &list)) {
        status = add_day(r, &lessons, list);
    }
    days_close(&days);
    return status;
}

static int read_planned_works(struct response *r)
{
    struct planned_works works = {0};
    struct day_span days = r->days;
    days.to = r->page->next_day != 0 ? r->page->next_day - 1 : days.to;
    const bool ok = planned_works_add(r->source, r->opened, days, &works);
    r->page->planned_works = works.at;
    r->page->n_planned_works = works.n_at;
    return ok ? STATUS_OK : reading_no_memory(r->reading);
}

/* Returns the first day from `from` on with distance learning for anybody, or UINT32_MAX. */
static uint32_t next_remote_day(struct response *r, uint32_t from)
{
    uint32_t next = UINT32_MAX;
    FOR_EACH_FACT (fact, &r->source->facts, ROW_CALENDAR, 0, KIND(CALENDAR_DAY_SET)) {
        if (fact->calendar.remote && fact->day >= from && fact->day < next) {
            next = fact->day;
        }
    }
    return next;
}

/* The calendar is read from the log, so it is opened only if there is a distance day. */
static int read_remote_days(struct response *r)
{
    struct bells bells;
    struct day_span days = day_span_common(r->days, year_of(r));
    days.to = r->page->next_day != 0 ? r->page->next_day - 1 : days.to;
    uint32_t day = next_remote_day(r, days.from);
    bool ok = day > days.to || bells_open(&bells, r->source);
    for (; ok && day <= days.to; day = next_remote_day(r, day + 1)) {
        Zhurnal__V1__RemoteDay *remote = NULL;
        ok = bells_find_remote(&bells, r->opened, 0, day, &remote) &&
            (remote == NULL || SOURCE_ADD(r->source, r->page, remote_days, remote));
    }
    return ok ? STATUS_OK : reading_no_memory(r->reading);
}

/* ---- the call ---- */

static int read_page(struct response *r, bool with_former_plans)
{
    int status = read_head(r);
    if (status == STATUS_OK) {
        status = read_people(r);
    }
    if (status == STATUS_OK) {
        read_plan(r);
        const bool ok = read_results(r) && (!with_former_plans || read_former_plans(r));
        status = ok ? STATUS_OK : reading_no_memory(r->reading);
    }
    status = status == STATUS_OK ? read_lessons(r) : status;
    status = status == STATUS_OK ? read_remote_days(r) : status;
    return status == STATUS_OK ? read_planned_works(r) : status;
}

static int read_voided_marks(struct response *r)
{
    struct voided_marks list = {0};
    bool ok = true;
    for (size_t i = 0; ok && i < r->page->n_lessons; i++) {
        ok = reading_voided_marks(r->source, r->id, r->page->lessons[i]->lesson, 0, &list);
    }
    r->page->voided_marks = list.at;
    r->page->n_voided_marks = list.n_at;
    return ok ? STATUS_OK : reading_no_memory(r->reading);
}

int reads_get_page(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__GetPageRequest *asked = request;
    struct response r = {.reading = reading,
        .source = &reading->source,
        .opened = pages_find(&reading->source, asked->page),
        .id = asked->page,
        .days = {asked->from_day, asked->to_day},
        .page = reply};
    if (!read_rights_to_page(&reading->access, r.opened)) {
        return reading_refuse(reading);
    }
    if (r.opened == NULL) {
        return error_set(reading->err, STATUS_NOT_FOUND,
            "no page %" PRIu64 " in school %" PRIu64
            ": check both ids, or ask again with min_index if it was opened just now",
            r.id, reading->source.facts.school);
    }
    int status = reading_check_days(reading, &r.days);
    status = status == STATUS_OK ? read_page(&r, asked->with_former_plans) : status;
    if (status == STATUS_OK && asked->handed_in_work != 0 &&
        !works_to_hand_in_of_page(r.source, r.opened, asked->handed_in_work, r.page)) {
        return reading_no_memory(reading);
    }
    return status == STATUS_OK && asked->with_voided_marks ? read_voided_marks(&r) : status;
}
