#include "proto/sha256.h"

#include "proto/integer.h"

#include <mbedtls/version.h>

#include <assert.h>

/* In mbedTLS 2 the functions without the suffix return nothing. */
#if MBEDTLS_VERSION_MAJOR < 3
#define mbedtls_sha256_starts mbedtls_sha256_starts_ret
#define mbedtls_sha256_update mbedtls_sha256_update_ret
#define mbedtls_sha256_finish mbedtls_sha256_finish_ret
#endif

/* Only hardware implementations can fail; the software one always succeeds. */
static void must(int rc)
{
    assert(rc == 0);
}

void sha256_init(struct sha256 *sha)
{
    static const uint32_t first[8] = {0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f,
        0x9b05688c, 0x1f83d9ab, 0x5be0cd19};
    sha->by_processor = sha256_x86_works();
    sha->hashed = sha->held = 0;
    if (sha->by_processor) {
        memcpy(sha->state, first, sizeof first);
    } else {
        mbedtls_sha256_init(&sha->context);
        must(mbedtls_sha256_starts(&sha->context, 0));
    }
}

/* size: of whole blocks. */
static void hash_blocks(struct sha256 *sha, const uint8_t *data, size_t size)
{
    sha->hashed += size;
    if (sha->by_processor) {
        sha256_x86_blocks(sha->state, data, size / SHA256_BLOCK);
    } else {
        must(mbedtls_sha256_update(&sha->context, data, size));
    }
}

/* For data that fills the buffer. */
static void overflow(struct sha256 *sha, const uint8_t *data, size_t size)
{
    if (sha->held > 0) {
        size_t taken = SHA256_HELD - sha->held;
        memcpy(sha->buffer + sha->held, data, taken);
        hash_blocks(sha, sha->buffer, SHA256_HELD);
        data += taken;
        size -= taken;
    }
    sha->held = size % SHA256_BLOCK;
    memcpy(sha->buffer, data + size - sha->held, sha->held);
    hash_blocks(sha, data, size - sha->held);
}

static inline void update(struct sha256 *sha, const void *data, size_t size)
{
    if (size >= SHA256_HELD - sha->held) {
        overflow(sha, data, size);
    } else if (size > 0) {
        memcpy(sha->buffer + sha->held, data, size);
        sha->held += size;
    }
}

void sha256_update(struct sha256 *sha, const void *data, size_t size)
{
    update(sha, data, size);
}

void sha256_update_u8(struct sha256 *sha, uint8_t value)
{
    update(sha, &value, sizeof value);
}

void sha256_update_u32(struct sha256 *sha, uint32_t value)
{
    uint8_t out[sizeof value];
    put_u32_be(out, value);
    update(sha, out, sizeof out);
}

void sha256_update_u64(struct sha256 *sha, uint64_t value)
{
    uint8_t out[sizeof value];
    put_u64_be(out, value);
    update(sha, out, sizeof out);
}

/* The message ends with a 1 bit, zeros, and its length in bits. */
static void finish_by_processor(struct sha256 *sha, uint8_t out[SHA256_SIZE])
{
    uint64_t bits = 8 * (sha->hashed + sha->held);
    size_t size = ((sha->held + sizeof bits) / SHA256_BLOCK + 1) * SHA256_BLOCK;
    memset(sha->buffer + sha->held, 0, SHA256_BLOCK);
    sha->buffer[sha->held] = 0x80;
    put_u64_be(sha->buffer + size - sizeof bits, bits);
    hash_blocks(sha, sha->buffer, size);
    for (size_t i = 0; i < SHA256_SIZE / sizeof *sha->state; i++) {
        put_u32_be(out + i * sizeof *sha->state, sha->state[i]);
    }
}

void sha256_final(struct sha256 *sha, uint8_t out[SHA256_SIZE])
{
    if (sha->by_processor) {
        finish_by_processor(sha, out);
        return;
    }
    must(mbedtls_sha256_update(&sha->context, sha->buffer, sha->held));
    must(mbedtls_sha256_finish(&sha->context, out));
    mbedtls_sha256_free(&sha->context);
}

void sha256_of(struct bytes data, uint8_t out[SHA256_SIZE])
{
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update(&sha, data.data, data.size);
    sha256_final(&sha, out);
}
