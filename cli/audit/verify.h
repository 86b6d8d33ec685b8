/* Lets another command run `verify` as a part of its work. A process may run it only once.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_VERIFY_H
#define CLI_AUDIT_VERIFY_H

#include "cli/audit/verify_report.h"

extern const struct option_row verify_options[];

/* Returns the evidence given by --against. The caller may add to it, and verify_run() frees it. */
struct evidence_list *verify_evidence(void);
/* These two return the values of --by and --keys, or NULL if the option was not given. */
const char *verify_named_by(void);
const char *verify_keys_file(void);
bool verify_hides_names(void);

/* Returns the exit code of `verify`, after printing any error. */
int verify_run(const struct context *context, struct verify_observer *observer);

#endif
