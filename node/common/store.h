/* The data directory of a node: who the node is, what it has promised, its log and its views.
 *
 *     DIR/lock               names the process that holds the directory
 *     DIR/state              identity, term, vote (storage/state.h)
 *     DIR/members            who the members were last (node/common/store_resync.c)
 *     DIR/log/               the log (storage/log.h)
 *     DIR/views/<group>/     the views, which can be rebuilt (storage/views.h)
 *     DIR/tls/               certificates and keys
 *
 * A node that has lost its state has forgotten what it promised to the others, and does not start.
 * A node that has lost its log, or whose log is damaged, starts with an incomplete one if it has
 * other members: state.loss is then not 0, and node/consensus/driver_resync.c fetches the log.
 * A node that may have lost only the end of its log keeps the log: state.is_uncertain is then true.
 *
 * Threads: the loop. The log and the journal have their own rules. */
#ifndef NODE_COMMON_STORE_H
#define NODE_COMMON_STORE_H

#include "journal/journal.h"
#include "storage/disk/lock.h"
#include "storage/state.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

struct store {
    char path[DIRECTORY_PATH_SIZE];
    struct file_lock lock;
    struct state state;
    struct log_files log_files;
    struct log log;
    struct journal journal;
    uint64_t applied;    /* The last index that the views had applied when they were opened. */
    uint64_t rebuild_to; /* The views are being rebuilt until they reach this index. */
    /* The members of the cluster, known here while the log is being copied from them. */
    struct {
        uint8_t *payload; /* The payload of a membership record. */
        size_t size;
    } members;
    struct error scrub_failure; /* Why this start could not scrub the log. Its text may be empty. */
    size_t log_map; /* The largest size of the log's database, from struct store_options. */
    bool open;
};

struct store_options {
    size_t log_map, views_map; /* The largest sizes of the databases. 0: the defaults. */
};

/* Sets err for a directory without a node's data. */
int store_refuse_empty(const char *path, struct error *err);

/* Locks the directory, which must exist. STATUS_LOCKED: err names the process that holds it.
 * STATUS_DENIED: it belongs to another user. */
int store_lock(struct store *store, const char *path, struct error *err);

/* Returns STATUS_DENIED if the directory belongs to another user than that of this process. */
int store_check_owner(const char *path, struct error *err);

/* Opens a locked directory. Refuses one that was never set up, is incomplete or is damaged; err
 * says what to do. A refused start changes neither state nor log. After a failure only the lock is
 * still held. */
int store_open(struct store *store, const struct store_options *options, struct error *err);

/* Scrubs the log if that is due, before anything else uses it. To learn that, it may bring the
 * views up to date. If the scrub fails, it sets scrub_failure and returns STATUS_OK. After any
 * other status only store_close() may be called. */
int store_scrub(struct store *store, struct error *err);
/* Opens and checks the log of an open store again, after its files were closed. */
int store_reopen_log(struct store *store, struct error *err);

/* Notes on disk what was lost (enum state_loss), so that the node gets it back from the other
 * members. Returns false if there are no other members, or if nothing was lost. */
bool store_lose(struct store *store, unsigned loss);
/* Logs what is wrong with the write-ahead file. STATUS_DENIED: the end of the log is uncertain, and
 * there is no other voter to resolve that. */
int store_check_end(const struct store *store, struct error *err);
/* Renames a damaged log, so that a new one can be made in its place. */
int store_set_log_aside(struct store *store, struct error *err);
/* Replaces a lost state from the file `identity`: the node knows who it is, but not its term and
 * vote. Returns false without that file, or if there are no other members to ask. */
bool store_forget(struct store *store);
/* Saves who this node is in the file `identity`. */
void store_note_identity(const struct store *store);
/* Saves the members in the file `members`, so that a node that loses its log can ask them. */
void store_note_members(struct store *store, const Zhurnal__Peer__V1__Membership *membership);

/* Closes everything and releases the lock, also if only the lock is held. broken: the next start
 * rebuilds the views. */
void store_close(struct store *store, bool broken);

#endif
