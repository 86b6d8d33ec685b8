/* Founding: how a cluster begins. A founding file names the cluster and its first members. From
 * this file alone each founder makes its data directory: index 1 of the log, with the same bytes on
 * all founders, and the file `state` (term 1, a new random directory id).
 *
 * A directory that holds a log or a state is refused. Otherwise a node that lost its data could
 * come back as a new member, and forget what it had promised.
 *
 * A founding that was killed at any step can be repeated. It first writes and flushes `state.new`,
 * then makes the log, and then renames `state.new` to `state`. So a log beside a `state.new`
 * belongs to a founding that did not end. No node has run on it, and the next founding removes it.
 * A log with neither file may belong to a node that lost its state, and is never removed.
 *
 * The founding file has the syntax of base/config/ini.h:
 *
 *     [cluster]
 *     id = 0123…       ; 32 hexadecimal digits
 *     epoch = 1
 *     level = 2        ; the feature level that the log begins with; 1 where it is left out
 *     [member 00000000000000a1]
 *     address = host:port
 */
#ifndef STORAGE_FOUNDING_H
#define STORAGE_FOUNDING_H

#include "base/directory.h"
#include "storage/log.h"
#include "storage/state.h"

/* A data directory with this file is a read-only restore. */
#define FOUNDING_READ_ONLY_FILE "look-only"

enum {
    FOUNDING_MEMBERS_MAX = 9,
    FOUNDING_ADDRESS_SIZE = 180,
    FOUNDING_GROUP = 1, /* The one group of a new cluster. 0 is no group. */
    FOUNDING_TERM = 1,
};

struct founding_member {
    uint64_t node;
    char address[FOUNDING_ADDRESS_SIZE]; /* host:port */
};

struct founding {
    uint8_t cluster[UUID_SIZE];
    uint64_t epoch;
    uint32_t level; /* The feature level that the log begins with. 0 means 1. */
    struct founding_member members[FOUNDING_MEMBERS_MAX]; /* Sorted by node id, ascending. */
    unsigned count;
};

/* Adds a member and keeps the members sorted. STATUS_INVALID: the node or the address is there
 * already, the address is not valid, or there are too many members. */
int founding_add(struct founding *founding, uint64_t node, const char *address, struct error *err);

/* Reads a founding file. STATUS_NOT_FOUND: there is no such file. STATUS_INVALID: err names the
 * file and the line that is wrong. */
int founding_read(struct founding *founding, const char *path, struct error *err);

/* Writes a founding file. It never replaces a file, but fails with STATUS_EXISTS. */
int founding_write(const struct founding *founding, const char *path, struct error *err);

/* True for a host name, an IPv4 address or an IPv6 address in brackets, with a port. */
bool founding_address_is_valid(const char *address);

/* True if dir holds the data of a node, complete or not. */
bool founding_stands(const char *dir);

/* Checks whether a node may be founded in dir, and changes nothing. dir may be missing. It may hold
 * a lock, certificates, a founding that did not end, and one more file, named `also` (may be NULL).
 * STATUS_EXISTS: err names what else is there. */
int founding_check(const char *dir, const char *also, struct error *err);

/* Makes dir/log and dir/state, flushed. Makes dir if it is missing. STATUS_EXISTS: dir holds a
 * log or a state. STATUS_INVALID: node is not a member. map_size is that of struct log_options. The
 * caller holds the directory's lock. */
int founding_install(const struct founding *founding, const char *dir, uint64_t node,
    size_t map_size, struct error *err);

/* Makes the data directory of a node that joins a running cluster. payload is index 1 of the
 * members' logs. identity names the cluster, its epoch, the node and the group. Fails as
 * founding_install() does. */
int founding_join(const struct state_identity *identity, struct bytes payload, const char *dir,
    size_t map_size, struct error *err);

/* Makes the payload of index 1, a zhurnal.peer.v1.Membership. The caller frees *payload. */
int founding_membership(const struct founding *founding, uint8_t **payload, size_t *size);

/* ---- a directory with a log of its own, such as that of a backup ---- */

/* A data directory being made, by founding_begin(), log_write() to site.log and founding_end(). */
struct founding_site {
    const char *dir;
    char log_path[DIRECTORY_PATH_SIZE], state_path[DIRECTORY_PATH_SIZE];
    struct log_files files;
    struct log log;
};

/* Begins to make a data directory. identity names the cluster, epoch, node and group. Fails as
 * founding_install() does, and then leaves nothing. dir is borrowed. site must not move. */
int founding_begin(struct founding_site *site, const char *dir,
    const struct state_identity *identity, uint64_t term, size_t map_size, struct error *err);
/* Installs the file `state`, after which a node may run here. After a failure nothing is left. */
int founding_end(struct founding_site *site, struct error *err);
/* Removes all that founding_begin() and later writes have made. */
void founding_abandon(struct founding_site *site);

#endif
