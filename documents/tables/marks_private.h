/* What the files that read a table of marks share. Only this folder includes this header. */
#ifndef DOCUMENTS_TABLES_MARKS_PRIVATE_H
#define DOCUMENTS_TABLES_MARKS_PRIVATE_H

#include "documents/tables/marks_list.h"

enum marks_column_kind {
    MARKS_NOT_READ,
    MARKS_CELLS, /* It holds marks. */
    /* These say something about all marks of their row. */
    MARKS_NAME,
    MARKS_GIVEN,
    MARKS_PATRONYMIC,
    MARKS_BORN,
    MARKS_CLASS,
    MARKS_SUBJECT,
    MARKS_DAY,
    MARKS_PERIOD,
    MARKS_WORK,
    MARKS_WEIGHT,
    MARKS_COLUMN_KINDS
};

/* What the heading of a column, or a row, says about its marks. Each part may be zero. */
struct marks_about {
    const char *subject, *work;
    uint32_t day;
    struct value_period period;
    unsigned weight;
    unsigned year; /* In which the school year begins. */
};

struct marks_column {
    enum marks_column_kind kind;
    const char *heading;
    struct marks_about about;
    unsigned day_number, month; /* Where they stand apart. The month is that of its own cell. */
    const char *day_text;       /* Otherwise. It gets its year from the table. */
    bool needs_day;             /* Without one, its heading may be that of a mean. */
    bool is_unsure;             /* It is not clear which heading above it is its own. */
    bool is_final;              /* «Оценка за период» */
};

struct marks_header {
    struct value_dates dates;
    struct marks_column *columns;
    size_t of[MARKS_COLUMN_KINDS]; /* The first column of each kind, or SHEET_WHOLE. */
};

/* The year has a 29 February. */
enum { MARKS_WEIGHT_MAX = 255, MARKS_ANY_YEAR_BEGINS = 20230901 };

/* ---- marks_header.c ---- */

/* Returns 0 for an empty cell, and with a warning for what is no weight. */
unsigned marks_weight_read(const char *text, struct place place, struct notes *notes);
/* The school year that a cell names, such as «2025/26» or «Январь 2026», or 0. */
unsigned marks_year_within(const char *text, struct notes *notes);
/* For a table_kind. `arg` is not used. */
struct heading marks_heading_of(const void *arg, const char *text);
/* For the same: whether the row goes on with the pupil above it, in another subject or time. */
bool marks_goes_on(const void *arg, const struct header *above, size_t row);
/* Sets head->columns to a marks_header, or to NULL without memory. It adds no note. */
void marks_header_read(struct header *head, struct title_subjects subjects, struct notes *notes);
/* Makes a copy for one table: with its year, months, period and weights. It tells the table what
 * is left open. Returns false without memory. */
bool marks_header_settle(struct marks_header *header, struct marks_table *table,
    struct title_subjects subjects, struct notes *notes);

#endif
