/* Erasure on the simulated cluster. Clients register persons with names, and the head blocks names,
 * takes blocks back, and erases: in time, or too early. Each node scrubs its real log when it
 * starts, by the code of the daemon.
 *
 * What is checked:
 *   - No file of a log has a name or a salt that an act up to the log's mark covers.
 *   - No name is gone from any log without an accepted act.
 *   - All nodes compute the same digest at each index, from erased records and from others.
 *   - When the faults have ended, one more start of each member completes every act.
 *
 * Threads: one. */
#ifndef TESTS_LIB_SIM_SIM_ERASURE_H
#define TESTS_LIB_SIM_SIM_ERASURE_H

#include "journal/journal.h"
#include "tests/lib/sim/sim.h"
#include "tests/lib/sim/sim_school.h"

enum { SIM_ERASURE_ENTRIES_MAX = 1 << 13 };

enum sim_deed { SIM_SET_UP, SIM_NAMES, SIM_BLOCK, SIM_VOID, SIM_ACTION };

/* An entry of a client. Its number is its place. Each is sent once. */
struct sim_erasure_entry {
    enum sim_deed deed;
    /* SIM_NAMES has the two names 2n and 2n + 1, of the persons with these numbers, or of those of
     * the entry `about`: then it is refused. A block is about a person, the others about a block.
     */
    uint64_t about;
    uint64_t index; /* Where it was applied. 0: nowhere yet. */
    bool is_accepted;
};

struct sim_erasure {
    struct sim_app app; /* For sim_begin() and sim_live(). */
    struct random_stream random;
    struct journal journals[SIM_NODES_MAX];
    uint64_t applied[SIM_NODES_MAX];
    struct sim_erasure_entry entries[SIM_ERASURE_ENTRIES_MAX];
    uint64_t entry_count;
    uint64_t erased_at[2 * SIM_ERASURE_ENTRIES_MAX]; /* For each name: its first act, or 0. */
    uint64_t newest_erasure;
    uint8_t digests[2 * SIM_ERASURE_ENTRIES_MAX][SHA256_SIZE];
    uint64_t validated; /* So many digests are known. */
    bool is_flushed;    /* Clients only register persons. */
    struct sim_school_writer writer;
    struct school_draft draft;
    struct {
        uint64_t erasure_records, refused_erasures, scrubs, failed, parts, caught_up,
            erased_applied;
    } count;
};

/* Opens views for each node in a directory. */
void sim_erasure_open(struct sim_erasure *erasure, const char *directory);
void sim_erasure_close(struct sim_erasure *erasure);
/* To be called before each life. */
void sim_erasure_reset(struct sim_erasure *erasure, uint64_t seed);

/* The node must be down. */
void sim_erasure_lose_views(struct sim_erasure *erasure, const struct sim_node *node);

/* How many names and salts the files of the node's log have, of those that acts up to this index
 * cover. */
unsigned sim_erasure_kept(
    const struct sim_erasure *erasure, struct sim_node *node, uint64_t erasure_record);

#endif
