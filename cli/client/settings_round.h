/* Synchronizes the signed settings of a directory and of all members, for commands that list or
 * sign them. The operator gives some endpoints, and these nodes name the other members.
 *
 * Functions that return an exit code have printed any error. Threads: one. */
#ifndef CLI_CLIENT_SETTINGS_ROUND_H
#define CLI_CLIENT_SETTINGS_ROUND_H

#include "cli/client/district_settings.h"
#include "cli/client/leader.h"
#include "rpc/cluster/health/served.h"

/* One exchange of signed settings with all members. This struct must not move in memory. */
struct settings_round {
    struct district_settings district;
    struct context context; /* A copy, to which the addresses of members are added. */
    bool is_online;         /* There are endpoints, and a certificate to call them with. */
    struct cli_session session;
    /* Each endpoint's answer to Status in the last exchange, or NULL if it gave none. */
    const Zhurnal__V1__StatusResponse *status[ENDPOINTS_MAX];
    struct rpc_answer answers[ENDPOINTS_MAX]; /* Private. */
    unsigned asked;                           /* Private. */
};

/* Opens the directory and exchanges its signed settings. Unreachable nodes are no error, because
 * the CA may be kept offline. Call settings_round_close() in every case. */
int settings_round_open(
    struct settings_round *round, const struct context *context, bool must_sign);
void settings_round_close(struct settings_round *round);

/* After signing, this saves and sends the new items, and prints which nodes lack them and what to
 * do. Returns EXIT_UNREACHABLE if no node has them, EXIT_REFUSED if a node is too old for them. */
int settings_round_spread(struct settings_round *round);

/* Asks all nodes for their status anew, to see what the signed items have changed. */
void settings_round_ask_again(struct settings_round *round);

unsigned settings_round_count_nodes(const struct settings_round *round);

/* Returns the group of the first answer that lists this node, or NULL if it is not a member. */
const Zhurnal__V1__GroupStatus *settings_round_group_of(
    const struct settings_round *round, uint64_t node);

static inline bool settings_round_has_member(const struct settings_round *round, uint64_t node)
{
    return settings_round_group_of(round, node) != NULL;
}

/* Lists the portals that the answers name. The list is valid until the nodes are asked again. */
void settings_round_find_portals(const struct settings_round *round, struct served *served);
/* Returns the node on the portal's machine, or 0 if there is none. */
uint64_t settings_round_node_of(
    const struct settings_round *round, const struct served_portal *portal);
/* Writes the portal's name for messages, which is its machine if that is known. Returns `out`. */
const char *settings_round_name_portal(const struct settings_round *round,
    const struct served_portal *portal, char out[MACHINE_NAME_SIZE]);

/* Prints how many nodes have the signed items: as a sentence, or as the last line of JSON. */
void settings_round_print(const struct settings_round *round);

#endif
