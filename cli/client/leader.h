/* Finds the leader and its view of the cluster, and can call each member. The operator names some
 * endpoints; the addresses of the other members come from the cluster itself.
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
    struct rpc_answer answers[2]; /* One answer is kept while the next node is asked. */
    unsigned kept;
    bool answered;
    /* The leader's answer, or any node's answer if there is no leader. NULL if no node answers. It
     * is valid until the next call of leader_view(). */
    const Zhurnal__V1__StatusResponse *status;
};

/* Returns EXIT_OK, or an exit code after printing the error. */
int leader_open(struct leader_search *cluster, const struct context *context);
void leader_close(struct leader_search *cluster);

/* Searches for the leader and gets its status. Returns false if there is no leader now. */
bool leader_view(struct leader_search *cluster);

/* Prints why no node answers, and returns the exit code. */
int leader_say_silence(struct leader_search *cluster);

/* Returns the group status that leader_view() got, or NULL. */
const Zhurnal__V1__GroupStatus *leader_group(const struct leader_search *cluster);
/* Returns NULL if the node is not a member. */
const Zhurnal__V1__MemberStatus *leader_member(const struct leader_search *cluster, uint64_t node);

const char *leader_name(
    const struct leader_search *cluster, uint64_t node, char out[MACHINE_NAME_SIZE]);

/* Asks the member at this address for its status. On failure returns NULL, and `answer` says why.
 * Call rpc_answer_deinit() in every case. */
const Zhurnal__V1__StatusResponse *leader_ask(
    struct leader_search *cluster, const char *address, struct rpc_answer *answer);

#endif
