/* The reports that the program holds. Each is one .sql file of this folder, which begins with
 *
 *     -- title: Своевременность записей по учителям
 *     -- parameters: from day, to day
 *     -- roles: head, deputy
 *     -- columns: teacher, entries   (may go on in further such lines)
 *     -- former                      (optional)
 *     -- totals: 2, 3                (optional)
 *     -- across                      (optional)
 *
 * and goes on with one query. A parameter's kind is day, class, period or person, and the query
 * names it as :from. across: the last two columns hold a heading and a value, and become a column
 * for each heading. A column's name that begins with = is an expression, whose value becomes the
 * heading: AS "='Меньше ' || marks_minimum(:to)". totals: the columns that a screen may add up,
 * counted from 1. A line "-- include: cells" stands for the file parts/cells.sql (join.sh).
 *
 * columns: a name for each column, which never changes. former: the query has one more column, the
 * last one. Release 0.1.0 had its heading, and only programs get it.
 *
 * Threads: any. */
#ifndef JOURNAL_REPORTS_CATALOGUE_H
#define JOURNAL_REPORTS_CATALOGUE_H

#include <zhurnal/v1/report.pb-c.h>

#include <stdbool.h>
#include <stdint.h>

enum {
    REPORT_PARAMETERS_MAX = 4,
    REPORT_TOTALS_MAX = 16,
    REPORT_COLUMNS_MAX = 32,
    REPORT_TITLE_SIZE = 160,
    REPORT_WORD_SIZE = 24
};

struct report_parameter {
    char name[REPORT_WORD_SIZE];
    Zhurnal__V1__ParameterKind kind;
};

struct report {
    const char *name; /* `name` and `sql` are static strings. */
    const char *sql;
    char title[REPORT_TITLE_SIZE];
    struct report_parameter parameters[REPORT_PARAMETERS_MAX];
    size_t parameter_count;
    uint32_t roles; /* Bits 1 << role of those who may run it. 0: not a report, like base.sql. */
    uint32_t totals[REPORT_TOTALS_MAX];
    size_t total_count;
    char columns[REPORT_COLUMNS_MAX][REPORT_WORD_SIZE];
    size_t column_count;
    bool across, has_former;
};

/* Reads the next file in the order of names. *at begins as NULL. False: no file is left. */
bool catalogue_next(const char **at, struct report *report);
bool catalogue_find(const char *name, struct report *report);
/* The name of the first report whose query reads this table, directly or through views. It is ""
 * if there is none. */
const char *catalogue_reader_of(const char *table);
/* The text of a file that must be there, such as `base`. */
const char *catalogue_sql(const char *name);

#endif
