/* Finds the copies of the journal that a node's machine keeps beside its log: everything in the
 * backup directory, and what was put aside in the data directory. Each copy has a scrubbed index,
 * which is the index of the newest erasure record that was carried out in it.
 *
 * Whatever cannot be read or recognised has the scrubbed index 0, because it may hold any text. The
 * search changes and deletes nothing.
 *
 * Threads: one at a time. It waits for disks, so not the loop. */
#ifndef NODE_ERASURE_KEPT_COPIES_H
#define NODE_ERASURE_KEPT_COPIES_H

#include "node/common/backup_findings.h"
#include "storage/state.h"
#include <zhurnal/v1/cluster.pb-c.h>

enum { KEPT_COPIES_LISTED = 32, KEPT_PATH_SIZE = 512, KEPT_FAILURE_SIZE = 256 };

struct kept_copy {
    char path[KEPT_PATH_SIZE]; /* UTF-8. A longer path is truncated. */
    Zhurnal__V1__CopyKind kind;
    uint64_t scrubbed;
    int64_t made_ms;   /* From the file's name. Only for a complete backup of this node. */
    bool is_increment; /* An incremental backup. Set only for a complete backup of this node. */
    bool has_full;     /* The increment's full backup is there too, and is listed in its place. */
    char failure[KEPT_FAILURE_SIZE]; /* Why a directory cannot be read. */
};

struct kept_copies {
    /* The lowest scrubbed index (see the top of this file) among the node's own backups, and the
     * lowest among all other copies. UINT64_MAX: there is no such copy. */
    uint64_t own_scrubbed, other_scrubbed;
    /* The copies whose scrubbed index is below act_index. If not all fit, the least scrubbed
     * indexes are listed. */
    struct kept_copy listed[KEPT_COPIES_LISTED];
    unsigned count, more;
    /* The number of this node's complete full backups, with any scrubbed index. */
    unsigned own_count;
    /* The times of this node's newest backup, and its first without the erased texts. 0: none. */
    int64_t own_newest_ms, own_clean_ms;
};

struct kept_search {
    const struct state_identity *node;
    const char *data;    /* The data directory. */
    const char *backups; /* The backup directory. NULL: there is none. */
    uint64_t act_index;  /* The index of the newest erasure record. */
    int64_t now_ms;
    const struct backup_findings *findings; /* May be NULL. */
};

void kept_copies_init(struct kept_copies *copies);
void kept_copies_add(struct kept_copies *copies, uint64_t act_index, const struct kept_copy *copy);
/* Adds a directory that cannot be read. */
void kept_copies_add_unseen(
    struct kept_copies *copies, uint64_t act_index, const char *path, const char *why);

/* Each of these two adds the copies that it finds. */
void kept_copies_find_backups(struct kept_copies *copies, const struct kept_search *search);
void kept_copies_find_aside(struct kept_copies *copies, const struct kept_search *search);

/* A number that changes when a file of the backup directory does. It opens no file, so that a disk
 * may stay asleep. */
uint32_t kept_copies_fingerprint(const struct kept_search *search);

#endif
