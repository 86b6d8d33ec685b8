/* Manages a host name that all machines serve, and each machine's own host below it, such as
 * a.NAME: its "sub-name" (cli/setup/pairing/sub_name.h). The data comes from the file `inventory`,
 * which district_connect() completes in memory from the cluster.
 *
 * Functions return an exit code, and have printed any error. Threads: one. */
#ifndef CLI_SETUP_DNS_SHARED_NAME_H
#define CLI_SETUP_DNS_SHARED_NAME_H

#include "cli/setup/machine/newcomer.h"

#include <jansson.h>

/* ---- shared_name.c ---- */

/* Returns the name that the district's machines share, or NULL if they share none. */
const char *shared_name(const struct district_directory *district);

/* Whether the portal has its own host below `name`, like a.NAME, and its machine is not lost. */
bool shared_name_is_served(const struct district_directory *district, const char *name,
    const struct paired_machine *portal);

/* For setup --name: refuses a name that would not work, before any pairing code is used up. It can
 * check more after district_connect(). */
int shared_name_check(const struct district_directory *district, const char *name,
    const struct newcomer *machines, size_t count);

/* Gives the machine, one of plan->fellows, its own host below plan->site, such as a.SITE. */
int shared_name_plan(const struct district_directory *district, const struct newcomer *machine,
    struct newcomer_plan *plan);

/* For member add and member replace: gives the machine an unused host, such as c.NAME, that the
 * other portals already accept. If there is none, the plan is not changed. */
int shared_name_inherit(const struct district_directory *district, const struct newcomer *machine,
    struct newcomer_plan *plan);

/* Like shared_name_inherit(), for portal add. Refuses a portal that would harm the shared name. */
int shared_name_admit(const struct district_directory *district, const struct newcomer *machine,
    struct newcomer_plan *plan);

/* Warns if a lost portal, or one that pairing these machines replaces, did not serve `name`. */
void shared_name_warn_of_change(const struct district_directory *district, const char *name,
    const struct newcomer *machines, size_t count);

/* Prints the members whose portal does not serve the shared name, or all hosts x.NAME below it. */
void shared_name_advise(const struct district_directory *district);

/* ---- shared_name_records.c ---- */

/* Prints the DNS records of the portal `only`, or of all portals if that is NULL, and returns NULL.
 * With -o json it prints nothing, and returns the records as a list. */
json_t *shared_name_records(
    const struct district_directory *district, const struct paired_machine *only);
/* Queries DNS, and warns of each wrong record. Machines on loopback are skipped. */
void shared_name_check_records(const struct district_directory *district);

#endif
