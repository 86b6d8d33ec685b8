/* A first start without configuration. An empty directory becomes a cluster of one node, which
 * listens only on loopback. Its certificates are in DIR/tls:
 *
 *     ca.pem, ca.key         the authority
 *     node.pem, node.key     the node
 *     founder, operator, auditor, frontend     .pem and .key for each kind of caller; the front
 *                                              end belongs to one school with a random id
 *
 * They are made in DIR/tls.new and renamed after the node is founded. So a first start that was
 * interrupted is completed by the next one (storage/founding.h).
 *
 * Threads: one, before the loop runs. */
#ifndef NODE_MEMBERS_SINGLE_NODE_H
#define NODE_MEMBERS_SINGLE_NODE_H

#include "node/common/config.h"
#include "node/common/store.h"

/* Locks the directory, as store_lock() does. If it is empty and there is no configuration file,
 * creates a cluster in it. Refuses these, and changes nothing then: a directory with other files, a
 * certificate without a node's data, an address beyond loopback for a node that runs alone. */
int single_node_take(struct store *store, const struct node_config *config, struct error *err);

/* True if a first start without configuration has created the node: the CA's key is in tls/. */
bool single_node_is(const struct store *store);

/* Prints how to call this node, which listens on host and port. */
void single_node_greet(const struct store *store, const char *host, int port);

#endif
