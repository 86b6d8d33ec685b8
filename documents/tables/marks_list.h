/* Reads marks, final marks and absences from the tables of a school's former journal. A markup is
 * proposed where pupils are in rows, and the columns are days, periods or subjects; where each row
 * is one mark; and for one pupil's report, with subjects in rows. What rows and columns do not give
 * is left open for the caller. It knows nothing of the journal.
 *
 * Memory and threads: see notes.h. */
#ifndef DOCUMENTS_TABLES_MARKS_LIST_H
#define DOCUMENTS_TABLES_MARKS_LIST_H

#include "documents/tables/markup/walk.h"
#include "documents/tables/person_name.h"

/* One row of a table. All its marks point to it. */
struct marked_pupil {
    struct place place;
    /* The given name may be an initial, «И.», or "": tables of marks often have no more. */
    struct person_name name;
    uint32_t born;                  /* The date of birth; usually 0. */
    struct class_title class_title; /* Its grade is 0 if the row names no class. */
};

struct listed_mark {
    struct place place;
    const char *text;                 /* The text of its whole cell. */
    const struct marked_pupil *pupil; /* NULL: the pupil of the table. */
    const char *subject;              /* As the file writes it. NULL: the subject of the table. */
    uint32_t day;                     /* 0 for a final mark. */
    struct value_period period;       /* For a final mark. Zero: the period of the table. */
    unsigned weight;                  /* 0 if the table gives none. */
    const char *work;                 /* What the table calls the work, «к/р»; mostly "". */
    /* Either a mark, or an attendance code. The other is UNSPECIFIED. */
    Zhurnal__V1__MarkKind kind;
    unsigned number;
    Zhurnal__V1__AttendanceCode attendance;
    Zhurnal__V1__AbsenceReason reason; /* Set for «Б», «УП» and «НП». */
};

/* A number that is no mark. `text` is NULL if there is none. */
struct odd_number {
    struct place place;
    const char *text;
};

struct marks_table {
    const struct found_table *found;
    struct walk *walk;
    /* The caller may change these three. */
    uint32_t year_begins; /* The first day of the school year: it gives "02.09" its year. */
    unsigned month;   /* The month of the first day, if the header gives only day numbers; or 0. */
    bool keeps_month; /* Do not begin the next month where the day numbers restart. */
    /* What the header does not say, so that the caller has to ask the user. */
    bool needs_month;    /* The header does not name the month of its first day. */
    bool has_odd_months; /* The day numbers restart, but the header does not name the next month. */
    bool has_uncertain_finals; /* The user has chosen cells as marks that have no day or period. */
    bool repeats_finals; /* A row has several equal marks with no day and no period over them. */
    bool has_days, has_days_in_rows, has_subjects_in_rows;
    struct listed_mark *at;
    size_t count, room;
    /* For each column, its first number that is no mark: a 0, or a decimal such as "4,33". Such
     * cells are not read, and get no note. */
    struct odd_number *odd;
};

/* Whether the sheet looks like a table of marks, and not like a list of people. It adds no note. */
bool marks_list_fits(const struct sheet *sheet, struct notes *notes);

/* Whether the sheet has marks with pupils above the columns. Only the user can mark that up. */
bool marks_list_is_turned(const struct sheet *sheet);

/* Returns how a sign among marks is read until the user answers: a mark or an absence, an answer of
 * finder.h, or NULL if its cells are not read. */
const char *marks_sign_proposal(const char *sign);

/* Gives the sheet its markup, and adds its tables. */
void marks_list_find(struct found_tables *tables, const struct sheet *sheet,
    const struct finder_options *options, struct notes *notes);
/* Call it for each table in order, with the same walk. Set the walk's options and notes first. */
void marks_table_begin(
    struct marks_table *table, struct walk *walk, const struct found_table *found);
/* Reads no marks. Asks about unknown headings, and sets needs_month and has_odd_months. */
void marks_table_inspect(struct marks_table *table);
void marks_table_read(struct marks_table *table, struct notes *notes);

#endif
