/* zhurnalctl join --new-authority: the machine sends its keys and cluster data to a new CA, and
 * leaves the former CA. Its own and its web server's configuration stay unchanged. Threads: one. */
#ifndef CLI_SETUP_PAIRING_JOIN_AUTHORITY_H
#define CLI_SETUP_PAIRING_JOIN_AUTHORITY_H

#include "cli/setup/pairing/holdings.h"
#include "cli/setup/pairing/join_machine.h"

/* ---- join_authority.c ---- */

/* Sets `keeps_config` of both programs, and makes sure that these configurations will work with the
 * files that join writes. */
int join_authority_prepare(
    struct join_machine *machine, const Zhurnal__Pairing__V1__Offer *offer, struct error *err);
/* Checks that the assignment may move the machine to a new CA. Replaces the usual CA check. */
int join_authority_admit(const struct join_machine *machine,
    const Zhurnal__Pairing__V1__Offer *offer, const struct assignment *assignment,
    struct error *err);
/* Stops the programs, and detaches them from the former CA. Call it before writing the new files.
 * After it, no node starts without the new public key for backups, even if the power fails. */
int join_authority_leave(
    struct join_machine *machine, const struct assignment *assignment, struct error *err);

/* Reads the address and the only school from the portal's configuration. */
int join_authority_site(const struct join_machine *machine, char site[SITE_NAME_SIZE],
    uint64_t *school, struct error *err);
/* Returns the school N of a key file named portal-N.key, or 0 for any other file name. */
uint64_t join_authority_school_of(const char *name);

/* ---- join_holdings.c ---- */

/* Appends to `sealed` the encrypted answer to the message's HoldingsRequest: the machine's keys and
 * cluster data. It changes nothing, but a running node is stopped while its log is read. */
int join_holdings(struct join_machine *machine, const Zhurnal__Pairing__V1__Offer *offer,
    const Zhurnal__Pairing__V1__Assignment *message, struct buffer *sealed, struct error *err);

/* Returns whether the file of signed settings says that this CA was replaced. */
bool join_is_replaced(const struct join_machine *machine, const struct certificate *authority);

#endif
