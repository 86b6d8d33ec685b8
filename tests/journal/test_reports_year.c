/* Reports of a realistic school, whose tables are kept while its year goes by. */
#include "base/sha256.h"
#include "journal/reports/reports.h"
#include "journal/reports/table_files.h"
#include "tests/lib/test.h"
#include "tests/lib/year.h"

#include <sqlite3.h>
#include <stdlib.h>

enum { FIRST_DAY = 20260901, LAST_DAY = 20270526, WEEK_FROM = 20260914, WEEK_TO = 20260918 };
enum { BATCH = 64, PIECES = 24, EARLY_PIECES = 4, REPORTS_MAX = 32 };
enum { SPARE_STEPS = 3000 }; /* For rare events. A pass through all lessons takes more. */

struct fixture {
    struct year year;
    struct journal journal;
};

/* What a report has answered, and what that has cost. */
struct outcome {
    uint8_t rows[SHA256_SIZE];
    unsigned steps; /* Of SQLite, so the speed of the machine does not count. */
};

static unsigned steps_taken;

static int count_steps(unsigned event, void *arg, void *statement, void *time)
{
    (void)event;
    (void)arg;
    (void)time;
    steps_taken += (unsigned)sqlite3_stmt_status(statement, SQLITE_STMTSTATUS_VM_STEP, true);
    return 0;
}

/* SQLite calls it for each new connection. Those that only read are of queries. */
static int watch_queries(sqlite3 *db, char **message, const sqlite3_api_routines *api)
{
    (void)message;
    (void)api;
    return sqlite3_db_readonly(db, "main") == 1
        ? sqlite3_trace_v2(db, SQLITE_TRACE_PROFILE, count_steps, NULL)
        : SQLITE_OK;
}

static int set_up(void **state)
{
    const struct school_options options = {
        .seed = 1, .grade_from = 5, .grade_to = 6, .fill = 12, .day = FIRST_DAY};
    struct fixture *f = calloc(1, sizeof *f);
    year_write(&f->year, &options, JOURNAL_LEVEL_MAX);
    (void)ledger_open_journal(&f->year.ledger, &f->journal, "views");
    *state = f;
    assert_int_equal(sqlite3_auto_extension((void (*)(void))watch_queries), SQLITE_OK);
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

static void apply_pieces(struct fixture *f, unsigned count)
{
    struct ledger *ledger = &f->year.ledger;
    assert_int_equal(
        ledger_apply(ledger, &f->journal, ledger->last * count / PIECES, BATCH), STATUS_OK);
}

/* The next report that asks for days alone. */
static bool next_report(const char **at, struct report *report)
{
    while (catalogue_next(at, report)) {
        if (report->roles != 0 &&
            report->parameters[0].kind == ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_DAY) {
            return true;
        }
    }
    return false;
}

static void hash_rows(const struct query_answer *answer, uint8_t hash[SHA256_SIZE])
{
    struct sha256 sha;
    sha256_init(&sha);
    for (size_t i = 0; i < answer->count; i++) {
        uint8_t *bytes = malloc(protobuf_c_message_get_packed_size(&answer->parts[i].base));
        sha256_update(&sha, bytes, protobuf_c_message_pack(&answer->parts[i].base, bytes));
        free(bytes);
    }
    sha256_final(&sha, hash);
}

static struct outcome run(
    struct fixture *f, const struct report *report, uint32_t from_day, uint32_t to_day)
{
    Zhurnal__V1__RunReportRequest request = ZHURNAL__V1__RUN_REPORT_REQUEST__INIT;
    Zhurnal__V1__Argument days[REPORT_PARAMETERS_MAX];
    Zhurnal__V1__Argument *list[REPORT_PARAMETERS_MAX];
    struct outcome outcome = {0};
    struct query query = {0};
    struct query_answer answer = {0};
    struct arena arena;
    struct error err;
    struct txn views;
    struct log_reader log;
    const struct journal_reader reader = {.views = &views,
        .journal = &f->journal,
        .log = &log,
        .caller = &ledger_auditor,
        .now_ms = f->year.ledger.clock_ms};
    request.school = f->year.schools[0];
    request.name = (char *)(uintptr_t)report->name;
    request.arguments = list;
    for (size_t i = 0; i < report->parameter_count; i++) {
        zhurnal__v1__argument__init(&days[i]);
        days[i].name = (char *)(uintptr_t)report->parameters[i].name;
        days[i].value = strcmp(days[i].name, "from") == 0 ? from_day : to_day;
        list[request.n_arguments++] = &days[i];
    }
    arena_init(&arena, READING_ARENA_LIMIT);
    txn_begin_read(&views, &f->journal.views.env);
    log_reader_open(&log, &f->year.ledger.log);
    steps_taken = 0;
    while (answer.count == 0) {
        if (reports_run(&reader, &request, &query, &arena, &answer, &err) != STATUS_OK) {
            fail_msg("report %s: %s", report->name, err.text);
        }
    }
    outcome.steps = steps_taken;
    hash_rows(&answer, outcome.rows);
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    txn_abort(&views);
    arena_reset(&arena);
    return outcome;
}

static size_t run_all(
    struct fixture *f, uint32_t from_day, uint32_t to_day, struct outcome outcomes[REPORTS_MAX])
{
    struct report report;
    size_t count = 0;
    for (const char *at = NULL; next_report(&at, &report); count++) {
        assert_true(count < REPORTS_MAX);
        outcomes[count] = run(f, &report, from_day, to_day);
    }
    return count;
}

/* The journal grows to six times its size. Two reports must look further: documents are numbered
 * through the year, and the texts of any day may be due. */
static void a_report_of_a_week_does_not_read_the_other_weeks(void **state)
{
    struct fixture *f = *state;
    struct outcome early[REPORTS_MAX];
    struct report report;
    size_t i = 0;
    apply_pieces(f, EARLY_PIECES);
    assert_true(run_all(f, WEEK_FROM, WEEK_TO, early) > 0);
    apply_pieces(f, PIECES);
    for (const char *at = NULL; next_report(&at, &report); i++) {
        const struct outcome late = run(f, &report, WEEK_FROM, WEEK_TO);
        if (late.steps > early[i].steps + early[i].steps / 4 + SPARE_STEPS &&
            strcmp(report.name, "documents") != 0 && strcmp(report.name, "retention") != 0) {
            fail_msg("report %s: %u steps have become %u", report.name, early[i].steps, late.steps);
        }
    }
}

static void tables_that_have_grown_answer_as_new_ones_do(void **state)
{
    struct fixture *f = *state;
    struct outcome kept[REPORTS_MAX];
    struct report report;
    size_t i = 0;
    assert_true(catalogue_find("hours", &report));
    for (unsigned piece = EARLY_PIECES; piece <= PIECES; piece++) {
        apply_pieces(f, piece);
        (void)run(f, &report, FIRST_DAY, FIRST_DAY);
    }
    assert_true(run_all(f, FIRST_DAY, LAST_DAY, kept) > 0);
    table_files_clear(f->journal.views.path);
    for (const char *at = NULL; next_report(&at, &report); i++) {
        const struct outcome anew = run(f, &report, FIRST_DAY, LAST_DAY);
        if (memcmp(anew.rows, kept[i].rows, SHA256_SIZE) != 0) {
            fail_msg("report %s differs", report.name);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_report_of_a_week_does_not_read_the_other_weeks),
        TEST_WITH_FIXTURE(tables_that_have_grown_answer_as_new_ones_do),
    };
    return cmocka_run_group_tests_name("journal/reports/year", tests, NULL, NULL);
}
