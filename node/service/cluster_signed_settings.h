/* The part of Status about signed settings and callers. Threads: the loop's. */
#ifndef NODE_SERVICE_CLUSTER_SIGNED_SETTINGS_H
#define NODE_SERVICE_CLUSTER_SIGNED_SETTINGS_H

#include "node/service/service.h"
#include <zhurnal/v1/cluster.pb-c.h>

/* Sets out->orders and out->callers, which point into the arena and the settings store. Returns
 * false without memory. */
bool cluster_fill_signed_settings(
    const struct service *service, struct arena *arena, Zhurnal__V1__StatusResponse *out);

#endif
