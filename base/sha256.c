#include "base/sha256.h"

#include "base/integer.h"

void sha256_init(struct sha256 *sha)
{
    nettle_sha256_init(&sha->context);
    sha->held = 0;
}

static void hash_held(struct sha256 *sha)
{
    nettle_sha256_update(&sha->context, sha->held, sha->buffer);
    sha->held = 0;
}

static inline void update(struct sha256 *sha, const void *data, size_t size)
{
    if (size > SHA256_HELD - sha->held) {
        hash_held(sha);
        nettle_sha256_update(&sha->context, size, data);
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

void sha256_so_far(struct sha256 *sha, uint8_t out[SHA256_SIZE])
{
    hash_held(sha);
    struct sha256_ctx copy = sha->context;
    nettle_sha256_digest(&copy, SHA256_SIZE, out);
}

void sha256_final(struct sha256 *sha, uint8_t out[SHA256_SIZE])
{
    hash_held(sha);
    nettle_sha256_digest(&sha->context, SHA256_SIZE, out);
}

void sha256_of(struct bytes data, uint8_t out[SHA256_SIZE])
{
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update(&sha, data.data, data.size);
    sha256_final(&sha, out);
}
