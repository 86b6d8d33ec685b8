/* The portals of a cluster, and whether each school has a working address. `check`, `portal list`
 * and `portal remove` all use this module. Pure. All pointers point into the nodes' answers. */
#ifndef RPC_CLUSTER_HEALTH_SERVED_H
#define RPC_CLUSTER_HEALTH_SERVED_H

#include "rpc/cluster/health/health.h"

enum { SERVED_PORTALS_MAX = 1024 };

enum served_state {
    SERVED_REPORTS,
    SERVED_AWAITED, /* No recent report, but the portal or a node may just have started. */
    SERVED_SILENT,
    SERVED_REVOKED,
    SERVED_REMOVED, /* Revoked by `portal remove`. */
};

/* One portal. `name` is not unique: portals that were set up by hand may share it. */
struct served_portal {
    const char *name;
    enum served_state state;
    const Zhurnal__V1__PortalReport *report; /* The newest report. NULL if no node has one. */
    int64_t reported_ms;
    const Zhurnal__V1__PortalOrders *settings; /* Signed settings about this portal, or NULL. */
    /* The probe that best shows whether people can reach the portal. NULL if nothing is known. */
    const Zhurnal__V1__PortalProbe *probe;
};

struct served {
    struct served_portal portals[SERVED_PORTALS_MAX];
    size_t count;
    int64_t now_ms;
};

void served_find(struct served *served, struct health_node *nodes, unsigned count, int64_t now_ms);

/* Returns the lowest school above `after` that the portal serves or should serve, or else 0. */
uint64_t served_next_school(const struct served_portal *portal, uint64_t after);

/* Whether people can use this school at this portal, as far as anybody can tell. */
bool served_works(const struct served *served, const struct served_portal *portal, uint64_t school);

/* Returns the last known IP address of the portal's own machine, or "" if there is none. */
const char *served_ip(const struct served *served, const struct served_portal *portal);

/* Writes and returns a URL's host: "journal.example" for "https://journal.example:8443/". */
const char *served_host(const char *address, char host[HEALTH_LINE_SIZE]);

/* Returns how many schools have no working address, as this node alone sees it. For metrics. */
unsigned served_count_out(const Zhurnal__V1__StatusResponse *status);

static inline bool served_has_ended(const struct served_portal *portal)
{
    return portal->state == SERVED_REVOKED || portal->state == SERVED_REMOVED;
}

static inline bool served_address_fails(const struct served_portal *portal)
{
    return portal->probe != NULL &&
        portal->probe->result == ZHURNAL__V1__PROBE_RESULT__PROBE_RESULT_FAILS;
}

#endif
