/* How a school reaches the cluster at this moment: the addresses of the nodes, the certificate, and
 * the nodes that are revoked. All of these change while the portal runs. The loop sets them, and
 * each struct nodes picks the changes up, on its own thread.
 *
 * Threads: any. */
#ifndef PORTAL_COMMON_CONTACTS_H
#define PORTAL_COMMON_CONTACTS_H

#include "portal/common/config.h"
#include "rpc/tls/tls.h"

enum { CONTACTS_NODES_MAX = 2 * CONFIG_NODES_MAX }; /* Configured and learnt nodes. */

struct node_addresses {
    char at[CONTACTS_NODES_MAX][CONFIG_NAME_SIZE]; /* HOST:PORT */
    unsigned count;
};

bool node_addresses_have(const struct node_addresses *addresses, const char *address);
/* Does nothing if the list is full or has the address already, or if that is not HOST:PORT. */
void node_addresses_add(struct node_addresses *addresses, const char *address);

struct contacts;

/* NULL: out of memory. */
struct contacts *contacts_create(void);
/* Call this after every struct nodes that follows the contacts was freed. NULL is allowed. */
void contacts_destroy(struct contacts *contacts);

/* Copies all three arguments. `revoked` has the ids of nodes, as uint64_t. Returns false if there
 * is no memory, and then nothing has changed. */
bool contacts_set(struct contacts *contacts, const struct node_addresses *addresses,
    const struct tls_credentials *credentials, struct bytes revoked);

/* Returns a number that grows with each change. Takes no lock. */
uint64_t contacts_version(const struct contacts *contacts);
void contacts_addresses(struct contacts *contacts, struct node_addresses *addresses);
bool contacts_is_revoked(struct contacts *contacts, uint64_t node);
/* Creates a TLS context. If the credentials have not changed since *version, sets *tls to NULL
 * instead. Pass the version 0 at the first call. */
int contacts_new_tls(
    struct contacts *contacts, uint64_t *version, struct tls_context **tls, struct error *err);

#endif
