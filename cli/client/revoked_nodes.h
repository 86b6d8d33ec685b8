/* Which nodes a command refuses as servers.
 *
 * A directory cannot tell whether its last restore was only a test. So --endpoint may still name
 * the machines that setup has revoked, but only while no node of the restored cluster answers.
 *
 * Threads: one. */
#ifndef CLI_CLIENT_REVOKED_NODES_H
#define CLI_CLIENT_REVOKED_NODES_H

#include "cli/client/session.h"

/* Whether the command may call nodes that setup has revoked. Such a node may be stolen, so only
 * commands that send no secret may. Call revoked_nodes_allow() before opening a session. */
enum way_back_use { WAY_BACK_NONE, WAY_BACK_TO_READ, WAY_BACK_TO_STAY };
void revoked_nodes_allow(enum way_back_use use);
/* Whether this command may call revoked nodes only to read. It must then not save the epochs and
 * members that they report. */
bool revoked_nodes_only_read(void);

/* Decides whether revoked nodes may be called. Call it right after a session is opened. It may open
 * its own sessions to ask the nodes. */
void revoked_nodes_prepare(const struct cli_session *session);

bool revoked_nodes_refuse(const struct cli_session *session, const struct identity *server);

#endif
