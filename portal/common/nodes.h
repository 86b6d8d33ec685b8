/* Calls to the cluster. If one node cannot serve a call, the next node is tried. All calls of a
 * portal may be repeated, since an entry is recorded once however often it is sent.
 *
 * A read asks for data that is at most NODES_MAX_AGE_MS old, and a read of a password for the
 * newest. A node that cannot promise that refuses, and the next one is asked.
 *
 * Threads: the loop's. */
#ifndef PORTAL_COMMON_NODES_H
#define PORTAL_COMMON_NODES_H

#include "base/bytes.h"
#include "base/grpc_code.h"
#include "portal/common/contacts.h"

#include <protobuf-c/protobuf-c.h>
#include <uv.h>

enum {
    NODES_REPLY_MAX = 32 << 20,
    /* A call's time-out. It is split among the nodes, as one may hang. For a report it is not. */
    NODES_TIMEOUT_MS = 30000,
    NODES_APPEND_MS = 20000,
    NODES_SLOW_APPEND_MS = 40000, /* Replaces NODES_APPEND_MS if a node reports slow links. */
    NODES_FILE_MS = 120000,       /* The time-out for files, which a node may have to copy first. */
    NODES_MAX_AGE_MS = 2000,
    NODES_WHY_SIZE = 600,
};

struct nodes;
struct rpc_channel;

/* The result of a call. It is valid until the callback returns. */
struct nodes_answer {
    enum grpc_code code;
    const char *sentence;
    const char *russian;  /* A message for the user, only with a refusal by request_limits.h. */
    struct bytes details; /* A google.rpc.Status, or empty. */
    /* The encoded reply, if code is GRPC_OK. The messages of a stream are concatenated: protobuf
     * reads them as one, with all their repeated fields. */
    struct bytes reply;
    const void *message; /* The decoded reply. NULL unless code is GRPC_OK. */
    /* A write may have been recorded, by this attempt or an earlier one. The code is then that of
     * outcome_note() in rpc/outcome.h. */
    bool is_unknown;
    bool is_overload; /* The portal itself is too busy. It has written nothing to a node. */
    bool has_age;     /* False: the node is of an older version, and may lag without saying so. */
    uint64_t age_ms;  /* The data's age, as the node reports it. UINT64_MAX: unknown. */
    /* Not 0: no node gave fresh data, and the answer is as of this time since 1970 UTC. */
    int64_t as_of_ms;
};
typedef void (*nodes_cb)(void *arg, const struct nodes_answer *answer);

/* Begins to connect to all nodes, and follows each change of the contacts, which it borrows. */
int nodes_open(struct nodes **out, uv_loop_t *loop, struct contacts *contacts, struct error *err);
/* Applies changes of the contacts now, instead of within half a second. Never call this from the
 * callback of a call. err may be NULL. */
int nodes_follow(struct nodes *cluster, struct error *err);
/* Starts to probe all nodes regularly. While no node is fresh, reads go to the node with the newest
 * data, for as long as config allows. Without this call, such reads fail. */
void nodes_take_old_data(struct nodes *cluster, const struct portal_config *config);
/* Returns how many reads have gone to a node that was not fresh. */
uint64_t nodes_old_reads(const struct nodes *cluster);
/* The epoch changes with each restore or recovery. An index of another epoch may name another
 * record, or none. On a change, reads with a min_index end with CANCELLED. 0: no answer yet. */
uint64_t nodes_epoch(const struct nodes *cluster);
/* When the epoch last changed, by uv_now(). 0: never since the start. */
uint64_t nodes_epoch_changed_ms(const struct nodes *cluster);

/* What the probes have found at the best node. A later value is a better one. */
enum nodes_reach {
    NODES_SILENT,
    NODES_UNTRUSTED, /* One side refuses the other's certificate. */
    NODES_OLD,       /* The node answers, but has no contact with a majority. */
    NODES_UNKNOWN,   /* The first probe is under way. */
    NODES_FRESH,
};
/* `why` gets the best node's address, and the last failure of its connection. */
enum nodes_reach nodes_reach(const struct nodes *cluster, char why[NODES_WHY_SIZE]);

/* Returns the round trip to the farthest connected node, without the time in queues. */
uint64_t nodes_round_trip_ms(const struct nodes *cluster);

/* Returns one node's channel, or NULL if this place is unused. place < CONTACTS_NODES_MAX. */
struct rpc_channel *nodes_channel(
    const struct nodes *cluster, unsigned place, const char **address);

/* Open calls end with CANCELLED. Run the loop until it is empty, then call nodes_free(). */
void nodes_close(struct nodes *cluster);
void nodes_free(struct nodes *cluster);

/* Nodes answer reports with a low priority, so a report must not take the place of other calls. */
bool nodes_is_report(const ProtobufCMessageDescriptor *request);

/* Calls the method to which the request's type belongs. done is called once: later, or at once if
 * there is no memory or the cluster was closed. */
void nodes_call(struct nodes *cluster, const ProtobufCMessage *request, nodes_cb done, void *arg);
/* Like nodes_call(), for a caller that decodes the reply itself. The answer has no `message`. */
void nodes_call_encoded(
    struct nodes *cluster, const ProtobufCMessage *request, nodes_cb done, void *arg);
/* Calls Append for callers that cannot resend the same bytes. While it is unknown whether the entry
 * was recorded, as after a leader's failure, this resends it for up to NODES_APPEND_MS. */
void nodes_append(struct nodes *cluster, const ProtobufCMessage *request, nodes_cb done, void *arg);

/* Finds the newest committed index. A read with it as min_index shows all that was acknowledged
 * before this call. The index is 0 if no node has answered. A node that hangs delays the result by
 * an election time-out. done is called once: later, or at once if there is no memory or the cluster
 * was closed. */
typedef void (*nodes_newest_cb)(void *arg, uint64_t index);
void nodes_newest(struct nodes *cluster, nodes_newest_cb done, void *arg);

/* ---- WatchSchool and WatchChanges ---- */

/* The most watches at each node, in addition to the calls. A node also has its own limits. */
enum { NODES_WATCHES_MAX = 100 };

struct nodes_watch;
struct nodes_watch_events {
    void (*on_begin)(void *arg); /* Optional. The node has accepted the watch. */
    void (*on_message)(void *arg, const ProtobufCMessage *message);
    void (*on_end)(void *arg, const struct nodes_answer *answer); /* Called once, last. */
    void *arg;
};
/* Starts a watch, which ends when its node is found to be cut off. Returns NULL if there are too
 * many watches. No callback of `events` runs inside this function. */
struct nodes_watch *nodes_watch(struct nodes *cluster, const ProtobufCMessage *request,
    const struct nodes_watch_events *events);
void nodes_watch_cancel(struct nodes_watch *watch); /* on_end is still called. */

#endif
