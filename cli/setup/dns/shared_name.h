/* Manages a host name that all machines serve, and the sub-name of each machine
 * (cli/setup/pairing/sub_name.h). The facts come from the inventory, which district_connect()
 * updates from the cluster.
 *
 * Functions return an exit code, and have printed any error. Threads: one. */
#ifndef CLI_SETUP_DNS_SHARED_NAME_H
#define CLI_SETUP_DNS_SHARED_NAME_H

#include "cli/setup/machine/newcomer.h"

#include <jansson.h>

/* ---- shared_name.c ---- */

/* Returns the name that the district's machines share, or NULL if they share none. */
const char *shared_name(const struct district_directory *district);

/* Returns whether this portal has a sub-name below `name`, and its machine is not lost. */
bool shared_name_is_served(const struct district_directory *district, const char *name,
    const struct paired_machine *portal);

/* setup --name: refuses what would not work, while all pairing codes are still valid. It can check
 * more after district_connect(). */
int shared_name_check(const struct district_directory *district, const char *name,
    const struct newcomer *machines, size_t count);

/* Gives the machine, which is one of plan->fellows, its sub-name below plan->site. */
int shared_name_plan(const struct district_directory *district, const struct newcomer *machine,
    struct newcomer_plan *plan);

/* For member add and member replace: gives the machine a sub-name that the other machines know, and
 * that is not in use. If there is no such sub-name, the plan is not changed. */
int shared_name_inherit(const struct district_directory *district, const struct newcomer *machine,
    struct newcomer_plan *plan);

/* Does the same for portal add, but refuses a portal that would harm the shared name. */
int shared_name_admit(const struct district_directory *district, const struct newcomer *machine,
    struct newcomer_plan *plan);

/* Warns if a portal that is lost, or that this pairing replaces, had another host name. */
void shared_name_warn_of_change(const struct district_directory *district, const char *name,
    const struct newcomer *machines, size_t count);

/* Prints the members that do not serve the shared name, or do not know all its sub-names. */
void shared_name_advise(const struct district_directory *district);

/* ---- shared_name_records.c ---- */

/* Prints the DNS records of the portal `only`, or of all portals if that is NULL, and returns NULL.
 * With -o json it prints nothing, and returns the records as a list. */
json_t *shared_name_records(
    const struct district_directory *district, const struct paired_machine *only);
/* Queries DNS, and warns of each wrong record. Machines on loopback are skipped. */
void shared_name_check_records(const struct district_directory *district);

#endif
