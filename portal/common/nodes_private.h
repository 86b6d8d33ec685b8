/* What nodes.c and the files nodes_*.c share. */
#ifndef PORTAL_COMMON_NODES_PRIVATE_H
#define PORTAL_COMMON_NODES_PRIVATE_H

#include "base/links.h"
#include "portal/common/nodes.h"
#include "rpc/client.h"

#include <sys/queue.h>

enum probed_state {
    PROBED_FRESH,   /* A node also has this state before its first probe. */
    PROBED_REFUSES, /* The node's data is too old or unreadable. It says so at once. */
    PROBED_SILENT,  /* The node does not answer, so a call would wait. */
};

struct nodes_link {
    struct nodes *cluster;
    char address[CONFIG_NAME_SIZE];
    struct rpc_channel *channel;       /* For ordinary calls. NULL: this slot has no node. */
    struct rpc_channel *watch_channel; /* For watches and reports, to block no call. May be NULL. */
    unsigned closing;                  /* Channels that were closed, and may still call back. */
    char why[NODES_WHY_SIZE];          /* The last failure of the connection. */
    enum probed_state probed_state;
    bool is_probed; /* A probe is under way. */
    bool was_probed;
    bool has_answered; /* The node answered the last probe, perhaps with a refusal. */
    bool is_untrusted; /* A certificate was refused, and the node has not answered since. */
    bool is_asked_for_epoch;
    uint64_t epoch;  /* The epoch that the node reported on this connection. 0: not yet. */
    bool slow_links; /* The node last reported that it uses the timers for slow networks. */
    LIST_HEAD(, nodes_watch) watches;
    unsigned watch_count;
    uint64_t shunned_until_ms; /* New watches avoid the node until then: one failed there. */
};

struct nodes {
    uv_loop_t *loop;
    struct contacts *contacts;
    uint64_t version, tls_version; /* The versions of the contacts that were last applied. */
    uv_timer_t follower;
    struct tls_context *tls;
    struct nodes_link nodes[CONTACTS_NODES_MAX];
    unsigned count;   /* The slots of `nodes` from this index on were never used. */
    unsigned current; /* The node that is asked first. If it fails, the next becomes current. */
    bool is_closed;
    bool slow_links; /* Some node reports slow links. Then all nodes get more time. */
    uv_timer_t probes;
    uint64_t school;
    uint64_t old_data_ms; /* For how long old data may be read. 0: never. */
    uint64_t fresh_ms;    /* The last fresh answer, by CLOCK_BOOTTIME. 0: none since the start. */
    uint64_t old_reads;
    bool is_cut_off; /* Stale data was read, and no node has answered with fresh data since. */
    uint64_t epoch;
    uint64_t epoch_changed_ms; /* When `epoch` last changed, by uv_now(). 0: never. */
    LIST_HEAD(, call) calls;
};

/* A node that has refused a read because its data is too old. */
struct old_node {
    unsigned node;
    uint64_t index;    /* The last log index that the node has applied. */
    uint64_t age_ms;   /* The age of the node's data. May be RPC_AGE_UNKNOWN. */
    int64_t newest_ms; /* The time of the node's newest entry. */
};

/* nodes.c */
/* Cancels the calls that have a min_index, because the log may never reach that index. */
void nodes_end_waiting_reads(struct nodes *cluster);
/* Moves the calls that wait for this node to another node, if they have an untried fresh one. */
void nodes_leave(const struct nodes_link *node);

/* nodes_links.c */
/* Notes whether the node has reported that it uses the timers for slow links. */
void nodes_note_links(struct nodes_link *node, bool slow_links);
/* The time-out for a node's refusal. A node waits for fresh data a little less than this. */
uint64_t nodes_refusal_ms(const struct nodes *cluster);

/* nodes_epoch.c */
/* Asks the node for its epoch if needed. Call it when its channel changes state, and regularly. */
void nodes_follow_epoch(struct nodes_link *node);

/* nodes_probe.c */
/* Notes the result of a read that had a limit of age. */
void nodes_note_read(struct nodes_link *node, const struct rpc_result *result);
/* Reads a refusal for too old data into *old, except old->node. False: it is another result. */
bool nodes_is_too_old(const struct rpc_result *result, struct old_node *old);
/* Returns a time (since 1970 UTC, never 0) before which the node has all acknowledged entries. */
int64_t nodes_as_of_ms(const struct old_node *old);
/* Whether this node's stale data is within the age that the configuration's old_data allows. */
bool nodes_may_read(const struct nodes *cluster, const struct old_node *old);

/* nodes_watch.c */
void nodes_end_watches(struct nodes_link *node);

#endif
