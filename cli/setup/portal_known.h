/* zhurnalctl portal list and portal remove. They go by what the cluster knows, never by the
 * inventory. Each returns the exit code. Threads: one. */
#ifndef CLI_SETUP_PORTAL_KNOWN_H
#define CLI_SETUP_PORTAL_KNOWN_H

#include "cli/client/session.h"

int portal_list(const struct context *context);
/* why may be NULL. anyway: also the last portal of a school. */
int portal_remove(const struct context *context, const char *name, const char *why, bool anyway);

#endif
