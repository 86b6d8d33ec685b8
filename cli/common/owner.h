/* Switches to the owner of a directory. A systemd timer runs as that owner, and could not write to
 * files that root has made by running the command by hand. Threads: one. */
#ifndef CLI_COMMON_OWNER_H
#define CLI_COMMON_OWNER_H

#include "base/status.h"

/* If this process runs as root, changes its user permanently to the owner of the directory. */
int owner_become(const char *dir, struct error *err);

#endif
