/* Starts and stops the portal, and holds its routes. Threads: the loop's. */
#ifndef PORTAL_PORTAL_H
#define PORTAL_PORTAL_H

#include "portal/api/context.h"

/* Reads the configuration and the key, and begins to connect to the cluster. */
int portal_open(struct portal *portal, const char *config, struct error *err);
void portal_close(struct portal *portal);

/* Serves browsers until SIGTERM or SIGINT. */
int portal_serve(struct portal *portal, struct error *err);

#endif
