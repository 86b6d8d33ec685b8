/* Finds the headers of a sheet, and the rows below each. These rules serve every kind of table. A
 * kind only defines what the text of a cell means to it.
 *
 * In a list each column has a field: «ФИО | Дата рождения». In a grid the columns represent values,
 * such as days or classes. Rows are indexes into sheet->rows. Memory and threads: see notes.h. */
#ifndef DOCUMENTS_TABLES_HEADER_H
#define DOCUMENTS_TABLES_HEADER_H

#include "documents/tables/table.h"

enum { HEADER_LINES_MAX = 4 };

enum heading_sense {
    HEADING_UNKNOWN,
    HEADING_TEXT,  /* An unknown text that cannot begin a header line above the main one. */
    HEADING_FIELD, /* Says what its column holds: «Кабинет». */
    HEADING_MARGIN, /* Names a column, and begins a header if a value follows: «Урок | Вторник». */
    HEADING_KEY,   /* A field that makes a header by itself: «ФИО». */
    HEADING_LINE,  /* Says what its row holds for each column: «Вес». */
    HEADING_PLAIN, /* A bare number: it may be a column's value, data, or a part of a caption. */
    HEADING_VALUE, /* A value that applies to its column: «02.09». */
    HEADING_AXIS,  /* A value of which two with the same `field` make a header: «5А | 5Б». */
};

struct heading {
    enum heading_sense sense;
    int field;      /* An index into table_form.fields, or which axis (days, classes), from 0. */
    bool is_placed; /* The heading applies only from its column on, even if alone in its row. */
};

struct header {
    const struct sheet *sheet;
    enum table_row_kind *kinds; /* The kind of each row of the whole sheet. */
    size_t begin, end;          /* The header's own rows. Both are 0 if the sheet has no header. */
    size_t lines; /* How many of these rows have headings: a last row «1 | 2 | 3» is not counted. */
    size_t main;           /* The row by which it was recognised as a header. */
    size_t corner, margin; /* The column of «ФИО» or the first field; the first value column. */
    bool has_key;          /* It has a HEADING_KEY cell, or an empty cell with names below it. */
    size_t width;          /* Another table begins in this column, or the sheet ends. */
    /* Its table's rows: from `begin` (0 if first) to the next header with different columns. */
    size_t rows_begin, rows_end;
    void *columns; /* The columns as table_kind.read has parsed them. */
    struct header *next;
};

struct found_table;

struct table_kind {
    /* Set `form` for a list, or `heading_of` for a grid. The latter never gets an empty cell. */
    const struct table_form *form;
    struct heading (*heading_of)(const void *arg, const char *text);
    /* Whether a row that looks like a header is data of the header above it. May be NULL. */
    bool (*is_data)(const void *arg, const struct header *above, size_t row);
    /* Parses the columns; is called once for each header, from the top. Unrecognised rows below the
     * header come as TABLE_DATA. It must change the kind of those that are not data, to
     * TABLE_HEADING for a possible caption. May be NULL: the sheet has one list. */
    void (*read)(void *arg, struct header *header);
    void *arg;
    /* Is called after `read` for each table, and gives its cells their roles. May be NULL. */
    void (*propose)(void *arg, const struct found_table *table);
    bool has_no_line_above; /* Seek no header line above the main one: data rows look the same. */
    bool follows_prose;     /* Long text may come first, so search the whole sheet for a header. */
};

/* Finds the first header, but not yet its rows. Returns false if there is none. */
bool header_find(struct header *header, const struct sheet *sheet, const struct table_kind *kind);
/* For tables side by side: finds the header again in `part`, a sheet with only the columns before
 * header->width. A grid keeps its old header row if none is found. */
void header_find_in_part(
    struct header *header, const struct sheet *part, const struct table_kind *kind);
/* Finds the further headers of the sheet, and the kinds of all rows. Call it after header_find(),
 * which must have succeeded if the columns are values such as dates (a grid). `choices` may be
 * NULL. Returns false if the arena is used up. */
bool header_find_rows(struct header *first, const struct table_kind *kind,
    const struct table_choices *choices, struct notes *notes);

#endif
