/* Reads an answer of GetProof. Any thread. */
#ifndef PORTAL_WITNESS_PROOF_REPLY_H
#define PORTAL_WITNESS_PROOF_REPLY_H

#include "proto/proof/checkpoint.h"
#include <zhurnal/v1/proof.pb-c.h>

/* Reads the checkpoint that the node serves, without checking signatures. False: there is none. */
bool proof_reply_checkpoint(const Zhurnal__V1__GetProofResponse *reply, struct checkpoint *served);
/* Whether the reply proves that `old` is the beginning of the tree that the node serves. */
bool proof_reply_continues(
    const Zhurnal__V1__GetProofResponse *reply, const struct checkpoint *old);

void proof_reply_add_keys(const Zhurnal__V1__GetProofResponse *reply, struct note_keys *keys);
/* Sets `keys` to those in the file log.pub beside the CA's certificate, if any. Otherwise a forger
 * could make a node forget a key, and an old printout would look false. Waits for the disk. */
void proof_reply_own_keys(const char *authority, struct note_keys *keys);

#endif
