/* The one name of a machine in messages for people: its host. Pure. */
#ifndef RPC_CLUSTER_HEALTH_MACHINE_NAME_H
#define RPC_CLUSTER_HEALTH_MACHINE_NAME_H

#include <zhurnal/v1/cluster.pb-c.h>

#include <stdbool.h>

enum { MACHINE_NAME_SIZE = 300 };

/* "a.example". If another of its sort has the same host (is_shared), "a.example (ecf86e86…)". It is
 * the id alone if the address is empty, or is that of localhost, which every machine has.
 * address is HOST, HOST:PORT or a URL. Returns out. */
const char *machine_name(
    const char *address, const char *id, bool is_shared, char out[MACHINE_NAME_SIZE]);

/* The same for a node, by the members of a group. group may be NULL. */
const char *machine_name_of_node(
    const Zhurnal__V1__GroupStatus *group, uint64_t node, char out[MACHINE_NAME_SIZE]);

bool machine_has_same_host(const char *address, const char *other);

#endif
