/* GetTotals in steps, each of which is short enough for one job of the pool:
 *
 *     totals_check_request(); totals_count_next() as long as there is time; totals_answer()
 *
 * Counts are kept in memory, until the school has a new entry and they are TOTALS_KEPT_MS old.
 *
 * Threads: any, over read transactions. One at a time may use a struct totals. */
#ifndef JOURNAL_REPORTS_TOTALS_TOTALS_H
#define JOURNAL_REPORTS_TOTALS_TOTALS_H

#include "journal/reports/query.h"

enum {
    TOTALS_KEPT_MS = 5 * 60 * 1000,
    TOTALS_KEPT_DAYS = 8, /* Days cached per school. The least recently used are evicted first. */
};

/* The cache of the schools' counts. Zero this struct before its first use. */
struct totals {
    struct kept_counts *kept;
    size_t count;
    uint64_t uses;
};

void totals_deinit(struct totals *totals);

struct totals_call {
    const Zhurnal__V1__GetTotalsRequest *request;
    struct arena *arena; /* It needs READING_ARENA_LIMIT, and may be reset between two steps. */
    struct error *err;
    struct query query; /* The caller sets is_wanted, its argument and disk_budget. */

    int64_t asked_at_ms;    /* totals_check_request() sets this. */
    bool has_more;          /* totals_count_next() sets this if a school may still be waiting. */
    uint64_t failed_school; /* The school that could not be counted, or 0. `err` says why. */
};

/* Checks the requested day and the person's right to ask, not the certificate's right to call.
 * Fails with STATUS_DENIED, STATUS_INVALID or the transaction's status. */
int totals_check_request(const struct journal_reader *reader, struct totals_call *call);
/* Counts one school, or fills a piece of its tables. One school's failure does not end the call. */
int totals_count_next(
    struct totals *totals, const struct journal_reader *reader, struct totals_call *call);
/* *reply is in the arena, and borrows from the log. */
int totals_answer(struct totals *totals, const struct journal_reader *reader,
    struct totals_call *call, const Zhurnal__V1__GetTotalsResponse **reply);

#endif
