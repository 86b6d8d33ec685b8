/* Imports a table of the teachers' council: its decisions, the moves into next year's classes, and
 * the pupils who leave. Memory and threads: see model/job.h. */
#ifndef DOCUMENTS_IMPORT_DECISIONS_H
#define DOCUMENTS_IMPORT_DECISIONS_H

#include "documents/import/model/plan.h"
#include "documents/tables/values.h"
#include "proto/words/promotion.h"

/* What the table says of one pupil. An empty cell is 0 or "". */
struct decision_row {
    struct place place;
    uint64_t pupil;
    const Zhurnal__V1__ClassFormed *class; /* The pupil's class in the year that ends. */
    Zhurnal__V1__YearDecision decision;
    struct class_title next;
    Zhurnal__V1__LeavingReason leaving;
    const char *destination, *order;
    bool is_first;    /* The journal has no decision yet. */
    bool is_repeated; /* The journal has this decision already, with this next class. */
};

struct decisions {
    struct lists *l;
    const Zhurnal__V1__SchoolYearOpened *year, *next_year; /* next_year may be NULL. */
    uint32_t top_grade;
    uint32_t leaving_day, moving_day, retake_day, commission_day;
    struct decision_row *rows;
    size_t count, room;
    size_t waiting;   /* Pupils who cannot be moved, because the next year is not opened. */
    size_t backdated; /* Pupils whom a new decision moves on a past day, as no day was given. */
    struct lookup lookup;
};

/* Kinds of keys in decisions.lookup: pupils by name, pupils already read, next year's classes. */
enum { DECISIONS_BY_NAME, DECISIONS_SEEN, DECISIONS_NEXT_CLASS };

/* ---- decisions_read.c ---- */

/* Whether the files are a table of decisions. */
bool decisions_fit(struct lists *l);
/* Reads the answers and the rows. A row that has an error is left out. */
void decisions_read(struct decisions *d);
/* Returns the name of a class of the journal, parsed in the same way as a cell. */
struct class_title decisions_title(struct lists *l, const Zhurnal__V1__ClassFormed *class);
/* Adds a note that has the name and the class of the row's pupil. */
#define decisions_note(l, section, row, ...) \
    decisions_name_in(l, job_note(l, section, (row)->place, __VA_ARGS__), row)
struct job_note *decisions_name_in(
    struct lists *l, struct job_note *note, const struct decision_row *row);

/* ---- decisions_move.c ---- */

/* Returns the class of a later year in which the pupil is or will be, or NULL. */
const Zhurnal__V1__ClassFormed *decisions_later_class(struct decisions *d, uint64_t pupil);
/* Plans what the row specifies: the pupil moves to the next class, leaves, or does neither. */
void decisions_move(struct decisions *d, const struct decision_row *row);

/* ---- decisions.c ---- */

void decisions_plan(struct lists *l);

#endif
