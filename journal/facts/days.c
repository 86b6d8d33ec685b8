#include "journal/facts/days.h"

#include "journal/entry/costs.h"
#include "proto/short_names.h"
#include <zhurnal/v1/entry.pb-c.h>

/* ---- one day of a row ---- */

/* The days to which the fact belongs: two for a lesson that was moved. */
struct fact_days {
    uint32_t first, second;
};

static struct fact_days days_of(const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(HOMEWORK_SET):
        return (struct fact_days){fact->text.due_day, fact->text.due_day};
    case KIND(LESSON_MOVED):
        return (struct fact_days){fact->day, fact->change.to_day};
    default:
        return (struct fact_days){fact->day, fact->day};
    }
}

static bool is_on(const struct fact *fact, uint32_t day)
{
    const struct fact_days days = days_of(fact);
    return days.first == day || days.second == day;
}

static struct fact_list keep_day(struct facts *facts, struct fact_list row, uint32_t day)
{
    size_t wanted = 0;
    size_t count = 0;
    FOR_EACH_FACT_WITH_HISTORY (fact, row) {
        wanted += is_on(fact, day);
    }
    struct fact *list = arena_alloc_as(facts->arena, wanted * sizeof *list, wanted * COST_FACT);
    if (list == NULL) {
        txn_fail(facts->txn, facts->arena->status);
        return (struct fact_list){0};
    }
    for (size_t i = 0; count < wanted; i++) {
        if (is_on(&row.at[i], day)) {
            list[count++] = row.at[i];
        }
    }
    return (struct fact_list){.at = list, .count = count};
}

struct fact_list days_on(struct facts *facts, uint64_t page, uint32_t day)
{
    return keep_day(facts, facts_with_history(facts, ROW_DAYS, fact_ten_days(day), page), day);
}

/* ---- day by day ---- */

void days_open(
    struct days *days, struct facts *facts, uint64_t page, uint32_t first_day, uint32_t last_day)
{
    *days = (struct days){.facts = facts,
        .page = page,
        .next = first_day,
        .last = last_day,
        .next_row = fact_ten_days(first_day)};
    facts_walk_days(&days->walk, facts, page);
}

/* Reads the page's next row. Rows are sorted by span of ten days, then by page. If the search lands
 * on another page, it is repeated in that span, or in the next one if it has passed our page. */
static bool read_next_row(struct days *days)
{
    while (days->next_row <= fact_ten_days(days->last)) {
        struct fact_row row = {
            .school = days->facts->school, .kind = ROW_DAYS, .a = days->next_row, .b = days->page};
        if (!facts_walk_seek(&days->walk, &row) || row.a > fact_ten_days(days->last)) {
            return false;
        }
        days->next_row = (uint32_t)row.a + (row.b >= days->page);
        if (row.b == days->page) {
            return facts_walk_read(&days->walk, &days->row);
        }
    }
    return false;
}

/* A lesson that was moved to another span of ten days is in both rows, each time for one day. */
static bool is_ahead(const struct days *days, uint32_t day)
{
    return day >= days->next && fact_ten_days(day) < days->next_row;
}

/* The first day from days->next on that has a fact in the row; UINT32_MAX: none. */
static uint32_t next_in_row(const struct days *days)
{
    uint32_t next = UINT32_MAX;
    for (size_t i = 0; i < days->row.count; i++) {
        const struct fact_days of = days_of(&days->row.at[i]);
        next = is_ahead(days, of.first) && of.first < next ? of.first : next;
        next = is_ahead(days, of.second) && of.second < next ? of.second : next;
    }
    return next;
}

bool days_next(struct days *days, uint32_t *day, struct fact_list *list)
{
    uint32_t next = next_in_row(days);
    while (next == UINT32_MAX && read_next_row(days)) {
        next = next_in_row(days);
    }
    if (next > days->last || next == UINT32_MAX) {
        return false;
    }
    days->next = next + 1;
    *day = next;
    *list = keep_day(days->facts, days->row, next);
    return days->facts->txn->status == STATUS_OK;
}

void days_close(struct days *days)
{
    facts_walk_close(&days->walk);
}

const struct fact *days_find_year(struct facts *facts, uint64_t year)
{
    FOR_EACH_FACT (fact, facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (fact->year.year == year) {
            return fact;
        }
    }
    return NULL;
}

/* Lessons may lie in the days of any version of the year. */
void days_of_year(struct facts *facts, uint64_t year, uint32_t *first_day, uint32_t *last_day)
{
    enum { YEAR = 10000, LAST_OF_YEAR = 1231 };
    const struct fact_list list = facts_with_history(facts, ROW_YEARS, 0, 0);
    *first_day = UINT32_MAX;
    *last_day = 0;
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (fact->kind == KIND(SCHOOL_YEAR_OPENED) && fact->year.year == year) {
            uint32_t last = fact->year.last_day != 0 ? fact->year.last_day : UINT32_MAX;
            *first_day = fact->year.first_day < *first_day ? fact->year.first_day : *first_day;
            *last_day = last > *last_day ? last : *last_day;
        }
    }
    bool has_days = *last_day != 0 && *last_day != UINT32_MAX;
    *first_day = has_days ? *first_day / YEAR * YEAR : 0;
    *last_day = has_days ? *last_day / YEAR * YEAR + LAST_OF_YEAR : UINT32_MAX;
}

/* ---- marks and absences ---- */

bool days_is_result(const struct fact *fact)
{
    return fact->kind == KIND(MARK_SET) || fact->kind == KIND(ATTENDANCE_TAKEN);
}

/* A lesson that was corrected is listed twice. */
static bool is_listed_before(struct fact_list day, size_t at)
{
    size_t i = 0;
    while (i < at &&
        (day.at[i].kind != KIND(LESSON_HELD) ||
            day.at[i].lesson.lesson != day.at[at].lesson.lesson)) {
        i++;
    }
    return i < at;
}

/* The state of days_results() while it passes on the marks of one day. */
struct giving {
    uint64_t page;
    uint32_t day;
    facts_each_cb result;
    void *arg;
};

/* Passes on only marks and absences of this page and day: a voided lesson's id may be reused. */
static bool give(void *arg, const struct fact *fact)
{
    const struct giving *g = arg;
    bool is_mark =
        fact->kind == KIND(MARK_SET) && fact->mark.page == g->page && !fact->mark.other_day;
    bool is_absence = fact->kind == KIND(ATTENDANCE_TAKEN) && fact->attendance.pupil != 0 &&
        fact->attendance.page == g->page && !fact->attendance.other_day;
    return fact->day != g->day || (!is_mark && !is_absence) || g->result(g->arg, fact);
}

bool days_results(struct facts *facts, uint64_t page, uint32_t first_day, uint32_t last_day,
    facts_each_cb result, void *arg)
{
    struct giving giving = {.page = page, .result = result, .arg = arg};
    struct days days;
    struct fact_list day;
    bool ok = true;
    days_open(&days, facts, page, first_day, last_day);
    while (ok && days_next(&days, &giving.day, &day)) {
        for (size_t i = 0; ok && i < day.count; i++) {
            if (days_is_result(&day.at[i])) {
                ok = result(arg, &day.at[i]);
            } else if (day.at[i].kind == KIND(LESSON_HELD) && !is_listed_before(day, i)) {
                ok = facts_scan(facts, ROW_LESSON, day.at[i].lesson.lesson, give, &giving);
            }
        }
    }
    days_close(&days);
    return ok && facts->txn->status == STATUS_OK;
}
