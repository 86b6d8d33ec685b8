/* Calls to the cluster. A call that one node cannot take is made at the next one: all calls of a
 * portal may be repeated, since an entry is recorded once however often it is sent.
 *
 * A read asks for data that is at most CLUSTER_MAX_AGE_MS old, and a read of a password for the
 * newest. A node that cannot promise that refuses, and the next one is asked.
 *
 * Threads: the loop's. */
#ifndef PORTAL_CLUSTER_H
#define PORTAL_CLUSTER_H

#include "portal/config.h"
#include "proto/bytes.h"
#include "proto/code.h"

#include <protobuf-c/protobuf-c.h>
#include <uv.h>

enum {
    CLUSTER_REPLY_MAX = 32 << 20,
    /* Of a call. Each node has an equal part of it, as one may hang. For a report each has it all.
     */
    CLUSTER_TIMEOUT_MS = 30000,
    CLUSTER_APPEND_MS = 20000,
    CLUSTER_MAX_AGE_MS = 2000,
};

#define CLUSTER_GET_CREDENTIAL "/zhurnal.v1.AccountService/GetCredential"

struct cluster;

/* Valid until the callback returns. */
struct cluster_answer {
    enum grpc_code code;
    const char *sentence;
    struct bytes details; /* A google.rpc.Status, or empty. */
    /* If code is GRPC_OK. The messages of a stream follow each other: protobuf reads them as one,
     * with all their repeated fields. */
    struct bytes reply;
    /* A write may have been recorded, by this attempt or an earlier one. The code is then that of
     * outcome_note() in rpc/outcome.h. */
    bool is_unknown;
    bool has_age; /* False: the node is of an older version, and may lag without saying so. */
    /* Not 0: no node is fresh, and the answer shows the journal at this time since 1970 UTC. */
    int64_t as_of_ms;
};
typedef void (*cluster_cb)(void *arg, const struct cluster_answer *answer);

/* Begins to connect to all nodes. */
int cluster_open(
    struct cluster **out, uv_loop_t *loop, const struct config *config, struct error *err);
/* From now on all nodes are probed regularly. While none is fresh, reads go to the one that knows
 * most, for as long as config allows. Without this call they fail. */
void cluster_take_old_data(struct cluster *cluster, const struct config *config);
/* How many reads have gone to such a node. */
uint64_t cluster_old_reads(const struct cluster *cluster);
/* Another one after each restore or recovery. An index of another epoch may name another record, or
 * none. When it changes, reads with a min_index end with CANCELLED. 0: no node has answered yet. */
uint64_t cluster_epoch(const struct cluster *cluster);
/* Open calls end with CANCELLED. Run the loop until it is empty, then call cluster_free(). */
void cluster_close(struct cluster *cluster);
void cluster_free(struct cluster *cluster);

/* path: "/zhurnal.v1.JournalService/GetPage". done is called once: later, or at once where there is
 * no memory or the cluster was closed. */
void cluster_call(struct cluster *cluster, const char *path, const ProtobufCMessage *request,
    cluster_cb done, void *arg);
/* Append, for callers that cannot send the same bytes again: while nobody knows whether the entry
 * was recorded, as after the death of a leader, this does so for CLUSTER_APPEND_MS. */
void cluster_append(
    struct cluster *cluster, const ProtobufCMessage *request, cluster_cb done, void *arg);

/* The newest index that was committed when this was asked, so that a read with it as min_index
 * shows all that was acknowledged before. 0: no node has answered. One that hangs is waited for a
 * second. done is called once: later, or at once where there is no memory or the cluster was
 * closed. */
typedef void (*cluster_newest_cb)(void *arg, uint64_t index);
void cluster_newest(struct cluster *cluster, cluster_newest_cb done, void *arg);

/* ---- WatchChanges ---- */

/* At most so many for each node, beside the calls: a node has limits of its own. */
enum { CLUSTER_WATCHES_MAX = 100 };

struct cluster_watch;
struct cluster_watch_events {
    void (*on_message)(void *arg, const ProtobufCMessage *message);
    void (*on_end)(void *arg, const struct cluster_answer *answer); /* Once, as the last. */
    void *arg;
};
/* It ends when its node is found to be cut off. NULL: there are too many. No function of events
 * runs inside this one. */
struct cluster_watch *cluster_watch(struct cluster *cluster, const ProtobufCMessage *request,
    const struct cluster_watch_events *events);
void cluster_watch_cancel(struct cluster_watch *watch); /* on_end still comes. */

#endif
