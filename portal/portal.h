/* One school of the portal: its key, its connections, its sessions and its notifications. site.h
 * has what the schools share. Threads: the loop's. */
#ifndef PORTAL_PORTAL_H
#define PORTAL_PORTAL_H

#include "portal/api/context.h"

/* Reads the school's key and begins to connect. The caller zeroes portal, and sets its loop and
 * shared. config is the process's, and is copied.
 * Call portal_close() and portal_free() also after a failure. */
int portal_open(struct portal *portal, const struct portal_config *config, uint64_t school,
    const struct node_addresses *addresses, struct error *err);
/* Starts the work that is needed only when browsers are served: recording ended sessions, witness
 * checks of the journal, and sending notifications. */
int portal_start(struct portal *portal, struct error *err);
/* Cancels the school's calls, so each open request gets an answer. Run the loop until it is empty,
 * then call portal_free(), which does not free the struct itself. */
void portal_close(struct portal *portal);
void portal_free(struct portal *portal);

/* Applies a change of the nodes' addresses, of the signed settings or of the certificate. */
int portal_renew(struct portal *portal, const struct node_addresses *addresses, struct error *err);
/* Takes the settings that may change while the portal runs, and reads the key anew. If the key
 * cannot be read, nothing changes. */
int portal_reload(struct portal *portal, const struct portal_config *config, struct error *err);

/* Reads the key of a school, or derives it from the portal's. */
int portal_read_keys(
    const struct portal_config *config, uint64_t school, struct keys *keys, struct error *err);

#endif
