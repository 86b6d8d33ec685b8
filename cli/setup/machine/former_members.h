/* The machines that are no longer members, as after a recovery or a restore. They are found by
 * their certificates in the signed settings, so an old inventory does no harm.
 *
 * Threads: one. */
#ifndef CLI_SETUP_MACHINE_FORMER_MEMBERS_H
#define CLI_SETUP_MACHINE_FORMER_MEMBERS_H

#include "cli/setup/machine/newcomer.h"

struct former_members {
    uint64_t nodes[2 * SIGNED_SETTINGS_CERTIFICATES_MAX];
    size_t count;
};

/* Where to search. Without a connection, every node counts as a former member, except those of
 * `machines`. */
struct former_search {
    struct district_directory *district;
    const struct signed_settings *former_signed_settings; /* The former CA's items, or NULL. */
    struct newcomer *machines;                            /* The machines that the command pairs. */
    size_t count;
};

enum former_match {
    FORMER_NONE,
    FORMER_FOUND,
    FORMER_UNCLEAR, /* Several members have had this host, and their ports are not known. */
};

/* Adds the former members that have this id, address or host. Revoked ones count too, so that a
 * command can be repeated. */
enum former_match former_members_find(
    const struct former_search *search, const char *name, struct former_members *found);

/* Returns whether `name` may mean this node. The port is ignored, as the node may have moved. */
bool former_member_may_be(
    const struct district_directory *district, uint64_t node, const char *name);

bool former_member_is_certified_at(const struct signed_setting *item, const char *host);

/* Adds the former members that are not revoked. */
void former_members_trusted(const struct former_search *search, struct former_members *found);

bool former_member_had_portal(const struct signed_settings *settings, uint64_t node);

/* Printed by each command that revokes a portal, and cannot name its DNS records. */
#define FORMER_PORTAL_ADVICE                                                                     \
    "remove the DNS records that still lead to a revoked portal: browsers may wait for minutes " \
    "there"

bool former_search_pairs(const struct former_search *search, uint64_t node);

/* Writes the node's address, or else a host of its certificate, into `out`. Returns `out`. */
const char *former_member_address(
    const struct former_search *search, uint64_t node, char out[ENDPOINT_SIZE]);

const char *former_member_name(
    const struct former_search *search, uint64_t node, char out[MACHINE_NAME_SIZE]);

#endif
