/* The reports of a node: one file of tables for each school, beside the group's views. It is filled
 * from the log when somebody asks, and goes on from where it stands. So a write pays nothing for
 * it.
 *
 * The files are disposable. Nothing in them is flushed. Each start of the node deletes them, and
 * idle ones go earlier.
 *
 * Threads: any one, over read transactions. */
#ifndef NODE_JOURNAL_REPORTS_REPORTS_H
#define NODE_JOURNAL_REPORTS_REPORTS_H

#include "node/journal/reads/shared/reading.h"
#include "node/journal/reports/query.h"

enum {
    /* A school's tables take about 30 MB of disk for a school year. They are deleted when another
     * report runs, and nobody has asked for one of this school for so long. */
    REPORTS_IDLE_MS = 60 * 60 * 1000,
    /* One piece of a fill takes a fraction of a second, so that no read transaction is old, and
     * nobody waits long for another fill of the same school. */
    REPORTS_PIECE_ENTRIES = 4000, /* Of the school. */
    REPORTS_PIECE_RECORDS = 500000,
};

/* Checks the rights and the arguments, reads the log into the school's tables, at most one piece of
 * it, and then runs the report. answer->count 0: the tables are not complete yet, call again.
 *
 * *answer is in the arena, which has READING_ARENA_LIMIT. query holds is_wanted and its argument,
 * the rest is filled in here. */
int reports_run(const struct journal_reader *reader, const Zhurnal__V1__RunReportRequest *request,
    struct query *query, struct arena *arena, struct query_answer *answer, struct error *err);

/* ListReports: those that the actor may run with some arguments. */
int reads_list_reports(struct reading *reading, const void *request, void *reply);

/* Deletes the files of all schools; path is that of the group's views. */
void reports_clear(const char *path);

#endif
