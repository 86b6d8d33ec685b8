/* ActService. Threads: the loop. */
#ifndef NODE_ERASURE_GET_ACT_H
#define NODE_ERASURE_GET_ACT_H

#include "node/service/service.h"

/* Returns the status of rpc_server_register(). */
int get_act_register(struct service *service, struct rpc_server *server);

#endif
