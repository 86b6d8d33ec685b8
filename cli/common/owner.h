/* A timer runs as the owner of its directory, and could not write to files that root has made by
 * hand. Threads: one. */
#ifndef CLI_COMMON_OWNER_H
#define CLI_COMMON_OWNER_H

#include "base/status.h"

/* If this process is root's, it becomes that of the directory's owner for good. */
int owner_become(const char *dir, struct error *err);

#endif
