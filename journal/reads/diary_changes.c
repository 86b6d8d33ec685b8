#include "journal/reads/diary_changes.h"

#include "journal/facts/days.h"
#include "journal/model/lesson.h"
#include "journal/model/planned_works.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/event_table.h"
#include "proto/short_names.h"

#define CHANGE(name) ZHURNAL__V1__DIARY_CHANGE_KIND__DIARY_CHANGE_KIND_##name

typedef Zhurnal__V1__DiaryChange Change;

struct search {
    struct source *source;
    uint64_t pupil;
    const struct fact *opened; /* The page that is read now. */
    Zhurnal__V1__GetDiaryResponse *reply;
};

static bool is_gone(const struct search *s, const struct fact *fact)
{
    return fact->index <= source_index(s->source) && !facts_in_force(&s->source->facts, fact);
}

/* Returns the next version of a fact that is no longer in force, or NULL if it was voided. An
 * absence counts as voided if the corrected roll call no longer lists the pupil. */
static const struct fact *next_version(const struct search *s, const struct fact *fact)
{
    const struct fact_list list = event_table_first_row(&s->source->facts, fact);
    FOR_EACH_FACT_WITH_HISTORY (next, list) {
        if (next->index == fact->gone_index && next->event == fact->gone_event &&
            next->kind == fact->kind &&
            (fact->kind != KIND(ATTENDANCE_TAKEN) || next->attendance.pupil == s->pupil)) {
            return next;
        }
    }
    return NULL;
}

static bool is_taken_back(const struct search *s, const struct fact *fact)
{
    return is_gone(s, fact) && next_version(s, fact) == NULL;
}

static int64_t changed_at_ms(const struct search *s, const struct fact *fact)
{
    struct fact by;
    return is_gone(s, fact) && source_find_event(s->source, fact->gone_index, fact->gone_event, &by)
        ? by.recorded_at_ms
        : fact->recorded_at_ms;
}

static Change *add(
    struct search *s, const struct fact *fact, Zhurnal__V1__DiaryChangeKind kind, uint32_t day)
{
    Change *change = source_new(s->source, &zhurnal__v1__diary_change__descriptor);
    if (!SOURCE_ADD(s->source, s->reply, changes, change)) {
        return NULL;
    }
    change->change_kind = kind;
    change->day = day;
    change->recorded_at_ms = changed_at_ms(s, fact);
    change->subject_kind = source_subject_kind(s->source, s->opened->page.subject);
    change->subject_name = source_subject_name(s->source, s->opened->page.subject);
    return change->subject_name != NULL ? change : NULL;
}

static bool add_mark(struct search *s, const struct fact *fact, uint32_t day)
{
    const bool is_final = fact->kind == KIND(FINAL_MARK_SET);
    Change *change = add(s, fact, is_final ? CHANGE(FINAL_MARK) : CHANGE(MARK), day);
    Zhurnal__V1__Mark *mark = source_new(s->source, &zhurnal__v1__mark__descriptor);
    if (change == NULL || mark == NULL) {
        return false;
    }
    mark->mark_kind =
        (Zhurnal__V1__MarkKind)(is_final ? fact->final.mark_kind : fact->mark.mark_kind);
    mark->number = is_final ? fact->final.number : fact->mark.number;
    change->mark = mark;
    return true;
}

static bool add_of_lesson(struct search *s, const struct fact *held)
{
    const struct fact_list list =
        facts_with_history(&s->source->facts, ROW_LESSON, held->lesson.lesson, 0);
    bool ok = true;
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (fact->kind == KIND(MARK_SET) && fact->mark.pupil == s->pupil) {
            ok = ok && (!is_taken_back(s, fact) || add_mark(s, fact, held->day));
        } else if (fact->kind == KIND(ATTENDANCE_TAKEN) && fact->attendance.pupil == s->pupil &&
            is_taken_back(s, fact) && pages_counts_absences(s->source, s->opened)) {
            const bool is_late =
                fact->attendance.code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_LATE;
            ok = ok && add(s, fact, is_late ? CHANGE(DELAY) : CHANGE(ABSENCE), held->day) != NULL;
        }
    }
    return ok;
}

static uint32_t due_day_of(const struct fact *fact)
{
    return fact->kind == KIND(WORK_PLANNED) ? fact->planned.due_day : fact->text.due_day;
}

/* Adds a change for homework or a work that is no longer in force. kind is 0 for homework. */
static bool add_task(struct search *s, const struct fact *fact, Zhurnal__V1__WorkKind kind)
{
    const struct fact *next = next_version(s, fact);
    if (next != NULL && due_day_of(next) == due_day_of(fact)) {
        return true;
    }
    Change *change = add(s, fact, kind != 0 ? CHANGE(WORK) : CHANGE(HOMEWORK), due_day_of(fact));
    if (change != NULL) {
        change->work_kind = kind;
        change->to_day = next != NULL ? due_day_of(next) : 0;
    }
    return change != NULL;
}

static bool add_homework(struct search *s, const struct fact *fact)
{
    Zhurnal__V1__PageHomework *homework = reading_homework(s->source, fact);
    return homework != NULL &&
        (!reading_homework_narrow(homework, s->pupil) ||
            add_task(s, fact, planned_works_announced_by(s->source, fact)));
}

static bool add_of_timetable(struct search *s, const struct fact *fact)
{
    Change *change =
        add(s, fact, is_gone(s, fact) ? CHANGE(LESSON_RESTORED) : CHANGE(LESSON), fact->day);
    if (change != NULL && !is_gone(s, fact)) {
        change->to_day = fact->change.to_day;
    }
    return change != NULL;
}

static bool add_of_day(struct search *s, const struct fact *fact, uint32_t day)
{
    if (fact->kind == KIND(HOMEWORK_SET)) {
        return !is_gone(s, fact) || add_homework(s, fact);
    }
    /* Only the last version of a lesson or of its change counts, and only on its own day. */
    if (fact->index > source_index(s->source) || fact->day != day ||
        (is_gone(s, fact) && !is_taken_back(s, fact))) {
        return true;
    }
    if (fact->kind == KIND(LESSON_CANCELLED) || fact->kind == KIND(LESSON_MOVED)) {
        return add_of_timetable(s, fact);
    }
    return fact->kind != KIND(LESSON_HELD) || add_of_lesson(s, fact);
}

static bool add_of_enrolment(struct search *s, struct day_span span)
{
    struct facts *facts = &s->source->facts;
    const uint64_t page = s->opened->page.page;
    struct fact_list list;
    bool ok = true;
    /* Use the rows that diary_hours.c has just read. A search by days would read them again. */
    for (uint32_t day = span.from; ok && day <= span.to; day = fact_day_beside(day, 1)) {
        list = days_on(facts, page, day);
        FOR_EACH_FACT_WITH_HISTORY (fact, list) {
            ok = ok && add_of_day(s, fact, day);
        }
    }
    list = facts_with_history(facts, ROW_PLANNED, page, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (fact->kind == KIND(WORK_PLANNED) && is_gone(s, fact) && span.from <= due_day_of(fact) &&
            due_day_of(fact) <= span.to) {
            ok = ok && add_task(s, fact, (Zhurnal__V1__WorkKind)fact->planned.work_kind);
        }
    }
    list = facts_with_history(facts, ROW_FINALS, s->pupil, s->opened->page.subject);
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (fact->kind == KIND(FINAL_MARK_SET) && fact->final.page == page &&
            is_taken_back(s, fact)) {
            const uint32_t day = deadlines_day_at(facts, changed_at_ms(s, fact));
            ok = ok && (day < span.from || day > span.to || add_mark(s, fact, day));
        }
    }
    return ok;
}

bool diary_changes_read(struct source *source, uint64_t pupil, struct day_span days,
    Zhurnal__V1__GetDiaryResponse *reply)
{
    struct search s = {.source = source, .pupil = pupil, .reply = reply};
    struct page_list pages = {0};
    bool ok = pages_of_pupil(source, pupil, days, &pages);
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        s.opened = pages.at[i]->opened;
        ok = add_of_enrolment(&s, pages.at[i]->days);
    }
    return ok;
}
