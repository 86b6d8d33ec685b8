/* One witness check of one school: it fetches the new leaves, compares them with the stored
 * history, and stores them or raises an alarm. `zhurnalctl witness` and the portal both run it.
 *
 * While an alarm is in force, the witness keeps its old history and cosigns nothing.
 *
 * The call waits for the disk and for `ask`. Any thread, but one at a time for a school. */
#ifndef PROTO_PROOF_WITNESS_CHECK_H
#define PROTO_PROOF_WITNESS_CHECK_H

#include "proto/proof/witness_dir.h"

enum { WITNESS_BEHIND_SECONDS = 3600 }; /* After this time, "behind" raises an alarm. */

/* The answer of GetProof. It is borrowed until the next call of `ask`. */
struct witness_answer {
    struct bytes checkpoint;
    struct proof_history
        history; /* It has the leaves from `leaves_from` on, but perhaps not all of them. */
};

struct witness_check {
    uint8_t cluster[UUID_SIZE];
    uint64_t school;
    const struct note_keys *log_keys;
    const struct note_signer *signer; /* NULL: this witness cosigns nothing. */
    int64_t now;                      /* The current time, in seconds since 1970. */
    /* Set if a person accepts the node's history: earlier alarms end, and the witness stores that
     * history. If this check finds a new difference, it raises an alarm for that and ends none. */
    bool accept;
    /* Calls GetProof for the school. leaves_from counts from 1, and may be past the last leaf. */
    int (*ask)(
        void *context, uint64_t leaves_from, struct witness_answer *answer, struct error *err);
    void *context;
};

struct witness_finding {
    struct proof_comparison comparison; /* Compares the stored history with the shown one. */
    struct checkpoint shown;
    uint64_t added;       /* The number of entries that this check has newly stored. */
    int64_t behind_since; /* For WITNESS_BEHIND: the time since which the node lacks entries. */
    bool raised;          /* This check has raised an alarm. */
    bool accepted;        /* This check has ended the open alarms. */
};

/* Runs the check. `kept` comes from witness_school_read_end(), and is updated:
 * witness_school_alarm() then says whether an alarm is in force. An error means that the check has
 * no result: `ask` or the disk failed, no log key has signed the checkpoint, or the leaves do not
 * give its root. After an error of the disk, read the school again. */
int witness_check(const struct witness_check *check, struct witness_school *kept,
    struct witness_finding *finding, struct error *err);

#endif
