/* Compares what the deputy's two largest reads cost in schools of 20 and of 60 classes: the day of
 * the whole school while two teachers are ill, and the table of pages late in the second quarter.
 *
 *     bench_office */
#include "journal/reads/calls.h"
#include "proto/short_names.h"
#include "tests/bench/count_rows.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    BATCH = 1000,
    ROUNDS = 30,
    SCHOOLS = 2,
    GRADES = 10,
    ILL_TEACHERS = 2,
    FIRST_DAY = 20260901,
    LAST_DAY = 20261216,
    MORNING = 20261217,
};

struct bench {
    struct year year;
    struct journal journal;
    int64_t quarter;
    size_t lessons, uncovered, pages;
    double day_ms[ROUNDS], table_ms[ROUNDS];
};

static void apply(struct bench *b)
{
    int status = ledger_apply(&b->year.ledger, &b->journal, b->year.ledger.last, BATCH);
    assert(status == STATUS_OK);
    (void)status;
}

static const Zhurnal__V1__GetTimetableResponse *read_day(struct bench *b, struct arena *arena)
{
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    const struct ledger_call call = {.caller = &b->year.portal,
        .reading = reads_get_timetable,
        .request = &request.base,
        .reply = &zhurnal__v1__get_timetable_response__descriptor};
    const ProtobufCMessage *reply = NULL;
    actor.person = school_head(b->year.school);
    request.actor = &actor;
    request.school = b->year.schools[0];
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_WHOLE_SCHOOL;
    request.whole_school = true;
    request.from_day = request.to_day = MORNING;
    int status = ledger_read(&b->year.ledger, &b->journal, &call, arena, &reply, NULL);
    assert(status == STATUS_OK);
    (void)status;
    return (const void *)reply;
}

static void record_illness(struct bench *b, uint64_t teacher)
{
    year_append(&b->year, school_head(b->year.school), "ROLE_HEAD",
        "[{\"day\": %d, \"staffAway\": {\"person\": \"%" PRIu64
        "\", \"fromDay\": %d, \"toDay\": %d}}]}",
        MORNING, teacher, MORNING, MORNING);
}

static int64_t find_quarter(struct bench *b, struct arena *arena)
{
    struct txn views;
    struct facts facts;
    uint64_t found = 0;
    txn_begin_read(&views, &b->journal.views.env);
    facts_init(&facts, &views, b->journal.facts, arena, b->year.schools[0]);
    const struct fact_list years = facts_with_history(&facts, ROW_YEARS, 0, 0);
    for (const struct fact *fact = years.at; fact < years.at + years.count; fact++) {
        if (fact->kind == KIND(PERIOD_DEFINED) &&
            fact->period.period_kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER &&
            fact->period.first_day <= LAST_DAY && LAST_DAY <= fact->period.last_day) {
            found = fact->period.period;
        }
    }
    txn_abort(&views);
    return (int64_t)found;
}

static void set_up(struct bench *b, unsigned parallels, struct arena *arena)
{
    const struct school_options options = {.seed = 1,
        .grade_to = GRADES,
        .parallels = parallels,
        .day = FIRST_DAY,
        .utc_offset_minutes = 180};
    year_write_until(&b->year, &options, JOURNAL_LEVEL_MAX, LAST_DAY);
    (void)ledger_open_journal(&b->year.ledger, &b->journal, "views");
    apply(b);
    const Zhurnal__V1__GetTimetableResponse *day = read_day(b, arena);
    for (unsigned i = 0; i < ILL_TEACHERS; i++) {
        const Zhurnal__V1__PlannedLesson *lesson =
            day->lessons[day->n_lessons * (i + 1) / (ILL_TEACHERS + 1)];
        assert(lesson->n_holders > 0);
        record_illness(b, lesson->holders[0]->person);
    }
    apply(b);
    day = read_day(b, arena);
    b->lessons = day->n_lessons;
    for (size_t i = 0; i < day->n_lessons; i++) {
        b->uncovered += day->lessons[i]->absent != 0;
    }
    assert(b->uncovered > 0);
    b->quarter = find_quarter(b, arena);
    arena_reset(arena);
}

static void measure(struct bench *b, const struct report *table, size_t round, struct arena *arena)
{
    double begun = cpu_ms();
    (void)read_day(b, arena);
    arena_reset(arena);
    b->day_ms[round] = cpu_ms() - begun;
    begun = cpu_ms();
    b->pages = count_rows(&b->year, &b->journal, table, &b->quarter);
    b->table_ms[round] = cpu_ms() - begun;
}

/* Other work on the machine only adds time, and so does the first report, which fills the tables.
 */
static double shortest(const double times[ROUNDS])
{
    double least = times[0];
    for (size_t i = 1; i < ROUNDS; i++) {
        least = times[i] < least ? times[i] : least;
    }
    return least;
}

static void print_row(const char *what, double small, double large)
{
    (void)printf("| %s | %.1f | %.1f | %.2f |\n", what, small, large, large / small);
}

int main(void)
{
    static const unsigned parallels[SCHOOLS] = {2, 6};
    static struct bench schools[SCHOOLS];
    struct bench *small = &schools[0];
    struct bench *large = &schools[1];
    struct report table;
    struct arena arena;
    if (!catalogue_find("journals", &table)) {
        return EXIT_FAILURE;
    }
    arena_init(&arena, READING_ARENA_LIMIT);
    for (size_t i = 0; i < SCHOOLS; i++) {
        set_up(&schools[i], parallels[i], &arena);
    }
    /* In turns, so that other work on the machine slows both alike. */
    for (size_t round = 0; round < ROUNDS; round++) {
        measure(small, &table, round, &arena);
        measure(large, &table, round, &arena);
    }
    (void)printf("| | 20 classes | 60 classes | Ratio |\n|---|---|---|---|\n");
    print_row("The school's day, ms", shortest(small->day_ms), shortest(large->day_ms));
    print_row("Its lessons", (double)small->lessons, (double)large->lessons);
    print_row("Those without a teacher", (double)small->uncovered, (double)large->uncovered);
    print_row("The table of pages, ms", shortest(small->table_ms), shortest(large->table_ms));
    print_row("Its pages", (double)small->pages, (double)large->pages);
    for (size_t i = 0; i < SCHOOLS; i++) {
        journal_close(&schools[i].journal, false);
        year_close(&schools[i].year);
    }
    return EXIT_SUCCESS;
}
