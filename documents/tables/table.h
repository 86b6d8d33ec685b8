/* A list: what each of its columns means, and which rows hold data. The caller describes the
 * columns that it knows in a form. A sheet that may have several lists is for finder.h.
 *
 *     table_find(&table, sheet, &form, choices, notes);
 *     for each row with table.kinds[row] == TABLE_DATA: table_text(&table, row, MY_FIELD) …
 *     table_report(&table, notes);
 *
 * Before table_report() the caller may change `fields` and `kinds`: it may guess the columns of a
 * table without a header, or find that a row is a heading. Rows are indexes into sheet->rows, and
 * columns count from 0. Memory and threads: see notes.h. */
#ifndef DOCUMENTS_TABLES_TABLE_H
#define DOCUMENTS_TABLES_TABLE_H

#include "documents/tables/workbook.h"

struct table_field {
    const char *key; /* The name for programs and English notes: "birthDate". It matches too. */
    const char *label; /* For the screen and Russian notes: «Дата рождения». It matches too. */
    const char *names; /* More names of the column, as for value_is(): "д.р.|date of birth". */
    bool repeats; /* Several columns may have this field. Otherwise a second one is an error. */
};

struct table_form {
    const struct table_field *fields; /* A field is an index into these. */
    size_t count;
    /* Returns the field that a heading names, or TABLE_NOT_READ. If NULL, `fields` decide. */
    int (*field_of)(const char *heading);
};

/* What the user has chosen for one column, row or sheet: what it holds, or not to read it. */
struct table_choice {
    const struct sheet *sheet;
    uint32_t column; /* Counted from 1. 0: the choice is about a row or the sheet. */
    uint32_t row; /* Counted from 1. If `column` and `row` are 0, the choice is about the sheet. */
    /* "": do not read. Else a table_field.key for a column, or any text to read a row or sheet. */
    const char *key;
};

struct table_choices {
    const struct table_choice *at;
    size_t count;
};

enum table_row_kind {
    TABLE_DATA,
    TABLE_TITLE,   /* Above the header. */
    TABLE_HEADER,  /* Any line of the header, also a row of column numbers, or a repeated header. */
    TABLE_TOTAL,   /* A row such as «Итого: 145». */
    TABLE_HEADING, /* Names the rows below it: «5А класс». Only callers set this. */
    TABLE_OTHER,   /* A signature or a remark, or left out by choice. */
    TABLE_LINE,    /* A line such as «Вес» that is separate from the header of a grid. */
};

enum { TABLE_NOT_READ = -1 };

struct header;

struct table {
    const struct sheet *sheet;
    const struct table_form *form;
    const struct table_choices *choices; /* The user's choices of what to read. May be NULL. */
    bool has_header;
    size_t header, header_end;  /* The header's first row, and the row after the header. */
    size_t begin, end;          /* The table's first row, and the row after its last. */
    const char **headings;      /* For each of sheet->width columns; "" if it has none. */
    int *fields;                /* For each column: its field, or TABLE_NOT_READ. */
    enum table_row_kind *kinds; /* For each row of the sheet. */
};

/* Without a header, only chosen columns have a field, and every row but a total is data. `choices`
 * may be NULL. Returns false if the arena is used up. */
bool table_find(struct table *table, const struct sheet *sheet, const struct table_form *form,
    const struct table_choices *choices, struct notes *notes);

/* Like table_find(), for one header that the finder has found. The user's choices of columns apply
 * only to the first header of a sheet. */
bool table_of_header(struct table *table, const struct header *header,
    const struct table_form *form, const struct table_choices *choices, struct notes *notes);
int table_field_named(const struct table_form *form, const char *heading);

bool table_has_digits(const struct sheet *sheet, size_t row);
/* Whether the row begins with «Итого», «Всего» or the like. */
bool table_is_total(const struct sheet *sheet, size_t row);
/* Returns how many cells of the row have their own text. *first gets the column of the first. */
size_t table_filled(const struct sheet *sheet, size_t row, size_t *first);

/* Returns the user's choice for a column, a row or the sheet (see SHEET_WHOLE), or NULL. */
const char *table_chosen(
    const struct table_choices *choices, const struct sheet *sheet, size_t row, size_t column);
/* Whether to read the sheet. One that is empty, hidden or left out by choice is named as not read.
 */
bool table_wants(
    const struct table_choices *choices, const struct sheet *sheet, struct notes *notes);

/* Returns the first column of a field, or SHEET_WHOLE. */
size_t table_column(const struct table *table, int field);
/* Returns the field's cell, as sheet_spread() does, or "" if no column has the field. */
const char *table_text(const struct table *table, size_t row, int field);
struct place table_place(const struct table *table, size_t row, int field);

/* Reports the columns and rows that are not read, and hidden rows that are. Two columns with one
 * field are an error. */
void table_report(const struct table *table, struct notes *notes);

/* Use this instead of table_report() for a sheet with a markup. It gives each column the role
 * roles[field]. An empty heading cell repeats the one above it, unless `ends` has the bit of its
 * field. */
void table_propose(
    const struct table *table, const uint8_t *roles, unsigned ends, struct notes *notes);

#endif
