/* Signs that the machine at the other end of a connection runs, even if its process answers
 * nothing. Behind a proxy they are signs of the proxy's machine. Threads: the loop. */
#ifndef RPC_LIVENESS_H
#define RPC_LIVENESS_H

#include <stdint.h>

struct rpc_call;
struct rpc_channel;

struct rpc_liveness {
    /* The age of TCP's last acknowledgement while data is in flight. 0: none is in flight. */
    uint64_t unacknowledged_ms;
    uint64_t round_trip_us;
};

/* Returns the state of the connection, then sends a ping. Without a connection all fields are 0. */
struct rpc_liveness rpc_channel_probe(struct rpc_channel *channel);

/* The time in uv_now() when the last byte came on the call's connection. 0: the call has ended. */
uint64_t rpc_call_heard_ms(const struct rpc_call *call);

#endif
