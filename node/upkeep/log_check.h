/* Reads the whole log over and over, slowly, so that damage on the disk is found while the other
 * members still have the entries. A thread of the pool reads about a megabyte each second.
 *
 * It also compares what it reads with the hashes that the node serves (journal/hash_check.h). A
 * round takes hours, so its place is kept in the file log/checked, little-endian:
 *
 *     next index u64 ‖ struct hash_check: index u64, leaves u64, digest ‖ began_ms u64 ‖
 *     compared_ms u64 ‖ CRC-32C u32
 *
 * Threads: the loop's. */
#ifndef NODE_UPKEEP_LOG_CHECK_H
#define NODE_UPKEEP_LOG_CHECK_H

#include "journal/hash_check.h"
#include "node/common/log_differs.h"
#include "node/common/store.h"
#include "node/threads/pool.h"

/* Set store, differs, damaged and arg at first, and the rest to zeros. */
struct log_check {
    struct pool_job job; /* Private. */
    struct store *store;
    struct log_differs *differs;
    /* Called if the record at `index` cannot be read. `status` is that of log_read_from(). */
    void (*damaged)(void *arg, uint64_t index, int status);
    void *arg;
    uint64_t lost_index;    /* A record that is still not repaired after ten seconds. 0: none. */
    uint64_t repaired;      /* How many records were damaged, and were stored again. */
    int64_t compared_ms;    /* When the last round began that compared every record. 0: none has. */
    uint64_t damaged_index; /* A record to reread each second. Private, like all fields below. */
    unsigned tries;
    uint64_t next_ms;
    bool reads, compares;
    /* The pool's thread writes the fields below. */
    uint64_t next; /* The next index to read. 0: the saved position is not loaded yet. */
    struct hash_check hashes;
    int status, status_again;
    uint64_t repaired_now;
    int64_t began_ms; /* When this pass over the log began. 0: it did not compare every record. */
    int64_t compared_now_ms;
};

/* Call it often: it reads the next piece when a second has passed. */
void log_check_poll(struct log_check *check, struct pool *pool, uint64_t now_ms);

#endif
