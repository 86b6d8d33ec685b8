#include "journal/reads/pupil_plans.h"

#include "base/civil_day.h"
#include "journal/model/schedule.h"

#include <string.h>

typedef Zhurnal__V1__DayLesson Lesson;

struct page_plan {
    uint64_t page;
    struct page_day {
        Lesson **at;
        size_t n_at;
        bool has_timetable;
    } days[PUPIL_PLANS_DAYS];
};

bool pupil_plans_open(
    struct pupil_plans *plans, const struct source *now, uint64_t index, uint32_t first_day)
{
    *plans = (struct pupil_plans){0};
    source_init(&plans->source, now->reader, now->facts.school, index, now->arena);
    /* Use the current feature level at any index, so that raising the level changes no day. */
    plans->source.level = journal_progress(now->reader->views, now->reader->journal).level;
    for (int i = 0; i < PUPIL_PLANS_DAYS; i++) {
        plans->dates[i] = civil_day_add(first_day, i);
    }
    return bells_open(&plans->bells, &plans->source);
}

struct day_span pupil_plans_days(const struct pupil_plans *plans)
{
    return (struct day_span){plans->dates[0], plans->dates[PUPIL_PLANS_DAYS - 1]};
}

/* ---- one page ---- */

static bool add_lesson(
    struct schedule *schedule, struct schedule_lesson *planned, struct page_day *day)
{
    struct source *source = schedule->source;
    Lesson *lesson = source_new(source, &zhurnal__v1__day_lesson__descriptor);
    struct schedule_resolved resolved;
    planned->held = 0;
    if (!SOURCE_ADD(source, day, at, lesson) || !schedule_resolve(schedule, planned, &resolved)) {
        return false;
    }
    lesson->slot = planned->slot;
    lesson->from_minute = resolved.time.from_minute;
    lesson->to_minute = resolved.time.to_minute;
    lesson->cancelled = planned->is_cancelled;
    lesson->is_replacement = planned->is_replaced && !planned->is_cancelled;
    lesson->subject = (lesson->is_replacement ? resolved.page : schedule->opened)->page.subject;
    lesson->subject_kind = source_subject_kind(source, lesson->subject);
    lesson->subject_name = source_subject_name(source, lesson->subject);
    lesson->remote = resolved.remote != NULL;
    lesson->room = lesson->remote ? lesson->room : resolved.room;
    lesson->room_changed = resolved.room_change != NULL;
    lesson->moved_to_day = resolved.moves.to_day;
    lesson->is_moved_here = resolved.moves.from_day != 0;
    return lesson->subject_name != NULL;
}

static bool resolve_page(struct pupil_plans *plans, uint64_t pupil, struct page_plan *plan)
{
    struct schedule schedule = {.source = &plans->source,
        .bells = &plans->bells,
        .opened = pages_find(&plans->source, plan->page),
        .pupil = pupil};
    bool ok = true;
    for (int i = 0; ok && schedule.opened != NULL && i < PUPIL_PLANS_DAYS; i++) {
        struct schedule_day lessons;
        plan->days[i].has_timetable = schedule_has_timetable(&schedule, plans->dates[i]);
        ok = schedule_read_day(&schedule, plans->dates[i], &lessons);
        for (size_t k = 0; ok && k < lessons.n_at; k++) {
            ok = !lessons.at[k]->is_planned || add_lesson(&schedule, lessons.at[k], &plan->days[i]);
        }
    }
    return ok;
}

static const struct page_plan *find_page(struct pupil_plans *plans, uint64_t pupil, uint64_t page)
{
    for (size_t i = 0; i < plans->n_pages; i++) {
        if (plans->pages[i]->page == page) {
            return plans->pages[i];
        }
    }
    struct page_plan *plan = arena_alloc(plans->source.arena, sizeof *plan);
    if (!SOURCE_ADD(&plans->source, plans, pages, plan)) {
        return NULL;
    }
    *plan = (struct page_plan){.page = page};
    return resolve_page(plans, pupil, plan) ? plan : NULL;
}

/* ---- one pupil ---- */

/* As in the diary: lessons without a time come after all others. */
static bool is_later(const Lesson *a, const Lesson *b)
{
    const uint32_t minute_a = a->to_minute != 0 ? a->from_minute : UINT32_MAX;
    const uint32_t minute_b = b->to_minute != 0 ? b->from_minute : UINT32_MAX;
    return minute_a != minute_b    ? minute_a > minute_b
        : a->slot != b->slot       ? a->slot > b->slot
        : a->subject != b->subject ? a->subject > b->subject
                                   : strcmp(a->room, b->room) > 0;
}

static bool insert(struct source *source, Zhurnal__V1__PupilDay *day, Lesson *lesson)
{
    if (!SOURCE_ADD(source, day, lessons, lesson)) {
        return false;
    }
    for (size_t i = day->n_lessons - 1; i > 0 && is_later(day->lessons[i - 1], lesson); i--) {
        day->lessons[i] = day->lessons[i - 1];
        day->lessons[i - 1] = lesson;
    }
    return true;
}

static bool add_enrolment(struct pupil_plans *plans, uint64_t pupil,
    const struct page_enrolment *enrolment, struct pupil_plan *plan)
{
    const struct page_plan *page = find_page(plans, pupil, enrolment->opened->page.page);
    bool ok = page != NULL;
    for (int i = 0; ok && i < PUPIL_PLANS_DAYS; i++) {
        if (plans->dates[i] < enrolment->days.from || plans->dates[i] > enrolment->days.to) {
            continue;
        }
        plan->days[i].has_timetable = plan->days[i].has_timetable || page->days[i].has_timetable;
        for (size_t k = 0; ok && k < page->days[i].n_at; k++) {
            ok = insert(&plans->source, &plan->days[i].value, page->days[i].at[k]);
        }
    }
    return ok;
}

/* The class that the pupil is in on all the days, or else 0. */
static uint64_t only_class_of(struct pupil_plans *plans, uint64_t pupil)
{
    const struct day_span days = pupil_plans_days(plans);
    struct day_span enrolment;
    size_t at = 0;
    const struct fact *entered = pages_next_class(&plans->source, pupil, &at, days, &enrolment);
    return entered != NULL && enrolment.from == days.from && enrolment.to == days.to
        ? entered->move.to
        : 0;
}

static void note_enrolment(struct pupil_plans *plans, uint64_t pupil, struct pupil_plan *plan)
{
    struct day_span enrolment;
    for (size_t at = 0; pages_next_class(&plans->source, pupil, &at, pupil_plans_days(plans),
                            &enrolment) != NULL;) {
        for (int i = 0; i < PUPIL_PLANS_DAYS; i++) {
            plan->days[i].is_enrolled |=
                enrolment.from <= plans->dates[i] && plans->dates[i] <= enrolment.to;
        }
    }
}

static struct pupil_plan *make_plan(
    struct pupil_plans *plans, uint64_t pupil, struct page_list enrolments, bool is_new)
{
    struct pupil_plan *plan = arena_alloc(plans->source.arena, sizeof *plan);
    if (!SOURCE_ADD(&plans->source, plans, made, plan)) {
        return NULL;
    }
    *plan = (struct pupil_plan){.enrolments = enrolments};
    note_enrolment(plans, pupil, plan);
    for (int i = 0; i < PUPIL_PLANS_DAYS; i++) {
        pupil_day_begin(&plan->days[i].value, &plans->bells, pupil, plans->dates[i]);
    }
    bool ok = true;
    for (size_t i = 0; ok && i < enrolments.n_at; i++) {
        ok = add_enrolment(plans, pupil, enrolments.at[i], plan);
    }
    for (struct pupil_plan_day *day = plan->days; day < plan->days + PUPIL_PLANS_DAYS; day++) {
        day->is_enrolled = day->is_enrolled || (is_new && day->has_timetable);
        for (size_t k = 0; ok && k < day->value.n_lessons; k++) {
            pupil_day_count(&day->value, day->value.lessons[k]);
        }
    }
    return ok ? plan : NULL;
}

static bool are_same_enrolments(struct page_list a, struct page_list b)
{
    bool are = a.n_at == b.n_at;
    for (size_t i = 0; i < a.n_at && are; i++) {
        are = a.at[i]->opened->page.page == b.at[i]->opened->page.page &&
            a.at[i]->days.from == b.at[i]->days.from && a.at[i]->days.to == b.at[i]->days.to;
    }
    return are;
}

struct pupil_plan *pupil_plans_read(
    struct pupil_plans *plans, uint64_t pupil, const struct pupil_plan *later)
{
    const uint64_t class_id = only_class_of(plans, pupil);
    if (class_id == 0 || class_id != plans->class_id) { /* Another class has another calendar. */
        plans->pages = NULL;
        plans->made = NULL;
        plans->n_pages = plans->n_made = 0;
    }
    plans->class_id = class_id;
    struct page_list enrolments = {0};
    if (!pages_of_pupil(&plans->source, pupil, pupil_plans_days(plans), &enrolments)) {
        return NULL;
    }
    const bool is_new = enrolments.n_at == 0 && later != NULL;
    enrolments = is_new ? later->enrolments : enrolments;
    for (size_t i = 0; i < plans->n_made; i++) {
        if (are_same_enrolments(plans->made[i]->enrolments, enrolments)) {
            return plans->made[i];
        }
    }
    return make_plan(plans, pupil, enrolments, is_new);
}
