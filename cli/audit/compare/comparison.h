/* Compares the rows of running nodes with those of the auditor's own rebuild.
 *
 *     comparison_add_node() for each  →  comparison_begin()  →  each validated record:
 *         rebuild_keep()  →  comparison_run()  →  comparison_close()
 *
 * It makes one call at a time, so it takes at most one thread of one node. After each answer the
 * rebuild reads the log up to that answer's index, so writes do not disturb it.
 *
 * Threads: one. It makes the calls for hashes on a second one, and waits for each. */
#ifndef CLI_AUDIT_COMPARE_COMPARISON_H
#define CLI_AUDIT_COMPARE_COMPARISON_H

#include "cli/audit/compare/outcome.h"
#include "cli/audit/compare/rebuild.h"

struct asked_node {
    struct rebuild_source source;
    uint64_t applied;
    enum uncompared off; /* Why the node is not asked again for this school. */
    struct error why;    /* The details of the last failure. */
};

/* One comparison. Zero it, then set outcome.scope, outcome.seed and hides_texts. Never move it. */
struct served_comparison {
    struct comparison_outcome outcome;
    bool hides_texts;
    void (*use_tables)(struct rebuilt_tables tables); /* Called after each school. May be NULL. */
    struct asked_node nodes[ENDPOINTS_MAX];
    struct rebuild rebuild;
};

/* `status` is the node's answer to Status, from before its log is read. */
void comparison_add_node(struct served_comparison *comparison, struct cli_session *session,
    unsigned endpoint, const Zhurnal__V1__StatusResponse *status);
/* Call this before the verifier takes its first record. `directory` is the verifier's. */
void comparison_begin(
    struct served_comparison *comparison, struct verifier *verifier, const char *directory);
/* Call this after all copies of the log are verified. The verifier continues with newer records.
 * Fills the outcome and returns EXIT_OK, or prints why a newer record is wrong: EXIT_REFUSED. */
int comparison_run(struct served_comparison *comparison);
void comparison_close(struct served_comparison *comparison);

#endif
