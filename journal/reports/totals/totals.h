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
    TOTALS_KEPT_DAYS = 8, /* For each school. The least recently used are evicted first. */
};

/* Zero it to begin. */
struct totals {
    struct kept_counts *kept;
    size_t count;
    uint64_t uses;
};

void totals_deinit(struct totals *totals);

struct totals_call {
    const Zhurnal__V1__GetTotalsRequest *request;
    struct arena *arena; /* With READING_ARENA_LIMIT. It may be reset between two steps. */
    struct error *err;
    struct query query; /* The caller sets is_wanted, its argument and disk_budget. */

    int64_t asked_at_ms;    /* By totals_check_request(). */
    bool has_more;          /* By totals_count_next(): a school may still be waiting. */
    uint64_t failed_school; /* Likewise: `err` says why it was not counted. 0: none has failed. */
};

/* STATUS_DENIED, STATUS_INVALID or a transaction's. It checks the person, and not the certificate.
 */
int totals_check_request(const struct journal_reader *reader, struct totals_call *call);
/* Counts one school, or fills one piece of its tables. If the school fails, the call goes on. */
int totals_count_next(
    struct totals *totals, const struct journal_reader *reader, struct totals_call *call);
/* *reply is in the arena, and borrows from the log. */
int totals_answer(struct totals *totals, const struct journal_reader *reader,
    struct totals_call *call, const Zhurnal__V1__GetTotalsResponse **reply);

#endif
