/* The SQL functions by which reports ask which pages are to be signed, and whether an entry has
 * changed a signed page. functions.h lists them. */
#ifndef JOURNAL_REPORTS_SIGNED_CHANGES_H
#define JOURNAL_REPORTS_SIGNED_CHANGES_H

#include "journal/model/source.h"

#include <sqlite3.h>

/* The source outlives the connection. Returns an SQLite result code. */
int signed_changes_add_functions(sqlite3 *db, struct source *source);

#endif
