/* Gives each machine one name in all messages for people: its host. Pure. */
#ifndef RPC_CLUSTER_HEALTH_MACHINE_NAME_H
#define RPC_CLUSTER_HEALTH_MACHINE_NAME_H

#include <zhurnal/v1/cluster.pb-c.h>

#include <stdbool.h>

enum { MACHINE_NAME_SIZE = 300 };

/* Returns `out` with a name such as "a.example". If another machine of its kind has the same host
 * (is_shared), the name is like "a.example (ecf86e86…)". It is the id alone if the address is empty
 * or is localhost, which every machine has. `address` is HOST, HOST:PORT or a URL. */
const char *machine_name(
    const char *address, const char *id, bool is_shared, char out[MACHINE_NAME_SIZE]);

/* Like machine_name(), for a node. The address comes from `group`, which may be NULL. */
const char *machine_name_of_node(
    const Zhurnal__V1__GroupStatus *group, uint64_t node, char out[MACHINE_NAME_SIZE]);

bool machine_has_same_host(const char *address, const char *other);

#endif
