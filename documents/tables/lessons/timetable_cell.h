/* Parses a timetable's cell, like «Англ. язык Иванова И. И. / Петрова А. А., каб. 12/14». A slash
 * divides the class into groups. Memory and threads: see documents/tables/notes.h. */
#ifndef DOCUMENTS_TABLES_LESSONS_TIMETABLE_CELL_H
#define DOCUMENTS_TABLES_LESSONS_TIMETABLE_CELL_H

#include "documents/tables/lessons/timetable_list.h"

enum { CELL_PARTS_MAX = 10 };

struct cell_parts {
    const char *at[CELL_PARTS_MAX];
    size_t count;
};

/* A zeroed struct is an empty cell. */
struct timetable_cell {
    struct cell_parts subjects, teachers, rooms, groups;
    unsigned weeks[CELL_PARTS_MAX]; /* The week of each subject. */
    /* For a lesson that spans several sheet cells: their count, and the one of each subject. */
    unsigned pieces, piece_of[CELL_PARTS_MAX];
    struct place places[CELL_PARTS_MAX];    /* The cell of each subject. May be zero. */
    const char *own_groups[CELL_PARTS_MAX]; /* Each subject's group, if the user named it. */
    size_t piece_begins;   /* The index in `subjects` where the last cell with a subject begins. */
    size_t room_columns;   /* How many columns have given a room. A group may have only one. */
    bool has_guessed_room; /* Neither a heading nor the user said that a column has rooms. */
    bool has_own_groups;   /* The user has named some groups. */
    bool has_empty_group;  /* A dash replaces the lesson of a group. */
    bool is_side_by_side;
    bool is_unpaired; /* It is unknown which teacher has which subject. */
    bool has_too_many;
};

/* Both add a text to the cell. The first splits it into subjects, teachers, rooms and groups. The
 * second is for a column with only one of these, and only splits the text at slashes. */
void timetable_cell_read(struct timetable_cell *cell, const char *text, struct notes *notes);
void timetable_cell_take(
    struct timetable_cell *cell, struct cell_parts *parts, const char *text, struct notes *notes);

/* Adds a text that names the group, perhaps with its teacher: "1", «Цой И. Л.:1». */
void timetable_cell_take_group(struct timetable_cell *cell, const char *text, struct notes *notes);

/* The same as timetable_cell_read(), unless the user has said how to split the text. `split` is
 * NULL, or «Предмет|Учитель|Кабинет|Группа», where " / " separates those of several groups. */
void timetable_cell_read_as(
    struct timetable_cell *cell, const char *text, const char *split, struct notes *notes);
/* Returns the cell as «Предмет|Учитель|Кабинет|Группа», as timetable_cell_read_as() takes it. */
const char *timetable_cell_split(const struct timetable_cell *cell, struct notes *notes);

/* Like timetable_cell_read_as(), for the next of a lesson's cells, which lie side by side or below
 * each other, one for each group. A subject after an empty cell belongs to a later group. */
void timetable_cell_read_next(
    struct timetable_cell *cell, const char *text, const char *split, struct notes *notes);

enum { ODD_WEEK = 1, EVEN_WEEK = 2 };

/* Returns the weeks that a text names, as bits. `may_be_short`: the text is surely about weeks. */
unsigned timetable_weeks_in(const char *text, bool may_be_short);
/* Parses a week: «нечётная», «числитель» and "1" are 1, «чётная» is 2, and «каждая» is 0. */
bool timetable_cell_week(const char *text, unsigned *week);

/* Takes the lesson's number from a cell like «1. Алгебра», and returns the rest of the text. */
const char *timetable_cell_slot(const char *text, unsigned *slot);
/* Takes the class from «5А Алгебра», «5а-Химия» or «10 Б». Returns the rest; NULL without one. */
const char *timetable_cell_class(const char *text, struct class_title *title);
/* A cell may hold a whole day, with a numbered line for each lesson. Returns the first lesson, and
 * moves *lines to the next one, or to NULL. */
const char *timetable_cell_lesson(const char **lines, struct notes *notes);

/* Adds an hour for each group of the cell. `at` has the place, the class and the time, and the
 * teacher, room and group for a cell that names none. Returns false if the cell does not parse. */
bool timetable_cell_add(const struct timetable_cell *cell, const struct listed_hour *at,
    struct timetable_list *list, struct notes *notes);

#endif
