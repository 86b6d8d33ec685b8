/* A temporary directory under $TMPDIR, for what a command needs while it runs. */
#ifndef CLI_COMMON_SCRATCH_H
#define CLI_COMMON_SCRATCH_H

#include "cli/common/command.h"

#include <stdbool.h>

/* Makes the directory, or prints why not and returns false. SIGINT, SIGTERM and SIGHUP remove the
 * newest such directory before they end the process. */
bool scratch_make(char path[CLI_PATH_SIZE]);
void scratch_remove(const char *path);

#endif
