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
    const char *name; /* Also that of its unit. */
    const char *user;
    uid_t uid; /* Of that user, if the machine `is_system`. */
    gid_t gid;
    char config[JOIN_PATH_SIZE];
    char keys[JOIN_PATH_SIZE];  /* A directory. */
    char state[JOIN_PATH_SIZE]; /* A directory: for the node, its data. */
    struct key_pair key;
    bool keeps_config; /* It gets a new authority, and nothing else changes. */
};

struct join_machine {
    /* Root writes to /etc and /var/lib, for the users of the package. Otherwise all lies in one
     * directory, and belongs to whoever runs join. */
    bool is_system;
    bool has_systemd;
    bool starts;                  /* The programs are to be started. */
    char home[JOIN_PATH_SIZE];    /* The directory of the configurations. */
    char backups[JOIN_PATH_SIZE]; /* A directory. */
    char logs[JOIN_PATH_SIZE];    /* A directory, for programs that run without systemd. */
    struct join_program node, portal;
    const char *listen; /* Of the node. NULL: the usual port on all addresses. */
    bool has_ipv6;
    const char *portal_listen;
    bool chooses_portal_listen; /* No option has named it. */
    char chosen_listen[ASSIGNMENT_NAME_SIZE];
    /* What the machine has already. The Offer points here. */
    uint8_t cluster[UUID_SIZE];
    char old_address[ENDPOINT_SIZE];
    struct certificate old_portal;
    char old_sub_name[ASSIGNMENT_NAME_SIZE];
    bool has_handed_back; /* A new authority has got its holdings. */
    /* What is left to do by hand. A remark may have several lines. */
    char remarks[JOIN_REMARKS_MAX][JOIN_REMARK_SIZE];
    unsigned remark_count;
};

/* ---- join_machine.c ---- */

/* Sets the paths and the users, and makes sure that the files can be written. dir NULL: those of
 * the package. */
int join_machine_find(struct join_machine *machine, const char *dir, struct error *err);
/* Where join puts the backups of a node with this data directory. Returns path. */
const char *join_backups_beside(const char *data, char path[JOIN_PATH_SIZE]);
/* Fills in whose data the machine holds. Fails if it has something else in the node's place. */
int join_machine_offer(
    struct join_machine *machine, Zhurnal__Pairing__V1__Offer *offer, struct error *err);
/* A machine with a journal or a portal obeys only the CA that these belong to. The cluster's id is
 * no proof of that, because anybody can write it into a CA of their own. A portal is accepted only
 * if it can have its port, because caddy publishes whatever listens there. */
int join_machine_admit(struct join_machine *machine, const Zhurnal__Pairing__V1__Offer *offer,
    const struct assignment *assignment, struct error *err);
void join_remark(struct join_machine *machine, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* ---- join_files.c ---- */

/* Write the keys and the configuration. A file that is there already is kept under another name. */
int join_write_node(
    struct join_machine *machine, const struct assignment *assignment, struct error *err);
int join_write_portal(
    struct join_machine *machine, const struct assignment *assignment, struct error *err);

/* ---- join_kept.c ---- */

/* Copies a value of the portal's present configuration. False: there is none, and out is empty. */
bool join_portal_has(const struct join_machine *machine, const char *section, const char *name,
    char *out, size_t size);
/* Adds the administrator's own keys of that configuration to the text of the new one. Remarks name
 * them, and those that cannot stay. */
void join_keep_keys(struct join_machine *machine, struct buffer *text);

/* ---- join_services.c ---- */

/* Runs a program of the system, and returns its exit code; -1: it did not run. With output, that
 * gets what the program prints, and its complaints are dropped. */
int join_run(const char *const *argv, struct buffer *output);
bool join_is_running(const struct join_machine *machine, const struct join_program *program);
/* Stops what an earlier join has started. */
void join_stop(const struct join_machine *machine, const struct join_program *program);
int join_start(struct join_machine *machine, const struct join_program *program, struct error *err);

/* ---- join_caddy.c ---- */

/* Lets Debian's caddy serve the portal under its names. Where that cannot be done, a remark has the
 * lines for the web server. */
void join_caddy(struct join_machine *machine, const Zhurnal__Pairing__V1__PortalAssignment *portal);

#endif
