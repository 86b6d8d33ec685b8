/* SHA-256 against the vectors of FIPS 180-4, and against mbedTLS. */
#include "base/hex.h"
#include "base/sha256.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <mbedtls/md.h>

static void assert_hash(const void *data, size_t size, const char *expected)
{
    uint8_t hash[SHA256_SIZE];
    char text[2 * SHA256_SIZE + 1];
    sha256_of(bytes_of(data, size), hash);
    assert_string_equal(hex_encode(hash, sizeof hash, text), expected);
}

static void published_vectors_match(void **state)
{
    (void)state;
    assert_hash(NULL, 0, "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
    assert_hash("abc", 3, "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    const char *two_blocks = "abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopq";
    assert_hash(two_blocks, strlen(two_blocks),
        "248d6a61d20638b8e5c026930c3e6039a33ce45964ff2167f6ecedd419db06c1");
}

static void integers_are_hashed_big_endian(void **state)
{
    (void)state;
    static const uint8_t bytes[] = {0xAB, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12};
    uint8_t expected[SHA256_SIZE];
    uint8_t got[SHA256_SIZE];
    sha256_of(bytes_of(bytes, sizeof bytes), expected);

    struct sha256 sha;
    sha256_init(&sha);
    sha256_update_u8(&sha, 0xAB);
    sha256_update_u32(&sha, 0x01020304);
    sha256_update_u64(&sha, 0x05060708090A0B0C);
    sha256_update(&sha, NULL, 0);
    sha256_final(&sha, got);
    assert_memory_equal(got, expected, SHA256_SIZE);
}

static void hash_in_pieces(
    struct random_stream *random, const uint8_t *data, size_t size, uint8_t hash[SHA256_SIZE])
{
    struct sha256 sha;
    sha256_init(&sha);
    for (size_t at = 0; at < size;) {
        size_t piece = random_below(random, (unsigned)(size - at) + 1);
        sha256_update(&sha, data + at, piece);
        at += piece;
    }
    sha256_final(&sha, hash);
}

/* The hashes are in every log, and older versions made them with mbedTLS. */
static void every_length_and_cut_gives_the_hash_of_mbedtls(void **state)
{
    (void)state;
    enum { LENGTHS = 4 * SHA256_HELD };
    struct random_stream random = {.state = 5};
    uint8_t data[LENGTHS];
    uint8_t expected[SHA256_SIZE];
    uint8_t got[SHA256_SIZE];
    for (size_t size = 0; size < LENGTHS; size++) {
        data[size] = (uint8_t)random_below(&random, 256);
        const mbedtls_md_info_t *md = mbedtls_md_info_from_type(MBEDTLS_MD_SHA256);
        assert_int_equal(mbedtls_md(md, data, size, expected), 0);
        sha256_of(bytes_of(data, size), got);
        assert_memory_equal(got, expected, SHA256_SIZE);
        hash_in_pieces(&random, data, size, got);
        assert_memory_equal(got, expected, SHA256_SIZE);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(published_vectors_match),
        cmocka_unit_test(integers_are_hashed_big_endian),
        cmocka_unit_test(every_length_and_cut_gives_the_hash_of_mbedtls),
    };
    return cmocka_run_group_tests_name("base/sha256", tests, NULL, NULL);
}
