/* Finds the headers of a sheet, and the rows below each. These rules serve every kind of table. A
 * kind only defines what the text of a cell means to it.
 *
 * In a list each column has a field: «ФИО | Дата рождения». In a grid the columns stand for values,
 * such as days or classes. Rows are indexes into sheet->rows. Memory and threads: see notes.h. */
#ifndef DOCUMENTS_TABLES_HEADER_H
#define DOCUMENTS_TABLES_HEADER_H

#include "documents/tables/table.h"

enum { HEADER_LINES_MAX = 4 };

enum heading_sense {
    HEADING_UNKNOWN,
    HEADING_TEXT,  /* Unknown too, and a row that begins with it is no line above a header. */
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
    int field;      /* The kind numbers its axes from 0. */
    bool is_placed; /* It applies only from its column on, even if it is alone in its row. */
};

struct header {
    const struct sheet *sheet;
    enum table_row_kind *kinds; /* Of all rows of the sheet. */
    size_t begin, end;          /* Its own rows. Both are 0 if the sheet has no header. */
    size_t lines;               /* How many of them have headings: the last may be «1 | 2 | 3». */
    size_t main;                /* The line that has made it a header. */
    size_t corner, margin;      /* The column of its key or first field; the first of values. */
    bool has_key;               /* Also true if names are below an empty corner. */
    size_t width;               /* Another table begins in this column, or the sheet ends. */
    /* From the top of the sheet, or else from `begin`, to the next header with other columns. */
    size_t rows_begin, rows_end;
    void *columns; /* What table_kind.read has made of it. */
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
    bool has_no_line_above; /* Rows of data look like its lines, so a header begins with the main
                               one. */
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
