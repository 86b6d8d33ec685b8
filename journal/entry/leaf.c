#include "journal/entry/leaf.h"

#include "proto/proof/erased.h"

/* Inner nodes of the tree begin with 0x01, so a leaf cannot be mistaken for an inner node. */
static const uint8_t leaf_prefix = 0x00;

void leaf_of_hashes(uint32_t group, const struct record *record,
    const uint8_t payload_hash[SHA256_SIZE], const uint8_t verdict_hash[SHA256_SIZE],
    uint8_t leaf[SHA256_SIZE])
{
    const uint8_t *first_hash =
        record->kind == RECORD_ERASED ? erased_first_hash(record->payload) : NULL;
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update_u8(&sha, leaf_prefix);
    sha256_update_u32(&sha, group);
    sha256_update_u64(&sha, record->index);
    sha256_update_u8(&sha, first_hash != NULL ? RECORD_COMMAND : (uint8_t)record->kind);
    sha256_update(&sha, first_hash != NULL ? first_hash : payload_hash, SHA256_SIZE);
    sha256_update(&sha, verdict_hash, SHA256_SIZE);
    sha256_final(&sha, leaf);
}

void leaf_hash(uint32_t group, const struct record *record, const uint8_t verdict_hash[SHA256_SIZE],
    uint8_t leaf[SHA256_SIZE])
{
    uint8_t payload_hash[SHA256_SIZE];
    sha256_of(record->payload, payload_hash);
    leaf_of_hashes(group, record, payload_hash, verdict_hash, leaf);
}

void digest_extend(uint8_t digest[SHA256_SIZE], const uint8_t leaf[SHA256_SIZE])
{
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update(&sha, digest, SHA256_SIZE);
    sha256_update(&sha, leaf, SHA256_SIZE);
    sha256_final(&sha, digest);
}
