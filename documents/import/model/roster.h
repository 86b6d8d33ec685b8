/* A school as tables of text, with the names of OneRoster where it has them: from one JSON file, or
 * from sheets that are called users, classes and so on. Every row knows its place, so that a note
 * can name it. docs/operating/schools.md describes the columns. Memory and threads: job.h. */
#ifndef DOCUMENTS_IMPORT_MODEL_ROSTER_H
#define DOCUMENTS_IMPORT_MODEL_ROSTER_H

#include "documents/import/model/job.h"
#include "documents/tables/table.h"
#include "documents/tables/values.h"

/* The number of a table is hashed into the ids of its rows, so new tables go at the end. */
#define ROSTER_TABLES(ROW)            \
    ROW(ORGS, "orgs")                 \
    ROW(SESSIONS, "academicSessions") \
    ROW(HOLIDAYS, "holidays")         \
    ROW(BELLS, "bells")               \
    ROW(COURSES, "courses")           \
    ROW(USERS, "users")               \
    ROW(CLASSES, "classes")           \
    ROW(ENROLLMENTS, "enrollments")   \
    ROW(TIMETABLE, "timetable")       \
    ROW(DEMOGRAPHICS, "demographics") \
    ROW(ROLES, "roles")

#define ROSTER_TABLE(name, text) ROSTER_##name,
enum roster_table { ROSTER_TABLES(ROSTER_TABLE) ROSTER_TABLE_COUNT };
#undef ROSTER_TABLE

enum roster_column {
#define ROSTER_COLUMN(name, ...) COLUMN_##name,
#include "documents/import/model/roster_columns.def"
#undef ROSTER_COLUMN
    ROSTER_COLUMN_COUNT
};

struct roster_row {
    struct place place;
    const char *fields[ROSTER_COLUMN_COUNT]; /* A missing field is "". */
    const struct value_dates *dates;         /* The order of day and month in the row's table. */
    /* The row is of another school, or is to be deleted. Rows that refer to it are left out too. */
    bool is_left_out;
    /* The journal's id for a row with a sourcedId. It changes if the thing is matched by its
     * name. */
    uint64_t id;
    void *thing; /* The list_year, list_class or list_person made from the row, or NULL. */
    struct roster_row *next;
};

struct roster_rows {
    struct roster_row *first, *last;
    size_t count;
    struct value_dates dates;
    const struct sheet *sheet; /* NULL if the table is missing, or comes from JSON. */
};

struct roster {
    struct roster_rows tables[ROSTER_TABLE_COUNT];
    struct lookup by_id;
    bool is_set;       /* If false, the files are plain lists, and the tables are empty. */
    bool is_oneroster; /* Set by a manifest. Then an endDate is the day after the last day. */
    /* Another system wrote the roster. Data that the journal cannot store is only skipped. */
    bool is_foreign;
    bool is_export;     /* The roster is this product's export, so people are taken unchanged. */
    bool has_guardians; /* `users` has a column of guardians, even if empty. JSON always has. */
    const struct sheet *line_items, *results, *categories; /* Each may be NULL. */
    const struct roster_row *org;                          /* The school's row, or NULL. */
    uint64_t school;
};

#define ROSTER_EACH(row, l, table)                                                    \
    for (struct roster_row * (row) = (l)->roster->tables[table].first; (row) != NULL; \
         (row) = (row)->next)
/* Iterates over a table's rows, and skips those with is_left_out. */
#define ROSTER_EACH_TAKEN(row, l, table)                                                     \
    for (struct roster_row * (row) = roster_skip_left_out((l)->roster->tables[table].first); \
         (row) != NULL; (row) = roster_skip_left_out((row)->next))
struct roster_row *roster_skip_left_out(struct roster_row *row);

/* ---- reading ---- */

void roster_read_json(struct lists *l, const struct lists_file *file);
/* oneroster.c: chooses the school, gives the rows their ids, and leaves rows out. */
void roster_prepare(struct lists *l);

struct roster_row *roster_add(struct lists *l, enum roster_table table, struct place place);
const char *roster_table_name(enum roster_table table);
/* Finds a table by its name, in any letter case. Returns ROSTER_TABLE_COUNT if there is none. */
enum roster_table roster_table_find(const char *name);
const struct table_field *roster_field(enum roster_column column);
bool roster_has_column(enum roster_table table, enum roster_column column);

/* ---- ids ---- */

/* Returns the journal's id for a sourcedId. A number is used as it is, and any other is hashed. */
uint64_t roster_id(uint64_t school, enum roster_table table, const char *sourced_id);
/* Gives each row its id, and reports duplicate sourcedIds. */
void roster_index(struct lists *l);
/* Returns the row with this sourcedId, even if it is left out, or NULL. */
struct roster_row *roster_find(const struct lists *l, enum roster_table table, const char *id);

/* ---- fields.c: these parse one field, and report its errors ---- */

const char *field_text(struct lists *l, const struct roster_row *row, enum roster_column column);
/* Returns 0 if the field is empty or invalid. */
uint32_t field_date(struct lists *l, const struct roster_row *row, enum roster_column column);
/* Returns the last day that the row's endDate includes. */
uint32_t field_last_day(struct lists *l, const struct roster_row *row);
unsigned field_number(struct lists *l, const struct roster_row *row, enum roster_column column,
    unsigned high, unsigned otherwise);
/* Parses a list such as "1-4, 9" into bits: 1 << number. Returns 0 if it is empty or invalid. */
uint32_t field_numbers(
    struct lists *l, const struct roster_row *row, enum roster_column column, unsigned high);
unsigned field_time(struct lists *l, const struct roster_row *row, enum roster_column column);
bool field_yes(
    struct lists *l, const struct roster_row *row, enum roster_column column, bool otherwise);
/* Returns the index of the element of `words` that the field matches; 0 for an empty field. `words`
 * ends with NULL. Each element is a list for value_is(), and begins with the usual spelling. */
unsigned field_word(struct lists *l, const struct roster_row *row, enum roster_column column,
    const char *const *words);
/* Returns the row of `table` that the field names, or NULL if there is none or it is left out. */
struct roster_row *field_row(struct lists *l, const struct roster_row *row,
    enum roster_column column, enum roster_table table);
/* Returns the next id of a list separated by spaces, commas or semicolons; NULL after the last. */
const char *field_next_id(struct lists *l, const char **at);
bool field_has_id(struct lists *l, const char *ids, const char *wanted);

#endif
