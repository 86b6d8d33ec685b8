/* Several machines may serve the portal's main host name, and each then has its own sub-name below
 * that name. Pure; any thread. */
#ifndef PORTAL_COMMON_SUB_NAMES_H
#define PORTAL_COMMON_SUB_NAMES_H

#include "portal/common/config.h"

enum { SUB_NAMES_ORIGINS_SIZE = CONFIG_NODES_MAX * (CONFIG_NAME_SIZE + sizeof "https:// ") };

enum name_kind {
    NAME_OTHER, /* An unrelated host, and every host if the configuration has no sub_names. */
    NAME_MAIN,  /* The host of the portal's public address. */
    NAME_BELOW, /* Any subdomain of the main host, even unlisted: all get the portal's cookies. */
};

/* Classifies the value of a header Host, and ignores its port. `host` may be NULL. */
enum name_kind sub_names_kind(const struct portal_config *config, const char *host);

/* The host of `address` in lower case, without a port. Returns out. */
const char *sub_names_main_host(const struct portal_config *config, char out[CONFIG_NAME_SIZE]);

/* Whether this value of the header Origin is that of the portal's public address. Returns false for
 * NULL, and if the configuration has no sub_names. */
bool sub_names_is_main_origin(const struct portal_config *config, const char *origin);

/* Writes the sub-names as "https://a.journal.example https://b.journal.example". Returns out. */
const char *sub_names_origins(const struct portal_config *config, char out[SUB_NAMES_ORIGINS_SIZE]);

/* Reports what is wrong with `sub_name` and `own_sub_name`. */
void sub_names_check(const struct portal_config *config, struct config_file *file);

/* Whether a header Host names this sub-name of the address, with its port. With an empty sub-name:
 * whether it names the address itself. */
bool sub_names_is_host(const char *address, const char *sub_name, const char *host);

#endif
