/* Starts and stops the portal, and holds its routes. Threads: the loop's. */
#ifndef PORTAL_PORTAL_H
#define PORTAL_PORTAL_H

#include "portal/api/context.h"

/* Reads the key, and begins to connect to the cluster. config is copied. */
int portal_open(struct portal *portal, const struct portal_config *config, struct error *err);
void portal_close(struct portal *portal);

/* Checks that the web server takes the certificate and key of [https]. Opens no port. */
int portal_try_https(const struct portal_config *config, struct error *err);

/* Serves browsers until SIGTERM or SIGINT. */
int portal_serve(struct portal *portal, struct error *err);

#endif
