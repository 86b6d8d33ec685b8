/* `verify --school`: compares the entries of one school with the tree that each node has signed. It
 * needs no entry of another school, and therefore cannot validate the entries again.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_VERIFY_SCHOOL_H
#define CLI_AUDIT_VERIFY_SCHOOL_H

#include "cli/audit/evidence.h"
#include "cli/audit/verify_report.h"

struct verify_school {
    struct cli_session *session;
    uint64_t school;
    const struct evidence_list *evidence; /* Evidence about other schools is skipped. */
    struct note_keys *keys; /* The keys that verify checkpoints. If empty, the node's are taken. */
    const char *by;
    const struct school_names *schools;
    struct verify_observer *observer;
};

/* Reads from every endpoint and prints the report. Returns an exit code, after printing errors. */
int verify_school(const struct verify_school *wanted);

#endif
