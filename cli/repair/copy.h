/* What the parts of zhurnalctl copy share. Each function returns an exit code. Threads: one. */
#ifndef CLI_REPAIR_COPY_H
#define CLI_REPAIR_COPY_H

#include "cli/client/session.h"

/* In the directory of a copy. The backups may have a disk of their own. */
#define COPY_BACKUPS     "backups"
#define COPY_CERTIFICATE "copy.pem"

int copy_pull(const struct context *context, const char *home);

/* One run of an off-site copy with one node. */
struct copy_run {
    /* Set by the caller. */
    const char *directory; /* Of the backups. */
    const struct signed_settings *settings;
    struct cli_session *session;
    unsigned endpoint;
    const Zhurnal__V1__StatusResponse *node; /* Its status before the run. */
    void (*report_now)(struct copy_run *run);
    /* The results. */
    Zhurnal__V1__CopyReport report; /* Its texts are the next two. */
    char failure[300], left[300];   /* With the copy's name, each fits a line of `check`. */
    bool has_new_link;
};

/* Saves a backup with its files, verifies it, and deletes the chains that are no longer needed. */
int copy_run(struct copy_run *run);
/* Makes the last sentence of say() the failure of the run, unless it has one. Returns `code`. */
int copy_run_fail(struct copy_run *run, int code);

#endif
