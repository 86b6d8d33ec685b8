#include "proto/proof/merkle.h"

#include "base/status.h"

#include <assert.h>

void merkle_leaf(struct bytes data, uint8_t out[SHA256_SIZE])
{
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update_u8(&sha, 0);
    sha256_update(&sha, data.data, data.size);
    sha256_final(&sha, out);
}

void merkle_parent(
    const uint8_t left[SHA256_SIZE], const uint8_t right[SHA256_SIZE], uint8_t out[SHA256_SIZE])
{
    uint8_t data[1 + 2 * SHA256_SIZE] = {1};
    memcpy(data + 1, left, SHA256_SIZE);
    memcpy(data + 1 + SHA256_SIZE, right, SHA256_SIZE);
    sha256_of(bytes_of(data, sizeof data), out);
}

static void empty_root(uint8_t out[SHA256_SIZE])
{
    sha256_of(bytes_of("", 0), out);
}

static unsigned lowest_bit(uint64_t value)
{
    assert(value != 0);
    return (unsigned)__builtin_ctzll(value);
}

void merkle_stream_add(struct merkle_stream *stream, const uint8_t leaf[SHA256_SIZE])
{
    unsigned levels = lowest_bit(~stream->size);
    uint8_t hash[SHA256_SIZE];
    memcpy(hash, leaf, SHA256_SIZE);
    for (unsigned level = 0; level < levels; level++) {
        merkle_parent(stream->peaks[level], hash, hash);
    }
    memcpy(stream->peaks[levels], hash, SHA256_SIZE);
    stream->size++;
}

void merkle_stream_root(const struct merkle_stream *stream, uint8_t out[SHA256_SIZE])
{
    if (stream->size == 0) {
        empty_root(out);
        return;
    }
    memcpy(out, stream->peaks[lowest_bit(stream->size)], SHA256_SIZE);
    for (uint64_t left = stream->size & (stream->size - 1); left != 0; left &= left - 1) {
        merkle_parent(stream->peaks[lowest_bit(left)], out, out);
    }
}

void merkle_root_of(struct bytes leaves, uint8_t out[SHA256_SIZE])
{
    assert(leaves.size % SHA256_SIZE == 0);
    struct merkle_stream stream = {0};
    for (size_t at = 0; at < leaves.size; at += SHA256_SIZE) {
        merkle_stream_add(&stream, leaves.data + at);
    }
    merkle_stream_root(&stream, out);
}

static int subtree_of_list(void *context, unsigned level, uint64_t n, uint8_t out[SHA256_SIZE])
{
    const struct bytes *leaves = context;
    size_t size = (size_t)SHA256_SIZE << level;
    assert((n + 1) * size <= leaves->size);
    merkle_root_of(bytes_of(leaves->data + n * size, size), out);
    return STATUS_OK;
}

struct merkle_tree merkle_tree_of(struct bytes *leaves)
{
    assert(leaves->size % SHA256_SIZE == 0);
    return (struct merkle_tree){
        .size = leaves->size / SHA256_SIZE, .subtree = subtree_of_list, .context = leaves};
}

/* The leaves under one node of the tree. */
struct span {
    uint64_t begin, end;
};

/* Returns where the right child begins: after the largest power of two below the span's size. */
static uint64_t middle_of(struct span span)
{
    assert(span.end - span.begin >= 2);
    return span.begin + (UINT64_C(1) << (63 - __builtin_clzll(span.end - span.begin - 1)));
}

/* A span consists of one full subtree for each bit of its size. The smallest is the last. */
static int hash_span(const struct merkle_tree *tree, struct span span, uint8_t out[SHA256_SIZE])
{
    for (uint64_t end = span.end; end > span.begin;) {
        unsigned level = lowest_bit(end - span.begin);
        uint8_t hash[SHA256_SIZE];
        int status = tree->subtree(tree->context, level, (end >> level) - 1, hash);
        if (status != STATUS_OK) {
            return status;
        }
        if (end == span.end) {
            memcpy(out, hash, SHA256_SIZE);
        } else {
            merkle_parent(hash, out, out);
        }
        end -= UINT64_C(1) << level;
    }
    return STATUS_OK;
}

int merkle_root(const struct merkle_tree *tree, uint8_t out[SHA256_SIZE])
{
    empty_root(out);
    return hash_span(tree, (struct span){0, tree->size}, out);
}

/* The path from the root down to a node. A proof has the hashes of the siblings, lowest first. */
struct descent {
    struct span node;
    size_t count;
    struct span siblings[MERKLE_LEVELS];
};

/* Goes down towards the leaf at `position`. With `to_leaf` false, it stops at the first node that
 * ends with that leaf. */
static void descend(struct descent *way, uint64_t size, uint64_t position, bool to_leaf)
{
    assert(position < size);
    way->node = (struct span){0, size};
    way->count = 0;
    while (way->node.end != position + 1 || (to_leaf && way->node.begin != position)) {
        uint64_t middle = middle_of(way->node);
        assert(way->count < MERKLE_LEVELS);
        if (position < middle) {
            way->siblings[way->count++] = (struct span){middle, way->node.end};
            way->node.end = middle;
        } else {
            way->siblings[way->count++] = (struct span){way->node.begin, middle};
            way->node.begin = middle;
        }
    }
}

static int add_siblings(
    const struct merkle_tree *tree, const struct descent *way, struct merkle_proof *proof)
{
    int status = STATUS_OK;
    for (size_t i = way->count; i > 0 && status == STATUS_OK; i--) {
        status = hash_span(tree, way->siblings[i - 1], proof->hashes[proof->count++]);
    }
    return status;
}

int merkle_prove_inclusion(
    const struct merkle_tree *tree, uint64_t position, struct merkle_proof *proof)
{
    proof->count = 0;
    if (position >= tree->size) {
        return STATUS_OUT_OF_RANGE;
    }
    struct descent way;
    descend(&way, tree->size, position, true);
    return add_siblings(tree, &way, proof);
}

int merkle_prove_consistency(
    const struct merkle_tree *tree, uint64_t old_size, struct merkle_proof *proof)
{
    proof->count = 0;
    if (old_size == 0 || old_size > tree->size) {
        return old_size == 0 ? STATUS_OK : STATUS_OUT_OF_RANGE;
    }
    struct descent way;
    descend(&way, tree->size, old_size - 1, false);
    /* A node that begins at 0 is the old tree itself. The verifier already has its root. */
    int status =
        way.node.begin == 0 ? STATUS_OK : hash_span(tree, way.node, proof->hashes[proof->count++]);
    return status != STATUS_OK ? status : add_siblings(tree, &way, proof);
}

bool merkle_proof_add(struct merkle_proof *proof, struct bytes hash)
{
    if (hash.size != SHA256_SIZE || proof->count >= MERKLE_PROOF_MAX) {
        return false;
    }
    memcpy(proof->hashes[proof->count++], hash.data, SHA256_SIZE);
    return true;
}

/* Hashes from a node up to the root, with the last hashes of the proof. Both arrays begin with the
 * node's hash. `before` takes only the siblings on the left, and so becomes the root of the tree
 * that ends with the node. */
static void climb(const struct descent *way, const struct merkle_proof *proof,
    uint8_t whole[SHA256_SIZE], uint8_t before[SHA256_SIZE])
{
    assert(way->count <= proof->count);
    for (size_t i = way->count; i > 0; i--) {
        const uint8_t *sibling = proof->hashes[proof->count - i];
        if (way->siblings[i - 1].begin < way->node.begin) {
            merkle_parent(sibling, whole, whole);
            merkle_parent(sibling, before, before);
        } else {
            merkle_parent(whole, sibling, whole);
        }
    }
}

bool merkle_is_included(const uint8_t leaf[SHA256_SIZE], uint64_t position, uint64_t size,
    const uint8_t root[SHA256_SIZE], const struct merkle_proof *proof)
{
    if (position >= size) {
        return false;
    }
    struct descent way;
    descend(&way, size, position, true);
    if (proof->count != way.count) {
        return false;
    }
    uint8_t whole[SHA256_SIZE];
    uint8_t before[SHA256_SIZE];
    memcpy(whole, leaf, SHA256_SIZE);
    memcpy(before, leaf, SHA256_SIZE);
    climb(&way, proof, whole, before);
    return memcmp(whole, root, SHA256_SIZE) == 0;
}

bool merkle_is_consistent(uint64_t old_size, const uint8_t old_root[SHA256_SIZE], uint64_t size,
    const uint8_t root[SHA256_SIZE], const struct merkle_proof *proof)
{
    uint8_t whole[SHA256_SIZE];
    uint8_t before[SHA256_SIZE];
    if (old_size == 0) {
        empty_root(before);
        return proof->count == 0 && memcmp(before, old_root, SHA256_SIZE) == 0 &&
            (size > 0 || memcmp(before, root, SHA256_SIZE) == 0);
    }
    if (old_size > size) {
        return false;
    }
    struct descent way;
    descend(&way, size, old_size - 1, false);
    bool is_old_tree = way.node.begin == 0;
    if (proof->count != way.count + (is_old_tree ? 0 : 1)) {
        return false;
    }
    memcpy(whole, is_old_tree ? old_root : proof->hashes[0], SHA256_SIZE);
    memcpy(before, whole, SHA256_SIZE);
    climb(&way, proof, whole, before);
    return memcmp(whole, root, SHA256_SIZE) == 0 && memcmp(before, old_root, SHA256_SIZE) == 0;
}
