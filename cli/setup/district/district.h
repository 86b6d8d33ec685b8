/* The district's directory, and the cluster that belongs to it. docs/operating/install.md lists its
 * files. One command at a time works with a directory.
 *
 * Functions return an exit code, and have printed any error. Threads: one. */
#ifndef CLI_SETUP_DISTRICT_DISTRICT_H
#define CLI_SETUP_DISTRICT_DISTRICT_H

#include "cli/client/district_settings.h"
#include "cli/client/leader.h"
#include "cli/client/settings_round.h"
#include "cli/setup/district/inventory.h"
#include "rpc/certs/district_name.h"

/* In the district's directory: ca.pem and `orders` of the former CA. They are not trusted. */
#define TAKEOVER_FORMER "former"

/* The open directory of a district. This struct is large, so make it static. */
struct district_directory {
    struct context context; /* A copy, with the operator's certificate. */
    int lock;               /* The locked descriptor of ca.key. -1: the directory has no CA yet. */
    bool has_inventory;
    struct inventory inventory;
    struct district_settings settings; /* .settings NULL: the directory has no CA yet. */
    struct leader_search cluster;
    bool is_connected;
};

/* ---- district.c ---- */

/* Locks and reads the directory, and changes nothing. With may_be_new, the directory need not
 * exist. Call district_leave() in every case. */
int district_enter(
    struct district_directory *district, const struct context *context, bool may_be_new);
void district_leave(struct district_directory *district);

const char *district_path(
    const struct district_directory *district, const char *name, char path[CLI_PATH_SIZE]);
bool district_has(const struct district_directory *district, const char *name);

int district_save(struct district_directory *district);

/* Connects to the cluster, exchanges the signed settings, makes missing keys and certificates, and
 * learns the portals that the inventory lacks. */
int district_connect(struct district_directory *district);
/* Gets the leader's status again. It waits up to --timeout for a leader. */
int district_await_leader(struct district_directory *district);
/* Saves the directory with the members' addresses, and exchanges signed settings with them. */
int district_share(struct district_directory *district);
/* Asks all members, and prints advice on slow network links and on settings not in force. */
void district_advise(struct district_directory *district);

/* Makes this address the only endpoint, until its node reports other members. */
int district_begin_at(struct district_directory *district, const char *address);

/* Writes the members of the last leader_view() to DIR/endpoints, unless two share an address. */
int district_note_members(const struct leader_search *cluster, const char *dir);

/* ---- district_portals.c ---- */

/* Returns whether this pairing has made a portal that is not revoked. */
bool district_has_portal(
    const struct district_directory *district, const struct paired_machine *machine);
/* Returns whether the machine's node is revoked or, if its pairing made no node, its portal. */
bool district_has_ended(
    const struct district_directory *district, const struct paired_machine *machine);
/* Returns whether the node has a certificate of this CA, and is not revoked. */
bool district_trusts_node(const struct district_directory *district, uint64_t node);

/* Whether this portal has never called the leader, and its machine's node is trusted but no member.
 * The real cluster and a test restore of it see each other's machines that way. */
bool district_portal_is_stranger(const struct district_directory *district, const char *name);

/* Returns the newest portal that serves only this school, or else the newest that serves all. Among
 * the latter, one that serves the shared host name is preferred. NULL: there is none. */
const struct paired_machine *district_portal(
    const struct district_directory *district, uint64_t school);

/* Adds the portals that only the leader knows to the inventory, for this command only. Another copy
 * of the directory may have paired them. */
void district_learn_portals(struct district_directory *district);

/* ---- district_keys.c ---- */

/* Returns EXIT_OK for STATUS_OK. Otherwise prints the error, and returns its exit code. */
int exit_code_of(int status, const struct error *err);
/* Makes the directory and its CA, if they are missing. */
int district_make(struct district_directory *district);
/* Makes the certificates of operator, founder and auditor, and portal.key, if they are missing.
 * Before the cluster is created, it makes log.key too. */
int district_complete(struct district_directory *district);
/* Makes backup.key the recipient of the backups, unless the signed settings already have one.
 * may_create: that key is made if it is missing. */
int district_encrypt(struct district_directory *district, bool may_create);

/* Whether backup.key exists and matches the public key `recipient`. An empty one always matches. */
bool district_opens_backups(const struct district_directory *district, struct bytes recipient);

/* Makes NAME.pem and NAME.key for a caller that uses this directory, if they are missing or
 * revoked. */
int district_make_caller(struct district_directory *district, const char *name,
    enum identity_kind kind, uint64_t school);

/* Signs a certificate that lasts as long as the CA, and adds it to the signed settings. If der is
 * not NULL, it gets the certificate too. */
int district_certify(struct district_directory *district, const struct certificate_request *request,
    struct bytes public_key, struct buffer *der);

/* Signs the certificate with which a portal serves one more school. */
int district_certify_portal(struct district_directory *district, const char *name,
    struct bytes public_key, uint64_t school);

struct cert_use {
    bool is_shown;    /* A node uses the certificate, or its holder is connected to a node now. */
    bool is_reported; /* A portal that fetches signed settings has called with it. */
    int64_t last_ms;  /* When a node last had a connection with it. 0: never. */
};
struct cert_use cert_use_of(
    const struct settings_round *round, const struct signed_setting *certificate);

/* Returns in `name` the file name of a school's own, older portal key, such as portal-77.key. */
enum { DISTRICT_FILE_NAME_SIZE = 48 };
const char *district_older_key(uint64_t school, char name[DISTRICT_FILE_NAME_SIZE]);
/* Gets the key that protects the school's logins and passwords. School 0: portal.key itself. */
int district_vault_key(
    const struct district_directory *district, uint64_t school, uint8_t key[KEYS_KEY_SIZE]);

/* Returns whether `school add` has made a certificate for the school, in any copy of the directory.
 * A portal for all schools serves exactly the schools for which this is true. */
bool district_has_school(const struct district_directory *district, uint64_t school);
/* Returns the lowest school above `after` for which district_has_school() is true, or 0. */
uint64_t district_next_school(const struct district_directory *district, uint64_t after);

#endif
