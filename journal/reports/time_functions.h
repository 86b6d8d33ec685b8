/* The SQL functions that say when a lesson takes place. functions.h lists them. The memory does not
 * grow with the size of the school. Threads: the source's. */
#ifndef JOURNAL_REPORTS_TIME_FUNCTIONS_H
#define JOURNAL_REPORTS_TIME_FUNCTIONS_H

#include "journal/model/schedule.h"

#include <sqlite3.h>

struct time_functions {
    struct source *of_query;
    struct bells bells; /* The bells are read when the first time is asked for. */
    struct arena arena;
    struct source source;     /* It holds the timetables of a few pages. */
    struct schedule schedule; /* The schedule of the page that was asked about last. */
};

/* `times` outlives the connection, and must not be moved. Returns an SQLite result code. */
int time_functions_add(sqlite3 *db, struct time_functions *times, struct source *of_query);
/* It is safe to call this on a struct that is still all zeros. */
void time_functions_deinit(struct time_functions *times);

#endif
