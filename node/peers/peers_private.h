/* What the files of this folder share. */
#ifndef NODE_PEERS_PEERS_PRIVATE_H
#define NODE_PEERS_PEERS_PRIVATE_H

#include "base/links.h"
#include "node/peers/peers.h"
#include "rpc/tls/tls.h"

#include <sys/queue.h>

enum {
    PEERS_WHY_SIZE = 320,
    PEERS_TICK_MS = 100,
    PEERS_RETRY_MS = 500,      /* The pause after a stream has ended. */
    PEERS_RETRY_DOUBLINGS = 4, /* Each refusal doubles the pause, at most this many times. */
    PEERS_STEADY_MS = 1000,    /* A stream of this age counts as stable. */
    /* The low bits of a session number count the streams of one process. */
    PEERS_SESSION_BITS = 20,
    PEERS_REFUSED_MS = 20000, /* A refused node that still runs tries again within this time. */
    PEERS_LATE_MS = 45000,    /* An old stream cannot arrive this late: the server has closed it. */
    PEERS_PIECE_BYTES = 1 << 20, /* The size of one message of Pull. */
    PEERS_PIECE_RECORDS = 4000,
};

/* Details in the status of a permanent refusal. The value is the epoch, 8 bytes, big-endian. */
#define PEERS_REMOVED  "type.googleapis.com/zhurnal.peer.v1.Removed"
#define PEERS_REPLACED "type.googleapis.com/zhurnal.peer.v1.Replaced"
/* This detail only gives the epoch of the refusing node. */
#define PEERS_EPOCH "type.googleapis.com/zhurnal.peer.v1.Epoch"
/* The epoch under this name in the details. 0: there is none. */
uint64_t peers_epoch_in(struct bytes details, const char *name);

/* The stream that comes from a node. */
struct incoming {
    struct rpc_call *call;        /* NULL: no stream with an accepted hello is open. */
    uint64_t session;             /* The session number of the last accepted stream. */
    uint64_t ended_ms;            /* When the last accepted stream ended. */
    char refusal[PEERS_WHY_SIZE]; /* Why its last hello was refused. Empty: it was accepted. */
    uint64_t refused_ms;          /* When the node's hello was last refused. */
};

/* Which process runs at the member's address. */
struct peer_place {
    struct rpc_stream *asking; /* The running call of Identify, which asks this. NULL: none. */
    bool known;                /* The address has answered, so `start` is valid. */
    uint8_t start[UUID_SIZE];  /* The random id of the process at the address. */
    uint8_t other[UUID_SIZE];  /* The id in a hello that may come from a copy of the member. */
    bool other_waits; /* Whether `other` runs elsewhere is not known until Identify answers. */
    bool other_is_elsewhere;
    struct rpc_call *call; /* A call whose hello waits for Identify, or NULL. Holds a reference. */
    Zhurnal__Peer__V1__RaftRequest *greeting; /* A copy of the hello that waits. */
};

/* Another member. */
struct link {
    struct peers *peers;
    uint64_t node;
    char address[PEERS_HOST_SIZE + 8];
    char host[PEERS_HOST_SIZE];
    int port;
    struct rpc_channel *raft, *bulk; /* For Raft's frames; for Pull and Forward. NULL: none. */
    struct rpc_stream *stream;       /* Carries this node's frames; NULL: none. */
    uint64_t accepted_ms;            /* When the member accepted the hello; 0: it has not. */
    unsigned refusals;               /* The number of refusals since the last accepted hello. */
    uint64_t retry_ms;
    uint64_t hurried_ms; /* incoming.ended_ms at the last immediate redial: one for each end. */
    bool dials;          /* The channel `raft` is connecting. */
    bool ready;          /* There may be frames to send. */
    /* The state that was logged last. All these fields are empty at first. */
    bool reachable;
    bool refused;             /* The member refuses this node. */
    char why[PEERS_WHY_SIZE]; /* Why it cannot be reached, or why it refuses. */
    bool leaving; /* It is not a member any more. It is freed when its channels are closed. */
    uint64_t newer_epoch; /* The member refuses this node, and is in this epoch. 0: it is not. */
    uint64_t heard_ms;    /* When data came last; 0: never. */
    uint32_t level_max;   /* The highest feature level that it knows, from its hello. */
    unsigned pings;       /* Pings without an acknowledgement (probe.h). */
    LIST_HEAD(, forward) forwards; /* Writes that wait for its answer. */
    struct peer_place place;
    struct incoming incoming;
};

/* The records that are being fetched. */
struct pull {
    bool wanted; /* False: nothing is being fetched. */
    uint64_t to, to_term;
    uint64_t got;      /* The index of the last record that was given to hooks.pulled. */
    uint64_t held_ms;  /* When this node last paused the fetch. That does not count as silence. */
    uint64_t due_ms;   /* When the bytes received so far would have come at the configured rate. */
    bool waits;        /* The records are written, and the fetch waits only for the rate limit. */
    struct link *link; /* The member that sends the records; NULL: none was asked yet. */
    struct rpc_stream *stream;
    unsigned tried; /* How many members were asked. */
    unsigned next;  /* The member to ask next. */
};

struct peers {
    uv_loop_t *loop;
    struct peers_options options;
    const struct links_timers *timers;
    const struct peers_hooks *hooks;
    void *arg;
    uint64_t session;         /* The number of the last stream. */
    uint8_t start[UUID_SIZE]; /* A random id of this process. */
    struct link *links[DRIVER_MEMBERS_MAX];
    unsigned count;
    struct pull pull;
    uint64_t pull_rate; /* Bytes a second; 0: no limit. */
    uv_idle_t idle;     /* Runs while there is something to send or to fetch. */
    uv_timer_t timer;   /* Opens streams again that have ended. */
    unsigned parting;   /* How many channels are closing. */
    unsigned works;     /* How many reads run on the pool. */
    unsigned handles;
    bool stopping, ending;
    void (*closed)(void *arg);
    void *closed_arg;
};

/* peers.c */
struct link *peers_find(const struct peers *peers, uint64_t node);
/* Makes the loop send waiting frames and go on with a fetch in its next turn. */
void peers_wake(struct peers *peers);
void peers_end_if_idle(struct peers *peers);

/* link.c */
void link_open(struct link *link);
void link_pump(struct link *link);
void link_tick(struct link *link, uint64_t leader);
void link_set_tls(struct link *link, struct tls_context *tls);
/* The second connection, for Pull and Forward. NULL without memory. */
struct rpc_channel *link_bulk(struct link *link);
/* Ends all calls to the member. The link is freed when its channels are closed. */
void link_leave(struct link *link);

/* forward.c */
/* Gives up the writes that wait for a leader which is dead, or has fallen silent. */
void forward_tick(struct link *link, uint64_t leader, bool is_dead);

/* place.c */
/* Asks the member's address which process runs there. */
void place_ask(struct link *link);
/* Forgets which process runs at the address. Call it when the connection is lost. */
void place_forget(struct link *link);
/* Whether a hello comes from the process at the member's address. STATUS_UNAVAILABLE: that is not
 * known yet, and the address is asked. STATUS_DENIED: it runs elsewhere. caller is host:port. */
int place_check(
    struct link *link, ProtobufCBinaryData start, const char *caller, struct error *err);
void place_serve(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded);

/* incoming.c, serve_pull.c */
extern const struct rpc_method peers_methods[];
extern const size_t peers_method_count;
/* Checks the waiting hello, after the member's address has answered or cannot be asked. */
void incoming_resume(struct link *link);
/* Returns the caller if it is a member. Otherwise returns NULL and ends the call. */
const struct identity *peers_caller(struct rpc_call *call);
void peers_serve_pull(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded);
void peers_serve_pull_on(struct rpc_call *call);
void peers_serve_pull_done(struct rpc_call *call);

/* pull.c */
/* The records of an answer, borrowed from it. The caller frees the list. NULL: one of them is no
 * record, or there is no memory. */
struct record *pull_records(const Zhurnal__Peer__V1__PullResponse *response);
void pull_turn(struct peers *peers);
void pull_tick(struct peers *peers);
/* Call it when the member has left the cluster, so that the fetch no longer uses its link. */
void pull_forget(struct peers *peers, const struct link *link);

#endif
