/* Reads the records of the log with their verdicts, from one node.
 *
 * Threads: one. */
#ifndef CLI_CLIENT_RECORDS_H
#define CLI_CLIENT_RECORDS_H

#include "cli/client/session.h"
#include "journal/rules/verdict.h"
#include "storage/record.h"
#include <zhurnal/v1/log.pb-c.h>

/* `said` is a command's verdict. It is NULL for other records, and if the source has no verdicts.
 * `take` returns a status. Any status but STATUS_OK ends the reading, and err says why. */
struct records_taker {
    int (*take)(
        void *arg, const struct record *record, const struct verdict *said, struct error *err);
    /* Optional: gets the node's raw message before `take` gets the record. The record's kind is
     * "erased" also when the node has only withheld texts, so only the message tells them apart. */
    void (*note)(void *arg, const Zhurnal__V1__ReplayResponse *response);
    void *arg;
};

Zhurnal__V1__ReplayRequest records_request_all(uint64_t limit);

/* Calls taker for each requested record. Returns an exit code. EXIT_REFUSED with err->status set
 * means that the taker stopped, and the caller prints why. Other errors are already printed. */
int records_read(struct cli_session *session, unsigned endpoint,
    const Zhurnal__V1__ReplayRequest *request, const struct records_taker *taker,
    struct error *err);

#endif
