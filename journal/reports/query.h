/* Runs one report over the tables of its school. The query only reads, and is bounded: in the steps
 * that SQLite may take, in rows, and in memory by the source's arena.
 *
 * Threads: those of the source. */
#ifndef JOURNAL_REPORTS_QUERY_H
#define JOURNAL_REPORTS_QUERY_H

#include "journal/model/source.h"
#include "journal/reports/catalogue.h"

enum {
    QUERY_ROWS_MAX = 20000,
    QUERY_PART_ROWS = 500, /* The most rows in one message of the answer. */
    /* SQLite calls the progress handler after this many steps (0.1 ms). The limit is about 10 s. */
    QUERY_STEPS = 10000,
    QUERY_PAUSES_MAX = 100000,
};

struct query {
    const struct report *report;
    int64_t arguments[REPORT_PARAMETERS_MAX]; /* In the order of the report's parameters. */
    /* Returns false if nobody waits for the answer any more. If it is NULL, the query goes on. */
    bool (*is_wanted)(void *arg);
    void *arg;
    /* Only reports.h uses the next fields. */
    uint64_t disk_budget; /* Bytes for the tables of all schools. 0: as the disk allows. */
    bool is_filling;      /* The last call has left the tables incomplete. */
    /* This call has deleted the tables. It does so only once, so that it cannot loop on a bad
     * disk. */
    bool has_discarded;
};

/* The answer in messages that are small enough to send; at least one. All is in the source's arena.
 */
struct query_answer {
    Zhurnal__V1__RunReportResponse *parts;
    size_t count;
};

/* Runs the query on the database at `path`, which fill.h has filled. Returns STATUS_OK,
 * STATUS_TOO_LARGE, STATUS_CANCELLED, STATUS_NO_MEMORY, STATUS_FULL, STATUS_IO, STATUS_CORRUPT (the
 * file is damaged) or STATUS_BUSY. STATUS_BUSY means that another thread is closing the file: try
 * again. The caller also checks source_status(), because a failed read of the log or the views is
 * not returned here. */
int query_run(const char *path, const struct query *query, struct source *source,
    struct query_answer *answer, struct error *err);

#endif
