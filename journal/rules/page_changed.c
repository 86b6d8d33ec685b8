#include "journal/rules/page_changed.h"

#include "journal/facts/days.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/rules/half_years.h"
#include "proto/short_names.h"
#include <zhurnal/v1/entry.pb-c.h>

static bool is_after(const struct fact *fact, uint64_t seen_index)
{
    return fact->index > seen_index || fact->gone_index > seen_index;
}

/* ---- lessons ---- */

static bool lesson_changed(struct facts *facts, uint64_t lesson, uint64_t seen_index)
{
    const struct fact_list list = facts_with_history(facts, ROW_LESSON, lesson, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        /* The page does not show handed-in works, and a family must not delay its signing. */
        if (is_after(fact, seen_index) && fact->kind != KIND(HOMEWORK_HANDED_IN)) {
            return true;
        }
    }
    return false;
}

static bool day_changed(struct facts *facts, struct fact_list day, uint64_t seen_index)
{
    FOR_EACH_FACT_WITH_HISTORY (fact, day) {
        if (fact->kind == KIND(LESSON_HELD) &&
            lesson_changed(facts, fact->lesson.lesson, seen_index)) {
            return true;
        }
    }
    return false;
}

static bool lessons_changed(
    struct facts *facts, uint64_t page, const struct fact *period, uint64_t seen_index)
{
    struct days days;
    struct fact_list held;
    uint32_t day;
    bool changed = false;
    days_open(
        &days, facts, page, half_years_first_day_on(facts, period, page), period->period.last_day);
    while (!changed && days_next(&days, &day, &held)) {
        changed = day_changed(facts, held, seen_index);
    }
    days_close(&days);
    return changed;
}

/* ---- final marks ---- */

/* A merge, or its void, changes whose marks the page shows. */
static bool merges_changed(struct facts *facts, uint64_t pupil, uint64_t seen_index)
{
    if (facts->until_level_9) {
        return false;
    }
    const struct fact_list list = facts_with_history(facts, ROW_MERGES, 0, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (is_after(fact, seen_index) &&
            (merges_kept(facts, fact->merge.person) == pupil || fact->merge.dropped == pupil)) {
            return true;
        }
    }
    return false;
}

static bool finals_changed(
    struct facts *facts, const struct fact_row *row, uint64_t period, uint64_t seen_index)
{
    const struct fact_list list = facts_row_with_history(facts, row);
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (fact->final.period == period && is_after(fact, seen_index)) {
            return true;
        }
    }
    return merges_changed(facts, row->a, seen_index);
}

static bool results_changed(
    struct facts *facts, const struct fact *page, uint64_t period, uint64_t seen_index)
{
    struct fact_row row = {.school = facts->school, .kind = ROW_FINALS, .b = page->page.subject};
    if (page->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        row.a = page->page.owner;
        return finals_changed(facts, &row, period, seen_index);
    }
    bool is_group = page->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP;
    const struct fact_list members =
        facts_with_history(facts, is_group ? ROW_GROUP : ROW_CLASS, page->page.owner, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, members) {
        bool is_move = fact->kind == KIND(PUPIL_ENROLLED) || fact->kind == KIND(PUPIL_MOVED) ||
            fact->kind == KIND(GROUP_JOINED);
        row.a = is_move ? fact->move.pupil : 0;
        if (is_move && finals_changed(facts, &row, period, seen_index)) {
            return true;
        }
    }
    return false;
}

bool page_changed(
    struct facts *facts, uint64_t page, const struct fact *period, uint64_t seen_index)
{
    const struct fact *opened = facts_newest(facts, ROW_PAGE, page, KIND(PAGE_OPENED));
    bool has_lessons = period->period.period_kind <= ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR;
    return (has_lessons && lessons_changed(facts, page, period, seen_index)) ||
        (opened != NULL && results_changed(facts, opened, period->period.period, seen_index));
}
