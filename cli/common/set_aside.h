/* Renames the file of a key, so that the key is no longer used but is not lost. */
#ifndef CLI_COMMON_SET_ASIDE_H
#define CLI_COMMON_SET_ASIDE_H

#include "base/status.h"

/* Renames the file to NAME.old1, or to the next free number. A missing file is no error. */
int set_aside(const char *directory, const char *name, struct error *err);

#endif
