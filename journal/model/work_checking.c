#include "journal/model/work_checking.h"

#include "journal/facts/people.h"
#include "journal/model/pages.h"
#include "journal/rules/deadlines.h"
#include "proto/short_names.h"

uint32_t work_checking_stated_day(
    const struct source *source, struct fact_list facts, uint64_t work)
{
    FOR_EACH_FACT_IN (fact, &source->facts, facts, KIND(WRITTEN_WORK_CHECKED)) {
        if (fact->work.work == work) {
            return fact->work.finished_day;
        }
    }
    return 0;
}

static bool was_absent(const struct source *source, struct fact_list facts, uint64_t pupil)
{
    FOR_EACH_FACT_IN (fact, &source->facts, facts, KIND(ATTENDANCE_TAKEN)) {
        if (fact->attendance.pupil == pupil &&
            fact->attendance.code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT) {
            return true;
        }
    }
    return false;
}

/* Returns the pupil's first mark, even if it was corrected, because a correction does not make the
 * checking late. NULL: the pupil has no mark now. */
static const struct fact *find_first_mark(
    const struct source *source, struct fact_list facts, uint64_t work, uint64_t pupil)
{
    const struct fact *first = NULL;
    bool has_mark = false;
    FOR_EACH_FACT_WITH_HISTORY (fact, facts) {
        if (fact->kind == KIND(MARK_SET) && fact->mark.pupil == pupil && fact->mark.work == work) {
            first = first == NULL || fact->index < first->index ? fact : first;
            has_mark = has_mark || facts_in_force(&source->facts, fact);
        }
    }
    return has_mark ? first : NULL;
}

bool work_checking_find(
    struct source *source, uint64_t lesson, uint64_t work, struct work_checking *checking)
{
    const struct fact_list facts = facts_with_history(&source->facts, ROW_LESSON, lesson, 0);
    const struct fact *held = facts_newest_in(&source->facts, facts, KIND(LESSON_HELD));
    *checking =
        (struct work_checking){.finished_day = work_checking_stated_day(source, facts, work)};
    if (checking->finished_day != 0 || held == NULL) {
        return true;
    }
    const struct fact *page =
        facts_newest(&source->facts, ROW_PAGE, held->lesson.page, KIND(PAGE_OPENED));
    struct pupil_ids pupils = {0};
    int64_t last_ms = 0;
    if (page != NULL && !pages_pupils_ever(source, page, &pupils)) {
        return false;
    }
    for (size_t i = 0; i < pupils.count; i++) {
        if (was_absent(source, facts, pupils.at[i]) ||
            people_on_page(&source->facts, page, pupils.at[i], held->day) == NULL) {
            continue;
        }
        const struct fact *mark = find_first_mark(source, facts, work, pupils.at[i]);
        if (mark == NULL) {
            checking->waiting_pupils++;
        } else if (mark->recorded_at_ms > last_ms) {
            last_ms = mark->recorded_at_ms;
        }
    }
    if (checking->waiting_pupils == 0) {
        checking->finished_day =
            last_ms != 0 ? deadlines_day_at(&source->facts, last_ms) : held->day;
    }
    return true;
}
