/* zhurnal-portal --check. Threads: one. */
#ifndef PORTAL_CHECK_H
#define PORTAL_CHECK_H

#include "portal/common/config.h"

/* Reports what is wrong with the files that the configuration names. It writes nothing, opens no
 * port and calls no server, so the portal may be running. */
void portal_check(const struct portal_config *config, struct config_file *file);

#endif
