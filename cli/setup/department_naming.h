/* department add and department withdraw. Both may be repeated, and return an exit code after they
 * have said what is wrong. Threads: one. */
#ifndef CLI_SETUP_DEPARTMENT_NAMING_H
#define CLI_SETUP_DEPARTMENT_NAMING_H

#include "cli/setup/school.h"

int department_add(const struct context *context, const struct school_wish *given);
/* school 0: whichever is the department. */
int department_withdraw(const struct context *context, uint64_t school);

#endif
