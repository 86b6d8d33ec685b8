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
#include "journal/verifier.h"

#include <stdio.h>

struct verify_report {
    const struct verifier_counts *counts;
    /* A report of the whole log has these four. All copies are equal. */
    const uint8_t *digest;
    struct buffer checkpoints; /* Of verifier_list_checkpoints(). */
    const struct verify_copy *copies;
    size_t copy_count;
    /* A report of one school has these two: what each node has signed, and the largest of them. */
    const struct evidence_list *trees;
    const struct evidence *tree;
    const struct against *against;
    const struct comparison_outcome *comparison;
    struct erased_findings erased; /* Of the copy that lacks most texts. */
    uint8_t cluster[UUID_SIZE];
    const char *by; /* NULL: nobody is named. */
    int64_t now_s;  /* Since 1970 UTC. */
};

/* STATUS_OK, STATUS_NO_MEMORY or STATUS_IO. */
int verify_report_write(const struct verify_report *report, bool json, FILE *out);

/* The log does not confirm the evidence. Writes nothing that could be filed as a report: as JSON
 * only what became of each piece, and as text nothing. */
int verify_report_write_failure(const struct verify_report *report, bool json, FILE *out);

/* Names the first erased part that no act covers, and says what that means. */
void verify_report_say_uncovered(
    const char *name, const struct erased_findings *found, bool is_backup);

#endif
