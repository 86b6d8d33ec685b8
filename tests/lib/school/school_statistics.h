/* Statistics of a year of the realistic school, counted from the bytes of its entries. Each figure
 * has the range that is normal for real schools. */
#ifndef TESTS_LIB_SCHOOL_SCHOOL_STATISTICS_H
#define TESTS_LIB_SCHOOL_SCHOOL_STATISTICS_H

#include "tests/lib/school/school.h"

enum { STATISTICS_FIGURES = 18 };

/* In hundredths, as integers, so that all machines round alike. */
struct school_figure {
    const char *name;          /* Static text. */
    unsigned value, low, high; /* Bounds are inclusive. */
};

/* Counts the whole school year around the day in the options, and ignores whole_day. Returns false
 * when out of memory. */
bool statistics_of_year(
    const struct school_options *options, struct school_figure figures[STATISTICS_FIGURES]);

#endif
