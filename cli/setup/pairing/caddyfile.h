/* The Caddyfile of a machine that shares its name with others. Threads: any. */
#ifndef CLI_SETUP_PAIRING_CADDYFILE_H
#define CLI_SETUP_PAIRING_CADDYFILE_H

#include "cli/setup/pairing/assignment.h"

/* portal has passed assignment_read(), and has sub-names. listen is the portal's IP:PORT. */
void caddyfile_add(
    struct buffer *text, const Zhurnal__Pairing__V1__PortalAssignment *portal, const char *listen);

#endif
