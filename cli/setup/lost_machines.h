/* How setup handles machines that are permanently lost. It revokes only those that --lost names: in
 * a test of a restore, the others are the district's real, running machines.
 *
 * Functions return an exit code, and have printed any error. Threads: one. */
#ifndef CLI_SETUP_LOST_MACHINES_H
#define CLI_SETUP_LOST_MACHINES_H

#include "cli/setup/machine/former_members.h"

struct lost_machines {
    const char *list; /* Hosts, addresses or ids, with commas between them. NULL: none. */
    struct former_search search;

    /* lost_machines_plan() sets the fields below. */
    uint64_t replaces[NEWCOMERS_MAX]; /* The member that each machine replaces. 0: none. */
    const char *vacant; /* The address of a lost member that no new machine can replace, or NULL. */
    struct former_members former;
};

/* Finds the machines of the list, and refuses a name that matches none. It changes nothing. Without
 * a connection it uses only the directory, so call it again when there is one. */
int lost_machines_plan(struct lost_machines *lost);
/* Refuses if a lost member gets no replacement. Call it right after slip_guard_pairing(), which
 * reports clones. */
int lost_machines_check_successors(const struct lost_machines *lost);

/* Ties setup's later revocations to the current epoch, unless it is the first. The epoch comes from
 * `restored`, sent by a machine whose node does not answer yet, or if NULL from the cluster. */
int lost_machines_name_epoch(
    struct district_directory *district, const Zhurnal__Pairing__V1__Offer *restored);

/* Replaces each lost machine that is still a member by one of the new machines. After a recovery or
 * a restore, no lost machine is a member. */
int lost_machines_replace(struct lost_machines *lost);

/* Revokes the former members that the list names, because their disks may be found. */
int lost_machines_revoke(struct lost_machines *lost);

/* Prints each member that is down, because it counts as a voter, and the cluster would look
 * healthy. Also prints the command that revokes each former member that is still trusted. */
void lost_machines_advise(const struct lost_machines *lost);

#endif
