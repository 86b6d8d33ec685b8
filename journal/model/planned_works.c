#include "journal/model/planned_works.h"

#include "base/civil_day.h"
#include "journal/facts/days.h"
#include "journal/facts/homework.h"
#include "journal/model/schedule.h"
#include "proto/short_names.h"

#include <assert.h>
#include <string.h>

#define WORK(name) ZHURNAL__V1__WORK_KIND__WORK_KIND_##name

enum { MOVES_MAX = 8 }; /* A work follows its lesson through this many moves. */

/* ---- homework of older levels ---- */

/* These names are recorded in journals. Keep them if proto/words/words.def rewords a kind. */
static const char *const recorded_names[] = {
    [WORK(ANSWER)] = "Работа на уроке",
    [WORK(TEST)] = "Контрольная работа",
    [WORK(DICTATION)] = "Диктант",
    [WORK(ESSAY)] = "Изложение",
    [WORK(COMPOSITION)] = "Сочинение",
    [WORK(LABORATORY)] = "Лабораторная работа",
    [WORK(INDEPENDENT)] = "Самостоятельная работа",
};

Zhurnal__V1__WorkKind planned_works_announced_by(struct source *source, const struct fact *homework)
{
    if (!homework->text.is_before_level_12 || !civil_day_exists(homework->text.due_day)) {
        return WORK(UNSPECIFIED);
    }
    const Zhurnal__V1__Event *event = source_event(source, homework);
    const Zhurnal__V1__HomeworkSet *set = event->homework_set;
    /* Homework that announces a work has never named pupils or files. */
    if (event->kind_case != KIND(HOMEWORK_SET) || set->n_pupils > 0 || set->n_attachments > 0) {
        return WORK(UNSPECIFIED);
    }
    const char *text =
        set->text_part != 0 ? source_part(source, homework, set->text_part) : set->text;
    for (size_t i = 1; text != NULL && i < sizeof recorded_names / sizeof *recorded_names; i++) {
        if (strcmp(text, recorded_names[i]) == 0) {
            return (Zhurnal__V1__WorkKind)i;
        }
    }
    return WORK(UNSPECIFIED);
}

Zhurnal__V1__PageHomework *planned_works_as_homework(
    struct source *source, const Zhurnal__V1__PlannedWork *work)
{
    /* The validator accepts no other kind in a WorkPlanned. */
    assert(work->work_kind > 0 && work->work_kind < sizeof recorded_names / sizeof *recorded_names);

    Zhurnal__V1__PageHomework *homework =
        source_new(source, &zhurnal__v1__page_homework__descriptor);
    if (homework == NULL) {
        return NULL;
    }
    homework->text = source_copy(source, recorded_names[work->work_kind]);
    homework->due_day = work->day;
    homework->ref = work->ref;
    homework->recorded_at_ms = work->recorded_at_ms;
    homework->is_announcement = true;
    return homework->text != NULL ? homework : NULL;
}

static bool is_for_all(struct source *source, const struct fact *homework)
{
    Zhurnal__V1__HomeworkSet set = ZHURNAL__V1__HOMEWORK_SET__INIT;
    homework_get_pupils(&source->facts, homework, &set);
    return set.n_pupils == 0;
}

bool planned_works_has_task(struct source *source, struct fact_list list)
{
    FOR_EACH_FACT_IN (fact, &source->facts, list, KIND(HOMEWORK_SET)) {
        if (is_for_all(source, fact) &&
            planned_works_announced_by(source, fact) == WORK(UNSPECIFIED)) {
            return true;
        }
    }
    return false;
}

/* ---- one work ---- */

struct search {
    struct schedule schedule;
    struct day_span days;
    struct planned_works *works;
};

/* Returns the day to which the lesson was moved, or 0 if it was not moved to another day. */
static uint32_t moved_to(const struct schedule_lesson *lesson)
{
    const struct fact *last = lesson->n_changes > 0 ? lesson->changes[lesson->n_changes - 1] : NULL;
    return last != NULL && last->kind == KIND(LESSON_MOVED) && last->change.to_day != lesson->day
        ? last->change.to_day
        : 0;
}

/* Sets the work's day and slot to the day's first lesson, and follows that lesson's moves. */
static bool find_lesson(struct schedule *schedule, uint32_t day, Zhurnal__V1__PlannedWork *work)
{
    bool ok = schedule->bells->source != NULL || bells_open(schedule->bells, schedule->source);
    for (int moves = 0; ok && day != 0 && work->slot == 0 && moves <= MOVES_MAX; moves++) {
        struct schedule_day lessons;
        const struct schedule_lesson *first = NULL;
        ok = schedule_read_day(schedule, day, &lessons) &&
            schedule_find_first(schedule, &lessons, &first);
        work->day = day;
        work->slot = first != NULL ? first->slot : 0;
        day = 0;
        for (size_t i = 0; ok && i < lessons.n_at && day == 0; i++) {
            day = moved_to(lessons.at[i]);
        }
    }
    return ok;
}

static bool is_later(const Zhurnal__V1__PlannedWork *a, const Zhurnal__V1__PlannedWork *b)
{
    return a->day != b->day ? a->day > b->day : a->slot > b->slot;
}

static bool insert(
    struct source *source, struct planned_works *works, Zhurnal__V1__PlannedWork *work)
{
    if (!SOURCE_ADD(source, works, at, work)) {
        return false;
    }
    for (size_t i = works->n_at - 1; i > 0 && is_later(works->at[i - 1], work); i--) {
        works->at[i] = works->at[i - 1];
        works->at[i - 1] = work;
    }
    return true;
}

static bool add_work(
    struct search *s, const struct fact *fact, uint32_t due_day, Zhurnal__V1__WorkKind kind)
{
    struct source *source = s->schedule.source;
    Zhurnal__V1__PlannedWork *work = source_new(source, &zhurnal__v1__planned_work__descriptor);
    if (work == NULL || !find_lesson(&s->schedule, due_day, work)) {
        return false;
    }
    if (work->day < s->days.from || work->day > s->days.to) {
        return true;
    }
    bool is_off = false;
    if (work->slot == 0 &&
        !schedule_has_lost_lesson(&s->schedule, work->day, fact->index, &is_off)) {
        return false;
    }
    work->lesson_is_off = is_off;
    const Zhurnal__V1__Event *event = source_event(source, fact);
    if (event->kind_case == KIND(WORK_PLANNED)) {
        work->title = event->work_planned->title;
        work->weight = fact->planned.weight;
    }
    work->page = s->schedule.opened->page.page;
    work->subject = s->schedule.opened->page.subject;
    work->subject_name = source_subject_name(source, work->subject);
    work->work_kind = kind;
    work->ref = source_ref(source, fact);
    work->announced_day = fact->day;
    work->recorded_at_ms = fact->recorded_at_ms;
    work->is_from_homework = fact->kind == KIND(HOMEWORK_SET);
    return work->subject_name != NULL && work->ref != NULL && insert(source, s->works, work);
}

/* ---- the works of a page ---- */

/* Widens the span to the days from which a lesson was moved into it, maybe with its work. */
static struct day_span with_origins(struct source *source, uint64_t page, struct day_span span)
{
    struct days days;
    struct fact_list list;
    uint32_t day;
    days_open(&days, &source->facts, page, span.from, span.to);
    while (days_next(&days, &day, &list)) {
        FOR_EACH_FACT_IN (move, &source->facts, list, KIND(LESSON_MOVED)) {
            span.from = move->day < span.from ? move->day : span.from;
            span.to = move->day > span.to ? move->day : span.to;
        }
    }
    days_close(&days);
    return span;
}

static bool add_announced(struct search *s, struct day_span due)
{
    struct source *source = s->schedule.source;
    struct days days;
    struct fact_list list;
    uint32_t day;
    bool ok = true;
    days_open(&days, &source->facts, s->schedule.opened->page.page, due.from, due.to);
    while (ok && days_next(&days, &day, &list)) {
        FOR_EACH_FACT_IN (fact, &source->facts, list, KIND(HOMEWORK_SET)) {
            const Zhurnal__V1__WorkKind kind = planned_works_announced_by(source, fact);
            ok = ok && (kind == WORK(UNSPECIFIED) || add_work(s, fact, day, kind));
        }
    }
    days_close(&days);
    return ok;
}

bool planned_works_add(struct source *source, const struct fact *opened, struct day_span days,
    struct planned_works *works)
{
    const struct fact_list list =
        facts_with_history(&source->facts, ROW_PLANNED, opened->page.page, 0);
    if (works->skips_homework && list.count == 0) {
        return true;
    }
    struct search s = {
        {.source = source, .bells = &works->bells, .opened = opened, .pupil = works->pupil}, days,
        works};
    struct day_span due;
    struct day_span before;
    days_of_year(&source->facts, opened->page.year, &due.from, &due.to);
    due = day_span_common(due, days);
    do {
        before = due;
        due = with_origins(source, opened->page.page, due);
    } while (due.from != before.from || due.to != before.to);

    bool ok = works->skips_homework || add_announced(&s, due);
    FOR_EACH_FACT_IN (fact, &source->facts, list, KIND(WORK_PLANNED)) {
        const uint32_t day = fact->planned.due_day;
        if (ok && due.from <= day && day <= due.to) {
            ok = add_work(&s, fact, day, (Zhurnal__V1__WorkKind)fact->planned.work_kind);
        }
    }
    return ok;
}

bool planned_works_of_pupil(
    struct source *source, uint64_t pupil, struct day_span days, struct planned_works *works)
{
    struct page_list pages = {0};
    bool ok = pages_of_pupil(source, pupil, days, &pages);
    works->pupil = pupil;
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        ok = planned_works_add(source, pages.at[i]->opened, pages.at[i]->days, works);
    }
    return ok;
}
