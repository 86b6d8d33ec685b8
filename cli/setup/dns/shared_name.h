/* A name that all machines serve, and which of them has which sub-name
 * (cli/setup/pairing/sub_name.h). The facts are those of the inventory, which district_connect()
 * brings up to the cluster's.
 *
 * Functions return an exit code, and have printed any error. Threads: one. */
#ifndef CLI_SETUP_DNS_SHARED_NAME_H
#define CLI_SETUP_DNS_SHARED_NAME_H

#include "cli/setup/machine/newcomer.h"

#include <jansson.h>

/* ---- shared_name.c ---- */

/* The name that the district's machines share. NULL: they share none. */
const char *shared_name(const struct district_directory *district);

/* Whether this portal has a sub-name below the name, and its machine is not lost. */
bool shared_name_is_served(const struct district_directory *district, const char *name,
    const struct paired_machine *portal);

/* setup --name: refuses what would not work, while all pairing codes are still valid. It can check
 * more after district_connect(). */
int shared_name_check(const struct district_directory *district, const char *name,
    const struct newcomer *machines, size_t count);

/* Gives the machine, which is one of plan->fellows, its sub-name below plan->site. */
int shared_name_plan(const struct district_directory *district, const struct newcomer *machine,
    struct newcomer_plan *plan);

/* member add and member replace: the machine takes a sub-name that the others know, and that no
 * living machine has. If there is none, the plan stays as it is. */
int shared_name_inherit(const struct district_directory *district, const struct newcomer *machine,
    struct newcomer_plan *plan);

/* portal add: the same, but it refuses a portal that would harm the shared name. */
int shared_name_admit(const struct district_directory *district, const struct newcomer *machine,
    struct newcomer_plan *plan);

/* Warns if a portal that is lost, or that ends on these machines, has had another name. */
void shared_name_warn_of_change(const struct district_directory *district, const char *name,
    const struct newcomer *machines, size_t count);

/* Names the members that do not serve the shared name, or do not know all who do. */
void shared_name_advise(const struct district_directory *district);

/* ---- shared_name_records.c. only: the records of this portal; NULL: those of all ---- */

/* With -o json it prints nothing, and returns a list. Otherwise it returns NULL. */
json_t *shared_name_records(
    const struct district_directory *district, const struct paired_machine *only);
/* Asks DNS, and warns of each record that is wrong. It asks nothing about machines on loopback. */
void shared_name_check_records(const struct district_directory *district);

#endif
