#include "journal/model/results.h"

#include "base/integer.h"
#include "journal/facts/days.h"
#include "journal/model/lesson.h"
#include "journal/rules/half_years.h"
#include "proto/codec/encode.h"
#include "proto/short_names.h"

enum { HUNDREDTHS = 100 };

/* ---- periods ---- */

static bool is_for_grade(const struct fact *period, uint8_t grade)
{
    return grade == 0 ||
        (period->period.first_grade <= grade &&
            (period->period.last_grade == 0 || period->period.last_grade >= grade));
}

bool results_periods(struct source *source, struct day_span days, uint64_t year, uint8_t grade,
    struct period_list *periods)
{
    bool ok = true;
    FOR_EACH_FACT (fact, &source->facts, ROW_YEARS, 0, KIND(PERIOD_DEFINED)) {
        if (ok && (year == 0 || fact->period.year == year) && fact->period.first_day <= days.to &&
            fact->period.last_day >= days.from && is_for_grade(fact, grade)) {
            ok = SOURCE_ADD(source, periods, at, fact);
        }
    }
    return ok;
}

struct day_span results_days(const struct period_list *periods)
{
    struct day_span days = {.from = READING_LAST_DAY};
    for (size_t i = 0; i < periods->n_at; i++) {
        const struct fact *period = periods->at[i];
        days.from = period->period.first_day < days.from ? period->period.first_day : days.from;
        days.to = period->period.last_day > days.to ? period->period.last_day : days.to;
    }
    return days;
}

static bool has_day(const struct fact *period, uint32_t day)
{
    return period->period.first_day <= day && day <= period->period.last_day;
}

/* Exams and the overall mark have final marks only. */
static bool has_marks(const struct fact *period)
{
    return period->period.period_kind != ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_EXAM &&
        period->period.period_kind != ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_OVERALL;
}

uint32_t results_list_day(struct source *source, const struct fact *period)
{
    const struct fact *year = has_marks(period)
        ? NULL
        : pages_year(source, &(struct fact){.page.year = period->period.year});
    return year != NULL && year->year.last_day != 0 && year->year.last_day < period->period.last_day
        ? year->year.last_day
        : period->period.last_day;
}

/* ---- one result ---- */

struct weighing {
    struct source *source;
    uint64_t page;
};

static uint32_t weight_of(void *arg, const struct fact *mark)
{
    const struct weighing *weighing = arg;
    return reading_weight(weighing->source, weighing->page, mark);
}

/* The diaries of a whole class need the same sums, so they are cached (journal/facts/cache.h). */
static struct tally_list read_tallies(struct source *source, uint64_t page, struct day_span days)
{
    const struct cache_key key = {.kind = CACHE_TALLIES,
        .school = source->facts.school,
        .id = page,
        .from = days.from,
        .to = days.to};
    struct bytes kept;
    if (source_find_part(source, &key, &kept)) {
        return (struct tally_list){(void *)(uintptr_t)kept.data, kept.size / sizeof(struct tally)};
    }
    struct source part;
    struct cache_rows rows = {0};
    source_begin_part(&part, source, &rows);
    struct weighing weighing = {.source = &part, .page = page};
    const struct tally_list tallies =
        tally_page(&part.facts, page, days.from, days.to, weight_of, &weighing);
    source_put_part(source, &key, &rows, bytes_of(tallies.at, tallies.n_at * sizeof *tallies.at));
    return tallies;
}

/* Returns the sums of all pupils on the page on these days. An answer about a class asks once for
 * each pupil, so the list is reused. NULL: no memory. */
static const struct tally_list *find_tallies(
    struct source *source, uint64_t page, struct day_span days)
{
    struct source_tallies *found = source->tallies;
    while (found != NULL &&
        (found->page != page || found->from_day != days.from || found->to_day != days.to)) {
        found = found->next;
    }
    if (found != NULL) {
        return &found->pupils;
    }
    found = arena_alloc(source->arena, sizeof *found);
    if (found == NULL) {
        return NULL;
    }
    *found = (struct source_tallies){.page = page,
        .from_day = days.from,
        .to_day = days.to,
        .pupils = read_tallies(source, page, days),
        .next = source->tallies};
    source->tallies = found;
    return &found->pupils;
}

const struct fact *results_find_period(struct source *source, uint64_t id)
{
    FOR_EACH_FACT (fact, &source->facts, ROW_YEARS, 0, KIND(PERIOD_DEFINED)) {
        if (fact->period.period == id) {
            return fact;
        }
    }
    return NULL;
}

struct question {
    uint64_t pupil, subject;
    const struct fact *period;
    uint8_t grade;
    struct day_span days; /* The days whose marks count. They may begin before the period. */
};

/* Whether period `id` lies within q's days. Another school's quarter marks count for the year. */
static bool is_within(struct source *source, uint64_t id, const struct question *q)
{
    const struct fact *part =
        id != q->period->period.period ? results_find_period(source, id) : q->period;
    return part != NULL && has_marks(part) && q->days.from <= part->period.first_day &&
        part->period.last_day <= q->days.to;
}

static bool is_year(const struct fact *period)
{
    return period->period.period_kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR;
}

/* Whether period `id` counts in the mean of the year, by the rule of journal/rules/means.h. */
static bool is_part_of_year(struct source *source, uint64_t id, const struct question *q)
{
    const struct fact *part = is_year(q->period) ? results_find_period(source, id) : NULL;
    return part != NULL && part->period.year == q->period->period.year && has_marks(part) &&
        !is_year(part) && !half_years_skips(&source->facts, part, q->grade, q->subject);
}

static bool put_final(
    struct source *source, const struct fact *fact, Zhurnal__V1__SubjectResult *result)
{
    result->final_mark = source_new(source, &zhurnal__v1__mark__descriptor);
    result->ref = source_ref(source, fact);
    if (result->final_mark == NULL || result->ref == NULL) {
        return false;
    }
    result->final_mark->mark_kind = (Zhurnal__V1__MarkKind)fact->final.mark_kind;
    result->final_mark->number = fact->final.number;
    result->day = fact->day;
    return true;
}

/* Reads all final marks of the pupil in one search, because most subjects have none yet. */
static void find_finals(struct source *source, uint64_t pupil)
{
    struct source_finals *finals = &source->finals;
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    *finals = (struct source_finals){.pupil = pupil};
    facts_walk_open(&walk, &source->facts, ROW_FINALS, pupil, 0);
    while (facts_walk_next(&walk, &row, &list)) {
        struct source_final *final = arena_alloc(source->arena, sizeof *final);
        if (final != NULL) {
            *final = (struct source_final){.subject = row.b, .list = list};
        }
        if (!SOURCE_ADD(source, finals, at, final)) {
            txn_fail(source->facts.txn, STATUS_NO_MEMORY);
            break;
        }
    }
    facts_walk_close(&walk);
}

static struct fact_list finals_of(struct source *source, uint64_t pupil, uint64_t subject)
{
    const struct source_finals *finals = &source->finals;
    if (finals->pupil != pupil) {
        return facts_with_history(&source->facts, ROW_FINALS, pupil, subject);
    }
    for (size_t i = 0; i < finals->n_at; i++) {
        if (finals->at[i]->subject == subject) {
            return finals->at[i]->list;
        }
    }
    return (struct fact_list){0};
}

/* Adds final marks and marks from other schools. Lesson marks go to `sum`, the period's final mark
 * to `result`, and the final marks of the periods within a year to `parts`. */
static bool sum_finals(struct source *source, const struct question *q, struct tally *sum,
    struct tally *parts, Zhurnal__V1__SubjectResult *result)
{
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &source->facts, finals_of(source, q->pupil, q->subject), ANY_KIND) {
        if (fact->final.of_lessons) {
            if (has_marks(q->period) && is_within(source, fact->final.period, q)) {
                tally_mark(sum, fact->final.mark_kind, fact->final.number, 1);
            }
            continue;
        }
        if (fact->final.period == q->period->period.period && fact->final.mark_kind != 0) {
            ok = ok && put_final(source, fact, result);
        } else if (is_part_of_year(source, fact->final.period, q)) {
            tally_mark(parts, fact->final.mark_kind, fact->final.number, 1);
        }
    }
    return ok;
}

/* Adds the pupil's marks and absences on page i to `sum`. Marks always count. An absence counts
 * only on a day when he was on the page, because a later school order may have moved him away. */
static bool sum_page(struct source *source, const struct page_list *pages, size_t i,
    const struct question *q, struct tally *sum)
{
    const struct day_span period = {q->period->period.first_day, q->period->period.last_day};
    uint64_t page = pages->at[i]->opened->page.page;
    const struct tally_list *all = find_tallies(source, page, q->days);
    const struct tally *own = all != NULL ? tally_find(all, q->pupil) : NULL;
    if (own == NULL) {
        return all != NULL;
    }
    struct tally counted = {0};
    if (!pages_is_again(pages, i)) {
        counted = *own;
    }
    counted.absences = 0;
    const struct day_span enrolment = day_span_common(pages->at[i]->days, period);
    if (own->absences > 0 && enrolment.from <= enrolment.to) {
        all = find_tallies(source, page, enrolment);
        own = all != NULL ? tally_find(all, q->pupil) : NULL;
        counted.absences = own != NULL ? own->absences : 0;
    }
    tally_add(sum, &counted);
    return all != NULL;
}

static bool add_result(struct source *source, const struct fact *period,
    const struct page_list *pages, Zhurnal__V1__SubjectResult wanted, struct result_list *list)
{
    const uint8_t grade = pages_pupil_grade(source, wanted.pupil, period->period.last_day);
    const struct fact *first = half_years_first_part(&source->facts, period, grade, wanted.subject);
    const struct question q = {wanted.pupil, wanted.subject, period, grade,
        {first->period.first_day, period->period.last_day}};
    struct tally sum = {0};
    struct tally parts = {0};
    const struct tally *mean = is_year(period) ? &parts : &sum;
    for (size_t i = 0; has_marks(period) && i < pages->n_at; i++) {
        if (pages->at[i]->opened->page.subject == wanted.subject &&
            !sum_page(source, pages, i, &q, &sum)) {
            return false;
        }
    }
    wanted.period = period->period.period;
    if (!sum_finals(source, &q, &sum, &parts, &wanted)) {
        return false;
    }
    /* portal/web/lib/mean.js rounds the same way. tests/portal/browser_rules.json tests both. */
    wanted.mean =
        mean->weight != 0 ? (HUNDREDTHS * mean->sum + mean->weight / 2) / mean->weight : 0;
    wanted.marks = sum.marks;
    wanted.debts = sum.debts;
    wanted.absences = sum.absences;
    if (sum.marks + sum.debts + sum.absences + wanted.mean == 0 && wanted.final_mark == NULL) {
        return true;
    }
    Zhurnal__V1__SubjectResult *result =
        source_new(source, &zhurnal__v1__subject_result__descriptor);
    if (result != NULL) {
        *result = wanted;
    }
    return SOURCE_ADD(source, list, at, result);
}

/* Whether an earlier page of the list has the same subject as page i. */
static bool is_repeated(const struct page_list *pages, size_t i)
{
    for (size_t k = 0; k < i; k++) {
        if (pages->at[k]->opened->page.subject == pages->at[i]->opened->page.subject) {
            return true;
        }
    }
    return false;
}

bool results_add(struct source *source, uint64_t pupil, uint64_t subject,
    const struct page_list *pages, const struct period_list *periods, struct result_list *list)
{
    Zhurnal__V1__SubjectResult wanted = ZHURNAL__V1__SUBJECT_RESULT__INIT;
    bool ok = true;
    wanted.pupil = pupil;
    if (subject == 0) {
        find_finals(source, pupil);
    }
    for (size_t i = 0; ok && i < pages->n_at; i++) {
        wanted.subject = pages->at[i]->opened->page.subject;
        if ((subject != 0 && wanted.subject != subject) || is_repeated(pages, i)) {
            continue;
        }
        for (size_t k = 0; ok && k < periods->n_at; k++) {
            ok = add_result(source, periods->at[k], pages, wanted, list);
        }
    }
    return ok;
}

/* ---- all results of a pupil ---- */

/* Writes the ids of the periods, with which the cached results begin. Returns their size. */
static size_t put_ids(const struct period_list *periods, uint8_t *at)
{
    for (size_t i = 0; i < periods->n_at; i++) {
        put_u64_le(at + i * sizeof(uint64_t), periods->at[i]->period.period);
    }
    return periods->n_at * sizeof(uint64_t);
}

/* Reads only through the source `part`, which notes each row for the cache. False: no memory. */
static bool make_results(struct source *part, uint64_t pupil, const struct period_list *wanted,
    Zhurnal__V1__GetDiaryResponse *reply)
{
    struct period_list periods = {0};
    struct page_list pages = {0};
    struct result_list results = {0};
    const struct fact_list years = facts_with_history(&part->facts, ROW_YEARS, 0, 0);
    bool ok = true;
    for (size_t i = 0; ok && i < wanted->n_at; i++) {
        FOR_EACH_FACT_IN (fact, &part->facts, years, KIND(PERIOD_DEFINED)) {
            if (ok && fact->index == wanted->at[i]->index && fact->event == wanted->at[i]->event) {
                ok = SOURCE_ADD(part, &periods, at, fact);
            }
        }
    }
    ok = ok && pages_of_marks(part, pupil, results_days(&periods), &pages) &&
        results_add(part, pupil, 0, &pages, &periods, &results);
    reply->results = results.at;
    reply->n_results = results.n_at;
    return ok;
}

bool results_encoded(
    struct source *source, uint64_t pupil, const struct period_list *periods, struct bytes *encoded)
{
    Zhurnal__V1__GetDiaryResponse reply = ZHURNAL__V1__GET_DIARY_RESPONSE__INIT;
    struct source part;
    struct cache_rows rows = {0};
    struct cache_key key = {.kind = CACHE_RESULTS, .school = source->facts.school, .id = pupil};
    uint8_t *ids = arena_alloc(source->arena, periods->n_at * sizeof(uint64_t) + 1);
    if (ids == NULL) {
        return false;
    }
    size_t head = put_ids(periods, ids);
    for (size_t i = 0; i < periods->n_at; i++) {
        key.from = key.from * HUNDREDTHS + periods->at[i]->period.period;
    }
    if (source_find_part(source, &key, encoded) && encoded->size >= head &&
        memcmp(encoded->data, ids, head) == 0) {
        *encoded = bytes_of(encoded->data + head, encoded->size - head);
        return true;
    }
    source_begin_part(&part, source, &rows);
    if (!make_results(&part, pupil, periods, &reply) ||
        !encode_message(&reply.base, source->arena, encoded)) {
        return false;
    }
    uint8_t *whole = arena_alloc(source->arena, head + encoded->size);
    if (whole != NULL) {
        memcpy(whole, ids, head);
        memcpy(whole + head, encoded->data, encoded->size);
        source_put_part(source, &key, &rows, bytes_of(whole, head + encoded->size));
    }
    return whole != NULL;
}

/* ---- marks from elsewhere ---- */

/* `fact` is the mark itself, or the sheet of another school that lists the mark. */
static bool add_brought(struct source *source, const Zhurnal__V1__BroughtMark *wanted,
    const struct fact *fact, uint32_t kind, uint32_t number, struct brought_list *list)
{
    Zhurnal__V1__BroughtMark *brought = source_new(source, &zhurnal__v1__brought_mark__descriptor);
    Zhurnal__V1__Mark *mark = source_new(source, &zhurnal__v1__mark__descriptor);
    if (brought == NULL || mark == NULL) {
        return false;
    }
    mark->mark_kind = (Zhurnal__V1__MarkKind)kind;
    mark->number = number;
    *brought = *wanted;
    brought->mark = mark;
    brought->author = fact->author;
    brought->author_name = source_person_name(source, fact->author);
    brought->recorded_at_ms = fact->recorded_at_ms;
    return brought->author_name != NULL && SOURCE_ADD(source, list, at, brought);
}

/* Returns the shortest period that includes the day (a quarter and not its year), or NULL. */
static const struct fact *period_of(const struct period_list *periods, uint32_t day)
{
    const struct fact *found = NULL;
    for (size_t i = 0; i < periods->n_at; i++) {
        const struct fact *period = periods->at[i];
        bool is_shorter = found == NULL || period->period.first_day > found->period.first_day ||
            period->period.last_day < found->period.last_day;
        if (has_marks(period) && has_day(period, day) && is_shorter) {
            found = period;
        }
    }
    return found;
}

struct bringing {
    struct source *source;
    uint64_t pupil;
    const struct period_list *periods;
    struct brought_list *list;
};

static bool bring_mark(void *arg, const struct fact *fact)
{
    const struct bringing *b = arg;
    if (fact->kind != KIND(MARK_SET) || fact->mark.pupil != b->pupil ||
        !facts_in_force(&b->source->facts, fact)) {
        return true;
    }
    const struct fact *period = period_of(b->periods, fact->day);
    Zhurnal__V1__BroughtMark brought = ZHURNAL__V1__BROUGHT_MARK__INIT;
    if (period == NULL) {
        return true;
    }
    brought.day = fact->day;
    brought.weight = reading_weight(b->source, fact->mark.page, fact);
    brought.period = period->period.period;
    return add_brought(b->source, &brought, fact, fact->mark.mark_kind, fact->mark.number, b->list);
}

static bool is_asked(const struct period_list *periods, uint64_t period)
{
    for (size_t i = 0; i < periods->n_at; i++) {
        if (periods->at[i]->period.period == period) {
            return true;
        }
    }
    return false;
}

bool results_brought(struct source *source, uint64_t pupil, const struct fact *opened,
    const struct page_list *pages, const struct period_list *periods, struct brought_list *list)
{
    const struct fact_list finals = finals_of(source, pupil, opened->page.subject);
    const struct day_span days = results_days(periods);
    struct bringing bringing = {source, pupil, periods, list};
    bool ok = true;
    for (size_t i = 0; ok && i < pages->n_at; i++) {
        const struct fact *other = pages->at[i]->opened;
        if (other->page.subject == opened->page.subject && other->page.page != opened->page.page &&
            !pages_is_again(pages, i)) {
            ok = days_results(
                &source->facts, other->page.page, days.from, days.to, bring_mark, &bringing);
        }
    }
    FOR_EACH_FACT_IN (fact, &source->facts, finals, ANY_KIND) {
        Zhurnal__V1__BroughtMark brought = ZHURNAL__V1__BROUGHT_MARK__INIT;
        brought.period = fact->final.period;
        if (ok && fact->final.of_lessons && is_asked(periods, fact->final.period)) {
            ok = add_brought(
                source, &brought, fact, fact->final.mark_kind, fact->final.number, list);
        }
    }
    return ok;
}
