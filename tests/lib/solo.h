/* One node's group without a cluster. Disk, apply and clocks do nothing until the test tells them
 * to. If the fixture itself fails, assert() ends the test. */
#ifndef TESTS_LIB_SOLO_H
#define TESTS_LIB_SOLO_H

#include "node/group/group.h"
#include "storage/state.h"
#include "tests/lib/school/school_draft.h"
#include "tests/lib/tmpdir.h"

enum { SOLO_NODE = 0xa1, SOLO_SCHOOL = 77 }; /* ledger_front_end may write for this school. */

struct solo {
    struct tmpdir dir;
    struct log_files files;
    struct log log;
    struct state state;
    struct journal journal;
    uint64_t journal_index;
    struct group *group;
    /* ---- the simulated surroundings ---- */
    uint64_t now_ms;
    struct clock_reading clock;
    struct driver_write *writes; /* Not written yet, oldest first. */
    struct driver_write *hung;   /* The disk hangs before this one. NULL: it does not. */
    uint64_t apply_from, apply_to;
    const struct record *early; /* Records to judge before they are committed; NULL: none. */
    bool settled, committed;    /* What the group has said about them. */
    int apply_fails;            /* The status that apply will report. STATUS_OK: apply works. */
    bool woken;
    int fatal;     /* What the node reported as fatal. STATUS_OK: nothing. */
    char why[256]; /* The reason for `fatal`. */
    uint64_t entropy;
    struct school_draft *draft;
    const Zhurnal__V1__Principal *caller; /* Who calls. At first the front end of SOLO_SCHOOL. */
};

/* A copy of the last answer. */
struct solo_answer {
    unsigned count;
    int status;
    char sentence[256];
    uint64_t index, taken_index;
    int64_t recorded_at_ms;
    struct verdict verdict; /* Without its events. */
    bool turned_away;
};

/* Opens a node in a cluster with this number of voters. */
void solo_open(struct solo *solo, unsigned voters);
void solo_close(struct solo *solo);
/* Restarts the node as after kill -9: writes that were not done are lost. */
void solo_restart(struct solo *solo);

/* Lets the time pass, then runs everything until nothing more happens. */
void solo_run(struct solo *solo, uint64_t ms);
/* Runs one turn of the loop, without disk and apply. */
void solo_turn(struct solo *solo);
/* Does all waiting writes. */
void solo_flush(struct solo *solo);

/* Returns an AppendRequest with one mark, valid until the next call. All bytes of its entry id are
 * `id`. */
struct bytes solo_mark(struct solo *solo, uint8_t id, uint32_t number);
void solo_submit(struct solo *solo, struct bytes request, struct solo_answer *answer);
/* Submits the request, runs the node, and returns the answer. */
struct solo_answer solo_append(struct solo *solo, struct bytes request);

#endif
