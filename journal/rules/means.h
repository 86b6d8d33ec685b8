/* The mean of a pupil's marks in a subject, with which a final mark is compared. In whole numbers:
 * all nodes must agree. */
#ifndef JOURNAL_RULES_MEANS_H
#define JOURNAL_RULES_MEANS_H

#include "journal/facts/tally.h"
#include "journal/rules/validator.h"
#include "proto/words/scales.h"

/* The tallies of a page in the days of a period, before the current entry. */
struct means_sums {
    uint64_t page;
    uint32_t first_day, last_day;
    struct tally_list pupils;
    struct means_sums *next; /* The next item in the same bucket. */
};

/* One page on which a pupil may have marks. */
struct means_page {
    uint64_t page, subject, year;
};
struct means_pupil {
    uint64_t pupil;
    uint64_t changes; /* The value of facts->changes when the pages were listed. */
    struct means_page *pages;
    size_t count, room;
    struct means_pupil *next;
};

/* A cache of the sums of marks that an entry's final marks are compared with. An entry has the
 * final marks of a whole class, or of a pupil's subjects, so the next one usually reuses a sum. */
struct means {
    struct means_sums **sums; /* A hash table of the pages' sums. NULL while it is empty. */
    struct means_pupil *pupils;
};

struct mean {
    uint32_t count;       /* The number of marks of all kinds, without debts. */
    uint32_t sum, weight; /* The weighted sum and the total weight of the numeric marks. */
    bool of_lessons;      /* False: the mean is of the final marks of a year's periods, or empty. */
};

/* The mean of a quarter, trimester or half-year uses the marks of its days on all pages that the
 * pupil has been on, and those from other schools. The mean of a year uses its final marks.
 * half_years.h says where two quarters have one mean. */
struct mean means_of(struct validation *validation, uint64_t pupil, uint8_t grade, uint64_t subject,
    const struct fact *period);

/* Whether a final mark is farther from the mean than its scale allows without a warning. */
bool means_is_far(const struct mean *mean, uint32_t number, const struct scale *scale);

#endif
