/* setup with a new authority, which takes over a cluster whose directory is lost or stolen.
 *
 *     takeover_begin()    asks each machine what it holds. Nothing is signed
 *     takeover_sign()     fills the directory. No machine changes, and the codes hold on
 *     takeover_plan()     lets a machine stay what it was, when setup pairs it
 *     takeover_end()      names the members that are shut out, and says what is left to do
 *
 * For an ordinary directory they do nothing. Functions return an exit code, and have said what is
 * wrong. Threads: one. */
#ifndef CLI_SETUP_TAKEOVER_TAKEOVER_H
#define CLI_SETUP_TAKEOVER_TAKEOVER_H

#include "cli/common/fingerprint.h"
#include "cli/setup/machine/newcomer.h"

#include <jansson.h>

/* The state of a move to a new CA. Zero all but the options first. Always call takeover_close(). */
struct takeover {
    bool is_stolen, has_new_portal_key; /* The command's options. */
    bool has_begun;                     /* This command moves machines to the new CA. */
    struct district_directory *district;
    struct newcomer *machines;
    size_t count;
    /* An element is NULL if join on that machine does not run with --new-authority. */
    const Zhurnal__Pairing__V1__Holdings *holdings[NEWCOMERS_MAX];
    struct certificate authority;   /* The new CA. */
    struct signed_settings *former; /* The former CA's signed settings. NULL: unknown. */
    json_t *heads;                  /* The heads' new codes, for -o json. NULL: there are none. */
    struct arena arena;
};

/* ---- takeover.c ---- */

/* Asks each machine for its keys and cluster data. Call it after newcomers_reach(). */
int takeover_begin(struct takeover *takeover, struct district_directory *district,
    struct newcomer *machines, size_t count);
int takeover_sign(struct takeover *takeover);
/* Returns whether the machine waits to move its node's data to the new CA. */
bool takeover_has_data(const struct newcomer *machine);
void takeover_plan(
    const struct takeover *takeover, const struct newcomer *machine, struct newcomer_plan *plan);
void takeover_close(struct takeover *takeover);

/* ---- takeover_keys.c ---- */

/* Stores the machines' keys. Signs the change of the CA, and a new public key for backups. */
int takeover_fill_directory(struct takeover *takeover);
/* Saves the former CA's signed settings that the machines have, and sets `former`. */
int takeover_keep_former(struct takeover *takeover);
/* Loads the former CA's signed settings into takeover->former, if the directory has them. */
int takeover_read_former(struct takeover *takeover);

/* ---- takeover_end.c ---- */

/* Ends the move to a new CA, and prints what is left to do. Call it after district_connect(). */
int takeover_end(struct takeover *takeover);
/* Returns whether this member is still under the former CA. */
bool takeover_is_absent(const struct takeover *takeover, const Zhurnal__V1__MemberStatus *member);

#endif
