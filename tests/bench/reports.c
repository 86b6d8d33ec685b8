/* Measures all reports on a school year. The first one fills the tables, the others only read them.
 *
 *     bench_reports [PARALLELS]      classes of each grade; 2 makes a school of 550 pupils */
#include "journal/reports/reports.h"

#include "journal/reports/checked_pages.h"
#include "tests/lib/year.h"

#include <assert.h>
#include <inttypes.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

enum { BATCH = 64, PARALLELS = 2, FIRST_DAY = 20260901, LAST_DAY = 20270526, TWO_WEEKS = 20270513 };

struct bench {
    struct year year;
    struct journal journal;
    uint64_t school;
    int64_t class_id, period, from_day;
};

/* CPU time, because other programs may use the machine too. */
static double now_ms(void)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
    return (double)now.tv_sec * 1e3 + (double)now.tv_nsec / 1e6;
}

static void write_year(struct bench *b, unsigned parallels)
{
    const struct school_options options = {
        .seed = 1, .parallels = parallels, .day = FIRST_DAY, .utc_offset_minutes = 180};
    year_write(&b->year, &options, JOURNAL_LEVEL_MAX);
    b->school = b->year.schools[0];
    (void)printf("Reports on another school year, of %" PRIu64 " entries and %" PRIu64
                 " events:\n\n"
                 "| Report | Time | Rows |\n|---|---|---|\n",
        b->year.ledger.last, b->year.events);
    (void)ledger_open_journal(&b->year.ledger, &b->journal, "views");
    int status = ledger_apply(&b->year.ledger, &b->journal, b->year.ledger.last, BATCH);
    assert(status == STATUS_OK);
    (void)status;
}

/* ---- one report ---- */

static int64_t value_for(const struct bench *b, const struct report_parameter *parameter)
{
    switch ((int)parameter->kind) {
    case ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_CLASS:
        return b->class_id;
    case ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_PERIOD:
        return b->period;
    default:
        return strcmp(parameter->name, "from") == 0 ? b->from_day : LAST_DAY;
    }
}

/* Returns the number of rows. */
static size_t run(struct bench *b, const struct report *report)
{
    Zhurnal__V1__RunReportRequest request = ZHURNAL__V1__RUN_REPORT_REQUEST__INIT;
    Zhurnal__V1__Argument arguments[REPORT_PARAMETERS_MAX];
    Zhurnal__V1__Argument *list[REPORT_PARAMETERS_MAX];
    struct query query = {0};
    struct query_answer answer = {0};
    struct arena arena;
    struct error err = {0};
    struct txn views;
    struct log_reader log;
    request.school = b->school;
    request.name = (char *)(uintptr_t)report->name;
    request.arguments = list;
    for (size_t i = 0; i < report->parameter_count; i++) {
        zhurnal__v1__argument__init(&arguments[i]);
        arguments[i].name = (char *)(uintptr_t)report->parameters[i].name;
        arguments[i].value = value_for(b, &report->parameters[i]);
        list[request.n_arguments++] = &arguments[i];
    }
    txn_begin_read(&views, &b->journal.views.env);
    log_reader_open(&log, &b->year.ledger.log);
    const struct journal_reader reader = {.views = &views,
        .journal = &b->journal,
        .log = &log,
        .caller = &ledger_auditor,
        .now_ms = b->year.ledger.clock_ms};
    int status = STATUS_OK;
    size_t rows = 0;
    arena_init(&arena, READING_ARENA_LIMIT);
    while (status == STATUS_OK && answer.count == 0) {
        status = reports_run(&reader, &request, &query, &arena, &answer, &err);
    }
    if (status != STATUS_OK) {
        (void)printf("%s: %s\n", report->name, err.text);
    }
    for (size_t i = 0; i < answer.count; i++) {
        rows += answer.parts[i].n_rows;
    }
    arena_reset(&arena);
    (void)log_reader_close(&log);
    txn_abort(&views);
    return rows;
}

static void measure(struct bench *b, const struct report *report, const char *which)
{
    double begun = now_ms();
    size_t rows = run(b, report);
    (void)printf("| `%s`%s | %.0f ms | %zu |\n", report->name, which, now_ms() - begun, rows);
}

static sqlite3 *open_tables(const struct bench *b)
{
    char path[DIRECTORY_PATH_SIZE];
    sqlite3 *db;
    (void)snprintf(path, sizeof path, "%s/reports-%" PRIu64, b->journal.views.path, b->school);
    int result = checked_pages_open(path, SQLITE_OPEN_READWRITE, &db);
    assert(result == SQLITE_OK);
    (void)result;
    return db;
}

/* Any class of the school, and its longest quarter. */
static void choose_arguments(struct bench *b)
{
    sqlite3 *db = open_tables(b);
    sqlite3_stmt *statement;
    int result = sqlite3_prepare_v2(db,
        "SELECT (SELECT max(class_id) FROM class_formed), period FROM period_defined "
        "WHERE period_kind = 'QUARTER' AND number = 3",
        -1, &statement, NULL);
    assert(result == SQLITE_OK);
    (void)result;
    (void)sqlite3_step(statement);
    b->class_id = sqlite3_column_int64(statement, 0);
    b->period = sqlite3_column_int64(statement, 1);
    (void)sqlite3_finalize(statement);
    (void)sqlite3_close(db);
}

/* What the deputy's screens ask for: two weeks, and a quarter whose final marks are all missing. */
static void measure_screens(struct bench *b)
{
    static const char *const names[] = {"attendance", "gaps", "results", "results_counts",
        "results_pupils", "results_subjects", "results_teachers"};
    sqlite3 *db = open_tables(b);
    char *sql =
        sqlite3_mprintf("DELETE FROM final_mark_set_all WHERE period = %lld", (long long)b->period);
    int result = sqlite3_exec(db, sql, NULL, NULL, NULL);
    assert(result == SQLITE_OK);
    (void)result;
    sqlite3_free(sql);
    (void)sqlite3_close(db);
    b->from_day = TWO_WEEKS;
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        struct report report;
        if (catalogue_find(names[i], &report)) {
            measure(b, &report, report.parameter_count > 1 ? ", two weeks" : ", from the means");
        }
    }
}

int main(int argc, char **argv)
{
    static struct bench b;
    struct report report;
    const char *at = NULL;
    unsigned parallels = argc > 1 ? (unsigned)strtoul(argv[1], NULL, 10) : PARALLELS;
    (void)setvbuf(stdout, NULL, _IOLBF, 0);
    write_year(&b, parallels);
    b.from_day = FIRST_DAY;
    bool found = catalogue_find("timeliness", &report);
    assert(found);
    (void)found;
    measure(&b, &report, ", with filling the tables");
    choose_arguments(&b);
    while (catalogue_next(&at, &report)) {
        if (report.roles != 0) {
            measure(&b, &report, "");
        }
    }
    measure_screens(&b);
    journal_close(&b.journal, false);
    year_close(&b.year);
    return EXIT_SUCCESS;
}
