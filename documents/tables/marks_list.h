/* Marks, final marks and absences from the tables that a school kept before it came here. Pupils
 * stand in rows. The columns are days, periods or subjects; or each row is one mark, with columns
 * for its subject and day. What the columns do not tell is taken from the titles, or from the name
 * of the sheet or file. It knows nothing of the journal.
 *
 * Memory and threads: see notes.h. */
#ifndef DOCUMENTS_TABLES_MARKS_LIST_H
#define DOCUMENTS_TABLES_MARKS_LIST_H

#include "documents/tables/person_name.h"
#include "documents/tables/table.h"
#include "documents/tables/values.h"

/* One row of a table. All its marks point to it. */
struct marked_pupil {
    struct place place;
    /* The given name may be an initial, «И.», or "": tables of marks often have no more. */
    struct person_name name;
    uint32_t born;                  /* Mostly 0. */
    struct class_title class_title; /* Its grade is 0 if nothing tells the class. */
};

struct listed_mark {
    struct place place;
    const struct marked_pupil *pupil;
    const char *subject;        /* As the file writes it; never "". */
    uint32_t day;               /* 0 for a final mark. */
    struct value_period period; /* Of a final mark. */
    /* Counts the pupil's marks in this subject on this day, from 0: "5/4" has two. */
    unsigned position;
    const char *work; /* What the table calls the work, «к/р»; mostly "". */
    /* Either a mark, or an attendance code. The other is UNSPECIFIED. */
    Zhurnal__V1__MarkKind kind;
    unsigned number;
    Zhurnal__V1__AttendanceCode attendance;
    Zhurnal__V1__AbsenceReason reason; /* Of «Б», «УП» and «НП». */
};

struct marks_options {
    uint32_t year_begins; /* The first day of the school year: it gives "02.09" its year. */
    /* The school's subjects, by which titles and the names of sheets are understood. */
    const char *const *subjects;
    size_t subject_count;
    /* These three stand in for what the file does not tell. Each may be zero. */
    struct class_title class_title;
    const char *subject;
    struct value_period period;
    const struct table_choices *choices; /* May be NULL. */
};

/* A zeroed struct is an empty list. */
struct marks_list {
    struct listed_mark *at;
    size_t count, room;
};

/* Whether the sheet looks like a table of marks, and not like a list of people. It adds no note. */
bool marks_list_fits(
    const struct sheet *sheet, const struct marks_options *options, struct notes *notes);

/* Adds the marks of one sheet. Returns false if the sheet is not read; a note then says why. */
bool marks_list_read(struct marks_list *list, const struct sheet *sheet,
    const struct marks_options *options, struct notes *notes);

#endif
