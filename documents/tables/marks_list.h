/* Marks, final marks and absences from the tables that a school kept before it came here. Pupils
 * stand in rows, and the columns are days, periods or subjects; or each row is one mark, with
 * columns for its subject and day; or the table is one pupil's report, with subjects in rows. What
 * rows and columns do not tell is left open for the caller. It knows nothing of the journal.
 *
 * Memory and threads: see notes.h. */
#ifndef DOCUMENTS_TABLES_MARKS_LIST_H
#define DOCUMENTS_TABLES_MARKS_LIST_H

#include "documents/tables/finder.h"
#include "documents/tables/person_name.h"

/* One row of a table. All its marks point to it. */
struct marked_pupil {
    struct place place;
    /* The given name may be an initial, «И.», or "": tables of marks often have no more. */
    struct person_name name;
    uint32_t born;                  /* Mostly 0. */
    struct class_title class_title; /* Its grade is 0 if the row names no class. */
};

struct listed_mark {
    struct place place;
    const struct marked_pupil *pupil; /* NULL: the pupil of the table. */
    const char *subject;              /* As the file writes it. NULL: the subject of the table. */
    uint32_t day;                     /* 0 for a final mark. */
    struct value_period period;       /* Of a final mark. Zero: the period of the table. */
    unsigned weight;                  /* 0 if the table tells none. */
    /* Counts the pupil's marks in this subject on this day, from 0: "5/4" has two. */
    unsigned position;
    const char *work; /* What the table calls the work, «к/р»; mostly "". */
    /* Either a mark, or an attendance code. The other is UNSPECIFIED. */
    Zhurnal__V1__MarkKind kind;
    unsigned number;
    Zhurnal__V1__AttendanceCode attendance;
    Zhurnal__V1__AbsenceReason reason; /* Of «Б», «УП» and «НП». */
};

struct marks_table {
    const struct found_table *found;
    /* The caller sets these three. */
    uint32_t year_begins; /* The first day of the school year: it gives "02.09" its year. */
    unsigned month;       /* Of the first day, if the header has only its number. It may be 0. */
    bool keeps_month;     /* A day that is smaller than the one before it begins no month. */
    /* What the header leaves open. */
    bool needs_month;    /* It does not name the month of its first day. */
    bool has_odd_months; /* A day falls where the header names no next month. */
    bool has_days, has_subjects_in_rows;
    struct listed_mark *at;
    size_t count, room;
};

/* Whether the sheet looks like a table of marks, and not like a list of people. It adds no note. */
bool marks_list_fits(const struct sheet *sheet, struct notes *notes);

/* Whether the sheet has marks with the pupils over the columns. Then a note of this kind says so.
 */
bool marks_list_refuse_turned(const struct sheet *sheet, enum note_kind kind, struct notes *notes);

/* Adds the tables of one sheet, and names the rows that belong to none. */
void marks_list_find(struct found_tables *tables, const struct sheet *sheet,
    const struct finder_options *options, struct notes *notes);
/* Only finds what the header leaves open, and adds no note. */
void marks_table_look(
    struct marks_table *table, const struct finder_options *options, struct notes *notes);
void marks_table_read(
    struct marks_table *table, const struct finder_options *options, struct notes *notes);

#endif
