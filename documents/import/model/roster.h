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
    const char *fields[ROSTER_COLUMN_COUNT]; /* "" where there is none. */
    const struct value_dates *dates;         /* What its table shows about the order of dates. */
    /* It is of another school, or to be deleted. What refers to it is left out too. */
    bool is_left_out;
    /* In the journal, of a row with a sourcedId. It changes if the journal knows the thing by name.
     */
    uint64_t id;
    void *thing; /* What model.h makes of it, or NULL. */
    struct roster_row *next;
};

struct roster_rows {
    struct roster_row *first, *last;
    size_t count;
    struct value_dates dates;
    const struct sheet *sheet; /* NULL if the table is missing, or of a JSON file. */
};

struct roster {
    struct roster_rows tables[ROSTER_TABLE_COUNT];
    struct lookup by_id;
    bool is_set;       /* Otherwise the files are plain lists, and the tables are empty. */
    bool is_oneroster; /* A manifest says so. Then an endDate is the day after the last one. */
    /* Another system has written it. Data that the journal cannot store is skipped, not refused. */
    bool is_foreign;
    bool is_export; /* A journal like this one has written it, so its people are as they were. */
    bool has_guardians; /* The users have a column for them, even an empty one. JSON has all
                           columns. */
    const struct sheet *line_items, *results, *categories; /* Each may be NULL. */
    const struct roster_row *org;                          /* The school. NULL: none is chosen. */
    uint64_t school;
};

#define ROSTER_EACH(row, l, table)                                                    \
    for (struct roster_row * (row) = (l)->roster->tables[table].first; (row) != NULL; \
         (row) = (row)->next)
/* Only the rows that are not left out. */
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
/* In any letter case. Returns ROSTER_TABLE_COUNT if no table has this name. */
enum roster_table roster_table_find(const char *name);
const struct table_field *roster_field(enum roster_column column);
bool roster_has_column(enum roster_table table, enum roster_column column);

/* ---- ids ---- */

/* A sourcedId that is a number is the id in the journal. Any other is hashed. */
uint64_t roster_id(uint64_t school, enum roster_table table, const char *sourced_id);
/* Gives each row its id, and reports duplicate sourcedIds. */
void roster_index(struct lists *l);
/* NULL: there is no such row. It may be one that is left out. */
struct roster_row *roster_find(const struct lists *l, enum roster_table table, const char *id);

/* ---- fields.c: the value of a field. Each function says what is wrong. ---- */

const char *field_text(struct lists *l, const struct roster_row *row, enum roster_column column);
/* 0 if it is empty or wrong. */
uint32_t field_date(struct lists *l, const struct roster_row *row, enum roster_column column);
/* The last day that endDate includes. */
uint32_t field_last_day(struct lists *l, const struct roster_row *row);
unsigned field_number(struct lists *l, const struct roster_row *row, enum roster_column column,
    unsigned high, unsigned otherwise);
/* "1-4, 9" as bits: 1 << number. 0 if it is empty or wrong. */
uint32_t field_numbers(
    struct lists *l, const struct roster_row *row, enum roster_column column, unsigned high);
unsigned field_time(struct lists *l, const struct roster_row *row, enum roster_column column);
bool field_yes(
    struct lists *l, const struct roster_row *row, enum roster_column column, bool otherwise);
/* `words` ends with NULL. Each is for value_is(), and begins with its usual spelling. Returns the
 * number of the one that fits; an empty field is the first. */
unsigned field_word(struct lists *l, const struct roster_row *row, enum roster_column column,
    const char *const *words);
/* NULL if the field names no row of that table, or one that is left out. */
struct roster_row *field_row(struct lists *l, const struct roster_row *row,
    enum roster_column column, enum roster_table table);
/* The next of several ids with spaces, commas or semicolons between them; NULL after the last. */
const char *field_next_id(struct lists *l, const char **at);
bool field_has_id(struct lists *l, const char *ids, const char *wanted);

#endif
