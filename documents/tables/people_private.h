/* Declarations shared by the files that read lists of people; the readers of marks use some too.
 * Only this folder includes this header. */
#ifndef DOCUMENTS_TABLES_PEOPLE_PRIVATE_H
#define DOCUMENTS_TABLES_PEOPLE_PRIVATE_H

#include "documents/tables/people_list.h"

/* The fields of people_form. */
enum people_field {
    PEOPLE_NAME,
    PEOPLE_SURNAME,
    PEOPLE_GIVEN,
    PEOPLE_PATRONYMIC,
    PEOPLE_CLASS,
    PEOPLE_LETTER,
    PEOPLE_BORN,
    PEOPLE_PARENT,
    PEOPLE_PARENT_SURNAME,
    PEOPLE_PARENT_GIVEN,
    PEOPLE_PARENT_PATRONYMIC,
    PEOPLE_PHONE,
    PEOPLE_ROLE,
    PEOPLE_LEADS,
    PEOPLE_ID,
    PEOPLE_GIVEN_FIRST,
    PEOPLE_GROUP,
    PEOPLE_FIELDS
};

/* Lists of words for value_has(). */
#define PEOPLE_PUPIL_WORDS                                                                                                                             \
    "ученик*|учениц*|учащ*|обучающ*|ребёнок|ребёнка|дети|детей|воспитанник*|student*|pupil*|" \
    "child*"
#define PEOPLE_PARENT_WORDS                                                                                                                               \
    "родител*|мать|матери|отец|отца|мама|мамы|папа|папы|опекун*|представител*|parent|parents|" \
    "mother|father|guardian|guardians"
#define PEOPLE_STAFF_WORDS \
    "сотрудник*|работник*|учител*|педагог*|преподавател*|teacher*|staff|employee*"

#define ROLE_BIT(name) (1U << ZHURNAL__V1__ROLE__ROLE_##name)

enum { PIECE_SIZE = 512 };

/* How far the rows under a heading such as «Выбывшие» reach. */
enum people_others { OTHERS_NONE, OTHERS_UP_TO_CLASS, OTHERS_IN_SHEET };

/* What the captions above a row say about the person in it. */
struct people_row {
    uint32_t roles;
    const char *group; /* The caption that names the study group, or NULL. */
};

/* The state of reading one list. There is one for each header. */
struct people_reading {
    struct people_list *list;
    struct table *table;
    const struct sheet *sheet;
    const struct people_options *options;
    struct notes *notes;
    size_t name_column;
    struct people_reading *before, *next;
    /* For each row of the sheet: its kind for the screen, and its captions. */
    enum table_row_kind *shown;
    struct people_row *of_rows;
    /* These fields are used while the rows are classified. */
    uint32_t first_roles;
    const char *group;
    size_t last_row;
    bool is_after_caption; /* A caption with a class or a role follows the last person. */
    struct value_dates dates;
    /* These fields describe the table that is being read. */
    struct class_title class_title;
    uint32_t roles;
    bool carries_class; /* Each class is named only in its first row. */
    size_t last;        /* 1 + the index in list->at of the previous row's person, or 0. */
    size_t rows, rows_since_total;
    bool has_unread_parent; /* The current row has an unread parent, who may own a telephone. */
    enum people_others others;
    bool signs;           /* This table is only the signatures below another list. */
    bool is_after_leaver; /* The last person above has left. */
};

/* ---- people_columns.c ---- */

int people_field_of(const char *heading);

/* Guesses the columns that no heading and no choice specifies. */
void people_columns_settle(struct table *table, struct notes *notes);

/* Returns the column of the whole name or of the surname, or SHEET_WHOLE. */
size_t people_name_column(const struct table *table);

void people_read_groups(struct people_reading *r, size_t row, struct listed_person *person);

/* ---- people_names.c ---- */

/* Whether a word is a common given name, or ends as a surname or a patronymic does. */
bool people_has_sign_of_name(const char *text);
/* Turns PEOPLE_NAME into PEOPLE_GIVEN_FIRST if a choice, the heading or the names say so. */
void people_settle_order(struct table *table, struct notes *notes);
/* Calls person_name_split() for a cell whose field is PEOPLE_NAME or PEOPLE_GIVEN_FIRST. */
enum person_name_result people_split_name(
    struct notes *notes, int field, const char *text, struct person_name *name);
/* Reads the row's name from `text`, its cell among the names. Returns false after an error. */
bool people_read_name(
    struct people_reading *r, size_t row, const char *text, struct person_name *name);

/* ---- people_list.c ---- */

/* Copies the text up to the next of the separators, and returns what follows, or NULL. */
const char *people_next_piece(const char *text, const char *separators, char piece[PIECE_SIZE]);
/* Calls value_class_cell(), and notes an error if it fails. */
bool people_read_class(
    struct notes *notes, const char *text, struct place place, struct class_title *title);

/* ---- people_parents.c ---- */

bool people_is_same_name(const struct person_name *a, const struct person_name *b);
bool people_is_in_capitals(const char *text);
/* Whether two surnames are forms of the same one, like «Горский» and «Горская». */
bool people_is_kin(const char *surname, const char *other);
/* Adds the parents, telephones and groups of another row of the same pupil. */
void people_take_over(
    struct people_reading *r, struct listed_person *known, const struct listed_person *again);
void people_read_parents(struct people_reading *r, size_t row, struct listed_person *person);

/* ---- people_phones.c ---- */

/* Adds a telephone number to the person. Brothers and sisters are found by shared numbers. */
void people_add_phone(struct listed_person *person, uint64_t phone);
/* Reads a piece of a cell of parents. Its numbers are those of the parents from `first` on. */
void people_read_phones_beside(
    struct people_reading *r, const char *piece, struct listed_person *person, size_t first);
/* Reads the row's columns of telephones, after its parents. */
void people_read_phones(struct people_reading *r, size_t row, struct listed_person *person);

/* ---- people_rows.c ---- */

/* Classifies the rows. Fills r->of_rows, r->table->kinds (shown) and `kinds` (for finder.h). */
void people_sort_rows(struct people_reading *r, enum table_row_kind *kinds);
/* Takes a date of birth and a class from the end of a typed line: «Иванов Иван 01.02.2015 5А». */
const char *people_cut_line(
    struct people_reading *r, const char *text, const char **born, const char **class_text);
/* Whether the text names a group, like «Группа 1» or «2-я подгруппа». */
bool people_names_group(const char *text);
/* Whether the text has words that no name has. */
bool people_is_sentence(const char *text);

#endif
