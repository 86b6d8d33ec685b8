/* The days of a page, one after the other: its lessons, what was cancelled or moved from or to a
 * day, and homework that is due.
 *
 * In the table the pages of a school are stored together for each ten days, because they are
 * written in the same days. So this skips from one ten days to the next.
 *
 * Days are numbers such as 20261123, and ranges include both ends. Lists are borrowed from the
 * facts' arena. Threads: those of the transaction. */
#ifndef JOURNAL_FACTS_DAYS_H
#define JOURNAL_FACTS_DAYS_H

#include "journal/facts/facts.h"

/* Returns the facts of the page's day. The list is also empty if the transaction has failed. */
struct fact_list days_on(struct facts *facts, uint64_t page, uint32_t day);

/* A walk over the days that have a fact. It does not see changes that are only in memory. */
struct days {
    struct facts_walk walk;
    struct facts *facts; /* Borrowed. */
    uint64_t page;
    uint32_t next, last;
    uint32_t next_row;
    struct fact_list row; /* The row of the ten days that are being read. */
};
void days_open(
    struct days *days, struct facts *facts, uint64_t page, uint32_t first_day, uint32_t last_day);
bool days_next(struct days *days, uint32_t *day, struct fact_list *list);
void days_close(struct days *days);

/* Returns the SchoolYearOpened in force at facts->as_of, or NULL. Feature level 1 allowed opening a
 * year twice. Verdicts then use the first of the two events. */
const struct fact *days_find_year(struct facts *facts, uint64_t year);

/* Finds the days on which pages of this school year may have lessons: all calendar years that it
 * touches, as level 1 accepts lessons before and after it. A year without days is unbounded. */
void days_of_year(struct facts *facts, uint64_t year, uint32_t *first_day, uint32_t *last_day);

/* Whether a fact in the row of a day is a mark or an absence. They are stored there too if their
 * day differs from their lesson's, which only feature level 1 accepts. */
bool days_is_result(const struct fact *fact);

/* Calls result() for all marks and absences of these days, even those no longer in force. Changes
 * in memory are not seen. False: result() has returned false, or the transaction has failed. */
bool days_results(struct facts *facts, uint64_t page, uint32_t first_day, uint32_t last_day,
    facts_each_cb result, void *arg);

#endif
