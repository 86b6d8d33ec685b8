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
    MARKS_COLUMN_KINDS
};

/* What a title, a heading or a row says about its marks. Each part may be zero. */
struct marks_about {
    const char *subject, *work;
    uint32_t day;
    struct value_period period;
};

struct marks_column {
    enum marks_column_kind kind;
    const char *heading;
    struct marks_about about;
};

/* A sheet may have several tables, one below the other. This is the header of one. */
struct marks_header {
    size_t begin, end; /* Its rows. */
    struct marks_column *columns;
    size_t of[MARKS_COLUMN_KINDS]; /* The first column of each kind, or SHEET_WHOLE. */
};

static inline bool marks_is_period(struct value_period period)
{
    return period.kind != ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_UNSPECIFIED || period.number != 0;
}

/* ---- marks_header.c ---- */

/* Finds the rows of the first header that is at or below row `from`, and above `to`. Returns false
 * if there is none. */
bool marks_header_find(
    const struct sheet *sheet, size_t from, size_t to, struct marks_header *header);
/* Reads its columns. `month` is the one that a title names, or 0. Returns false without memory. */
bool marks_header_read(const struct sheet *sheet, const struct marks_options *options,
    unsigned month, struct marks_header *header, struct notes *notes);

/* The subject that a title names: one of the school's, or else a usual one. Otherwise NULL. */
const char *marks_subject_within(
    const char *text, const struct marks_options *options, struct notes *notes);
/* The month that a text such as «Сентябрь 2026» names, or 0. */
unsigned marks_month_within(const char *text);

#endif
