/* The one reader of a markup. It walks the rows of a table, and finds the headings of each value:
 * for each role, the nearest one above it or to its left. Marks, lessons and topics use it.
 *
 *     for each table of a sheet, from the top:
 *         walk_begin(&walk, table);
 *         walk_ask(&walk);
 *         while (walk_next(&walk)) for each column: if (walk_has_value(…)) … walk_heading(…) …
 *
 * Memory and threads: see documents/tables/notes.h. */
#ifndef DOCUMENTS_TABLES_MARKUP_WALK_H
#define DOCUMENTS_TABLES_MARKUP_WALK_H

#include "documents/tables/markup/markup.h"

/* A merged cell is one heading. */
struct walk_heading {
    markup_role role;
    const char *text; /* Never empty. The cell's text, or what the user has said that it means. */
    size_t row, last_row, column;
    bool is_above; /* The heading is above the values, not in a row that has values. */
    bool is_band;  /* The heading is alone in a row without values. */
    void *meaning; /* For the caller, who may keep here what it has parsed. */
    const struct found_table *table;
    bool is_checked, is_waiting;
    bool is_of_role;   /* The user has said that the heading only names the role of its cells. */
    markup_role gives; /* The role that the user has named, if is_of_role is set. */
};

/* The caller sets the first five members, and zeroes the rest. */
struct walk {
    const struct finder_options *options;
    struct notes *notes;
    /* Whether a heading's text fits its role; if not, options->ask is called. NULL: all fit. */
    bool (*understands)(const struct walk_heading *heading, struct notes *notes);
    /* Whether a heading that fits its role is still ambiguous, and is asked about. May be NULL. */
    bool (*is_uncertain)(const struct walk_heading *heading);
    /* Whether the import may omit the values of a heading that is not understood. May be NULL. */
    bool (*may_leave_out)(const struct walk_heading *heading);
    const struct found_table *table;
    const struct sheet *sheet;
    size_t row;         /* The row that is being read. */
    size_t first_value; /* The first column in which the rows so far have values. */
    size_t first_row;   /* The first row of the table that has values. */
    size_t next_row, last_data;
    bool has_asked, is_waiting; /* walk_ask() has run for this table; an answer is missing. */
    /* The headings by role and column: those of the header, and those within the table. */
    struct walk_heading **above[MARKUP_ROLE_COUNT], **within[MARKUP_ROLE_COUNT];
};

/* Reads the headings above the table. Call it for the tables that are left out too. */
void walk_begin(struct walk *walk, const struct found_table *table);
/* For a table that is read: asks about the headings above it that are not understood, and gives the
 * cells below them the roles that the answers say. Returns false while an answer is missing. A
 * second call only returns the same. */
bool walk_ask(struct walk *walk);
/* Returns the user's answer to the question, or NULL. */
const char *walk_answer(const struct walk *walk, const struct text_question *question);
/* Goes to the next row with values. Returns false after the last, and without memory. */
bool walk_next(struct walk *walk);

/* Whether a cell above the table or within it has this role, and a text. */
bool walk_has_role(const struct walk *walk, markup_role role);
/* Whether this cell of the row has AS_VALUE, and needs no answer from the user. It may be empty. */
bool walk_has_value(const struct walk *walk, size_t column);
/* Returns the column's heading of this role, or NULL if none applies. walk_text() is then "". */
struct walk_heading *walk_heading(const struct walk *walk, markup_role role, size_t column);
const char *walk_text(const struct walk *walk, markup_role role, size_t column);
struct place walk_place(const struct walk *walk, const struct walk_heading *heading);
/* Sets the state of the value in this column, such as VALUE_USED. */
void walk_settle(const struct walk *walk, size_t column, uint8_t state);

#endif
