/* Asks every endpoint for its status, and checks the cluster's health: for `status` and `check`. */
#ifndef CLI_WATCH_SURVEY_H
#define CLI_WATCH_SURVEY_H

#include "cli/client/session.h"
#include "rpc/cluster/health/health.h"

#include <stdio.h>

struct survey {
    struct context context; /* A copy. On a node it gets the addresses of all members. */
    struct cli_session session;
    struct rpc_answer answers[ENDPOINTS_MAX];
    struct health_node nodes[ENDPOINTS_MAX];
    struct health health;
    enum language language;
    bool is_on_node; /* The first endpoint is the node of this machine. */
};

/* How long to keep asking, in seconds: until all is well, or until there is a leader. If both are
 * 0, the survey still waits briefly for a node that is behind. */
struct survey_patience {
    uint64_t well_s, leader_s;
};

/* `config` is the configuration of the node whose certificate is used. If it is NULL and the
 * context has no certificate, this machine's node is used.
 *
 * Returns EXIT_OK, or an exit code after printing any error. Do not call survey_end() after an
 * error. */
int survey_take(struct survey *survey, const struct context *context, const char *config,
    const struct survey_patience *patience);
void survey_end(struct survey *survey);

/* Writes `before`, the finding's text from findings.def in the survey's language, and `after`. */
void survey_write(const struct survey *survey, const char *before, const struct finding *finding,
    const char *after, FILE *out);
struct detail survey_host(const struct survey *survey, uint64_t node);

#endif
