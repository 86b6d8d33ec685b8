/* Append: gives a client's write to the group and sends the answer.
 *
 * A write that the group refuses gets a gRPC status with the Verdict in google.rpc.Status. If this
 * node is not the leader, it passes the client's bytes to the leader, once, and returns the
 * leader's answer unchanged.
 *
 * Threads: the loop. */
#ifndef NODE_SERVICE_APPEND_H
#define NODE_SERVICE_APPEND_H

#include "node/service/service.h"

enum {
    APPEND_FORWARD_MS = 60000, /* The longest wait for the leader. */
    APPEND_TURN_MS = 10,       /* After this time the loop does its other work. */
};

/* Refuses auditors and nodes, which may not call Append, before the request takes memory. */
void append_check_caller(struct rpc_call *call);

/* raw is the encoded AppendRequest. It stays valid as long as the call's memory. */
void append_take(struct service *service, struct rpc_call *call, struct bytes raw);

/* Like append_take(), for a write that another node forwards. It is recorded under the principal of
 * the request. If this node is not the leader, the call gets UNAVAILABLE. */
void append_take_forwarded(struct service *service, struct rpc_call *call,
    const Zhurnal__Peer__V1__ForwardRequest *request);

/* Continues with the writes that have waited (write_queue.h). Call it in each turn of the loop, and
 * after the group has ended. Returns true if its time ran out, so call it again soon. */
bool append_go_on(struct service *service);

#endif
