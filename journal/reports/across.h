/* The rows of a report, and how headings that are given in rows become columns. All is in the
 * source's arena. */
#ifndef JOURNAL_REPORTS_ACROSS_H
#define JOURNAL_REPORTS_ACROSS_H

#include "journal/model/source.h"
#include <zhurnal/v1/report.pb-c.h>

struct report_table {
    char **columns;
    size_t column_count;
    Zhurnal__V1__Row **rows;
    size_t n_rows; /* The number of rows. SOURCE_ADD() needs the name to be n_ plus `rows`. */
};

/* Returns a row with `count` empty values. NULL: no memory. */
Zhurnal__V1__Row *table_row(struct source *source, size_t count);

/* Turns rows into columns. The last two columns hold a heading and a value. Afterwards each heading
 * is a column, in the order of collate(), and rows whose other columns are equal are one row. Such
 * rows must follow each other. False: no memory. */
bool table_across(struct source *source, struct report_table *table);

#endif
