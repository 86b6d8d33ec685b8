#include "journal/model/signed_page.h"

#include "journal/facts/days.h"
#include "journal/facts/people.h"
#include "journal/model/lesson.h"
#include "journal/model/results.h"
#include "journal/rules/event_table.h"
#include "journal/rules/locks.h"
#include "proto/short_names.h"

#include <stdlib.h>

/* One item of a page's contents. Lines are compared by their bytes, so all fields have one size. */
struct line {
    uint64_t kind;
    uint64_t pupil; /* 0: the line is not about a pupil. */
    uint64_t values[4];
};
enum {
    LINE_FIRST_DAY,
    LINE_LAST_DAY,
    LINE_DAY_AT_HOME,
    LINE_RECORDED,
    LINE_RESULT,
    LINE_FINAL_MARK,
    LINE_BROUGHT_MARK
};

/* A page in one period, as of one index. The functions return false where there is no memory. */
struct version {
    struct source source;
    const struct fact *opened, *period;
    struct line *lines;
    size_t count, room;
};

static bool add_line(struct version *v, struct line line)
{
    v->lines = arena_grow(v->source.arena, v->lines, v->count, sizeof line, &v->room);
    if (v->lines != NULL) {
        v->lines[v->count++] = line;
    }
    return v->lines != NULL;
}

/* ---- lessons ---- */

/* A fact never changes, so its log position is enough. But a merge can give it another pupil. */
static bool add_lesson(struct version *v, uint64_t lesson, uint32_t day)
{
    bool ok = true;
    FOR_EACH_FACT (recorded, &v->source.facts, ROW_LESSON, lesson, ANY_KIND) {
        struct fact fact = *recorded;
        uint64_t *persons[EVENT_PERSONS_MAX];
        const uint64_t pupil = event_table_persons(&fact, persons) > 0 ? *persons[0] : 0;
        const bool is_hidden = fact.kind == KIND(ATTENDANCE_TAKEN) && pupil != 0 &&
            reading_has_moved(&v->source, v->opened, recorded, day);
        ok = ok &&
            (is_hidden ||
                add_line(v, (struct line){LINE_RECORDED, pupil, {fact.index, fact.event}}));
    }
    return ok;
}

static bool add_lessons(struct version *v)
{
    struct days days;
    struct fact_list list;
    uint32_t day;
    bool ok = true;
    days_open(&days, &v->source.facts, v->opened->page.page, v->period->period.first_day,
        v->period->period.last_day);
    while (ok && days_next(&days, &day, &list)) {
        FOR_EACH_FACT_IN (fact, &v->source.facts, list, KIND(LESSON_HELD)) {
            ok = ok && add_lesson(v, fact->lesson.lesson, day);
        }
    }
    days_close(&days);
    return ok;
}

/* ---- pupils ---- */

static bool add_result(struct version *v, const Zhurnal__V1__SubjectResult *result)
{
    const Zhurnal__V1__Mark *mark = result->final_mark;
    const struct line sums = {
        LINE_RESULT, result->pupil, {result->mean, result->marks, result->debts, result->absences}};
    return add_line(v, sums) &&
        (mark == NULL ||
            add_line(
                v, (struct line){LINE_FINAL_MARK, result->pupil, {mark->mark_kind, mark->number}}));
}

static bool add_results(struct version *v, uint64_t pupil)
{
    struct source *source = &v->source;
    const struct period_list periods = {.at = &v->period, .n_at = 1};
    struct page_list pages = {0};
    struct result_list results = {0};
    struct brought_list brought = {0};
    bool ok = pages_of_marks(source, pupil, results_days(&periods), &pages) &&
        results_add(source, pupil, v->opened->page.subject, &pages, &periods, &results) &&
        results_brought(source, pupil, v->opened, &pages, &periods, &brought) &&
        (results.n_at == 0 || add_result(v, results.at[0]));
    for (size_t i = 0; ok && i < brought.n_at; i++) {
        const Zhurnal__V1__BroughtMark *one = brought.at[i];
        ok = add_line(v,
            (struct line){LINE_BROUGHT_MARK, pupil,
                {one->mark->mark_kind, one->mark->number, one->weight, one->day}});
    }
    return ok;
}

static bool is_there(const struct page_list *enrolments, uint32_t day)
{
    for (size_t i = 0; i < enrolments->n_at; i++) {
        if (enrolments->at[i]->days.from <= day && day <= enrolments->at[i]->days.to) {
            return true;
        }
    }
    return false;
}

/* Adjacent enrolment periods are joined: a pupil who changes class remains in his group. */
static bool add_pupil(struct version *v, uint64_t pupil, struct day_span days)
{
    struct page_list enrolments = {0};
    bool ok = pages_add_enrolments(&v->source, v->opened, pupil, days, &enrolments);
    for (size_t i = 0; ok && i < enrolments.n_at; i++) {
        const struct day_span enrolment = enrolments.at[i]->days;
        ok = (is_there(&enrolments, fact_day_beside(enrolment.from, -1)) ||
                 add_line(v, (struct line){LINE_FIRST_DAY, pupil, {enrolment.from}})) &&
            (is_there(&enrolments, fact_day_beside(enrolment.to, 1)) ||
                add_line(v, (struct line){LINE_LAST_DAY, pupil, {enrolment.to}}));
    }
    return ok && (!is_there(&enrolments, days.to) || add_results(v, pupil));
}

static bool has_plan(struct source *source, const struct fact *opened, struct day_span days)
{
    return people_has_own_plan(
        &source->facts, opened->page.owner, opened->page.subject, days.from, days.to);
}

/* Adds each day of the pupil's individual plans. It goes by days, because plans may overlap. */
static bool add_days_at_home(struct version *v, struct day_span days)
{
    enum { DAYS_MAX = 1000 }; /* Below level 11 a school year with a typo can last centuries. */
    uint32_t day = days.from;
    bool ok = true;
    for (unsigned i = 0; ok && day <= days.to && i < DAYS_MAX; i++) {
        ok = !has_plan(&v->source, v->opened, (struct day_span){day, day}) ||
            add_line(v, (struct line){LINE_DAY_AT_HOME, v->opened->page.owner, {day}});
        day = fact_day_beside(day, 1);
    }
    return ok;
}

/* Adds the pupils of the period, within the school year, whose dates can be corrected. For exams
 * and overall marks only one day counts: they have no lessons, and graduates leave meanwhile. */
static bool add_pupils(struct version *v)
{
    const struct fact *year = pages_year(&v->source, v->opened);
    const uint32_t last_day = results_list_day(&v->source, v->period);
    struct day_span days = {
        locks_has_lessons(v->period) ? v->period->period.first_day : last_day, last_day};
    if (year != NULL && year->year.last_day != 0) {
        days = day_span_common(days, (struct day_span){year->year.first_day, year->year.last_day});
    }
    struct pupil_ids ids;
    bool ok = pages_pupils_ever(&v->source, v->opened, &ids);
    for (size_t i = 0; ok && i < ids.count; i++) {
        ok = add_pupil(v, ids.at[i], days);
    }
    const bool is_own = v->opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL;
    return ok && (!is_own || add_days_at_home(v, days));
}

/* ---- the comparison ---- */

static int by_bytes(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct line));
}

/* The page or the period may not exist yet at v's index. It is then read as an empty one. */
static bool read_version(struct version *v, const struct fact *opened, const struct fact *period)
{
    const struct fact *own_page = pages_find(&v->source, opened->page.page);
    const struct fact *own_period = results_find_period(&v->source, period->period.period);
    v->opened = own_page != NULL ? own_page : opened;
    v->period = own_period != NULL ? own_period : period;
    const bool ok = add_pupils(v) && (!locks_has_lessons(v->period) || add_lessons(v));
    if (ok && v->count > 1) {
        qsort(v->lines, v->count, sizeof *v->lines, by_bytes);
    }
    return ok;
}

bool signed_page_differs(const struct source *source, const struct fact *opened,
    const struct fact *period, uint64_t index, bool *differs)
{
    struct arena arena;
    struct version then = {0};
    struct version now = {0};
    arena_init(&arena, READING_ARENA_LIMIT);
    source_init(&then.source, source->reader, source->facts.school, index, &arena);
    source_init(&now.source, source->reader, source->facts.school, source->facts.as_of, &arena);
    const bool ok = read_version(&then, opened, period) && read_version(&now, opened, period);
    *differs = then.count != now.count ||
        (ok && now.count > 0 && memcmp(then.lines, now.lines, now.count * sizeof *now.lines) != 0);
    arena_reset(&arena);
    return ok;
}

/* ---- the periods of a pupil's own page ---- */

/* Marks from another school name no page, but count: the class may have no page in this subject. */
static bool has_period_mark(
    struct source *source, const struct fact *opened, const struct fact *period)
{
    FOR_EACH_FACT_OF_PAIR (fact, &source->facts, ROW_FINALS, opened->page.owner,
        opened->page.subject, KIND(MARKS_BROUGHT), KIND(FINAL_MARK_SET)) {
        const bool is_of_page =
            fact->kind == KIND(MARKS_BROUGHT) || fact->final.page == opened->page.page;
        if (is_of_page && fact->final.period == period->period.period) {
            return true;
        }
    }
    return false;
}

bool signed_page_is_in_period(
    struct source *source, const struct fact *opened, const struct fact *period)
{
    if (opened->page.owner_kind != ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL ||
        period->period.period_kind >= ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR ||
        source_level(source) < LEVEL_OF_SIGNATURES) {
        return true;
    }
    const struct fact *signing = locks_find_signing(&source->facts, opened, period->period.period);
    const bool is_signed = signing != NULL && signing->kind == KIND(PAGE_SIGNED_OFF);
    const struct day_span days = {period->period.first_day, period->period.last_day};
    return is_signed || has_plan(source, opened, days) || pages_has_lesson(source, opened, days) ||
        has_period_mark(source, opened, period);
}
