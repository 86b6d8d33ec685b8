/* The report of a verification, as an inspector files it: in Russian, with the date, the time and
 * the name of whoever ran it. */
#ifndef CLI_AUDIT_VERIFY_REPORT_H
#define CLI_AUDIT_VERIFY_REPORT_H

#include "cli/audit/verify_copy.h"
#include "node/journal/verifier.h"
#include "proto/base/uuid.h"

#include <stdio.h>

struct verify_report {
    const struct verifier *verifier;
    const struct verify_copy *copies; /* All are equal. */
    size_t copy_count;
    uint8_t cluster[UUID_SIZE];
    const char *by; /* NULL: nobody is named. */
    int64_t now_s;  /* Since 1970 UTC. */
};

/* STATUS_OK, STATUS_NO_MEMORY or STATUS_IO. */
int verify_report_write(const struct verify_report *report, bool json, FILE *out);

#endif
