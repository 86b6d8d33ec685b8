/* What a school brings along when it begins: classes, subjects, people, groups, assignments and the
 * timetable, as tables of text. They come from one JSON file or from a directory of CSV files, with
 * the names of OneRoster where it has them.
 *
 * Every row knows the file and line that it came from, so that a fault can name them. */
#ifndef CLI_IMPORT_ROSTER_H
#define CLI_IMPORT_ROSTER_H

#include "proto/base/arena.h"
#include "proto/base/status.h"

#include <stdarg.h>
#include <stdbool.h>

/* The tables, in the order in which they refer to each other. ROW(name in C, name in the file) */
#define ROSTER_TABLES(ROW)            \
    ROW(ORGS, "orgs")                 \
    ROW(SESSIONS, "academicSessions") \
    ROW(HOLIDAYS, "holidays")         \
    ROW(BELLS, "bells")               \
    ROW(COURSES, "courses")           \
    ROW(USERS, "users")               \
    ROW(CLASSES, "classes")           \
    ROW(ENROLLMENTS, "enrollments")   \
    ROW(TIMETABLE, "timetable")

#define ROSTER_COLUMNS(ROW)             \
    ROW(SOURCED_ID, "sourcedId")        \
    ROW(NAME, "name")                   \
    ROW(UTC_OFFSET, "utcOffsetMinutes") \
    ROW(TYPE, "type")                   \
    ROW(TITLE, "title")                 \
    ROW(START_DATE, "startDate")        \
    ROW(END_DATE, "endDate")            \
    ROW(WEEK_DAYS, "weekDays")          \
    ROW(GRADES, "grades")               \
    ROW(SCALE, "scale")                 \
    ROW(HOMEWORK, "homework")           \
    ROW(ROLE, "role")                   \
    ROW(FAMILY_NAME, "familyName")      \
    ROW(GIVEN_NAME, "givenName")        \
    ROW(MIDDLE_NAME, "middleName")      \
    ROW(BIRTH_DATE, "birthDate")        \
    ROW(AGENTS, "agentSourcedIds")      \
    ROW(CLASS_TYPE, "classType")        \
    ROW(SHIFT, "shift")                 \
    ROW(COURSE, "courseSourcedId")      \
    ROW(CLASS, "classSourcedId")        \
    ROW(USER, "userSourcedId")          \
    ROW(BEGIN_DATE, "beginDate")        \
    ROW(WEEKDAY, "weekday")             \
    ROW(WEEK, "week")                   \
    ROW(SLOT, "slot")                   \
    ROW(ROOM, "room")                   \
    ROW(START_TIME, "startTime")        \
    ROW(END_TIME, "endTime")

#define ROSTER_NAME(name, text) ROSTER_##name,
enum roster_table { ROSTER_TABLES(ROSTER_NAME) ROSTER_TABLE_COUNT };
#undef ROSTER_NAME
#define ROSTER_NAME(name, text) COLUMN_##name,
enum roster_column { ROSTER_COLUMNS(ROSTER_NAME) ROSTER_COLUMN_COUNT };
#undef ROSTER_NAME

struct roster_row {
    const char *file;
    unsigned line;
    const char *fields[ROSTER_COLUMN_COUNT]; /* "" where there is none. */
    uint64_t id;                             /* In the journal, of a row with a sourcedId. */
};

struct roster_rows {
    struct roster_row *at;
    size_t count, capacity;
    struct roster_row **by_id; /* Sorted by sourcedId; set by roster_index(). */
};

struct roster {
    struct arena arena;
    struct roster_rows tables[ROSTER_TABLE_COUNT];
    unsigned faults;    /* All were said on standard error, up to a limit. */
    char left_out[512]; /* Columns that no table has: "users.email, users.phone". */
};

/* path: a JSON file, or a directory of CSV files. Says what is wrong with the form of a line and
 * counts it in roster->faults. Says also which columns are not read: a name may be misspelt. An
 * error: nothing can be read. Call roster_deinit() in every case.
 */
int roster_load(struct roster *roster, const char *path, struct error *err);
void roster_deinit(struct roster *roster);

/* Says "FILE:LINE: …" and counts it. */
void roster_fault(struct roster *roster, const struct roster_row *row, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

const char *roster_table_name(enum roster_table table);
const char *roster_column_name(enum roster_column column);
/* In capitals or not. Returns ROSTER_COLUMN_COUNT if no table has a column of this name. */
enum roster_column roster_column_find(const char *name, size_t size);

/* For the readers: an empty row. NULL: out of memory. Borrowed until the next one is added. */
struct roster_row *roster_add(struct roster *roster, enum roster_table table);
/* For the readers: the file has a column that is not read. */
void roster_leave_out(struct roster *roster, enum roster_table table, const char *column);
int roster_load_csv(struct roster *roster, const char *directory, struct error *err);
int roster_load_json(struct roster *roster, const char *path, struct error *err);

/* The id in the journal of what has this sourcedId: a number is the id itself, all else is hashed.
 */
uint64_t roster_id(uint64_t school, enum roster_table table, const char *sourced_id);
/* Sorts the rows for roster_find(), gives each its id in the journal of this school, and says which
 * sourcedIds stand twice. False: out of memory. */
bool roster_index(struct roster *roster, uint64_t school);
/* NULL: there is none. */
const struct roster_row *roster_find(
    const struct roster *roster, enum roster_table table, const char *sourced_id);

#endif
