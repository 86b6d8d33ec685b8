/* The markup of a sheet gives each cell one role. Layout detection proposes it, the user corrects
 * it by edits (markup_edits.h), and one reader follows it (walk.h). README.md has an example.
 *
 * All functions also take a part of a sheet. Rows are indexes into sheet->rows, and columns count
 * from 0. Memory and threads: see documents/tables/notes.h. */
#ifndef DOCUMENTS_TABLES_MARKUP_MARKUP_H
#define DOCUMENTS_TABLES_MARKUP_MARKUP_H

#include "documents/tables/finder.h"

enum markup_trait {
    MARKUP_DETAIL =
        1, /* The cell describes one value or row. An empty cell does not repeat the one before. */
    MARKUP_NARROW = 2, /* Above the values, such a heading ends where another heading begins. */
};

/* The roles: ROW(name in C, name in answers and JSON, traits). Those from CLASS on are headings. */
#define MARKUP_ROLES(ROW)                                \
    ROW(NONE, "none", 0)                                 \
    ROW(LABEL, "label", 0)                               \
    ROW(CAPTION, "caption", 0)                           \
    ROW(VALUE, "value", 0)                               \
    ROW(CLASS, "class", 0)                               \
    ROW(WEEKDAY, "weekday", 0)                           \
    ROW(SLOT, "lesson", 0)                               \
    ROW(TEACHER, "teacher", 0)                           \
    ROW(PUPIL, "pupil", 0)                               \
    ROW(YEAR, "year", MARKUP_DETAIL | MARKUP_NARROW)     \
    ROW(SUBJECT, "subject", MARKUP_NARROW)               \
    ROW(MONTH, "month", MARKUP_NARROW)                   \
    ROW(PERIOD, "period", MARKUP_NARROW)                 \
    ROW(DAY, "day", MARKUP_NARROW)                       \
    ROW(PART, "part", MARKUP_DETAIL | MARKUP_NARROW)     \
    ROW(WORK, "work", MARKUP_DETAIL | MARKUP_NARROW)     \
    ROW(WEIGHT, "weight", MARKUP_DETAIL | MARKUP_NARROW) \
    ROW(GIVEN, "given-name", MARKUP_DETAIL)              \
    ROW(PATRONYMIC, "patronymic", MARKUP_DETAIL)         \
    ROW(BORN, "born", MARKUP_DETAIL)                     \
    ROW(TIME, "time", MARKUP_DETAIL)                     \
    ROW(ROOM, "room", MARKUP_DETAIL)                     \
    ROW(DETAILS, "teacher-or-room", MARKUP_DETAIL)       \
    ROW(GROUP, "group", MARKUP_DETAIL)                   \
    ROW(WEEK, "week", MARKUP_DETAIL)                     \
    ROW(HOURS, "hours", MARKUP_DETAIL)                   \
    ROW(HOMEWORK, "homework", MARKUP_DETAIL)
/* An enum without a name, so that a switch need not list all roles. */
#define MARKUP_ROLE(name, key, traits) AS_##name,
enum { MARKUP_ROLES(MARKUP_ROLE) MARKUP_ROLE_COUNT };
#undef MARKUP_ROLE
typedef uint8_t markup_role;

const char *markup_role_key(markup_role role);
bool markup_role_find(const char *key, markup_role *role);
bool markup_role_is(markup_role role, enum markup_trait trait);
/* Whether the role is a heading, like a day or a class, that continues across empty cells. */
bool markup_is_axis(markup_role role);

/* The states of a cell. A value that no reader has taken is reported as not read. HEADING_STRUCK is
 * for a heading that the user has struck out: its values are not read either. */
enum { VALUE_UNTAKEN, VALUE_USED, VALUE_WAITING, VALUE_WRONG, VALUE_LEFT_OUT, HEADING_STRUCK };

/* A cell's row and column within its lesson count from 1, and are less than this limit. */
enum { MARKUP_WITHIN_MAX = 16 };

struct markup_cell {
    markup_role role;
    uint8_t state;
    uint8_t within;  /* Its position in its lesson: row * MARKUP_WITHIN_MAX + column, or 0. */
    bool is_pointed; /* The user, not layout detection, has set the role. */
};

struct markup_row {
    struct markup_cell *cells;
    const char **texts; /* NULL, or for each cell the text that replaces its own, if any. */
    bool is_corrected;  /* A markup edit has said what the row is. */
};

/* Gives a whole sheet an empty markup, which replaces any earlier one. Returns false without
 * memory. */
bool markup_begin(const struct sheet *sheet, struct notes *notes);

/* The cell must be within the sheet. */
struct markup_cell *markup_cell(const struct sheet *sheet, size_t row, size_t column);
/* Unlike markup_cell(), the next two functions also accept a cell outside the sheet. */
markup_role markup_role_at(const struct sheet *sheet, size_t row, size_t column);
void markup_set(const struct sheet *sheet, size_t row, size_t column, markup_role role);
/* Like markup_set(), but also sets the text to read: a heading may be typed amid its columns. */
void markup_set_text(const struct sheet *sheet, size_t row, size_t column, markup_role role,
    const char *text, struct notes *notes);
/* Returns the text of markup_set_text(), or else sheet_spread(). */
const char *markup_text(const struct sheet *sheet, size_t row, size_t column);

/* Sets the state of the table's VALUE_UNTAKEN values. VALUE_LEFT_OUT is set for all its values. */
void markup_settle(const struct found_table *table, uint8_t state);

/* markup_is_misunderstood() fills this, and says whether too many values fail to parse. */
struct markup_count {
    size_t values, wrong;
    /* `filled` counts the non-empty cells that are values, or have no role in a row of data.
     * `unread` counts those of them that are neither VALUE_USED nor VALUE_WAITING. */
    size_t filled, unread;
    struct place first_wrong;
};
bool markup_is_misunderstood(const struct found_table *table, struct markup_count *count);

/* Adds notes for the filled cells that are not read: one for a whole row, or one for a run of cells
 * in a column. A sheet without a markup is skipped. */
void markup_name_unread(const struct sheet *sheet, struct notes *notes);

#endif
