/* Says in Russian which of a node's data a run has compared. stored.def lists the kinds of data.
 *
 * Threads: any. */
#ifndef CLI_AUDIT_COMPARE_STORED_H
#define CLI_AUDIT_COMPARE_STORED_H

#include "cli/audit/compare/outcome.h"

enum stored_coverage { STORED_COMPARED, STORED_SAMPLED, STORED_NOT_COMPARED, STORED_BY_TABLES };

enum { STORED_WORDS_SIZE = 1024 };

/* Lists the topics that get this coverage in a run with this scope, separated by semicolons. The
 * entries are left out, because every run verifies them. Returns false if the list is empty. */
bool stored_list(
    enum comparison_scope scope, enum stored_coverage coverage, char words[STORED_WORDS_SIZE]);

/* Returns the topic of a table of the views, or NULL if there is no such table. */
const char *stored_name_views_table(const char *table);

#endif
