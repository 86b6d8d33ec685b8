/* A receipt proves that one entry is in its school's tree. It is a https://c2sp.org/tlog-proof:
 *
 *     c2sp.org/tlog-proof@v1
 *     extra <base64 of the 77 bytes that the leaf hashes>
 *     index <school_index - 1>
 *     <the proof of inclusion: one hash a line, in base64>
 *     <an empty line>
 *     <the signed checkpoint>
 *
 * It holds hashes only, so it says nothing about the children whose marks are in the entry.
 *
 * Pure; any thread. A text that is parsed may come from anybody. */
#ifndef PROTO_PROOF_RECEIPT_H
#define PROTO_PROOF_RECEIPT_H

#include "proto/proof/checkpoint.h"
#include "proto/proof/merkle.h"
#include "proto/proof/tree_leaf.h"

#define RECEIPT_FIRST_LINE "c2sp.org/tlog-proof@v1"

struct receipt {
    uint8_t leaf_data[TREE_LEAF_DATA_SIZE];
    uint64_t school_index;
    struct merkle_proof proof;
    struct bytes note;            /* The signed checkpoint. It is borrowed. */
    struct checkpoint checkpoint; /* The parsed note. receipt_write() does not read it. */
};

/* Appends the text. Returns STATUS_OK or STATUS_NO_MEMORY. */
int receipt_write(const struct receipt *receipt, struct buffer *text);

/* Reads a receipt, and checks that its proof leads to the root of its checkpoint. It checks no
 * signature: give receipt->note to checkpoint_open(). STATUS_INVALID: the text is no receipt.
 * STATUS_CORRUPT: the proof is wrong. */
int receipt_parse(struct bytes text, struct receipt *receipt, struct error *err);

/* Returns the index in the log of the entry that has this leaf. */
uint64_t receipt_index(const uint8_t leaf_data[TREE_LEAF_DATA_SIZE]);

/* True if both leaves are of the same bytes at the same index, whatever their verdicts are. */
bool receipt_is_same_entry(
    const uint8_t a[TREE_LEAF_DATA_SIZE], const uint8_t b[TREE_LEAF_DATA_SIZE]);

#endif
