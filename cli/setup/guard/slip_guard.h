/* Protects all commands that pair or revoke against mistakes. A revocation cannot be undone. So
 * before anything is signed, the guard finds whom the command would move or end, and refuses
 * anything that the command line has not named. It changes nothing, so all codes remain valid.
 *
 * It also checks whether it makes sense to end the node or portal that is named.
 *
 * The forms of `member` without a code change only the node that they name. The leader refuses them
 * another member's address or place.
 *
 * Functions return an exit code, and have printed any error. Threads: one. */
#ifndef CLI_SETUP_GUARD_SLIP_GUARD_H
#define CLI_SETUP_GUARD_SLIP_GUARD_H

#include "cli/client/settings_round.h"
#include "cli/setup/machine/newcomer.h"

/* ---- slip_guard_pairing.c ---- */

/* plans[i] is what the command line asks of machines[i]. newcomer_pair() accepts only a machine
 * that has passed this check. Without a connection, the check uses only the machines' data and the
 * directory. So call it that way only if no node answers, and call it again when one does. */
int slip_guard_pairing(struct district_directory *district, struct newcomer *machines,
    const struct newcomer_plan *plans, size_t count);

/* Refuses a clone: a machine that has the data of the member at `home`, but another address. `home`
 * is NULL if the machine has no member's data. */
int slip_guard_address(const struct newcomer *machine, const char *home);

/* ---- slip_guard_revoking.c ---- */

/* Checks a revocation of this name before it is signed. `why` may be NULL. With `anyway` (--anyway)
 * it may also lock out others that it affects, but never the caller itself. */
int slip_guard_revoking(const struct settings_round *round, enum identity_kind kind,
    const char *name, const char *why, bool anyway);

/* ---- slip_guard_sense.c ---- */

/* What to do if the command would remove a healthy node or portal while another one is failing. */
enum slip_answer {
    SLIP_REFUSES,
    SLIP_WARNS, /* Only warn. For revocations, which must not wait: the key may be stolen. */
    SLIP_ANYWAY,
};

/* These catch a typo that names a healthy machine. Call the first two after leader_view().
 * `successor` replaces `node`; it is 0 if it has no id yet. A replacement also revokes the portal
 * on the node's machine. */
int slip_guard_ending_node(struct leader_search *cluster, uint64_t node, enum slip_answer answer);
int slip_guard_replacing(
    struct leader_search *cluster, uint64_t node, uint64_t successor, enum slip_answer answer);

int slip_guard_ending_portal(
    const struct settings_round *round, const char *name, enum slip_answer answer);

#endif
