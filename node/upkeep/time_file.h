/* Keeps the node's trusted time (base/trusted_time.h) in the file `time`, so that a restart under a
 * wrong clock deletes nothing. The file is little-endian:
 *
 *     struct trusted_time ‖ the machine's boot id ‖ CLOCK_BOOTTIME in ms u64 ‖ CRC-32C u32
 *
 * An old file only delays deletions. Without an intact one the node begins as a new one does.
 *
 * Threads: the loop's. */
#ifndef NODE_UPKEEP_TIME_FILE_H
#define NODE_UPKEEP_TIME_FILE_H

#include "base/trusted_time.h"
#include "node/common/store.h"
#include "node/threads/pool.h"

enum { TIME_FILE_SIZE = TRUSTED_TIME_SIZE + VIEWS_BOOT_ID_SIZE + 8 + 4 };

struct time_file {
    struct pool_job job; /* Private, like all fields except `time`. */
    struct trusted_time time;
    const struct store *store;
    uint8_t bytes[TIME_FILE_SIZE]; /* The file's content as it was last saved. */
    uint64_t due_ms;
    bool saves;
};

/* Loads the trusted time from its file. The store is borrowed. */
void time_file_open(struct time_file *file, const struct store *store);
/* Call it often: it saves the time after each jump, and every few minutes. */
void time_file_poll(struct time_file *file, struct pool *pool, uint64_t now_ms);

#endif
