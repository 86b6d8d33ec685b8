/* The machine that `zhurnalctl join` sets up: where its files go, and how its programs start.
 * Threads: one. */
#ifndef CLI_SETUP_PAIRING_JOIN_MACHINE_H
#define CLI_SETUP_PAIRING_JOIN_MACHINE_H

#include "cli/common/command.h"
#include "cli/setup/pairing/assignment.h"
#include "rpc/certs/key_pair.h"

#include <sys/types.h>

#define JOIN_PORTAL_LISTEN "127.0.0.1:8080"

enum { JOIN_REMARKS_MAX = 12, JOIN_REMARK_SIZE = 1024, JOIN_PATH_SIZE = CLI_PATH_SIZE / 4 };

/* The node or the portal. All paths are absolute. */
struct join_program {
    const char *name; /* The name of the program, and of its systemd unit. */
    const char *user;
    uid_t uid; /* The id of `user`, if the machine `is_system`. */
    gid_t gid;
    char config[JOIN_PATH_SIZE];
    char keys[JOIN_PATH_SIZE];  /* The directory of the keys. */
    char state[JOIN_PATH_SIZE]; /* The directory of the state: for the node, its data. */
    struct key_pair key;
    bool keeps_config; /* The configuration file is kept: the program only gets a new CA. */
};

struct join_machine {
    /* If true, root writes to /etc and /var/lib, for the package's users. Otherwise all files are
     * in one directory, and belong to the user who runs join. */
    bool is_system;
    bool has_systemd;
    bool starts;                  /* join should start the programs. */
    char home[JOIN_PATH_SIZE];    /* The directory of the configurations. */
    char backups[JOIN_PATH_SIZE]; /* The directory of the backups. */
    char logs[JOIN_PATH_SIZE];    /* The directory for programs that run without systemd. */
    struct join_program node, portal;
    const char *listen; /* The node's address. NULL: the usual port on all addresses. */
    bool has_ipv6;
    const char *portal_listen;
    bool chooses_portal_listen; /* No option has set portal_listen. */
    char chosen_listen[SITE_NAME_SIZE];
    /* These fields describe what the machine had before. The Offer points to them. */
    uint8_t cluster[UUID_SIZE];
    char old_address[ENDPOINT_SIZE];
    struct certificate old_portal;
    char old_sub_name[SITE_NAME_SIZE];
    bool has_handed_back; /* The machine has sent its keys and cluster data to a new CA. */
    /* The steps that the administrator must do by hand. A remark may have several lines. */
    char remarks[JOIN_REMARKS_MAX][JOIN_REMARK_SIZE];
    unsigned remark_count;
};

/* ---- join_machine.c ---- */

/* Sets the paths and the users, and makes sure that the files can be written. If `dir` is NULL, the
 * paths and users of the package are used. */
int join_machine_find(struct join_machine *machine, const char *dir, struct error *err);
/* Writes the backup directory for a node with this data directory into `path`. Returns `path`. */
const char *join_backups_beside(const char *data, char path[JOIN_PATH_SIZE]);
/* Describes the machine's data in the offer. Fails if the data directory has other contents. */
int join_machine_offer(
    struct join_machine *machine, Zhurnal__Pairing__V1__Offer *offer, struct error *err);
void join_remark(struct join_machine *machine, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* ---- join_files.c ---- */

/* These write the keys and the configuration. An existing file is kept under another name. */
int join_write_node(
    struct join_machine *machine, const struct assignment *assignment, struct error *err);
int join_write_portal(
    struct join_machine *machine, const struct assignment *assignment, struct error *err);

/* ---- join_kept.c ---- */

/* Copies a value of the portal's present configuration. False: there is none, and out is empty. */
bool join_portal_has(const struct join_machine *machine, const char *section, const char *name,
    char *out, size_t size);
/* Copies the keys that the administrator added to the portal's configuration into the new text.
 * Remarks list these keys, and the keys that cannot be kept. */
void join_keep_keys(struct join_machine *machine, struct buffer *text);

/* ---- join_services.c ---- */

/* Runs a system program, and returns its exit code, or -1 if it did not run. If `output` is not
 * NULL, it gets the program's standard output, and the standard error is dropped. */
int join_run(const char *const *argv, struct buffer *output);
bool join_is_running(const struct join_machine *machine, const struct join_program *program);
/* Stops the program if an earlier join has started it. */
void join_stop(const struct join_machine *machine, const struct join_program *program);
int join_start(struct join_machine *machine, const struct join_program *program, struct error *err);

/* ---- join_caddy.c ---- */

/* Configures Debian's caddy to serve the portal under its names. If that is not possible, a remark
 * gives the lines for the web server. */
void join_caddy(struct join_machine *machine, const Zhurnal__Pairing__V1__PortalAssignment *portal);

#endif
