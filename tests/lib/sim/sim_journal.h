/* The school's journal on the simulated cluster. Each node applies its log by the code of the
 * daemon, to views of its own. The digests of the views are compared at each index; they cover
 * every verdict. Clients send new entries, repeat them, and send other bytes under a used id. An
 * entry must have its effect once, however often it is in the log. After a crash the views are
 * complete, behind, or gone.
 *
 * Threads: one. */
#ifndef TESTS_LIB_SIM_SIM_JOURNAL_H
#define TESTS_LIB_SIM_SIM_JOURNAL_H

#include "journal/journal.h"
#include "tests/lib/sim/sim.h"
#include "tests/lib/sim/sim_school.h"

enum { SIM_JOURNAL_ENTRIES_MAX = 20000 };

/* What the first node found that applied this index. */
struct sim_validated {
    uint8_t digest[SHA256_SIZE];
};

struct sim_views {
    struct journal journal;
    struct txn txn;
    bool writing;   /* txn is open. */
    uint64_t index; /* The views are at this index, with txn. */
};

struct sim_journal {
    struct sim_app app; /* For sim_begin() and sim_live(). */
    struct random_stream random;
    struct sim_views views[SIM_NODES_MAX];
    struct sim_validated *validated; /* By index. */
    size_t validated_count, validated_capacity;
    uint64_t *accepted_at; /* For each number of an entry: the index where it had its effect. */
    uint64_t entries;      /* So many numbers are in use. */
    uint64_t stamps;       /* Makes each payload different. */
    struct sim_school_writer writer;
    struct school_draft draft;
    struct {
        uint64_t accepted, refused, duplicates, applied;
    } count;
};

/* Opens views for each node in a directory. */
void sim_journal_open(struct sim_journal *journal, const char *directory);
void sim_journal_close(struct sim_journal *journal);
/* To be called before each life. */
void sim_journal_reset(struct sim_journal *journal, uint64_t seed);

#endif
