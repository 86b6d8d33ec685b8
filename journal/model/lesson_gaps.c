#include "journal/model/lesson_gaps.h"

#include "journal/facts/people.h"
#include "journal/model/lesson.h"
#include "journal/model/pages.h"
#include "journal/model/planned_works.h"
#include "journal/model/work_checking.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/imports.h"
#include "proto/short_names.h"

#define GAP(name) ZHURNAL__V1__GAP_KIND__GAP_KIND_##name

struct search {
    struct source *source;
    const struct schedule_holder *holder;
    Zhurnal__V1__PlannedLesson *lesson;
    struct fact_list facts; /* The lesson's facts. Empty if it is not recorded. */
};

static Zhurnal__V1__LessonGap *add_gap(struct search *s, Zhurnal__V1__GapKind kind)
{
    Zhurnal__V1__LessonGap *gap = source_new(s->source, &zhurnal__v1__lesson_gap__descriptor);
    if (!SOURCE_ADD(s->source, s->lesson, gaps, gap)) {
        return NULL;
    }
    gap->gap_kind = kind;
    return gap;
}

/* Adds a gap that an event of this kind would close. */
static bool add_duty(struct search *s, Zhurnal__V1__GapKind kind, uint32_t event)
{
    const struct schedule_duty duty = {.kind = event,
        .day = s->lesson->day,
        .slot = s->lesson->slot,
        .person = s->holder->person,
        .page = s->holder->page,
        .is_substitute = s->holder->substitution != NULL};
    Zhurnal__V1__LessonGap *gap = add_gap(s, kind);
    if (gap != NULL) {
        gap->due_at_ms = schedule_due_at_ms(&s->source->facts, &duty, s->source->reader->now_ms);
    }
    return gap != NULL;
}

/* ---- written works ---- */

static bool add_work(struct search *s, const struct fact *work)
{
    const struct fact *page = s->holder->page;
    struct work_checking checking;
    if (!work_checking_find(s->source, s->lesson->lesson, work->work.work, &checking)) {
        return false;
    }
    if (checking.waiting_pupils == 0) {
        return true;
    }
    Zhurnal__V1__LessonGap *gap = add_gap(s, GAP(MARKS));
    if (gap == NULL) {
        return false;
    }
    gap->work = work->work.work;
    gap->work_kind = (Zhurnal__V1__WorkKind)work->work.work_kind;
    gap->pupils = checking.waiting_pupils;
    gap->last_day = deadlines_last_checking_day(&s->source->facts,
        &(struct deadline_work){.page = page->page.page,
            .day = s->lesson->day,
            .is_composition = gap->work_kind == ZHURNAL__V1__WORK_KIND__WORK_KIND_COMPOSITION});
    return true;
}

static bool add_works(struct search *s)
{
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &s->source->facts, s->facts, KIND(WORK_SET)) {
        if (ok && fact->work.work_kind != ZHURNAL__V1__WORK_KIND__WORK_KIND_ANSWER &&
            fact->work.work_kind != ZHURNAL__V1__WORK_KIND__WORK_KIND_HOMEWORK) {
            ok = add_work(s, fact);
        }
    }
    return ok;
}

/* ---- the lesson ---- */

static bool has(const struct search *s, uint16_t kind)
{
    return facts_newest_in(&s->source->facts, s->facts, kind) != NULL;
}

static bool has_pupils(const struct search *s, const struct pupil_ids *ever)
{
    for (size_t i = 0; i < ever->count; i++) {
        if (people_on_page(&s->source->facts, s->holder->page, ever->at[i], s->lesson->day) !=
            NULL) {
            return true;
        }
    }
    return false;
}

static bool was_absent(const struct search *s, uint64_t pupil)
{
    bool was = false;
    FOR_EACH_FACT_IN (fact, &s->source->facts, s->facts, KIND(ATTENDANCE_TAKEN)) {
        was = was ||
            (fact->attendance.pupil == pupil &&
                fact->attendance.code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT);
    }
    return was;
}

/* Counts the expected and the present pupils. A club has no marks, so its teacher sees these. */
static void count_pupils(struct search *s, const struct pupil_ids *ever)
{
    struct facts *facts = &s->source->facts;
    const struct fact *page = s->holder->page;
    const struct fact *roll = facts_newest_in(facts, s->facts, KIND(ATTENDANCE_TAKEN));
    if (roll == NULL ||
        source_subject_kind(s->source, page->page.subject) ==
            ZHURNAL__V1__SUBJECT_KIND__SUBJECT_KIND_UNSPECIFIED) {
        return;
    }
    for (size_t i = 0; i < ever->count; i++) {
        if (people_on_page(facts, page, ever->at[i], s->lesson->day) != NULL &&
            reading_was_called(s->source, page, roll, ever->at[i])) {
            s->lesson->expected_pupils++;
            s->lesson->present_pupils += was_absent(s, ever->at[i]) ? 0 : 1;
        }
    }
}

bool lesson_gaps_add(
    struct source *source, const struct schedule_holder *holder, Zhurnal__V1__PlannedLesson *lesson)
{
    struct search s = {.source = source, .holder = holder, .lesson = lesson};
    if (lesson->lesson != 0) {
        s.facts = facts_with_history(&source->facts, ROW_LESSON, lesson->lesson, 0);
    }
    const struct fact *held = facts_newest_in(&source->facts, s.facts, KIND(LESSON_HELD));
    const Zhurnal__V1__Event *event = held != NULL ? source_event(source, held) : NULL;
    if (event != NULL && event->kind_case == KIND(LESSON_HELD)) {
        lesson->topic = source_copy(source, event->lesson_held->topic);
    }
    struct pupil_ids ever = {0};
    if (lesson->topic == NULL || !pages_pupils_ever(source, holder->page, &ever)) {
        return false;
    }
    count_pupils(&s, &ever);
    if (lesson->cancelled || lesson->day < imports_kept_from(&source->facts) ||
        !has_pupils(&s, &ever)) {
        return true;
    }
    return (has(&s, KIND(ATTENDANCE_TAKEN)) ||
               add_duty(&s, GAP(ROLL_CALL), KIND(ATTENDANCE_TAKEN))) &&
        (lesson->topic[0] != '\0' || add_duty(&s, GAP(TOPIC), KIND(LESSON_HELD))) &&
        (planned_works_has_task(source, s.facts) ||
            add_duty(&s, GAP(HOMEWORK), KIND(HOMEWORK_SET))) &&
        add_works(&s);
}
