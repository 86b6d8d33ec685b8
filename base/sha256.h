/* SHA-256 (FIPS 180-4) by nettle, which uses the processor's own instructions where there are any.
 * It always succeeds. Any thread. */
#ifndef BASE_SHA256_H
#define BASE_SHA256_H

#include "base/bytes.h"

#include <nettle/sha2.h>

/* nettle has macros with the names of these functions. */
#undef sha256_init
#undef sha256_update

enum { SHA256_SIZE = SHA256_DIGEST_SIZE, SHA256_HELD = 4 * SHA256_BLOCK_SIZE };

/* Private. A copy of this struct continues the hash from the same point. */
struct sha256 {
    struct sha256_ctx context;
    size_t held; /* Bytes in `buffer`. Copying short pieces is cheaper than calling nettle. */
    uint8_t buffer[SHA256_HELD];
};

void sha256_init(struct sha256 *sha);
void sha256_update(struct sha256 *sha, const void *data, size_t size);
void sha256_update_u8(struct sha256 *sha, uint8_t value);
/* These two add a number to the hash, in big-endian order. */
void sha256_update_u32(struct sha256 *sha, uint32_t value);
void sha256_update_u64(struct sha256 *sha, uint64_t value);
/* Writes the hash of all data so far. More data may be added afterwards. */
void sha256_so_far(struct sha256 *sha, uint8_t out[SHA256_SIZE]);
/* Ends the hash. Call sha256_init() before using sha again. */
void sha256_final(struct sha256 *sha, uint8_t out[SHA256_SIZE]);

void sha256_of(struct bytes data, uint8_t out[SHA256_SIZE]);

#endif
