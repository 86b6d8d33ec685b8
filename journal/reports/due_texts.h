/* The SQL functions of the report `retention`. functions.h lists them. Threads: the source's. */
#ifndef JOURNAL_REPORTS_DUE_TEXTS_H
#define JOURNAL_REPORTS_DUE_TEXTS_H

#include "journal/model/source.h"

#include <sqlite3.h>

/* Registers the SQL functions. `source` must outlive `db`. Returns an SQLite result code. */
int due_texts_add_functions(sqlite3 *db, struct source *source);

#endif
