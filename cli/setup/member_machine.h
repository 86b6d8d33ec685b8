/* member add and member replace for a machine on which join waits, and what a change of the
 * members means for the district's directory. */
#ifndef CLI_SETUP_MEMBER_MACHINE_H
#define CLI_SETUP_MEMBER_MACHINE_H

#include "cli/setup/machine/newcomer.h"
#include "cli/setup/member/member.h"

/* Plans a node that replaces the node `replaces` (0: none), with the portal that it inherits. The
 * district must be connected. Returns the exit code. */
int member_plan_machine(const struct district_directory *district, const struct newcomer *machine,
    uint64_t replaces, struct newcomer_plan *plan);

/* Carries that plan out for a machine that has passed the guard. Returns the exit code. */
int member_admit_machine(struct district_directory *district, struct newcomer *machine,
    uint64_t replaces, const char *why);

/* Pairs the machine that the words name as HOST=CODE, and adds its node. replaced is as for
 * member_find(); NULL: none. Returns the exit code. */
int member_pair(const struct context *context, const char *replaced, const char *const *words,
    size_t count, const char *why, bool anyway);

/* After a change by ids: brings `endpoints` up to date, if the directory has that file. If it has
 * ca.key, revokes the node that is gone (0: none). */
void member_settle(struct leader_search *cluster, uint64_t gone, bool with_portal, const char *why);

#endif
