/* Which nodes a command refuses as servers.
 *
 * A directory cannot tell whether its last restore was a rehearsal. So --endpoint may lead it back
 * to the machines that setup has revoked, but only while no node of the restored cluster answers.
 *
 * Threads: one. */
#ifndef CLI_CLIENT_REVOKED_NODES_H
#define CLI_CLIENT_REVOKED_NODES_H

#include "cli/client/session.h"

/* A revoked node may really be stolen, so only commands that send nothing secret may go back to it.
 * Call revoked_nodes_allow() before the command opens a session. */
enum way_back_use { WAY_BACK_NONE, WAY_BACK_TO_READ, WAY_BACK_TO_STAY };
void revoked_nodes_allow(enum way_back_use use);
/* Whether this command goes back only to read, and must not save the lineage that it receives. */
bool revoked_nodes_only_read(void);

/* Call this right after a session is opened. It may open its own sessions to ask the nodes. */
void revoked_nodes_prepare(const struct cli_session *session);

bool revoked_nodes_refuse(const struct cli_session *session, const struct identity *server);

#endif
