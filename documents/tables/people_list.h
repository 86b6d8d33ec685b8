/* A secretary's list as rows of people: pupils with their class, date of birth and parents, and
 * staff with their roles. It knows nothing of the journal; documents/import/ matches the people.
 *
 * A class may be in a column, in a heading between the rows, in a title, or in the name of the
 * sheet. Without a header the columns are detected by content. A row with an error is left out,
 * after a NOTE_FAULT. A pupil who has a row for each parent, or who is in a sheet of parents
 * too, is one person. Memory and threads: see notes.h. */
#ifndef DOCUMENTS_TABLES_PEOPLE_LIST_H
#define DOCUMENTS_TABLES_PEOPLE_LIST_H

#include "documents/tables/finder.h"
#include "documents/tables/person_name.h"

enum { LISTED_PARENTS_MAX = 4, LISTED_PHONES_MAX = 4 };

struct listed_parent {
    struct place place;
    struct person_name name;
    const char *uncertainty; /* The cell's text if it may not be a name at all. Otherwise NULL. */
    const char *phone;       /* «+7 900 123-45-67», or NULL. */
    bool is_barred; /* The row says that a parent, perhaps this one, has lost parental rights. */
};

/* For value_has(): the words of a heading that say no more than "group". */
#define PEOPLE_GROUP_WORDS "группа|группы|подгруппа|подгруппы|гр|деление|group"

/* A cell of a column such as «Группа по английскому». */
struct listed_group {
    struct place place;
    const char *heading, *text;
    struct listed_group *next;
};

struct listed_person {
    struct place place; /* Where the name is in the file. */
    struct person_name name;
    const char *id; /* From a column such as sourcedId, never a row's number; "" if none. */
    /* The date of birth, or 0. It is a valid date, but may not suit a pupil. */
    uint32_t born;
    struct place born_place;
    uint32_t roles; /* A bit 1 << role for each Zhurnal__V1__Role. At least one is set. */
    /* A pupil's class, or the class that a class teacher leads. Its grade is 0 if there is none. */
    struct class_title class_title;
    struct listed_parent parents[LISTED_PARENTS_MAX];
    size_t parent_count;
    /* The texts of the pupil's rows that are not read, and may say who must not read the diary.
     * NULL if there are none. */
    const char *remark;
    uint64_t phones[LISTED_PHONES_MAX]; /* The family's numbers without country code, or 0. */
    struct listed_group *groups;
    size_t earlier; /* Private: 1 + the index of the last person before with the same hash. */
};

struct people_options {
    uint32_t today;
    /* The role of people for whom no column or title gives one. ROLE_UNSPECIFIED means pupils. */
    Zhurnal__V1__Role role;
    bool has_groups; /* A caption such as «Группа 1» gives its pupils that group. */
    struct finder_options finder; /* finder.class_title is the class of pupils who have none. */
    /* Is called before each table is read, and returns false to leave it out. It may change the
     * class of the table, which is NULL if no row needs it. May be NULL. */
    bool (*settle)(void *arg, const struct found_table *table, struct class_title *class_title);
    void *arg;
};

/* A zeroed struct is an empty list. */
struct people_list {
    struct listed_person *at;
    size_t count, room;
    bool has_parents; /* Some sheet has a column of parents, even an empty one. */
    /* For the screen of columns: how the first list of each sheet is understood. */
    struct table *tables;
    size_t table_count, table_room;
    size_t *by_hash; /* Private. */
};

/* The fields that the user can choose from when saying what each column holds. */
extern const struct table_form people_form;

/* Adds the people of one sheet. If it is not read, a note says why. */
void people_list_read(struct people_list *list, const struct sheet *sheet,
    const struct people_options *options, struct notes *notes);

/* For the screen of columns: how a cell of one of list->tables is read. Examples are «ГӀазиев ·
 * Ӏиса», "07.03.2015" and «5А». Returns "" if the cell is not read. */
const char *people_list_shown(const struct table *table, size_t row, size_t column,
    const struct people_options *options, struct notes *notes);

#endif
