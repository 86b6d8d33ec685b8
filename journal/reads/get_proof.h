/* The part of GetProof that comes from the views: everything but the signature and the keys.
 *
 * Threads: any one, over a read transaction. */
#ifndef JOURNAL_READS_GET_PROOF_H
#define JOURNAL_READS_GET_PROOF_H

#include "journal/journal.h"
#include "proto/proof/checkpoint.h"
#include "proto/proof/merkle.h"
#include <zhurnal/v1/proof.pb-c.h>

enum { GET_PROOF_LEAVES_MAX = 1 << 16 };

struct get_proof {
    /* The checkpoint to be signed. The caller sets its cluster, and the node's current epoch. */
    struct checkpoint checkpoint;
    Zhurnal__V1__GetProofResponse reply; /* It borrows only from the arena. */
    struct arena *arena;
    struct error *err;
};

/* Fills the rest of the checkpoint, and the reply. STATUS_UNAVAILABLE: the views have not reached
 * the first record of the node's epoch, so nothing may be signed. Otherwise STATUS_OK,
 * STATUS_NO_MEMORY or the transaction's status. */
int get_proof_answer(struct txn *txn, struct journal *journal,
    const Zhurnal__V1__GetProofRequest *request, struct get_proof *answer);

/* Proves that an entry is in the tree of an earlier checkpoint. STATUS_NOT_FOUND: that tree lacks
 * the entry, or is no prefix of the school's tree. Otherwise STATUS_OK or txn's status. */
int get_proof_in_checkpoint(struct txn *txn, struct journal *journal,
    const struct checkpoint *earlier, uint64_t school_index, struct merkle_proof *proof);

#endif
