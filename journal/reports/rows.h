/* Writes events into the tables of schema.h.
 *
 * Threads: one at a time. */
#ifndef JOURNAL_REPORTS_ROWS_H
#define JOURNAL_REPORTS_ROWS_H

#include "journal/reports/schema.h"

/* The common columns of a row. Days are written 20261123, moments 20261123140511: both in the
 * school's own time. */
struct row_head {
    int64_t id;
    uint32_t day;
    int64_t recorded;
    uint64_t actor;
    const char *acted_as;
    const char *timeliness;
    int64_t due;                   /* The event's time limit. 0: it has none. */
    int64_t replaces;              /* The id of the row that this event corrects. 0: none. */
    const char *correction_reason; /* The name of the reason's enum value. NULL: no reason. */
    uint32_t correction_reason_part;
};

/* The id of the row that a reference leads to; 0: none. */
typedef int64_t (*rows_find_cb)(void *arg, const void *ref);

struct rows {
    sqlite3 *db;
    rows_find_cb find;
    void *arg;
};

/* Each returns an SQLite result code, SQLITE_OK when all is written. */
int rows_add(const struct rows *rows, struct schema_table *table, const struct row_head *head,
    const ProtobufCMessage *message);
/* Copies row `id` and its lists. The copy takes the common columns from `head`, except that it
 * keeps the day, and that `replaces` becomes `id`. */
int rows_copy(const struct rows *rows, const struct schema_table *table, int64_t id,
    const struct row_head *head);
/* Marks the row as retired by the event `gone`. Does nothing if it is retired already. */
int rows_retire(const struct rows *rows, struct schema_table *table, int64_t id, int64_t gone);

/* Runs a statement that returns no row, and makes it ready for the next use. */
int rows_run(sqlite3_stmt *statement);
int rows_prepare(sqlite3 *db, const char *sql, sqlite3_stmt **statement);

#endif
