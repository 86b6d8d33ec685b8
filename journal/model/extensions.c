/* Decides which late events a later DeadlineExtended covers. lesson.h declares the functions. */
#include "journal/model/lesson.h"
#include "journal/rules/deadlines.h"
#include "proto/short_names.h"

static bool has_day(const struct fact *extension, uint32_t day)
{
    return extension->extension.from_day <= day && day <= extension->extension.to_day;
}

bool extensions_cover(struct source *source, const struct extensions_event *event)
{
    /* Attendance and oral marks are due on the lesson's day, with a second limit on the next. */
    const bool has_two_limits = event->kind == KIND(ATTENDANCE_TAKEN) ||
        (event->kind == KIND(MARK_SET) && !event->is_of_written_work);
    FOR_EACH_FACT (fact, &source->facts, ROW_SCHOOL, 0, KIND(DEADLINE_EXTENDED)) {
        if ((fact->extension.page == 0 || fact->extension.page == event->page) &&
            (fact->extension.teacher == 0 || fact->extension.teacher == event->author) &&
            event->recorded_day <= fact->extension.due_day &&
            ((event->is_late && has_day(fact, event->limit_day)) ||
                (has_two_limits && has_day(fact, event->day)))) {
            return true;
        }
    }
    return false;
}

/* Uses the work as it was when the mark was recorded, because that set the mark's time limit. */
static bool is_of_written_work(struct fact_list row, const struct fact *mark)
{
    FOR_EACH_FACT_WITH_HISTORY (work, row) {
        if (mark->kind == KIND(MARK_SET) && work->kind == KIND(WORK_SET) &&
            work->work.work == mark->mark.work && fact_stood_at(work, mark->index)) {
            return work->work.work_kind != ZHURNAL__V1__WORK_KIND__WORK_KIND_ANSWER;
        }
    }
    return false;
}

/* A verdict has a line for each event of its entry and may be large, so it is freed at once. */
static uint32_t limit_day_of(struct source *source, const struct fact *fact)
{
    struct verdict verdict;
    const struct arena_mark mark = arena_mark(source->arena);
    const bool is_there = journal_verdict(source->reader->views, source->reader->journal,
                              fact->index, source->arena, &verdict) &&
        fact->event >= 1 && fact->event <= verdict.count;
    const int64_t due_at_ms = is_there ? verdict.events[fact->event - 1].due_at_ms : 0;
    arena_return(source->arena, &mark);
    return due_at_ms != 0 ? deadlines_day_at(&source->facts, due_at_ms - 1) : 0;
}

bool extensions_cover_fact(
    struct source *source, uint64_t page, struct fact_list row, const struct fact *fact)
{
    const bool is_late = fact->timeliness == ZHURNAL__V1__TIMELINESS__TIMELINESS_LATE;
    if ((!is_late && fact->timeliness != ZHURNAL__V1__TIMELINESS__TIMELINESS_GRACE) ||
        facts_newest(&source->facts, ROW_SCHOOL, 0, KIND(DEADLINE_EXTENDED)) == NULL) {
        return false;
    }
    const struct extensions_event event = {.kind = fact->kind,
        .is_of_written_work = is_of_written_work(row, fact),
        .is_late = is_late,
        .page = page,
        .author = fact->author,
        .day = fact->day,
        .recorded_day = deadlines_day_at(&source->facts, fact->recorded_at_ms),
        .limit_day = is_late ? limit_day_of(source, fact) : 0};
    return extensions_cover(source, &event);
}
