#include "journal/reports/pupil_means.h"

/* The cache holds a few classes. Its pages are searched one by one, so a larger one is slower. */
enum { KEPT_BYTES = 2 << 20 };

static void begin_anew(struct pupil_means *means)
{
    arena_reuse(&means->arena);
    source_init(
        &means->source, means->of_query->reader, means->of_query->facts.school, 0, &means->arena);
}

void pupil_means_init(struct pupil_means *means, const struct source *of_query)
{
    *means = (struct pupil_means){.of_query = of_query};
    arena_init(&means->arena, JOURNAL_ARENA_LIMIT);
}

void pupil_means_deinit(struct pupil_means *means)
{
    arena_reset(&means->arena);
}

static bool read_results(struct pupil_means *means, uint64_t pupil, uint64_t period)
{
    if (means->source.arena == NULL || means->arena.used > KEPT_BYTES) {
        begin_anew(means);
    }
    means->pupil = pupil;
    means->period = period;
    means->results = (struct result_list){0};
    const struct fact *defined = results_find_period(&means->source, period);
    const struct period_list periods = {.at = &defined, .n_at = 1};
    struct page_list pages = {0};
    return defined == NULL ||
        (pages_of_marks(&means->source, pupil, results_days(&periods), &pages) &&
            results_add(&means->source, pupil, 0, &pages, &periods, &means->results) &&
            means->arena.status == STATUS_OK);
}

bool pupil_means_find(
    struct pupil_means *means, uint64_t pupil, uint64_t subject, uint64_t period, uint32_t *mean)
{
    *mean = 0;
    if ((pupil != means->pupil || period != means->period) && !read_results(means, pupil, period)) {
        return false;
    }
    for (size_t i = 0; i < means->results.n_at; i++) {
        if (means->results.at[i]->subject == subject) {
            *mean = means->results.at[i]->mean;
        }
    }
    return true;
}
