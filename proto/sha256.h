/* SHA-256 (FIPS 180-4) by the processor's own instructions, or by mbedTLS where it has none. It
 * always succeeds. Any thread. */
#ifndef PROTO_SHA256_H
#define PROTO_SHA256_H

#include "proto/bytes.h"
#include "proto/sha256_x86.h"

#include <mbedtls/sha256.h>

enum { SHA256_SIZE = 32, SHA256_HELD = 4 * SHA256_BLOCK };

/* Private. */
struct sha256 {
    bool by_processor;
    uint32_t state[8];
    uint64_t hashed; /* Bytes. */
    size_t held;     /* Short pieces wait in the buffer, less than SHA256_HELD bytes. */
    uint8_t buffer[SHA256_HELD + SHA256_BLOCK]; /* With room for the padding. */
    mbedtls_sha256_context context;             /* Where the processor has no instructions. */
};

void sha256_init(struct sha256 *sha);
void sha256_update(struct sha256 *sha, const void *data, size_t size);
void sha256_update_u8(struct sha256 *sha, uint8_t value);
/* Big-endian. */
void sha256_update_u32(struct sha256 *sha, uint32_t value);
void sha256_update_u64(struct sha256 *sha, uint64_t value);
/* Ends the hash. Call sha256_init() before using sha again. */
void sha256_final(struct sha256 *sha, uint8_t out[SHA256_SIZE]);

void sha256_of(struct bytes data, uint8_t out[SHA256_SIZE]);

#endif
