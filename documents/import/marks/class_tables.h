/* Shared by the files that import a class's tables of marks. Memory and threads: see
 * documents/import/model/job.h. */
#ifndef DOCUMENTS_IMPORT_MARKS_CLASS_TABLES_H
#define DOCUMENTS_IMPORT_MARKS_CLASS_TABLES_H

#include "documents/import/marks/old_marks.h"
#include "documents/import/model/shown.h"
#include "documents/tables/marks_list.h"

/* The thing in the journal that a name in the file refers to. */
struct class_answer {
    uint64_t id;           /* 0: its marks are left out, or the question is open. */
    struct job_note *note; /* The question about the name. NULL if there was nothing to ask. */
};

/* The first and the last day on which a table has marks, each with a checksum of these marks. */
struct table_days {
    const struct sheet *sheet;
    uint32_t first, last;
    uint64_t first_sum, last_sum;
};

struct tables {
    struct old_marks *m;
    struct lists *l;
    struct finder_options options;
    struct walk walk;
    const Zhurnal__V1__SchoolYearOpened *usual_year;
    struct job_choice *years, *subjects, *months;
    const Zhurnal__V1__ClassFormed *last_class; /* The last class that a table had, or NULL. */
    struct job_note *numbers; /* The question about numbers that may not be marks, or NULL. */
    /* The table that is being read. A setting that its rows specify themselves may be zero. */
    struct shown_table *shown;
    struct marks_table table;
    const Zhurnal__V1__SchoolYearOpened *year; /* NULL while its question is open. */
    const Zhurnal__V1__ClassFormed *table_class;
    uint64_t table_pupil, table_subject;
    struct value_period period;
    bool is_waiting;    /* The table waits for an answer. */
    uint32_t split_day; /* This table's first day, if the previous table has it too; else 0. */
    struct table_days days;
    /* The row that is being read, with its class and its pupil. */
    const struct marked_pupil *row;
    const Zhurnal__V1__ClassFormed *class;
    uint64_t pupil;
    struct shown_cell *cell; /* The cell of the mark that is being read. */
};

/* ---- class_tables.c: finds names in the journal, and asks if a match is uncertain ---- */

const struct class_answer *class_tables_subject(
    struct tables *t, const char *name, struct place place);
/* Returns the subject of the mark, or else of its table. It may be 0. */
uint64_t class_tables_subject_of(struct tables *t, const struct listed_mark *mark);
/* Finds a class, or asks for it. `about` distinguishes the tables of one sheet that name no class.
 * The class `proposed` applies until the question is answered, and may be 0. */
const struct class_answer *class_tables_class(struct tables *t, struct class_title title,
    struct place place, const char *about, uint64_t proposed);
/* Returns the class of this name in t->year, or 0. It asks no question. */
uint64_t class_tables_class_id(const struct tables *t, struct class_title title);
/* Counts the class's pupils whom the row's name fits. *pupil gets the last. It asks nothing. */
size_t class_tables_fitting(
    const struct tables *t, uint64_t class_id, const struct marked_pupil *row, uint64_t *pupil);
/* Finds the row's pupil among the pupils of t->class. */
uint64_t class_tables_pupil(struct tables *t, const struct marked_pupil *row);

/* ---- table_facts.c ---- */

/* Reads a table, and determines the settings for all of it. Returns false if it is left out. */
bool table_facts_read(struct tables *t, const struct found_table *found);

/* ---- table_numbers.c ---- */

/* Finds numbers that may not be marks. t->table.odd then has their columns, which are held back. */
void table_numbers_check(struct tables *t);
bool table_numbers_hold_back(const struct tables *t, const struct listed_mark *mark);

/* ---- table_cells.c ---- */

/* Adds a cell with the mark of the current pupil to the preview's table. `subject` may be 0. */
struct shown_cell *table_cells_show(
    struct tables *t, const struct listed_mark *mark, uint64_t subject);

#endif
