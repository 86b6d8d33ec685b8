/* Runs member add and member replace for a machine on which join waits, and updates the district's
 * directory after a change of the members. */
#ifndef CLI_SETUP_MEMBER_MACHINE_H
#define CLI_SETUP_MEMBER_MACHINE_H

#include "cli/setup/machine/newcomer.h"
#include "cli/setup/member/member.h"

/* Plans a node that replaces the node `replaces` (0: none), with the portal that it inherits. The
 * district must be connected. Returns the exit code. */
int member_plan_machine(const struct district_directory *district, const struct newcomer *machine,
    uint64_t replaces, struct newcomer_plan *plan);

/* Adds the machine's node. It must have passed slip_guard_pairing(). Returns an exit code. */
int member_admit_machine(struct district_directory *district, struct newcomer *machine,
    uint64_t replaces, const char *why);

/* Pairs the machine that the words give as HOST=CODE, and adds its node. `replaced` is a text for
 * member_find(), or NULL if no member is replaced. Returns the exit code. */
int member_pair(const struct context *context, const char *replaced, const char *const *words,
    size_t count, const char *why, bool anyway);

/* Call this after a change by ids. It updates the file `endpoints`, if the directory has one. If
 * the directory has ca.key, it revokes the node `gone` (0: none). */
void member_settle(struct leader_search *cluster, uint64_t gone, bool with_portal, const char *why);

#endif
