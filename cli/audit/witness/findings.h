/* The findings of a run of `zhurnalctl witness`. They are printed at the end, the most serious
 * first, in the same form as the findings of `check`.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_WITNESS_FINDINGS_H
#define CLI_AUDIT_WITNESS_FINDINGS_H

#include "proto/proof/witness_check.h"

#include <jansson.h>

/* The exit codes that Nagios and similar monitoring systems expect of a plugin. */
enum finding_level { FINDING_OK, FINDING_WARNING, FINDING_CRITICAL, FINDING_UNKNOWN };

struct findings {
    json_t *lines;   /* Objects with `level` and `text`. */
    json_t *schools; /* An object for each school, for -o json. */
    unsigned counts[FINDING_UNKNOWN + 1];
};

void findings_init(struct findings *findings);
void findings_add(struct findings *findings, enum finding_level level, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Adds all findings about a school after its checks. `check` is NULL if no node was checked. */
void findings_add_school(struct findings *findings, const char *dir, uint64_t school,
    const struct witness_school *kept, const struct witness_finding *check);

/* Prints and frees the findings. Returns the exit code. key: the witness's public key, or NULL. */
int findings_end(struct findings *findings, bool json, const char *key);

#endif
