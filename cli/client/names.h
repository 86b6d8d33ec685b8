/* Finds ids by the names that people use, such as the class 7Б or the period quarter-2. */
#ifndef CLI_CLIENT_NAMES_H
#define CLI_CLIENT_NAMES_H

#include "cli/client/session.h"
#include <zhurnal/v1/journal.pb-c.h>

enum names_of { NAMES_OF_CLASSES, NAMES_OF_PERIODS };

/* Finds the id in the current school year. `text` is a name, or a number that is the id itself.
 * Returns the exit code, after printing any error. */
int names_find(struct cli_session *session, const Zhurnal__V1__GetSchoolRequest *school,
    enum names_of of, const char *text, uint64_t *id);

#endif
