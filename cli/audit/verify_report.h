/* The report of a verification, as an inspector files it: in Russian, with the date, the time and
 * the name of whoever ran it.
 *
 * evidence_parse.c reads reports of every release back, by the order of their numbers. So add new
 * lines only after the digest. */
#ifndef CLI_AUDIT_VERIFY_REPORT_H
#define CLI_AUDIT_VERIFY_REPORT_H

#include "base/uuid.h"
#include "cli/audit/against.h"
#include "cli/audit/verify_copy.h"
#include "cli/client/school_names.h"
#include "journal/verifier.h"

#include <stdio.h>

struct verify_report {
    const struct verifier_counts *counts;
    /* A report of the whole log sets the next four fields. All its copies are equal. */
    const uint8_t *digest;
    struct buffer checkpoints; /* The result of verifier_list_checkpoints(). */
    const struct verify_copy *copies;
    size_t copy_count;
    /* Only for a report of one school: the tree that each node signed, and the largest of them. */
    const struct evidence_list *trees;
    const struct evidence *tree;
    struct against *against;
    const struct school_names *schools;
    const struct comparison_outcome *comparison;
    struct erased_findings erased; /* Counts of erased texts, from the copy that lacks most. */
    uint8_t cluster[UUID_SIZE];
    const char *by; /* Who ran the verification. May be NULL. */
    int64_t now_s;  /* Seconds since 1970 UTC. */
};

/* Where a log is wrong. The names are those of copies, and last as long as the process. */
struct wrong_record {
    const char *copy;  /* NULL if the wrong copy is not known. */
    const char *other; /* If set, this copy has a different record. Either may be the true one. */
    uint64_t index;    /* 0 if the wrong record is not known. */
};

/* Callbacks for a command, such as `audit`, that runs a verification. Plain `verify` sets none. */
struct verify_observer {
    const struct school_names *schools;
    /* The `file` of the caller's saved evidence, which may cover other schools. */
    const char *past;
    bool prints_nothing;
    /* Gets each report of a valid log, and may take the buffers out of report->against.
     * is_confirmed: the log agrees with all evidence. Only then is the nodes' data compared. */
    void (*take)(void *arg, const struct verify_report *report, bool is_confirmed);
    /* Gets each school's rebuilt tables of reports, before `take` gets the report. May be NULL. */
    void (*use_tables)(void *arg, const struct against *against, struct rebuilt_tables tables);
    void *arg;

    /* The verification sets the following fields. */
    bool is_log_wrong; /* The verification found a difference, rather than being unable to run. */
    struct wrong_record wrong;
    bool skips_comparison; /* --compare none was given. */
    bool lacks_answers;    /* The exit code is due to --must-compare. */
};

/* Prints the report, or the failure, and passes it to the observer. Returns false if printing
 * fails, or if entries are backdated and there is no observer to decide about that. */
bool verify_report_deliver(const struct verify_report *report, bool is_confirmed, bool json,
    const struct verify_observer *observer);

/* Returns STATUS_OK, STATUS_NO_MEMORY or STATUS_IO. */
int verify_report_write(const struct verify_report *report, bool json, FILE *out);

/* Prints the first erased part that no erasure record covers, and explains what that means. */
void verify_report_say_uncovered(
    const char *name, const struct erased_findings *found, bool is_backup);

#endif
