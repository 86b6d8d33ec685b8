/* One round of a witness: it checks each school on each node, and sends its cosignature or its
 * alarm to each node.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_WITNESS_ROUND_H
#define CLI_AUDIT_WITNESS_ROUND_H

#include "cli/audit/witness/findings.h"
#include "cli/audit/witness/home.h"
#include "cli/client/session.h"

enum { WITNESS_SCHOOLS_MAX = 1024 };

struct witness_wish {
    /* If the list is empty, all schools of the cluster and of the directory are checked. */
    uint64_t schools[WITNESS_SCHOOLS_MAX];
    size_t school_count;
    bool accept;
};

void witness_round(struct cli_session *session, struct witness_home *home,
    const struct witness_wish *wish, struct findings *findings);

#endif
