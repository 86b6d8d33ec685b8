/* The Merkle tree of RFC 6962 with SHA-256: roots, and proofs of inclusion and consistency.
 *
 * A "leaf" is always the hash of a leaf, and a list of leaves is their 32 bytes one after another.
 * A position counts from 0, so an entry has the position school_index - 1.
 *
 * Pure; any thread. */
#ifndef PROTO_PROOF_MERKLE_H
#define PROTO_PROOF_MERKLE_H

#include "base/sha256.h"

enum { MERKLE_LEVELS = 64, MERKLE_PROOF_MAX = MERKLE_LEVELS + 1 };

struct merkle_proof {
    size_t count;
    uint8_t hashes[MERKLE_PROOF_MAX][SHA256_SIZE];
};

/* Computes the hash of a leaf: SHA-256(0x00 ‖ data). */
void merkle_leaf(struct bytes data, uint8_t out[SHA256_SIZE]);
/* Computes the hash of a parent: SHA-256(0x01 ‖ left ‖ right). out may be left or right. */
void merkle_parent(
    const uint8_t left[SHA256_SIZE], const uint8_t right[SHA256_SIZE], uint8_t out[SHA256_SIZE]);

/* ---- a tree that is read once, from its first leaf ---- */

/* Computes a root leaf by leaf, without allocating. A zeroed struct is the empty tree. */
struct merkle_stream {
    uint64_t size;
    uint8_t peaks[MERKLE_LEVELS][SHA256_SIZE]; /* A subtree's root for each set bit of size. */
};

void merkle_stream_add(struct merkle_stream *stream, const uint8_t leaf[SHA256_SIZE]);
/* Computes the root of the leaves so far. More leaves may be added afterwards. */
void merkle_stream_root(const struct merkle_stream *stream, uint8_t out[SHA256_SIZE]);
void merkle_root_of(struct bytes leaves, uint8_t out[SHA256_SIZE]);

/* ---- a tree that is stored ---- */

struct merkle_tree {
    uint64_t size;
    /* Writes the root of the 2^level leaves from position n * 2^level on. They are all in the tree.
     * The functions below return this callback's status if it fails. */
    int (*subtree)(void *context, unsigned level, uint64_t n, uint8_t out[SHA256_SIZE]);
    void *context;
};

/* Returns a tree that points to a list of leaves. Each root or proof hashes the whole list. */
struct merkle_tree merkle_tree_of(struct bytes *leaves);

int merkle_root(const struct merkle_tree *tree, uint8_t out[SHA256_SIZE]);
/* Makes a proof of inclusion. Returns STATUS_OUT_OF_RANGE unless position < tree->size. */
int merkle_prove_inclusion(
    const struct merkle_tree *tree, uint64_t position, struct merkle_proof *proof);
/* STATUS_OUT_OF_RANGE if old_size > tree->size. The proof is empty for 0 and for tree->size. */
int merkle_prove_consistency(
    const struct merkle_tree *tree, uint64_t old_size, struct merkle_proof *proof);

/* ---- checking proofs, which may come from anybody ---- */

/* Appends a hash. Returns false if it does not have 32 bytes, or the proof would be too long. */
bool merkle_proof_add(struct merkle_proof *proof, struct bytes hash);

bool merkle_is_included(const uint8_t leaf[SHA256_SIZE], uint64_t position, uint64_t size,
    const uint8_t root[SHA256_SIZE], const struct merkle_proof *proof);
/* True if the old tree is the beginning of the new one. The empty tree begins every tree. */
bool merkle_is_consistent(uint64_t old_size, const uint8_t old_root[SHA256_SIZE], uint64_t size,
    const uint8_t root[SHA256_SIZE], const struct merkle_proof *proof);

#endif
