/* One witness check of one school by the portal. It runs a witness's comparison at every node,
 * verifies what the recorded witnesses have signed, and writes the report that «Подлинность» shows.
 * docs/api/portal-http.md describes the report.
 *
 * It waits for the nodes and the disk. Threads: any but the loop's, and one at a time for a
 * school. */
#ifndef PORTAL_WITNESS_SCHOOL_CHECK_H
#define PORTAL_WITNESS_SCHOOL_CHECK_H

#include "base/uuid.h"
#include "portal/common/nodes_blocking.h"
#include "proto/proof/signed_note.h"

struct json_t; /* jansson's. */

enum { SCHOOL_CHECK_SILENCE_S = 86400 }; /* A witness is "silent" if it confirms nothing so long. */

struct school_check_options {
    struct nodes_blocking *caller;
    const char *directory; /* Where the portal stores its witness data of all schools. */
    const struct note_keys *log_keys;
    uint8_t cluster[UUID_SIZE];
    uint64_t school;
    uint64_t person;     /* The head or deputy in whose name entries are read. 0: none are read. */
    const char *outcome; /* The head teacher's text that closes the portal's alarms, or NULL. */
    int64_t now;         /* Seconds since 1970. */
};

/* The caller releases the report. NULL: out of memory. Other failures are listed in the report. */
struct json_t *school_check_run(const struct school_check_options *options);

#endif
