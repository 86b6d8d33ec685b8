/* Lets read-only commands run on a node's machine without options: they use its certificate.
 *
 * Threads: one. */
#ifndef CLI_WATCH_OWN_NODE_H
#define CLI_WATCH_OWN_NODE_H

#include "cli/common/command.h"

#define OWN_NODE_CONFIG "/etc/zhurnal/zhurnald.conf"

/* Sets the certificates, and the node's own address unless there are endpoints, from the node's
 * configuration. The paths are static. Returns false after printing any error. */
bool own_node_read(struct context *context, const char *config);

/* Like own_node_read(), if the configuration belongs to this data directory and its key can be
 * read. Otherwise it returns false, and prints nothing. */
bool own_node_read_if_of(struct context *context, const char *config, const char *data);

/* Whether to use this machine's node: no option gives a certificate, and that node is set up. */
bool own_node_is_meant(const struct context *context);

/* For read-only commands: calls own_node_read() if own_node_is_meant(). */
static inline bool own_node_take(struct context *context)
{
    return !own_node_is_meant(context) || own_node_read(context, OWN_NODE_CONFIG);
}

#endif
