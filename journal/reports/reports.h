/* The reports of a node: one file of tables for each school, beside the group's views. It is filled
 * from the log when somebody asks or rounds.h reaches it, and continues from the last index that it
 * has. So reports do not slow down a write.
 *
 * The files outlive the process, and are disposable: one that is damaged or of another origin is
 * refilled (refresh.h), and idle ones are deleted when disk space is needed (table_files.h).
 *
 * Threads: any one, over read transactions. */
#ifndef JOURNAL_REPORTS_REPORTS_H
#define JOURNAL_REPORTS_REPORTS_H

#include "journal/model/reading.h"
#include "journal/reports/query.h"

/* Checks the rights and the arguments, reads the log into the school's tables, at most one piece of
 * it, and then runs the report. answer->count 0: the tables are not complete yet, call again.
 *
 * *answer is in the arena, which has READING_ARENA_LIMIT. query holds is_wanted, its argument and
 * disk_budget. The rest is filled in here, and the caller keeps it when it calls again. */
int reports_run(const struct journal_reader *reader, const Zhurnal__V1__RunReportRequest *request,
    struct query *query, struct arena *arena, struct query_answer *answer, struct error *err);

/* Only a registered school has tables. */
bool reports_has_school(struct facts *facts);
/* STATUS_NOT_FOUND: the school of reading->source is not registered. */
int reports_check_school(struct reading *reading);

/* Runs queries on the complete tables at `path`, and returns as query_run() does. */
typedef int (*reports_use_cb)(
    void *arg, const char *path, struct reading *reading, struct query *query);
/* Updates the tables of reading->source's school and calls `use`, as reports_run() does after its
 * checks. STATUS_OK without a successful `use`: call again. Check source_status() afterwards. */
int reports_use_tables(struct reading *reading, struct query *query, reports_use_cb use, void *arg);

/* Adds more entries to the tables after a report's caller has left. True: more are left. */
bool reports_fill_piece(const struct journal_reader *reader, uint64_t school, uint64_t disk_budget);

#endif
