/* The cluster as its leader sees it, and a way to each member. The operator names some endpoints;
 * the addresses of the other members come from the cluster itself.
 *
 * Threads: one. */
#ifndef CLI_CLIENT_LEADER_H
#define CLI_CLIENT_LEADER_H

#include "cli/client/session.h"
#include "rpc/cluster/health/machine_name.h"

struct leader_search {
    struct context context; /* A copy, to which addresses of members are added. */
    unsigned named;         /* How many endpoints the operator gave. */
    struct cli_session session;
    unsigned leader;              /* The endpoint of the last known leader. */
    struct rpc_answer answers[2]; /* One is kept while the next node is asked. */
    unsigned kept;
    bool answered;
    /* The leader's answer; without a leader that of any node. NULL: no node answers. Valid until
     * the next call of leader_view(). */
    const Zhurnal__V1__StatusResponse *status;
};

/* Returns EXIT_OK, or an exit code after it has said what is wrong. */
int leader_open(struct leader_search *cluster, const struct context *context);
void leader_close(struct leader_search *cluster);

/* Looks for the leader, and gets its status. False: there is none now. */
bool leader_view(struct leader_search *cluster);

/* Prints why no node answers, and returns the exit code. */
int leader_say_silence(struct leader_search *cluster);

/* The status that leader_view() got; NULL: none. */
const Zhurnal__V1__GroupStatus *leader_group(const struct leader_search *cluster);
/* NULL: the node is no member. */
const Zhurnal__V1__MemberStatus *leader_member(const struct leader_search *cluster, uint64_t node);

/* The member's name for people. Returns out. */
const char *leader_name(
    const struct leader_search *cluster, uint64_t node, char out[MACHINE_NAME_SIZE]);

/* Asks the member at this address. NULL: answer says why there is none. Call rpc_answer_deinit() in
 * every case. */
const Zhurnal__V1__StatusResponse *leader_ask(
    struct leader_search *cluster, const char *address, struct rpc_answer *answer);

#endif
