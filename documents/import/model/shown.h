/* The tables of the files as the preview shows them: as they will be recorded, each with its
 * choices and questions. ../README.md describes the JSON. Memory and threads: see job.h. */
#ifndef DOCUMENTS_IMPORT_MODEL_SHOWN_H
#define DOCUMENTS_IMPORT_MODEL_SHOWN_H

#include "documents/import/model/job.h"
#include "documents/tables/finder.h"

/* The kinds of keys in the hash table lists.shown, which indexes the preview's tables. */
enum {
    SHOWN_ROW,
    SHOWN_COLUMN,
    SHOWN_QUESTION,
    SHOWN_CHOICES,
    SHOWN_CLASSES,
    SHOWN_PERSON,
    SHOWN_SIGNS,
    SHOWN_UNREAD,
    SHOWN_RESULT,
    SHOWN_SPLIT,
    SHOWN_PARTS,
    SHOWN_TIME
};

/* One setting that applies to a whole table, such as its class. */
struct shown_setting {
    const char *what, *label;   /* For example "class" and «Класс». */
    const char *value;          /* The value of one of the choices, or NULL if unknown. */
    bool is_own;                /* True if the table's own heading gives it; else it is a guess. */
    struct job_choice *choices; /* Several settings may share them. */
    const char *input; /* The type of free text that the answer may be, such as "class", or NULL. */
    const char *question;  /* The question to ask if the value is unknown. */
    const char *otherwise; /* The default answer. NULL: the question blocks the import. */
    const char *shared_by; /* Tables with an equal `shared_by` get one question together. */
    struct job_note *note; /* The question. The caller sets it if it was asked already. */
    const char *key;       /* The question's key. shown_settle() sets it, and `next`. */
    struct shown_setting *next;
};

struct shown_cell {
    const struct shown_line *column;
    const char *text;
    struct place place; /* The value's place in the file. The caller may set it. */
    bool is_left_out;   /* It may be set until the preview is written. */
    struct shown_cell *next;
};

/* A row or a column. The caller sets the label of a new one. Lines are sorted by `order`. */
struct shown_line {
    const char *label;
    uint64_t order;
    struct shown_cell *cells; /* Only for a row: the list of its cells, the newest first. */
    size_t number;            /* In a column: its position after sorting. */
};

struct shown_lines {
    struct shown_line **at;
    size_t count, room;
};

/* A cell's text about a lesson, and how it is split into subject, teacher and room. */
struct shown_text {
    struct place place;
    struct split *split;
    struct shown_text *next;
};

/* A count of what a table contains, such as 12 "marks". */
struct shown_count {
    const char *what;
    size_t count;
};
enum { SHOWN_COUNTS_MAX = 3 };

struct shown_table {
    const struct found_table *found;
    const char *key, *kind;
    const char *corner;                          /* The heading of the labels of the rows. */
    const char *summary;                         /* May be NULL. */
    struct shown_count counts[SHOWN_COUNTS_MAX]; /* The numbers of the summary. */
    size_t unread; /* How many filled cells of the sheet are not in `rows`; by shown_finish(). */
    bool is_left_out;
    struct shown_setting *settings;
    struct shown_lines rows, columns;
    struct shown_text *texts, *last_text;
    struct shown_table *next;
};

/* Adds a table to the preview. `found` must live as long as the import. */
struct shown_table *shown_add(struct lists *l, const struct found_table *found, const char *kind);

/* Returns the options for finding tables: the user's choices, and callbacks that ask the user. */
struct finder_options shown_finder_options(struct lists *l);
/* Asks about the columns of marks that layout detection has not read. Call it after all tables. */
void shown_ask_about_unread(struct lists *l);
/* Returns the key of a question about a text. It contains the text, so the answer fits any file. */
const char *shown_key(struct lists *l, const char *what, const char *text);
/* If the table has a few unexplained signs, requires answers about them, and returns true. */
bool shown_wait_for_signs(struct lists *l, const struct shown_table *table);

/* Returns the user's answer for this setting of the table, or NULL. */
const char *shown_answer(struct lists *l, const struct shown_table *table, const char *what);
/* Adds a setting, and asks for its value if that is unknown. Returns the value in effect, or NULL
 * while the question is open, and if the answer leaves the table out. */
const char *shown_settle(struct lists *l, struct shown_table *table, struct shown_setting setting);
/* Like shown_settle(), for the table's class. Returns whether it is settled. With may_be_none,
 * "no class" is valid, and is assumed without a question unless a class is named further up. */
bool shown_settle_class(
    struct lists *l, struct shown_table *table, struct class_title *title, bool may_be_none);
/* Call it when the table has been read. If too many values do not parse, or if `has_unclear`, it
 * asks whether to import the rest. It settles the markup. Returns whether an answer is awaited. */
bool shown_finish(struct lists *l, struct shown_table *table, bool has_unclear);
/* Whether the user has chosen to skip this sheet's tables that have unclear cells. */
bool shown_skips_unclear(struct lists *l, const struct found_table *found);
/* Returns the question, preceded by the heading that is not understood, if there is one. */
const char *shown_question(struct lists *l, const struct shown_table *table, const char *question);
/* Adds to a sorted list of choices, unless it has the value. */
void shown_offer(struct lists *l, struct job_choice **choices, const char *value, const char *text);

/* Returns the line of this key. New rows are sorted as they arrive, and columns by their key. */
struct shown_line *shown_row(struct lists *l, struct shown_table *table, uint64_t key);
struct shown_line *shown_column(struct lists *l, struct shown_table *table, uint64_t key);
/* Adds a text to a cell. Several texts of one cell are shown beside each other. */
struct shown_cell *shown_put(
    struct lists *l, struct shown_line *row, const struct shown_line *column, const char *text);

/* Sets l->json to the members "tables", "choices" and "markup" of the preview. */
void shown_describe(struct lists *l);
/* Appends `value` to an array of l->json, and returns it. Without memory it fails by longjmp(). */
json_t *shown_append(struct lists *l, json_t *array, json_t *value);

#endif
