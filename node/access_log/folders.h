/* Where a node finds reads: its own record, and the records of earlier nodes.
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
    /* Of one folder in one round. So a wrong clock cannot remove the whole record at once. */
    READS_REMOVED_MAX = 2,
};

struct reads_folders {
    char own[DIRECTORY_PATH_SIZE];
    char copies[DIRECTORY_PATH_SIZE]; /* BACKUPS/reads. Empty: the node saves no backups. */
    char copy[DIRECTORY_PATH_SIZE];   /* Its own in there. */
};

/* Optional for the next two functions. They stop early when it says false. */
struct reads_wish {
    bool (*is_wanted)(void *arg);
    void *arg;
};

/* Adds all that the filter of `found` asks for, and sorts it. It counts a day as damaged unless the
 * file or its copy is whole. */
int reads_folders_search(const struct reads_folders *folders, struct found_reads *found,
    struct reads_wish wish, struct error *err);

struct reads_round {
    uint32_t today;       /* In UTC. */
    uint32_t trusted_day; /* The same by the sure time. 0: there is none, and no day goes. */
    bool copies;          /* The disk of the backups is there. */
    struct reads_wish wish;
};

/* Removes the days that are too old, copies what has grown, and makes indexes. It goes on after a
 * failure, and returns the first one. */
int reads_folders_keep(
    const struct reads_folders *folders, const struct reads_round *round, struct error *err);

/* The newest day that a search finds damaged or lost, of those that are still kept. An operator
 * accepts a loss by a file of the day's name and READS_LOST_SUFFIX. 0: there is no other one. */
uint32_t reads_folders_find_lost(
    const struct reads_folders *folders, const struct reads_round *round);

#endif
