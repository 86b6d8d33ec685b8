/* Says in Russian which of a node's data a run has compared. stored.def has the rows.
 *
 * Threads: any. */
#ifndef CLI_AUDIT_COMPARE_STORED_H
#define CLI_AUDIT_COMPARE_STORED_H

#include "cli/audit/compare/outcome.h"

enum stored_coverage { STORED_COMPARED, STORED_SAMPLED, STORED_NOT_COMPARED, STORED_BY_TABLES };

enum { STORED_WORDS_SIZE = 1024 };

/* Lists what gets this coverage in a run with this scope, with semicolons between the topics. It
 * leaves out the entries themselves, which every run verifies. False: the list is empty. */
bool stored_list(
    enum comparison_scope scope, enum stored_coverage coverage, char words[STORED_WORDS_SIZE]);

/* What a table of the views is about. NULL: there is no such table. */
const char *stored_name_views_table(const char *table);

#endif
