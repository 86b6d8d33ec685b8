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
    const char *text; /* Never empty. An answer may have replaced that of the cell. */
    size_t row, last_row, column;
    bool is_above; /* It is in a row without values. */
    bool is_band;  /* It is alone in that row. */
    void *meaning; /* For the caller, who may keep here what it has parsed. */
    const struct found_table *table;
    bool is_checked, is_waiting;
    bool is_of_role;   /* An answer says that the heading only gives its cells a role. */
    markup_role gives; /* That role. */
};

/* The caller sets the first five members, and zeroes the rest. */
struct walk {
    const struct finder_options *options;
    struct notes *notes;
    /* Whether the text fits its role. Otherwise options->ask is called. May be NULL: all do. */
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
    bool has_asked, is_waiting; /* What walk_ask() has found for this table. */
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
/* Whether this cell of the row is for a value, and does not wait for an answer. It may be empty. */
bool walk_has_value(const struct walk *walk, size_t column);
/* Returns the column's heading of this role, or NULL if none applies. walk_text() is then "". */
struct walk_heading *walk_heading(const struct walk *walk, markup_role role, size_t column);
const char *walk_text(const struct walk *walk, markup_role role, size_t column);
struct place walk_place(const struct walk *walk, const struct walk_heading *heading);
/* Sets the state of the value in this column, such as VALUE_USED. */
void walk_settle(const struct walk *walk, size_t column, uint8_t state);

#endif
