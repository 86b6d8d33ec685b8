/* How a school reaches the cluster at this moment: the addresses of the nodes, the certificate, and
 * the nodes that are revoked. All of it changes while the portal runs. The loop sets it, and each
 * struct nodes follows it, on whichever thread it lives.
 *
 * Threads: any. */
#ifndef PORTAL_COMMON_CONTACTS_H
#define PORTAL_COMMON_CONTACTS_H

#include "portal/common/config.h"
#include "rpc/tls/tls.h"

enum { CONTACTS_NODES_MAX = 2 * CONFIG_NODES_MAX }; /* Those configured, and those learnt. */

struct node_addresses {
    char at[CONTACTS_NODES_MAX][CONFIG_NAME_SIZE]; /* HOST:PORT */
    unsigned count;
};

bool node_addresses_have(const struct node_addresses *addresses, const char *address);
/* Does nothing if the list has it already, is full, or if it is no HOST:PORT. */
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

/* Counts the changes. It takes no lock. */
uint64_t contacts_version(const struct contacts *contacts);
void contacts_addresses(struct contacts *contacts, struct node_addresses *addresses);
bool contacts_is_revoked(struct contacts *contacts, uint64_t node);
/* Makes a context, unless the credentials are still those of *version: then *tls is NULL. Begin
 * with the version 0. */
int contacts_new_tls(
    struct contacts *contacts, uint64_t *version, struct tls_context **tls, struct error *err);

#endif
