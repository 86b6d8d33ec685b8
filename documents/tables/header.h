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
    HEADING_TEXT,  /* Also unknown. A row that begins with it is not a header's upper line. */
    HEADING_FIELD, /* Says what its column holds: «Кабинет». */
    HEADING_MARGIN, /* A field that begins a header if a value follows it: «Урок | Понедельник». */
    HEADING_KEY,   /* A field that makes a header by itself: «ФИО». */
    HEADING_LINE,  /* Says what its row holds for each column: «Вес». */
    HEADING_PLAIN, /* A value that may as well be data, or a part of a caption: a number. */
    HEADING_VALUE, /* A value that applies to its column: «02.09». */
    HEADING_AXIS,  /* A value of which two with the same `field` make a header: «5А | 5Б». */
};

struct heading {
    enum heading_sense sense;
    int field;      /* A form's field, or an axis that the kind numbers from 0. */
    bool is_placed; /* It applies only from its column on, even if it is alone in its row. */
};

struct header {
    const struct sheet *sheet;
    enum table_row_kind *kinds; /* The kind of each row of the whole sheet. */
    size_t begin, end;          /* Its own rows. Both are 0 if the sheet has no header. */
    size_t lines;               /* Its rows with headings. A last row «1 | 2 | 3» has none. */
    size_t main;                /* The row by which it was recognised as a header. */
    size_t corner, margin;      /* The column of its key or first field; the first value column. */
    bool has_key;               /* Also true if names are below an empty corner. */
    size_t width;               /* Another table begins in this column, or the sheet ends. */
    /* Its rows: from the sheet's top, or else `begin`, to the next header with other columns. */
    size_t rows_begin, rows_end;
    void *columns; /* The columns as table_kind.read has parsed them. */
    struct header *next;
};

struct found_table;

struct table_kind {
    /* A list has `form`, and a grid `heading_of`, which is not called for an empty cell. */
    const struct table_form *form;
    struct heading (*heading_of)(const void *arg, const char *text);
    /* Whether a row that looks like a header is data of the header above it. May be NULL. */
    bool (*is_data)(const void *arg, const struct header *above, size_t row);
    /* Is called once for each header, from the top. It reads the columns. Below the header, all
     * rows that were not recognised have TABLE_DATA. It sets the kinds of those that are no data:
     * TABLE_HEADING for a possible caption. May be NULL: the sheet has one list. */
    void (*read)(void *arg, struct header *header);
    void *arg;
    /* Is called after `read` for each table, and gives its cells their roles. May be NULL. */
    void (*propose)(void *arg, const struct found_table *table);
    bool has_no_line_above; /* Data rows look like header lines, so the main line is first. */
    bool follows_prose;     /* The first header of a grid may be far down. */
};

/* Finds the first header, but not yet its rows. Returns false if there is none. */
bool header_find(struct header *header, const struct sheet *sheet, const struct table_kind *kind);
/* Finds the header again in `part`, which has the columns of its sheet before header->width. A grid
 * always keeps a header. */
void header_find_in_part(
    struct header *header, const struct sheet *part, const struct table_kind *kind);
/* Call it after header_find(), which must have found a header if the kind is a grid. It finds the
 * further headers, and the kinds of all rows. `choices` may be NULL. Returns false if the arena is
 * used up. */
bool header_find_rows(struct header *first, const struct table_kind *kind,
    const struct table_choices *choices, struct notes *notes);

#endif
