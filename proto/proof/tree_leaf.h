/* The leaf that an entry has in its school's tree. docs/internals/formats.md lists the fields.
 *
 * The leaf hashes the bare payload: the entry as if all its personal texts were erased. So a text
 * can be left out of an archive, or be erased, and the marks beside it can still be checked. An
 * erased part keeps the hash of its text, so the tree binds the text too.
 *
 * Only a part in the one form that nodes write is erased: fields in order, zeros left out, alg 0,
 * a basis below 256, and at least the 16 bytes of the salt. Every other byte of the payload stays
 * as it is, except field 12. So no edit can hide in a field that erasing would drop.
 *
 * Pure; any thread. The payload may hold any bytes. */
#ifndef PROTO_PROOF_TREE_LEAF_H
#define PROTO_PROOF_TREE_LEAF_H

#include "base/buffer.h"
#include "base/sha256.h"
#include "base/status.h"

enum { TREE_LEAF_DATA_SIZE = 4 + 8 + 1 + 2 * SHA256_SIZE };

/* An entry of the log, with all that its leaf is computed from. */
struct tree_entry {
    uint32_t group;
    uint64_t index;
    struct bytes payload;        /* The encoded entry. Its personal texts may be erased already. */
    const uint8_t *verdict_hash; /* The 32-byte hash of the entry's verdict. */
};

/* True if erasing changes nothing. The tree leaf then equals the leaf of the running digest. */
bool tree_leaf_is_bare(struct bytes payload);

enum tree_part {
    TREE_PART_CLEAR,  /* The part has its text, and erasing removes the text. */
    TREE_PART_ERASED, /* The part has only the hash of its text. */
    TREE_PART_ODD,    /* No node writes this form. Erasing leaves it as it is. */
};

/* Returns the form of a part. `field` is the part's whole protobuf field, with tag and length. */
enum tree_part tree_leaf_part(struct bytes field);

/* Appends the payload to out, without field 12 (the original's hash), and with its personal texts
 * erased, except those for whose number (from 1) `keeps` returns true. If `keeps` is NULL, all are
 * erased. The tree leaf does not change. Returns STATUS_OK or STATUS_NO_MEMORY. */
int tree_leaf_erase(struct bytes payload, bool (*keeps)(void *context, size_t part), void *context,
    struct buffer *out);

/* Writes the bytes that the leaf hashes after its first byte, 0x00: group u32 ‖ index u64 ‖ 0x01 ‖
 * SHA-256(payload as if erased) ‖ verdict hash. A receipt has these bytes in its line `extra`. */
void tree_leaf_data(const struct tree_entry *entry, uint8_t data[TREE_LEAF_DATA_SIZE]);
void tree_leaf_of(const struct tree_entry *entry, uint8_t leaf[SHA256_SIZE]);

/* A running hash of a payload's first bytes. They must be whole fields that erasing keeps. */
struct tree_head {
    struct sha256 sha;
    size_t size;
};
/* As tree_leaf_of(), for a caller that has hashed the first bytes. head cannot be used again. */
void tree_leaf_after(
    struct tree_head *head, const struct tree_entry *entry, uint8_t leaf[SHA256_SIZE]);

#endif
