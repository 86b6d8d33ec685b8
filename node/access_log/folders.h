/* Where a node finds reads: its own access log, and those of earlier nodes.
 *
 *     DATA/reads/               its own
 *     BACKUPS/reads/NAME/       a copy, named after the node and its data directory
 *     DATA/reads/NAME/          a copy that an operator has put there
 *
 * A restore and a replaced member begin with a new data directory. So their copy gets a new name,
 * and the old copy stays part of every search.
 *
 * Threads: any. All of it waits for the disk, so not the loop. */
#ifndef NODE_ACCESS_LOG_FOLDERS_H
#define NODE_ACCESS_LOG_FOLDERS_H

#include "node/access_log/day_file.h"
#include "node/access_log/findings.h"

#define READS_LOST_SUFFIX ".lost"

enum {
    READS_KEPT_DAYS = 3 * 365 + 1,
    /* Days removed per folder and round. So a wrong clock cannot remove all days at once. */
    READS_REMOVED_MAX = 2,
};

struct reads_folders {
    char own[DIRECTORY_PATH_SIZE];
    char copies[DIRECTORY_PATH_SIZE]; /* BACKUPS/reads. Empty: the node saves no backups. */
    char copy[DIRECTORY_PATH_SIZE];   /* This node's folder in `copies`. */
};

/* Optional for the next two functions. They stop early when is_wanted returns false. */
struct reads_wish {
    bool (*is_wanted)(void *arg);
    void *arg;
};

/* Adds all lines that match the filter of `found`, and sorts them. A day counts as damaged unless
 * its file or the copy of that file is intact. */
int reads_folders_search(const struct reads_folders *folders, struct found_reads *found,
    struct reads_wish wish, struct error *err);

struct reads_round {
    uint32_t today;       /* In UTC. */
    uint32_t trusted_day; /* Today by the trusted time. 0: unknown, and no day is removed. */
    bool copies;          /* The disk of the backups is available. */
    struct reads_wish wish;
};

/* Removes the days that are too old, copies what has grown, and makes indexes. It goes on after a
 * failure, and returns the first one. */
int reads_folders_keep(
    const struct reads_folders *folders, const struct reads_round *round, struct error *err);

/* Returns the newest kept day that is damaged or lost, or 0. It skips a day whose loss an operator
 * has accepted, by creating a file with the day's name and READS_LOST_SUFFIX. */
uint32_t reads_folders_find_lost(
    const struct reads_folders *folders, const struct reads_round *round);

#endif
