/* What setup does about machines that are lost for good. It ends only those that --lost names:
 * after the restore of a rehearsal, the others are the district's living machines.
 *
 * Functions return an exit code, and have said what is wrong. Threads: one. */
#ifndef CLI_SETUP_LOST_MACHINES_H
#define CLI_SETUP_LOST_MACHINES_H

#include "cli/setup/former_members.h"

struct lost_machines {
    const char *list; /* Hosts, addresses or ids, with commas between them. NULL: none. */
    struct former_search search;

    /* What lost_machines_plan() has found. */
    uint64_t replaces[NEWCOMERS_MAX]; /* The member whose place each machine takes. 0: none. */
    const char *vacant; /* The address of a member for which none is empty. NULL: none. */
    struct former_members former;
};

/* Finds whom the list names, and refuses a name that matches nobody. It changes nothing. Without a
 * connection the directory decides; call it again when there is one. */
int lost_machines_plan(struct lost_machines *lost);
/* Refuses if a place stays vacant. Call it right after the guard, which names a clone as the cause.
 */
int lost_machines_check_successors(const struct lost_machines *lost);

/* Lets all that setup revokes from now on name the epoch, unless it is the first one. restored is
 * the offer of a machine whose node does not answer yet. NULL: the cluster tells the epoch. */
int lost_machines_name_epoch(
    struct district_directory *district, const Zhurnal__Pairing__V1__Offer *restored);

/* One of the machines takes the place of each that is still a member. After a recovery or a restore
 * none is. */
int lost_machines_replace(struct lost_machines *lost);

/* Revokes the former members that the list names, because their disks may be found. */
int lost_machines_revoke(struct lost_machines *lost);

/* Names each member that is off: it counts among the voters, so all would look well. Prints the
 * command that revokes each former member that is still trusted. */
void lost_machines_advise(const struct lost_machines *lost);

#endif
