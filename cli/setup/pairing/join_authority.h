/* zhurnalctl join --new-authority: the machine returns its keys and data, and leaves its former CA.
 * Its configuration files and the file of its web server are not changed. Threads: one. */
#ifndef CLI_SETUP_PAIRING_JOIN_AUTHORITY_H
#define CLI_SETUP_PAIRING_JOIN_AUTHORITY_H

#include "cli/setup/pairing/holdings.h"
#include "cli/setup/pairing/join_machine.h"

/* ---- join_authority.c ---- */

/* Sets `keeps_config` of both programs, and makes sure that these configurations will work with the
 * files that join writes. */
int join_authority_prepare(
    struct join_machine *machine, const Zhurnal__Pairing__V1__Offer *offer, struct error *err);
/* With --new-authority, this replaces the check of which CA the machine belongs to. */
int join_authority_admit(const struct join_machine *machine,
    const Zhurnal__Pairing__V1__Offer *offer, const struct assignment *assignment,
    struct error *err);
/* Call this before the new files are written. After it, no node starts without the new recipient of
 * backups, even if the power fails. */
int join_authority_leave(
    struct join_machine *machine, const struct assignment *assignment, struct error *err);

/* Reads the address and the only school from the portal's configuration. */
int join_authority_site(const struct join_machine *machine, char site[SITE_NAME_SIZE],
    uint64_t *school, struct error *err);
/* Returns the school N of a key file named portal-N.key, or 0 for any other file name. */
uint64_t join_authority_school_of(const char *name);

/* ---- join_holdings.c ---- */

/* Appends the answer to a message that has a HoldingsRequest. It changes nothing, but a node that
 * runs is stopped while its log is read. */
int join_holdings(struct join_machine *machine, const Zhurnal__Pairing__V1__Offer *offer,
    const Zhurnal__Pairing__V1__Assignment *message, struct buffer *sealed, struct error *err);

/* Returns whether the file of signed settings says that this CA was replaced. */
bool join_is_replaced(const struct join_machine *machine, const struct certificate *authority);

#endif
