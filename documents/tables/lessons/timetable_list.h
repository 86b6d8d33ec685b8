/* A school's timetable as rows of lessons, from a table or from the XML of aSc Timetables. It knows
 * nothing of the journal; ../timetable/ finds the classes, subjects and teachers.
 *
 * A markup is proposed for a list with a lesson in each row, and for a grid. A grid has classes,
 * weekdays or both over its columns, and the rest of a lesson's place at the beginning of its row.
 * In a grid of teachers each cell begins with its class. A teaching load gives hours without a
 * time.
 *
 * Memory and threads: see documents/tables/notes.h. */
#ifndef DOCUMENTS_TABLES_LESSONS_TIMETABLE_LIST_H
#define DOCUMENTS_TABLES_LESSONS_TIMETABLE_LIST_H

#include "base/time_units.h"
#include "documents/tables/markup/walk.h"

enum { TIMETABLE_SLOTS_MAX = 30, TIMETABLE_HOURS_MAX = 20000, TIMETABLE_SHIFTS = 2 };
/* The readers' value for lesson 0, because the slot 0 means that there is no slot. */
enum { TIMETABLE_SLOT_ZERO = 1000 };

struct listed_hour {
    struct place place;
    struct class_title class_title;
    unsigned weekday; /* 1 is Monday. */
    unsigned slot;    /* From 1 to TIMETABLE_SLOTS_MAX. */
    bool is_double;   /* Only while reading: the lesson takes the next slot too. */
    unsigned week;    /* 1: odd weeks. 2: even weeks. 0: every week. */
    unsigned shift;   /* The school shift. 0 if neither a heading nor the lesson's time gives it. */
    unsigned from_minute, to_minute; /* Its own times, if a roster gives them in place of a bell. */
    bool is_of_load;         /* A row of a teaching load: it has neither weekday nor slot. */
    unsigned two_week_hours; /* In a teaching load: the number of lessons in two weeks. */
    /* These texts are as the file writes them. All but the subject may be "". */
    const char *subject, *teacher, *room;
    const char *group;     /* "1", "2", «мальчики»; "" for the whole class. */
    bool has_own_group;    /* The user typed `group`, so digits in it are not a group number. */
    bool is_group_counted; /* The file names no group, so `group` is a position in the lesson. */
};

struct listed_bell {
    unsigned from_minute, to_minute; /* Minutes from midnight. Both are 0 if the file has none. */
};

/* A zeroed struct is an empty list. */
struct timetable_list {
    struct listed_hour *at;
    size_t count, room;
    /* Indexed by shift - 1, weekday and slot. Weekday 0 is for the days without their own bells. */
    struct listed_bell bells[TIMETABLE_SHIFTS][DAYS_IN_WEEK + 1][TIMETABLE_SLOTS_MAX + 1];
    bool has_bells;    /* The file has a separate table of bells. */
    bool bells_differ; /* The file gives different times for one slot of a shift. */
    /* The journal has no lesson 0. If the caller sets this, all lessons move up by one. */
    bool counts_from_zero;
    struct place zero_place; /* The place of the first lesson 0. Its row is 0 if there is none. */
    bool has_said_lack;      /* An error about missing data was added. Each table gets only one. */
    /* The last table has cells that give no lesson. The caller must ask what to do with them. */
    bool has_unclear;
    bool is_full;
    /* The sheets that are lists, for the screen on which the user says what each column is. */
    struct table *tables;
    size_t table_count, table_room;
};

/* Whether the sheet looks like a timetable. It adds no note. */
bool timetable_list_fits(const struct sheet *sheet, struct notes *notes);

/* Whether it looks like a teaching load: teachers with their subjects, classes and hours. */
bool teaching_load_fits(const struct sheet *sheet, struct notes *notes);
/* Formats the hours as «1,5 ч в неделю». */
const char *teaching_load_hours_text(unsigned two_week_hours, struct notes *notes);

struct timetable_table {
    const struct found_table *found;
    bool is_load;
    bool is_of_teachers;             /* Each cell begins with its class. */
    bool needs_class, needs_weekday; /* No row or column of the table gives the class, the day. */
    struct class_title class_title;  /* For the whole table, as `weekday` is. Both may be zero. */
    unsigned weekday;
    unsigned week;                   /* The week of the lessons that name none. */
    const struct listed_bell *bells; /* Set only in a table of bells. Indexed by slot, from 0. */
    unsigned weekdays; /* A bit for each weekday on which `bells` apply. 0: all days. */
};

struct timetable_options {
    struct finder_options finder;
    /* Is called before each table is read, and returns false to leave it out. It may change the
     * class and the weekday, and set the week. May be NULL. */
    bool (*settle)(void *arg, struct timetable_table *table);
    /* Is called after each table, also after one that is left out. May be NULL. */
    void (*finish)(void *arg);
    void *arg;
};

/* Gives the sheet its markup, adds its lessons, and names the cells that are not read. */
void timetable_list_read(struct timetable_list *list, const struct sheet *sheet,
    const struct timetable_options *options, struct notes *notes);

/* Adds the lessons of an export of aSc Timetables, in the form of 2008 or of 2012. */
void timetable_asc_read(
    struct timetable_list *list, const char *file, struct bytes content, struct notes *notes);

/* ---- for the readers ---- */

/* Adds a warning, unless one has this text: one correction applies to all such cells. */
void timetable_warn_once(struct place place, const char *text, struct notes *notes);
/* Adds the hour, or a note that says what it lacks. */
void timetable_list_add(
    struct timetable_list *list, const struct listed_hour *hour, struct notes *notes);
/* Returns the shift that has this lesson at this time. `weekdays` has bits, or is 0 for all. */
unsigned timetable_list_add_bell(
    struct timetable_list *list, unsigned weekdays, unsigned slot, struct listed_bell bell);

/* A list with a lesson, or an assignment of a teacher, in each row. */
struct timetable_form {
    struct table_form form;
    /* Completes the columns and the kinds of rows. Returns false if it is no such list. */
    bool (*prepare)(struct table *table, struct notes *notes);
    void (*propose)(const struct table *table, struct notes *notes);
};
extern const struct timetable_form teaching_load_form;
/* Adds the assignments of the row that the walk is in. */
void teaching_load_read_row(
    struct timetable_list *list, const struct walk *walk, struct notes *notes);

/* Makes lessons of the values of these tables, which are of one sheet. */
void timetable_read_tables(struct timetable_list *list, const struct found_tables *tables,
    const struct timetable_options *options, struct notes *notes);
/* Whether most values from this column on begin with a class, as in a grid of teachers. */
bool timetable_has_classes_in_cells(const struct found_table *table, size_t first);

/* Parses «5А», «5А (матем.)» or «10 класс», but no bare number: that may be a room or a lesson. */
bool timetable_class(const char *text, struct class_title *title);
/* Parses a lesson's number: "3", "3.", «3-й урок», "3 10:20-11:00". "0" is TIMETABLE_SLOT_ZERO. */
bool timetable_slot(const char *text, unsigned *slot);
/* Parses a weekday that is written in letters, also with a date after it. */
bool timetable_weekday(const char *text, unsigned *weekday);
/* Parses the two times within "8:30-9:10" or «1 урок 8.30 – 9.10». */
bool timetable_bell(const char *text, struct listed_bell *bell);

/* Whether the row is a lone heading: it has one filled cell, and no cell with the role AS_VALUE. */
bool timetable_is_band(const struct sheet *sheet, size_t row);

/* These recognise a sheet of bells and read it, or recognise a grid and propose its markup. */
bool timetable_bells_fit(const struct sheet *sheet);
void timetable_bells_read(struct timetable_list *list, const struct sheet *sheet,
    const struct timetable_options *options, struct notes *notes);
bool timetable_grid_fits(const struct sheet *sheet);
void timetable_grid_find(struct found_tables *tables, struct timetable_list *list,
    const struct sheet *sheet, const struct finder_options *options, struct notes *notes);

#endif
