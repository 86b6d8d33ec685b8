/* Requests that are packed by gzip: whole ones, too large ones, and damaged ones. */
#include "base/status.h"
#include "rpc/unpack.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#define ZLIB_CONST
#include <zlib.h>

enum { TEXT_MAX = 40000, ROUNDS = 300, GZIP = 16 + MAX_WBITS, MEMORY_LEVEL = 8 };

static uint8_t text[TEXT_MAX];

/* Appends one member with the first size bytes of text. */
static void pack(struct buffer *out, size_t size, int window)
{
    z_stream stream = {.next_in = text, .avail_in = (uInt)size, .avail_out = 2 * TEXT_MAX};
    assert_int_equal(
        deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, window, MEMORY_LEVEL, Z_DEFAULT_STRATEGY),
        Z_OK);
    stream.next_out = buffer_reserve(out, stream.avail_out);
    assert_int_equal(deflate(&stream, Z_FINISH), Z_STREAM_END);
    buffer_commit(out, stream.total_out);
    assert_int_equal(deflateEnd(&stream), Z_OK);
}

static void the_limit_is_exact_and_no_damage_passes(void **state)
{
    (void)state;
    struct buffer packed = {0};
    struct buffer out = {0};
    struct random_stream seed = {1};
    for (unsigned round = 0; round < ROUNDS; round++) {
        size_t size = 1 + random_below(&seed, round % 2 == 0 ? TEXT_MAX : 100);
        unsigned letters = 1 + random_below(&seed, 256);
        for (size_t i = 0; i < size; i++) {
            text[i] = (uint8_t)random_below(&seed, letters);
        }
        buffer_clear(&packed);
        pack(&packed, size, GZIP);
        struct bytes whole = buffer_bytes(&packed);
        assert_int_equal(unpack_gzip(whole, size, &out), STATUS_OK);
        assert_true(bytes_equal(buffer_bytes(&out), bytes_of(text, size)));
        assert_int_equal(unpack_gzip(whole, size - 1, &out), STATUS_TOO_LARGE);
        assert_int_equal(out.capacity, 0);
        struct bytes cut = bytes_of(whole.data, random_below(&seed, (unsigned)whole.size));
        assert_int_equal(unpack_gzip(cut, size, &out), STATUS_MALFORMED);
        /* The first bytes have a time and a system, which no checksum covers. */
        packed.bytes[packed.begin + random_below(&seed, (unsigned)whole.size)] ^=
            (uint8_t)(1U << round % 8);
        assert_true(unpack_gzip(whole, size, &out) != STATUS_OK ||
            bytes_equal(buffer_bytes(&out), bytes_of(text, size)));
    }
    buffer_deinit(&packed);
    buffer_deinit(&out);
}

static void members_are_joined_and_nothing_else_is_taken(void **state)
{
    (void)state;
    struct buffer packed = {0};
    struct buffer out = {0};
    pack(&packed, 0, GZIP);
    assert_int_equal(unpack_gzip(buffer_bytes(&packed), 0, &out), STATUS_OK);
    pack(&packed, 10, GZIP);
    pack(&packed, 20, GZIP);
    assert_int_equal(unpack_gzip(buffer_bytes(&packed), 29, &out), STATUS_TOO_LARGE);
    assert_int_equal(unpack_gzip(buffer_bytes(&packed), 30, &out), STATUS_OK);
    assert_int_equal(out.size, 30);
    assert_int_equal(buffer_append(&packed, "x", 1), STATUS_OK);
    assert_int_equal(unpack_gzip(buffer_bytes(&packed), 30, &out), STATUS_MALFORMED);
    buffer_clear(&packed);
    pack(&packed, 10, MAX_WBITS); /* The format of zlib, which gRPC calls deflate. */
    assert_int_equal(unpack_gzip(buffer_bytes(&packed), 30, &out), STATUS_MALFORMED);
    buffer_deinit(&packed);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_limit_is_exact_and_no_damage_passes),
        cmocka_unit_test(members_are_joined_and_nothing_else_is_taken),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
