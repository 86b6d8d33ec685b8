/* The declarations shared by zhurnalctl copy. Each function returns an exit code. Threads: one. */
#ifndef CLI_REPAIR_COPY_H
#define CLI_REPAIR_COPY_H

#include "cli/client/session.h"

/* Names in the directory of an off-site copy. The backups may be on a separate disk. */
#define COPY_BACKUPS     "backups"
#define COPY_CERTIFICATE "copy.pem"

int copy_pull(const struct context *context, const char *home);

/* One run in which an off-site backup machine fetches a backup from one node. */
struct copy_run {
    /* The caller sets these fields. */
    const char *directory; /* The directory of the backups. */
    const struct signed_settings *settings;
    struct cli_session *session;
    unsigned endpoint;
    const Zhurnal__V1__StatusResponse *node; /* The node's status before the run. */
    void (*report_now)(struct copy_run *run);
    /* The run sets these fields. */
    Zhurnal__V1__CopyReport report; /* Its texts point to `failure` and `left`. */
    /* Why the run failed, and a backup that needs the operator. Each is short enough to fit in a
     * line of `check` together with the off-site copy's name. */
    char failure[300], left[300];
    bool has_new_link;
};

/* Saves a backup with its files, verifies it, and deletes the chains that are no longer needed. */
int copy_run(struct copy_run *run);
/* Stores the last message of say() as the run's failure, unless one is stored. Returns `code`. */
int copy_run_fail(struct copy_run *run, int code);

#endif
