/* The calls that an import makes. Functions return an exit code, and have said what is wrong. */
#ifndef CLI_SCHOOL_IMPORT_CALLS_H
#define CLI_SCHOOL_IMPORT_CALLS_H

#include "cli/client/session.h"
#include "documents/import/lists.h"

/* Reads what the journal holds, in the name of `head`. If that person is not the school's head, it
 * finds the head in the log. */
int import_read_journal(struct cli_session *session, struct lists *lists, uint64_t head);

/* The founder may not read the journal, but may ask for a verdict: whether it has this already. */
bool import_stands(struct cli_session *session, const struct lists_entry *entry);

struct import_progress {
    size_t entries, events; /* Recorded so far. */
    size_t wanted;          /* Events. */
};

/* Sends the same bytes until a node answers. */
int import_record(
    struct cli_session *session, const struct lists_entry *entry, struct import_progress *progress);

/* Says why a function of lists.h has failed, if it has. */
int import_status(int status);

#endif
