/* Reports over the small school of rules_fixture.h: filled, run and compared as text. What goes
 * wrong fails the test. */
#ifndef TESTS_LIB_REPORT_FIXTURE_H
#define TESTS_LIB_REPORT_FIXTURE_H

#include "journal/reports/reports.h"
#include "tests/lib/rules_fixture.h"

enum { REPORT_ARGUMENTS_MAX = 4, REPORT_TEXT_SIZE = 64 << 10 };

struct report_call {
    const char *name;
    uint64_t person; /* Whom it is run for; 0: an auditor runs it. */
    Zhurnal__V1__Role role;
    struct {
        const char *name;
        int64_t value;
    } arguments[REPORT_ARGUMENTS_MAX]; /* As far as they have a name. */
};

/* Runs the report, and returns its rows: " | " between cells, a line end after each row, and
 * the first line are the columns. Valid until the next call. */
const char *report_run(struct rules_fixture *f, const struct report_call *call);
/* The same for a report that fails. Returns the status. */
int report_refusal(struct rules_fixture *f, const struct report_call *call);
/* The same for one that may fail or not, and may have any length. */
int report_try(struct rules_fixture *f, const struct report_call *call, struct error *err);

/* Exports the school as zhurnalctl does, from its records alone. The tables that are filled from
 * facts must be the same as the node's. */
void report_check_export(struct rules_fixture *f);

/* How many rows, without that of the columns, have this text in them. */
unsigned report_count(const char *rows, const char *text_wanted);

/* The page has lessons on Mondays, at the first bells, as the office sets it on that day. */
void report_set_timetable(struct rules_fixture *f, uint64_t page, uint32_t day, uint32_t lessons);

#endif
