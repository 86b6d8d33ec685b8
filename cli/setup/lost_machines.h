/* What setup does about machines that are lost for good.
 *
 * Functions return an exit code, and have said what is wrong. Threads: one. */
#ifndef CLI_SETUP_LOST_MACHINES_H
#define CLI_SETUP_LOST_MACHINES_H

#include "cli/setup/newcomer.h"

/* list has hosts or ids, with commas between them. One of the machines takes the place of each that
 * is still a member. After a recovery or a restore none is. */
int lost_machines_replace(
    struct district_directory *district, const char *list, struct newcomer *machines, size_t count);

/* Revokes the machines that are no members any more, because their disks may be found. The leader
 * names them, so the inventory may be old. */
int lost_machines_revoke(struct district_directory *district);

/* Names each member that is off. It counts among the voters, so all would look well. */
void lost_machines_advise(struct district_directory *district);

#endif
