/* Each report answers within its limits about a whole year of a large school: 66 classes in two
 * shifts, with own bells for grade 1, a club and a ГПД. */
#include "proto/short_names.h"
#include "tests/bench/count_rows.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdlib.h>

/* A day later the head would close the year, although nobody signs the pages of the clubs. */
enum { FIRST_DAY = 20260901, LAST_DAY = 20270525, BATCH = 1000 };

struct fixture {
    struct year year;
    struct journal journal;
    uint64_t class_id; /* Of the second shift. */
    uint64_t period;   /* The longest quarter. */
};

static void choose_arguments(struct fixture *f)
{
    struct arena arena;
    struct txn views;
    struct facts facts;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    txn_begin_read(&views, &f->journal.views.env);
    facts_init(&facts, &views, f->journal.facts, &arena, f->year.schools[0]);
    FOR_EACH_FACT (set, &facts, ROW_CALENDAR, 0, KIND(CLASS_SHIFT_SET)) {
        f->class_id = set->class_formed.class_id;
    }
    FOR_EACH_FACT (fact, &facts, ROW_YEARS, 0, KIND(PERIOD_DEFINED)) {
        if (fact->period.period_kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER &&
            fact->period.first_day / 100 == 202701) {
            f->period = fact->period.period;
        }
    }
    txn_abort(&views);
    arena_reset(&arena);
    assert_true(f->class_id != 0 && f->period != 0);
}

static int set_up(void **state)
{
    const struct school_options options = {.seed = 1,
        .parallels = SCHOOL_PARALLELS_MAX,
        .day = FIRST_DAY,
        .utc_offset_minutes = 180,
        .whole_day = true,
        .in_good_order = true};
    uint64_t counts[YEAR_TIMELINESS] = {0};
    struct fixture *f = calloc(1, sizeof *f);
    *state = f;
    year_write_until(&f->year, &options, JOURNAL_LEVEL_MAX, LAST_DAY);
    (void)ledger_open_journal(&f->year.ledger, &f->journal, "views");
    assert_int_equal(
        ledger_apply(&f->year.ledger, &f->journal, f->year.ledger.last, BATCH), STATUS_OK);
    const uint64_t refused = year_count(&f->year, &f->journal, counts);
    if (refused != 0) {
        const struct verdict verdict = ledger_verdict(&f->journal, refused);
        char sentence[VERDICT_SENTENCE_SIZE];
        fail_msg("entry %" PRIu64 " was refused: %s", refused,
            verdict_sentence(&verdict, VERDICT_ENGLISH, sentence));
    }
    choose_arguments(f);
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    journal_close(&f->journal, false);
    year_close(&f->year);
    free(f);
    return 0;
}

static int64_t value_for(const struct fixture *f, const struct report_parameter *parameter)
{
    switch ((int)parameter->kind) {
    case ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_CLASS:
        return (int64_t)f->class_id;
    case ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_PERIOD:
        return (int64_t)f->period;
    default:
        return strcmp(parameter->name, "from") == 0 ? FIRST_DAY : LAST_DAY;
    }
}

static size_t rows_of(struct fixture *f, const struct report *report)
{
    int64_t values[REPORT_PARAMETERS_MAX] = {0};
    struct error err;
    size_t rows;
    for (size_t i = 0; i < report->parameter_count; i++) {
        values[i] = value_for(f, &report->parameters[i]);
    }
    const double begun = cpu_ms();
    if (count_rows_try(&f->year, &f->journal, report, values, &rows, &err) != STATUS_OK) {
        fail_msg("%s: %s", report->name, err.text);
    }
    print_message("%s: %zu rows, %.0f ms\n", report->name, rows, cpu_ms() - begun);
    return rows;
}

static void each_report_stays_within_its_limits(void **state)
{
    static const char *const never_empty[] = {
        "absences", "attendance", "journals", "substitutions", "workload"};
    struct report report;
    for (const char *at = NULL; catalogue_next(&at, &report);) {
        const size_t rows = report.roles != 0 ? rows_of(*state, &report) : 0;
        for (size_t i = 0; i < sizeof never_empty / sizeof *never_empty; i++) {
            assert_true(rows > 0 || strcmp(report.name, never_empty[i]) != 0);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {TEST_WITH_FIXTURE(each_report_stays_within_its_limits)};
    return cmocka_run_group_tests_name("journal/reports/large", tests, NULL, NULL);
}
