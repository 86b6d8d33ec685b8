/* Lets `status` and `check` run on a node's machine without options: they call as that node.
 *
 * Threads: one. */
#ifndef CLI_WATCH_OWN_NODE_H
#define CLI_WATCH_OWN_NODE_H

#include "cli/common/command.h"

#define OWN_NODE_CONFIG "/etc/zhurnal/zhurnald.conf"

/* Sets the certificates, and the node's own address unless there are endpoints, from the node's
 * configuration. The paths are static. Returns false after it has said what is wrong. */
bool own_node_read(struct context *context, const char *config);

/* Whether nothing names a certificate, and OWN_NODE_CONFIG is of a node that is set up. */
bool own_node_is_meant(const struct context *context);

#endif
