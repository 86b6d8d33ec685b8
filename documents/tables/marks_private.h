/* What the files that read a table of marks share. Only this folder includes this header. */
#ifndef DOCUMENTS_TABLES_MARKS_PRIVATE_H
#define DOCUMENTS_TABLES_MARKS_PRIVATE_H

#include "documents/tables/marks_list.h"

/* What headings say about their marks. Each part may be zero. */
struct marks_about {
    const char *subject, *work;
    uint32_t day;
    unsigned day_number; /* Used if the month is in another cell. */
    struct value_period period;
    unsigned weight;
    unsigned year;  /* The year in which the school year begins. */
    bool is_final;  /* The heading is like «Оценка за период». */
    bool is_faulty; /* The heading is wrong, and a note has already reported that. */
    const struct found_table *table; /* The table for which the heading was read. */
};

struct marks_column {
    markup_role role;
    const char *heading;
    struct marks_about about;
    /* The column's role and text in each header line. A wide heading is in all its columns. */
    markup_role roles[HEADER_LINES_MAX];
    const char *texts[HEADER_LINES_MAX];
    bool needs_day;    /* The heading «ср» is a Wednesday only if the column has a day. */
    bool is_uncertain; /* It is not clear which of the headings above belongs to this column. */
};

struct marks_header {
    struct marks_column *columns;
    size_t of[MARKUP_ROLE_COUNT]; /* The first column of each role, or SHEET_WHOLE. */
    bool is_proposed;
};

/* The school year of MARKS_ANY_YEAR_BEGINS has a 29 February, so every day is valid in it. */
enum { MARKS_WEIGHT_MAX = 255, MARKS_ANY_YEAR_BEGINS = 20230901, CELL_MARKS_MAX = 6 };

/* ---- marks_cell.c ---- */

struct cell_marks {
    struct listed_mark at[CELL_MARKS_MAX];
    size_t count;
    bool has_sign; /* A mark has a plus or a minus, as in "5-". */
};

/* Parses a cell such as "5", "5/4", "н 4" or «н/а». "4,5" may be a mean, so it is not read. */
bool marks_cell_read(const char *text, struct cell_marks *marks);
bool marks_cell_is_empty(const char *text);
/* Asks about the signs in this cell of the walk's row, and returns its text with the answers in
 * their place. That may be "". It is NULL if the user has said not to read such cells.
 * `has_digits`: the table's marks have one digit, so "33" may be two of them. */
const char *marks_cell_explain(const struct walk *walk, size_t column, bool has_digits);

/* ---- marks_header.c ---- */

/* Whether a heading is like «Оценка», and whether it is like «Оценка за период». */
bool marks_names_marks(const char *text);
bool marks_names_final(const char *text);
/* Returns the month that a text such as «Сентябрь 2026» names, or 0. */
unsigned marks_month_within(const char *text);
/* Returns the school year that a cell names, such as «2025/26» or «Январь 2026», or 0. */
unsigned marks_year_within(const char *text, struct notes *notes);
/* Returns the date in «14.10» or «14.10 к/р», or NULL. The text after it becomes *work. */
const char *marks_date_within(
    const struct sheet *sheet, const char *text, const char **work, struct notes *notes);
/* Takes «вес 2» from the end of a heading, and returns the rest. */
const char *marks_take_weight(const char *text, unsigned *weight, struct notes *notes);

/* The table_kind.heading_of for tables of marks. `arg` is not used. */
struct heading marks_heading_of(const void *arg, const char *text);
/* The table_kind.is_data: whether the row continues the pupil above, in another subject or time. */
bool marks_goes_on(const void *arg, const struct header *above, size_t row);
/* Parses the header into a marks_header at head->columns (NULL without memory). It adds no note. */
void marks_header_read(struct header *head, struct title_subjects subjects, struct notes *notes);
/* Gives roles to the cells of the table's header, and to its lines such as «Вес». */
void marks_header_propose(
    const struct found_table *table, const struct finder_options *options, struct notes *notes);

#endif
