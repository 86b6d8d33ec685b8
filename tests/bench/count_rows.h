/* Runs a report in a benchmark, as an auditor and without the network. */
#ifndef TESTS_BENCH_COUNT_ROWS_H
#define TESTS_BENCH_COUNT_ROWS_H

#include "journal/reports/reports.h"
#include "tests/lib/year.h"

/* Returns the number of rows. `values` has one for each parameter of the report. */
size_t count_rows(
    struct year *year, struct journal *journal, const struct report *report, const int64_t *values);

/* The same for a test. Returns a status. */
int count_rows_try(struct year *year, struct journal *journal, const struct report *report,
    const int64_t *values, size_t *rows, struct error *err);

/* CPU time, because other programs may use the machine too. */
double cpu_ms(void);

#endif
