/* Makes the calls that fetch the data of a document, one after the other. */
#ifndef CLI_CLIENT_DOCUMENT_FETCH_H
#define CLI_CLIENT_DOCUMENT_FETCH_H

#include "cli/client/session.h"
#include "cli/common/progress.h"
#include "documents/document_calls.h"

/* show_progress runs before each call, and may be NULL. Returns EXIT_OK, or an exit code after
 * printing the error. */
int document_fetch(struct cli_session *session, const struct document_calls *calls,
    void (*show_progress)(const void *arg, struct progress *progress), const void *arg);

#endif
