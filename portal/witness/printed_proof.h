/* The checkpoint on a printout or in an e-mail. Pure; any thread. */
#ifndef PORTAL_WITNESS_PRINTED_PROOF_H
#define PORTAL_WITNESS_PRINTED_PROOF_H

#include "portal/witness/proof_reply.h"

enum { PRINTOUT_NOTE_SIZE = 512 };

struct printed_proof {
    char note[PRINTOUT_NOTE_SIZE]; /* The signed note, as the node wrote it. */
    struct checkpoint checkpoint;
};

/* Finds the first signed checkpoint in a text. Scanners and mail programs change its line breaks
 * and its dash, and put other text around it. It checks no signature. False: there is none. */
bool printed_proof_read(struct bytes text, struct printed_proof *proof);

/* Compares it with the journal. reply answers a GetProof with the printout's size as old_size.
 * Returns static text:
 *
 *     same      the journal continues it
 *     changed   the journal contradicts it
 *     lost      a restore or recovery has given up entries that it covers
 *     behind    the journal has fewer entries, and nothing explains that
 *     foreign   it is of another school or cluster
 *     unsigned  no key of the log has signed it */
const char *printed_proof_compare(const struct printed_proof *proof, const struct note_keys *keys,
    const Zhurnal__V1__GetProofResponse *reply);

#endif
