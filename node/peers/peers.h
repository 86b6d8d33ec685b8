/* The connections to the other nodes.
 *
 * This node opens two connections to each member. One carries Raft's frames (PeerService.Raft:
 * first a hello, then frames). The other is opened when it is first needed, and carries Pull and
 * Forward. So large transfers never delay a heartbeat. The member opens two connections to this
 * node in the same way.
 *
 * The certificate must name the node that was dialled, or the node that the hello names. No frame
 * is sent before the hello is accepted.
 *
 * When a stream breaks, its frames are lost. When a node sends a new hello, its older stream is
 * ended, so that no old frame arrives later. Session numbers tell which stream is newer; they grow
 * across restarts.
 *
 * Threads: the loop. Pull reads the log on libuv's pool. */
#ifndef NODE_PEERS_PEERS_H
#define NODE_PEERS_PEERS_H

#include "node/consensus/driver.h"
#include "rpc/client.h"
#include "rpc/server.h"
#include "storage/state.h"
#include <zhurnal/v1/journal.pb-c.h>

struct peers;
struct trusted_time;

enum { PEERS_HOST_SIZE = 256 };

struct peers_options {
    struct tls_context *tls;        /* For outgoing connections. Borrowed. */
    struct state_identity identity; /* This node's identity, for the hello. */
    uint32_t level_max;
    const char *version;
    const struct trusted_time *trusted; /* The time to send in hellos. Borrowed. May be NULL. */
    struct log *log; /* This node's log, from which other members fetch records (Pull). */
    bool slow_links; /* Chooses the timers of base/links.h. */
    /* A fetch asks another member after this long a silence. 0: the default of base/links.h. */
    unsigned pull_silence_ms;
};

struct peers_hooks {
    /* Called when the node has accepted this node's hello, and when that stream has ended. */
    void (*connected)(void *arg, uint64_t node, bool connected);
    /* Optional. The node's process or machine is probably dead, but the network may be the reason
     * too. sign says what the node does, for the log. */
    void (*gone)(void *arg, uint64_t node, const char *sign);
    /* Optional; needs `gone` too. Returns the leader, to be pinged if it falls silent. 0: none. */
    uint64_t (*leader)(void *arg);
    /* Gives the next frame for the node, as driver_next_frame() does. */
    bool (*next_frame)(
        void *arg, uint64_t node, void (*emit)(void *arg, struct bytes request), void *emit_arg);
    /* A hello has come. Cluster, epoch and certificate are checked already. On failure the stream
     * is refused, and both nodes log the sentence. STATUS_DENIED: the data directory was replaced,
     * and the node is told so. */
    int (*hello)(void *arg, const Zhurnal__Peer__V1__Hello *hello, struct error *err);
    /* Optional. The newest committed membership, for this node's hellos. The caller drops the
     * reference. NULL: it is not known. */
    struct payload *(*membership)(void *arg, uint64_t *index);
    /* Optional. True if the node was a member and was removed. It is told so. */
    bool (*was_removed)(void *arg, uint64_t node);
    /* Optional. A member says that this node was removed. */
    void (*removed)(void *arg);
    /* Optional. Member `node` refuses this node, as it knows another data directory of it. */
    void (*replaced)(void *arg, uint64_t node);
    /* Optional. A node that this node does not know as a member wants to send frames. */
    void (*stranger)(void *arg, uint64_t node);
    /* A frame has come. A failure ends the stream. */
    int (*receive)(
        void *arg, uint64_t from, const Zhurnal__Peer__V1__Frame *frame, struct error *err);
    /* For a fetch. They act as driver_pulled(), driver_wants_pull() and driver_pull_failed(). */
    int (*pulled)(void *arg, const struct record *records, size_t count);
    uint64_t (*wants_pull)(void *arg);
    void (*pull_failed)(void *arg);
    /* Another node passes on a client's write. The answer to the call is a ForwardResponse. */
    void (*forwarded)(
        void *arg, struct rpc_call *call, const Zhurnal__Peer__V1__ForwardRequest *request);
    /* A sentence for the log, once for each change: "is reachable", "is not reachable: …", "refuses
     * this node: …" or "is refused: …". A node is reachable when its stream has lasted a second. */
    void (*note)(void *arg, uint64_t node, const char *what);
};

/* Registers PeerService. Call it before the server listens. Returns NULL without memory. */
struct peers *peers_create(uv_loop_t *loop, struct rpc_server *server,
    const struct peers_options *options, const struct peers_hooks *hooks, void *arg);

struct peers_member {
    uint64_t node;
    const char *address; /* host:port. Copied. */
};

/* Names all other members. Connections to other nodes are closed. */
void peers_set_members(struct peers *peers, const struct peers_member *members, size_t count);

/* A channel to a member, for calls beside Raft. Do not keep it. NULL: there is none now. */
struct rpc_channel *peers_channel(struct peers *peers, uint64_t node);

/* True if peers_set_members() named the node. Other nodes are served nothing. */
bool peers_is_member(const struct peers *peers, uint64_t node);

/* True if the caller is no node, or a member. Otherwise ends the call: other nodes learn only that
 * they are no members. */
bool peers_admit(const struct peers *peers, struct rpc_call *call);

/* Returns the epoch in which the caller was removed, from the details of a refusal, or 0 if they do
 * not say this. In a restored cluster, which has another epoch, the node may be a member. */
uint64_t peers_removed_in(struct bytes details);

/* Ends the stream that comes from the node and gives it the reason. Its next hello is checked
 * again. */
void peers_expel(struct peers *peers, uint64_t node, const char *why);

/* Ends all streams that come from members. Each member opens a new one, and its hello says who
 * belongs to the cluster now. */
void peers_ask_anew(struct peers *peers);

/* The driver has a frame for the node. It is sent in the next turn of the loop, or by
 * peers_turn(). */
void peers_ready(struct peers *peers, uint64_t node);
/* Sends the frames that wait. Call it at the end of a turn, so that they do not wait for the next
 * one. */
void peers_turn(struct peers *peers);

/* Fetches the records from … to. It asks one member after the other for a log whose record `to` has
 * this term; with term 0 the member must know `to` as committed. The records come through
 * hooks.pulled. If no member has them all, hooks.pull_failed is called. */
void peers_pull(struct peers *peers, uint64_t from, uint64_t to, uint64_t to_term);
/* Call this when the records that hooks.pulled received are written to the log. The fetch then
 * continues at the index that hooks.wants_pull returns. */
void peers_pull_on(struct peers *peers);

/* Limits a fetch to bytes_a_second, so that a node which copies a long log leaves bandwidth for
 * others. The bytes of the first seconds may come at once, so a node that was off for a while is
 * not slowed down. 0: as fast as possible. */
enum { PEERS_PULL_AHEAD_MS = 4000 };
void peers_limit_pull(struct peers *peers, uint64_t bytes_a_second);

/* Passes a client's write to a node. result->details and response are valid until done returns;
 * response is NULL unless result->code is GRPC_OK. If the node cannot be reached or does not answer
 * within timeout_ms, the code is GRPC_UNAVAILABLE. The write may then be recorded, unless
 * result->not_sent is true. */
typedef void (*peers_forwarded_cb)(
    void *arg, const struct rpc_result *result, const Zhurnal__V1__AppendResponse *response);
int peers_forward(struct peers *peers, uint64_t node,
    const Zhurnal__Peer__V1__ForwardRequest *request, uint64_t timeout_ms, peers_forwarded_cb done,
    void *arg);

/* The connection between this node and a member. The sentences are valid until the loop goes on. */
struct peers_standing {
    int64_t heard_ms_ago;          /* The time since its last data came; negative: none came. */
    uint64_t round_trip_us;        /* 0: it is not measured. */
    const char *unreachable;       /* Why this node cannot reach the member. Empty: it can. */
    const char *refused_by_member; /* Why the member refuses this node. Empty: it does not. */
    const char *refused_by_node;   /* Why this node refuses the member. Empty: it does not. */
};
struct peers_standing peers_standing(const struct peers *peers, uint64_t node);

/* Returns the newer epoch of a member that refuses this node, or 0. It means that the cluster was
 * recovered or restored, and that this node still has its old data. */
uint64_t peers_newer_epoch(const struct peers *peers);

/* The highest feature level that this node and all members know, from their hellos. 0 if a member
 * has sent none. */
uint32_t peers_level_max(const struct peers *peers);

/* The certificate was renewed. New connections use this one. */
void peers_set_tls(struct peers *peers, struct tls_context *tls);

/* Closes all connections, frees peers and then calls closed. */
void peers_stop(struct peers *peers, void (*closed)(void *arg), void *arg);

#endif
