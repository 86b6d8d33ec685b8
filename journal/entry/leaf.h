/* The leaf of a record: one hash over its payload and its verdict. Proofs and the running digest
 * are made of leaves. docs/internals/formats.md lists the fields; the leading 0x00 comes from RFC
 * 6962 §2.1. Integers are big-endian. The term is not hashed: a restored cluster may have other
 * terms. Pure.
 */
#ifndef JOURNAL_ENTRY_LEAF_H
#define JOURNAL_ENTRY_LEAF_H

#include "base/sha256.h"
#include "storage/record.h"

/* SHA-256(0x00 ‖ group u32 ‖ index u64 ‖ kind u8 ‖ SHA-256(payload) ‖ verdict_hash). Barriers and
 * memberships have no verdict: their verdict_hash is SHA-256 of nothing. An erased record
 * keeps its leaf: it counts as a command, with the hash that its payload had when it was written.
 */
void leaf_hash(uint32_t group, const struct record *record, const uint8_t verdict_hash[SHA256_SIZE],
    uint8_t leaf[SHA256_SIZE]);
/* Does what leaf_hash() does, for a caller that has already hashed the payload. */
void leaf_of_hashes(uint32_t group, const struct record *record,
    const uint8_t payload_hash[SHA256_SIZE], const uint8_t verdict_hash[SHA256_SIZE],
    uint8_t leaf[SHA256_SIZE]);

/* d_i = SHA-256(d_{i-1} ‖ leaf_i), and d_0 is zeros. Changes digest in place. */
void digest_extend(uint8_t digest[SHA256_SIZE], const uint8_t leaf[SHA256_SIZE]);

#endif
