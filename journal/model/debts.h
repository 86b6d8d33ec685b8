/* A pupil's academic debts (задолженности) and missing marks in a school year. No event records a
 * debt: it follows from the final marks and their corrections.
 *
 * Threads: the source's. */
#ifndef JOURNAL_MODEL_DEBTS_H
#define JOURNAL_MODEL_DEBTS_H

#include "journal/model/results.h"

struct debts_year {
    struct reading *reading;
    const struct fact *opened; /* The year's SchoolYearOpened. */
    const struct fact *closed; /* The year's YearClosed, or NULL. */
    uint32_t changed_marks;    /* debts_add() counts here the marks changed since `closed`. */
};

/* Both functions need `pupil` and `grade` of the row, and return false if there is no memory. */
/* Fills row->debts. With own_pages, it omits the debts on pages that the actor may not read. */
bool debts_add(struct debts_year *year, Zhurnal__V1__PupilYear *row, bool own_pages);
/* Fills row->missing with the final marks that the pupil still lacks. */
bool debts_add_missing(const struct debts_year *year, Zhurnal__V1__PupilYear *row);

#endif
