/* A school's timetable as rows of lessons, from a table or from the XML of aSc Timetables. It knows
 * nothing of the journal; ../timetable/ finds the classes, subjects and teachers.
 *
 * A table is a list with a lesson in each row, or a grid. A grid has classes, weekdays or both
 * over its columns, and the rest of a lesson's place at the beginning of its row.
 *
 * Memory and threads: see documents/tables/notes.h. */
#ifndef DOCUMENTS_TABLES_LESSONS_TIMETABLE_LIST_H
#define DOCUMENTS_TABLES_LESSONS_TIMETABLE_LIST_H

#include "documents/tables/table.h"
#include "documents/tables/values.h"

enum { TIMETABLE_SLOTS_MAX = 30, TIMETABLE_HOURS_MAX = 20000 };

struct listed_hour {
    struct place place;
    struct class_title class_title;
    unsigned weekday; /* 1 is Monday. */
    unsigned slot;    /* From 1 to TIMETABLE_SLOTS_MAX. */
    unsigned week;    /* As in TimetableHour. */
    /* As the file writes them. All but the subject may be "". */
    const char *subject, *teacher, *room;
    const char *group; /* "1", "2", «мальчики»; "" for the whole class. */
};

struct listed_bell {
    unsigned from_minute, to_minute; /* Both are 0 if the file does not tell them. */
};

/* A zeroed struct is an empty list. */
struct timetable_list {
    struct listed_hour *at;
    size_t count, room;
    struct listed_bell bells[TIMETABLE_SLOTS_MAX + 1]; /* By slot. */
    bool bells_differ;                                 /* The file gives one slot several times. */
    bool is_full;
    /* For the screen of columns: the sheets that are lists. */
    struct table *tables;
    size_t table_count, table_room;
};

/* Whether the sheet looks like a timetable. It adds no note. */
bool timetable_list_fits(const struct sheet *sheet, struct notes *notes);

/* Adds the lessons of one sheet. `choices` may be NULL. `class_title` is the class of the lessons
 * for which the sheet names none; its grade may be 0. */
void timetable_list_read(struct timetable_list *list, const struct sheet *sheet,
    const struct table_choices *choices, struct class_title class_title, struct notes *notes);

/* Adds the lessons of an export of aSc Timetables, in the form of 2008 or of 2012. */
void timetable_asc_read(
    struct timetable_list *list, const char *file, struct bytes content, struct notes *notes);

/* ---- for the readers ---- */

/* Adds the hour, or a note that says what it lacks. */
void timetable_list_add(
    struct timetable_list *list, const struct listed_hour *hour, struct notes *notes);
void timetable_list_add_bell(struct timetable_list *list, unsigned slot, struct listed_bell bell);

/* "3", "3.", «3-й урок», "3 10:20-11:00". */
bool timetable_slot(const char *text, unsigned *slot);
/* A weekday that is written in letters, also with a date after it. */
bool timetable_weekday(const char *text, unsigned *weekday);
/* The two times within "8:30-9:10" or «1 урок 8.30 – 9.10». */
bool timetable_bell(const char *text, struct listed_bell *bell);

/* Whether the sheet has the header of a grid; and its lessons. */
bool timetable_grid_fits(const struct sheet *sheet);
void timetable_grid_read(struct timetable_list *list, const struct sheet *sheet,
    struct class_title class_title, struct notes *notes);

#endif
