#include "tests/bench/count_rows.h"

#include <stdio.h>
#include <time.h>

int count_rows_try(struct year *year, struct journal *journal, const struct report *report,
    const int64_t *values, size_t *rows, struct error *err)
{
    Zhurnal__V1__RunReportRequest request = ZHURNAL__V1__RUN_REPORT_REQUEST__INIT;
    Zhurnal__V1__Argument arguments[REPORT_PARAMETERS_MAX];
    Zhurnal__V1__Argument *list[REPORT_PARAMETERS_MAX];
    struct query query = {0};
    struct query_answer answer = {0};
    struct arena arena;
    struct txn views;
    struct log_reader log;
    request.school = year->schools[0];
    request.name = (char *)(uintptr_t)report->name;
    request.arguments = list;
    for (size_t i = 0; i < report->parameter_count; i++) {
        zhurnal__v1__argument__init(&arguments[i]);
        arguments[i].name = (char *)(uintptr_t)report->parameters[i].name;
        arguments[i].value = values[i];
        list[request.n_arguments++] = &arguments[i];
    }
    txn_begin_read(&views, &journal->views.env);
    log_reader_open(&log, &year->ledger.log);
    const struct journal_reader reader = {.views = &views,
        .journal = journal,
        .log = &log,
        .caller = &ledger_auditor,
        .now_ms = year->ledger.clock_ms};
    int status = STATUS_OK;
    *rows = 0;
    arena_init(&arena, READING_ARENA_LIMIT);
    while (status == STATUS_OK && answer.count == 0) {
        status = reports_run(&reader, &request, &query, &arena, &answer, err);
    }
    for (size_t i = 0; i < answer.count; i++) {
        *rows += answer.parts[i].n_rows;
    }
    arena_reset(&arena);
    (void)log_reader_close(&log);
    txn_abort(&views);
    return status;
}

size_t count_rows(
    struct year *year, struct journal *journal, const struct report *report, const int64_t *values)
{
    struct error err = {0};
    size_t rows;
    if (count_rows_try(year, journal, report, values, &rows, &err) != STATUS_OK) {
        (void)printf("%s: %s\n", report->name, err.text);
    }
    return rows;
}

double cpu_ms(void)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
    return (double)now.tv_sec * 1e3 + (double)now.tv_nsec / 1e6;
}
