/* A revocation in the lives of sim_group.h. A thief writes with a stolen certificate. At some
 * moment one node gets the revocation, and passes it on slowly. Nodes lose their file of orders.
 *
 * What is checked, by the names of rpc/cluster/signed_settings/README.md:
 *   - IN_ORDER: no node's views hold anything behind the revocation before the node has taken it.
 *     That holds also after the loss of the file.
 *   - LEADER: the log has no entry of the thief behind the revocation.
 *   - RELOG: in the end the revocation is in the log.
 *
 * Threads: one. */
#ifndef TESTS_LIB_SIM_SIM_SETTINGS_H
#define TESTS_LIB_SIM_SIM_SETTINGS_H

#include "node/group/group.h"
#include "rpc/certs/authority.h"
#include "tests/lib/sim/sim.h"

struct sim_settings {
    struct authority *authority;
    struct signed_settings *signed_ones; /* It has the revocation. */
    struct signed_settings *of_node[SIM_NODES_MAX];
    struct random_stream random;
    bool is_given;       /* A node has got the revocation in this life. */
    uint64_t revoked_at; /* The first entry that has it. 0: none is applied. */
    uint64_t recorded, thief_wrote, thief_refused; /* Of all lives. */
};

void sim_settings_open(struct sim_settings *settings);
void sim_settings_close(struct sim_settings *settings);
/* To be called before each life. */
void sim_settings_reset(struct sim_settings *settings, uint64_t seed);

/* ---- for sim_group.c ---- */

/* Whether the group itself has made the entry with this id. */
bool sim_settings_is_entry(const uint8_t *entry_id);
/* The orders with which a node starts. */
struct signed_settings *sim_settings_start(
    struct sim_settings *settings, const struct sim_node *node);
void sim_settings_started(
    struct sim_settings *settings, struct sim_node *node, struct group *group);
/* Once all is quiet, the patrol brings the revocation to the node. Clients then wait until it is
 * recorded, so that the life does not end before. */
bool sim_settings_hold_up(struct sim_settings *settings, struct sim_node *node);
/* Before each write. Returns who sends it: `sender`, or the thief. */
const Zhurnal__V1__Principal *sim_settings_write(struct sim_settings *settings,
    const struct sim_node *node, const Zhurnal__V1__Principal *sender);
/* The views have committed this piece, and the group has not been told yet. */
void sim_settings_applied(
    struct sim_settings *settings, struct sim_node *node, const struct apply_piece *piece);
void sim_settings_check_end(
    struct sim_settings *settings, struct sim *sim, struct log_reader *reader);

#endif
