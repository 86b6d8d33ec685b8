/* A copy of the district's directory may be years old. It gets all but private keys from the
 * cluster. These functions refuse a copy that would hand out a key which the cluster does not use.
 *
 * They need district_connect(), return an exit code, and have printed any error. Threads: one. */
#ifndef CLI_SETUP_OLD_COPY_H
#define CLI_SETUP_OLD_COPY_H

#include "cli/setup/newcomer.h"

/* Checks the key of this school's passwords. Also makes the school's caller, if it is missing. */
int old_copy_check_school(struct district_directory *district, uint64_t school);

/* Checks all keys that a machine with this plan gets. */
int old_copy_check_plan(struct district_directory *district, const struct newcomer_plan *plan);

/* Makes the callers of the schools that another copy has added. */
int old_copy_catch_up(struct district_directory *district);

#endif
