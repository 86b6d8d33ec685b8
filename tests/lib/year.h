/* A whole school year of the realistic school in a ledger, from its registration to YearClosed. */
#ifndef TESTS_LIB_YEAR_H
#define TESTS_LIB_YEAR_H

#include "tests/lib/ledger.h"

enum { YEAR_TIMELINESS = ZHURNAL__V1__TIMELINESS__TIMELINESS_AFTER_SIGNOFF + 1 };

struct year {
    struct ledger ledger;
    struct school *school;
    Zhurnal__V1__Principal portal;
    uint64_t schools[1];
    uint64_t events;
    uint64_t expected[YEAR_TIMELINESS]; /* Events by their timeliness, as the school counts them. */
};

/* Opens the ledger and writes the year, in a log of this feature level. options->day is its first
 * day with lessons. */
void year_write(struct year *year, const struct school_options *options, uint32_t level);
/* The same, but only up to this day. */
void year_write_until(
    struct year *year, const struct school_options *options, uint32_t level, uint32_t last_day);
/* Appends an entry of this person. The format gives the JSON of an AppendRequest from its events
 * on, without the request's last brace. */
__attribute__((format(printf, 4, 5))) void year_append(
    struct year *year, uint64_t person, const char *role, const char *format, ...);
void year_close(struct year *year);

/* Counts the events of the accepted entries by their timeliness, in a journal that has applied the
 * ledger. Returns the index of the first entry that was not accepted, or 0. */
uint64_t year_count(struct year *year, struct journal *journal, uint64_t counts[YEAR_TIMELINESS]);

#endif
