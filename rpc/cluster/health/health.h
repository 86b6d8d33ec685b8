/* Checks the health of a cluster, from its nodes' answers to Status. Both `status` and `check` use
 * this one implementation. Pure. */
#ifndef RPC_CLUSTER_HEALTH_HEALTH_H
#define RPC_CLUSTER_HEALTH_HEALTH_H

#include "rpc/certs/identity.h"
#include "rpc/cluster/health/findings.h"
#include "rpc/cluster/signed_settings/settings.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <stdbool.h>

enum { HEALTH_LINES_MAX = 40, HEALTH_LINE_SIZE = 400, HEALTH_HINTS_MAX = 40 };

/* If a node's `reads_failure` (a fault of its access log) begins with this text, it is a warning,
 * otherwise a hint. Nodes of other versions send these words too, so they must not change. */
#define HEALTH_LOST_READS "a day of reads is damaged or lost"

struct health_node {
    const char *endpoint;
    const Zhurnal__V1__StatusResponse *status; /* NULL if the node does not answer. */
    const char *error;                         /* Why the node does not answer. */
    /* Set by the functions below if the node is not part of the cluster being checked: another node
     * that answers is in a newer epoch, or this node is a read-only restore. */
    bool is_old;
};

enum health_level {
    HEALTH_WARNING,  /* This may become a problem. */
    HEALTH_PROBLEM,  /* The journal still works: without this node, or for now. */
    HEALTH_CRITICAL, /* Writes are refused, a node's journal cannot be trusted, or both are near. */
};

/* Advice that is not about a fault. It does not change the exit code. */
struct health_hint {
    const char *kind;    /* A name for programs, such as "mixed-versions". */
    bool is_of_links;    /* The hint is about the settings `links` and `prefer`. */
    bool is_of_settings; /* The hint says where a cluster setting is not in effect. */
    struct finding finding;
    char text[FINDING_LINE_SIZE]; /* The finding in English. */
};

struct health {
    int64_t now_ms;
    unsigned answers;
    uint64_t leader;   /* The leader that all answering nodes name. 0: there is none. */
    uint64_t leads;    /* The leader that a majority of the members name. 0: none is known. */
    unsigned problems; /* The number of findings that are worse than a warning. */
    unsigned behind;   /* How many of the problems are only nodes that have yet to catch up. */
    /* A finding for each problem, and warnings of possible problems. Equal findings are merged. */
    struct finding findings[HEALTH_LINES_MAX];
    enum health_level levels[HEALTH_LINES_MAX]; /* The level of each finding. */
    unsigned line_count;
    struct finding no_leader; /* The finding to print if `leader` and `leads` are 0. */
    struct health_hint hints[HEALTH_HINTS_MAX];
    unsigned hint_count;
};

/* The highest index that a node knows to be committed. */
uint64_t health_committed(struct health_node *nodes, unsigned count);

/* Every node must have applied the log up to the index `committed`. now_ms is since 1970 UTC. */
void health_check(struct health *health, struct health_node *nodes, unsigned count,
    uint64_t committed, int64_t now_ms);

/* Adds warnings about missing precautions against failures. A cluster may work without them. */
void health_advise(struct health *health, const struct health_node *nodes, unsigned count);

/* Finds the hints. Call it after health_check(). */
void health_hint(struct health *health, const struct health_node *nodes, unsigned count);

/* Returns a node's name for messages, usually its host (see machine_name.h). */
struct detail health_node_host(const struct health_node *nodes, unsigned count, uint64_t node);

/* Why a member is failing, as words that follow its name. NULL: it works, or recovers by itself.
 * member is from the leader's answer, and status is the member's own answer or NULL. */
const char *health_fault_of_member(
    const Zhurnal__V1__MemberStatus *member, const Zhurnal__V1__StatusResponse *status);

/* Returns the cluster's setting `language`. */
enum language health_language(const struct health_node *nodes, unsigned count);

/* Reports the screens' load times where they are no fault. False if no portal was used lately. */
bool health_screen_times(const struct health *health, const struct health_node *nodes,
    unsigned count, struct finding *out);

/* Whether it is time to renew a certificate. begins_ms is 0 if it is not known. */
bool health_ends_soon(int64_t begins_ms, int64_t ends_ms, int64_t now_ms);
/* Whether the expiry of a certificate of this kind and name is a fault even while it is unused. */
bool health_watches_unused(enum identity_kind kind, const char *name);

/* The front ends that have called one node in the last minute, for its metrics. */
struct health_callers {
    int64_t first_end_ms; /* When the first of their certificates expires. 0: there is none. */
    unsigned reporting;   /* How many of them are portals that report. */
};
struct health_callers health_count_callers(const Zhurnal__V1__StatusResponse *status);

/* Whether `id` is a SETTING_REQUIRE_* that is on while it is not set. `settings` may be NULL. */
bool health_requires_by_default(const Zhurnal__V1__OrdersStatus *settings, enum setting_id id);

#endif
