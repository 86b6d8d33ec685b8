#include "journal/rules/means.h"

#include "base/numbers.h"
#include "journal/entry/costs.h"
#include "journal/facts/derive.h"
#include "journal/facts/people.h"
#include "journal/rules/half_years.h"
#include "proto/short_names.h"

#include <stdlib.h>

enum { BUCKETS = 1 << 12, HASH_SHIFT = 64 - 12 };

/* The mean that is being computed, and its sum so far. */
struct question {
    struct means *means;
    struct facts *facts;
    uint64_t pupil, subject;
    uint8_t grade;
    const struct fact *period;
    const struct fact *first; /* The period with which the marks of the mean begin. */
    struct tally sum;
    bool of_lessons;
};

/* ---- marks of lessons ---- */

/* A work whose weight was corrected counts with the new one. */
static uint32_t weight_of(void *arg, const struct fact *mark)
{
    const struct fact *work = mark->mark.work != 0 ? derive_work(arg, mark->mark.work) : NULL;
    return work != NULL ? work->work.weight : mark->mark.weight;
}

/* Allocates in the entry's arena. Returns NULL if the facts' transaction has failed. */
static void *allocate(struct question *q, size_t count, size_t size, size_t cost)
{
    void *memory = arena_alloc_as(q->facts->arena, count * size, count * cost);
    if (memory == NULL) {
        txn_fail(q->facts->txn, q->facts->arena->status);
    }
    return memory;
}

/* A hash table is needed, as a pupil may have had thousands of classes. NULL: txn has failed. */
static struct means_sums **bucket_of(struct question *q, uint64_t page)
{
    if (q->means->sums == NULL) {
        q->means->sums = allocate(q, BUCKETS, sizeof *q->means->sums, COST_BUCKET);
    }
    uint64_t hash = (page ^ q->first->period.first_day) * UINT64_C(0x9E3779B97F4A7C15);
    return q->means->sums != NULL ? &q->means->sums[hash >> HASH_SHIFT] : NULL;
}

/* NULL: the facts' transaction has failed. */
static const struct means_sums *add_up(struct question *q, uint64_t page)
{
    uint32_t first_day = q->first->period.first_day;
    uint32_t last_day = q->period->period.last_day;
    struct means_sums **bucket = bucket_of(q, page);
    struct means_sums *sums = bucket != NULL ? *bucket : NULL;
    while (sums != NULL &&
        (sums->page != page || sums->first_day != first_day || sums->last_day != last_day)) {
        sums = sums->next;
    }
    if (sums != NULL || bucket == NULL) {
        return sums;
    }
    sums = allocate(q, 1, sizeof *sums, COST_MEANS_SUMS);
    if (sums == NULL) {
        return NULL;
    }
    sums->page = page;
    sums->first_day = first_day;
    sums->last_day = last_day;
    sums->pupils = tally_page(q->facts, page, first_day, last_day, weight_of, q->facts);
    sums->next = *bucket;
    *bucket = sums;
    return sums;
}

static void count_page(struct question *q, uint64_t page)
{
    const struct means_sums *sums = add_up(q, page);
    const struct tally *tally = sums != NULL ? tally_find(&sums->pupils, q->pupil) : NULL;
    if (tally != NULL) {
        tally_add(&q->sum, tally);
    }
}

/* ---- the pages of a pupil ---- */

static bool add_page(struct question *q, struct means_pupil *pupil, const struct fact *opened)
{
    struct means_page *pages = arena_grow_as(
        q->facts->arena, pupil->pages, pupil->count, sizeof *pages, COST_MEANS_PAGE, &pupil->room);
    if (pages == NULL) {
        txn_fail(q->facts->txn, q->facts->arena->status);
        return false;
    }
    pupil->pages = pages;
    pupil->pages[pupil->count++] = (struct means_page){
        .page = opened->page.page, .subject = opened->page.subject, .year = opened->page.year};
    return true;
}

/* `owner` is a class, a group, or the pupil himself. */
static bool add_pages_of(struct question *q, struct means_pupil *pupil, uint64_t owner)
{
    bool ok = true;
    FOR_EACH_FACT (fact, q->facts, ROW_PAGES_OF, owner, KIND(PAGE_OPENED)) {
        ok = ok && add_page(q, pupil, fact);
    }
    return ok;
}

/* A pupil may come back to a class: its pages count once. */
static bool find_pages(struct question *q, struct means_pupil *pupil)
{
    const struct fact_list list = facts_with_history(q->facts, ROW_PUPIL, q->pupil, 0);
    uint64_t *owners = allocate(q, list.count + 1, sizeof *owners, COST_MEANS_OWNER);
    size_t count = 0;
    if (owners == NULL) {
        return false;
    }
    FOR_EACH_FACT_IN (move, q->facts, list, ANY_KIND) {
        owners[count] = people_entered(move);
        count += owners[count] != 0;
    }
    qsort(owners, count, sizeof *owners, numbers_compare_at);
    bool ok = true;
    for (size_t i = 0; ok && i < count; i++) {
        ok = (i > 0 && owners[i] == owners[i - 1]) || add_pages_of(q, pupil, owners[i]);
    }
    return ok && add_pages_of(q, pupil, q->pupil);
}

/* NULL: the facts' transaction has failed. */
static const struct means_pupil *pages_of(struct question *q)
{
    struct means_pupil *pupil = q->means->pupils;
    while (pupil != NULL && (pupil->pupil != q->pupil || pupil->changes != q->facts->changes)) {
        pupil = pupil->next;
    }
    if (pupil != NULL) {
        return pupil;
    }
    pupil = allocate(q, 1, sizeof *pupil, COST_MEANS_PUPIL);
    if (pupil == NULL) {
        return NULL;
    }
    pupil->pupil = q->pupil;
    pupil->changes = q->facts->changes;
    pupil->next = q->means->pupils;
    q->means->pupils = pupil;
    return find_pages(q, pupil) ? pupil : NULL;
}

static void count_lessons(struct question *q)
{
    const struct means_pupil *pupil = pages_of(q);
    for (size_t i = 0; pupil != NULL && i < pupil->count; i++) {
        if (pupil->pages[i].subject == q->subject &&
            pupil->pages[i].year == q->period->period.year) {
            count_page(q, pupil->pages[i].page);
        }
    }
}

/* ---- final marks, and marks brought ---- */

static bool is_part_of_year(struct question *q, uint64_t period)
{
    FOR_EACH_FACT (fact, q->facts, ROW_YEARS, 0, KIND(PERIOD_DEFINED)) {
        if (fact->period.period == period) {
            return fact->period.year == q->period->period.year &&
                fact->period.period_kind < PERIOD(YEAR) &&
                !half_years_skips(q->facts, fact, q->grade, q->subject);
        }
    }
    return false;
}

static void count_finals(struct question *q)
{
    FOR_EACH_FACT_OF_PAIR (fact, q->facts, ROW_FINALS, q->pupil, q->subject, ANY_KIND) {
        bool is_wanted = q->of_lessons
            ? fact->final.of_lessons &&
                (fact->final.period == q->period->period.period ||
                    fact->final.period == q->first->period.period)
            : !fact->final.of_lessons && is_part_of_year(q, fact->final.period);
        if (is_wanted) {
            tally_mark(&q->sum, fact->final.mark_kind, fact->final.number, 1);
        }
    }
}

struct mean means_of(struct validation *validation, uint64_t pupil, uint8_t grade, uint64_t subject,
    const struct fact *period)
{
    struct question q = {.means = validation->means,
        .facts = validation->facts,
        .pupil = pupil,
        .subject = subject,
        .grade = grade,
        .period = period,
        .first = half_years_first_part(validation->facts, period, grade, subject),
        .of_lessons = period->period.period_kind < PERIOD(YEAR)};
    if (q.of_lessons) {
        count_lessons(&q);
    }
    if (period->period.period_kind <= PERIOD(YEAR)) {
        count_finals(&q);
    }
    return (struct mean){
        .count = q.sum.marks, .sum = q.sum.sum, .weight = q.sum.weight, .of_lessons = q.of_lessons};
}

bool means_is_far(const struct mean *mean, uint32_t number, const struct scale *scale)
{
    enum { HUNDREDTHS = 100 };
    int64_t difference = (int64_t)number * mean->weight - mean->sum;
    difference = difference < 0 ? -difference : difference;
    return difference * HUNDREDTHS > (int64_t)scale->far_hundredths * mean->weight;
}
