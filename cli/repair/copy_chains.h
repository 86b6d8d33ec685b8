/* The directory of a copy in another building: its backups, sorted into chains.
 *
 * Threads: one. */
#ifndef CLI_REPAIR_COPY_CHAINS_H
#define CLI_REPAIR_COPY_CHAINS_H

#include "storage/chain/backup_catalogue.h"
#include "storage/chain/backup_retention.h"

#include <limits.h>

/* Zeroed at first. */
struct copy_chains {
    struct backup_catalogue catalogue; /* The newest link is first: by index, never by date. */
    struct own_chain *at;              /* The same. Their histories are unknown at first. */
    size_t count;
    size_t *of_link;            /* For each link: the place of its chain. */
    char unknown[NAME_MAX + 1]; /* A file that cannot be read as a backup. Empty: none. */
};

/* The name that a copy gives to a backup. It deletes no chain that has a link of another name. */
void copy_chains_name(const struct backup_head *head, char name[NAME_MAX + 1]);

/* Replaces the lists by what is in the directory. Acts count only in the epoch of `cluster`. */
int copy_chains_read(struct copy_chains *chains, const char *directory,
    const struct state_identity *cluster, struct error *err);
void copy_chains_free(struct copy_chains *chains);

/* Whether no other link follows this one. A chain with a gap has several such links. */
bool copy_chains_is_end(const struct copy_chains *chains, size_t link);

#endif
