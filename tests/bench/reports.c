/* Measures all reports on a school year. The first one fills the tables, the others only read them.
 *
 *     bench_reports [PARALLELS]      classes of each grade; 2 makes a school of 550 pupils */
#include "journal/reports/reports.h"

#include "journal/reports/checked_pages.h"
#include "tests/bench/count_rows.h"

#include <assert.h>
#include <inttypes.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>

enum { BATCH = 64, PARALLELS = 2, FIRST_DAY = 20260901, LAST_DAY = 20270526, TWO_WEEKS = 20270513 };

struct bench {
    struct year year;
    struct journal journal;
    uint64_t school;
    int64_t class_id, period, from_day;
};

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

static void measure(struct bench *b, const struct report *report, const char *which)
{
    int64_t values[REPORT_PARAMETERS_MAX] = {0};
    for (size_t i = 0; i < report->parameter_count; i++) {
        values[i] = value_for(b, &report->parameters[i]);
    }
    double begun = cpu_ms();
    size_t rows = count_rows(&b->year, &b->journal, report, values);
    (void)printf("| `%s`%s | %.0f ms | %zu |\n", report->name, which, cpu_ms() - begun, rows);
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
