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
    bool is_final;              /* «Оценка за период» */
};

struct marks_header {
    size_t begin, end; /* Its rows. */
    size_t corner;     /* The column of the names. In a report it is that of the subjects. */
    struct marks_column *columns;
    size_t of[MARKS_COLUMN_KINDS]; /* The first column of each kind, or SHEET_WHOLE. */
};

enum { MARKS_WEIGHT_MAX = 255 };

/* ---- marks_header.c ---- */

/* Returns 0 for an empty cell, and with a warning for what is no weight. */
unsigned marks_weight_read(const char *text, struct place place, struct notes *notes);
/* The school year that a cell names, such as «2025/26» or «Январь 2026», or 0. */
unsigned marks_year_within(const char *text, struct notes *notes);
/* Finds the rows of the first header that is at or below row `from`, and above `to`. Returns false
 * if there is none. */
bool marks_header_find(
    const struct sheet *sheet, size_t from, size_t to, struct marks_header *header);
/* Reads its columns, and tells the table what they leave open. Returns false without memory. */
bool marks_header_read(const struct sheet *sheet, const struct marks_options *options,
    struct marks_table *table, struct marks_header *header, struct notes *notes);
/* Where a table begins that stands to the right of the one in column `corner`, or sheet->width. */
size_t marks_header_next_table(const struct sheet *sheet, const struct marks_header *header);

#endif
