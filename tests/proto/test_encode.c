/* Messages are encoded to the same bytes as protobuf-c writes. */
#include "proto/codec/encode.h"
#include "tests/lib/messages.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/log.pb-c.h>

#include <string.h>

enum { VARIANTS = 40, ARENA_LIMIT = 16 << 20 };

static void assert_same(const ProtobufCMessage *message, struct arena *arena)
{
    struct bytes encoded;
    size_t size = protobuf_c_message_get_packed_size(message);
    uint8_t *packed = arena_alloc(arena, size + 1);
    assert_non_null(packed);
    (void)protobuf_c_message_pack(message, packed);
    assert_true(encode_message(message, arena, &encoded));
    if (!bytes_equal(encoded, bytes_of(packed, size))) {
        fail_msg("%s is encoded otherwise", message->descriptor->name);
    }
}

static void every_message_is_encoded_as_protobuf_c_does(void **state)
{
    (void)state;
    struct arena arena;
    struct message_types types;
    message_types(&types);
    arena_init(&arena, ARENA_LIMIT);
    for (size_t i = 0; i < types.count; i++) {
        ProtobufCMessage *empty = arena_alloc(&arena, types.list[i]->sizeof_message);
        assert_non_null(empty);
        protobuf_c_message_init(types.list[i], empty);
        assert_same(empty, &arena);
        for (unsigned variant = 0; variant < VARIANTS; variant++) {
            assert_same(message_fill(types.list[i], variant, &arena), &arena);
            arena_reset(&arena);
        }
    }
}

/* As a newer client may send them. */
static void fields_that_are_not_known_stay_as_they_are(void **state)
{
    (void)state;
    static const uint8_t sent[] = {0x10, 0x05, 0xA2, 0x06, 0x02, 'h', 'i', 0xA8, 0x06, 0x96, 0x01};
    struct arena arena;
    arena_init(&arena, ARENA_LIMIT);
    const ProtobufCMessage *message = protobuf_c_message_unpack(
        &zhurnal__v1__replay_request__descriptor, &arena.allocator, sizeof sent, sent);
    assert_non_null(message);
    assert_int_equal(message->n_unknown_fields, 2);
    assert_same(message, &arena);
    arena_reset(&arena);
}

/* The first room is enough for none of these. */
static void a_message_may_be_large_or_too_large(void **state)
{
    (void)state;
    enum { SIZE = 1 << 20 };
    struct arena arena;
    struct bytes encoded;
    arena_init(&arena, ARENA_LIMIT);
    Zhurnal__V1__EventRef ref = ZHURNAL__V1__EVENT_REF__INIT;
    ref.event = 7;
    ref.entry_id = (ProtobufCBinaryData){.data = arena_alloc(&arena, SIZE), .len = SIZE};
    assert_non_null(ref.entry_id.data);
    memset(ref.entry_id.data, 'x', SIZE);
    assert_same(&ref.base, &arena);
    arena.limit = arena.used + SIZE / 2;
    assert_false(encode_message(&ref.base, &arena, &encoded));
    assert_int_equal(arena.status, STATUS_TOO_LARGE);
    arena_reset(&arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_message_is_encoded_as_protobuf_c_does),
        cmocka_unit_test(fields_that_are_not_known_stay_as_they_are),
        cmocka_unit_test(a_message_may_be_large_or_too_large),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
