/* The views of simulated nodes.
 *
 * Threads: one. */
#ifndef TESTS_LIB_SIM_VIEWS_H
#define TESTS_LIB_SIM_VIEWS_H

#include "node/journal/journal.h"

/* Empties all tables, as a start does that drops them. It takes less time than a new file. */
void sim_views_clear(struct journal *journal);

#endif
