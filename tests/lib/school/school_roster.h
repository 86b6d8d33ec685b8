/* The realistic school as a file for zhurnalctl import: the same persons, classes and pages, with
 * the same ids, as the entries of its set-up. */
#ifndef TESTS_LIB_SCHOOL_SCHOOL_ROSTER_H
#define TESTS_LIB_SCHOOL_SCHOOL_ROSTER_H

#include "tests/lib/school/school.h"

#include <stdio.h>

/* Instead of the set-up, of which no entry may have been taken. */
void school_write_roster(struct school *school, FILE *out);
/* With is_last_year: the council's decisions, as the table that leads to the next year. */
void school_write_decisions(const struct school *school, FILE *out);

#endif
