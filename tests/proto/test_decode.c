/* Messages in plain form are decoded as protobuf-c does, and all others are left to it. */
#include "proto/codec/decode.h"
#include "proto/codec/encode.h"
#include "tests/lib/decoders.h"
#include "tests/lib/messages.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <string.h>

enum { VARIANTS = 12, ARENA_LIMIT = 16 << 20, DAMAGES = 300, MESSAGE_MAX = 64 << 10 };

static bool assert_same(const ProtobufCMessageDescriptor *type, struct bytes encoded)
{
    bool is_plain;
    const char *difference = decoders_differ(type, encoded, ARENA_LIMIT, &is_plain);
    if (difference != NULL) {
        fail_msg("%s: %s differ", type->name, difference);
    }
    return is_plain;
}

static struct bytes fill(
    const ProtobufCMessageDescriptor *type, unsigned variant, struct arena *arena)
{
    struct bytes encoded;
    assert_true(encode_message(message_fill(type, variant, arena), arena, &encoded));
    return encoded;
}

static void every_message_is_decoded_as_protobuf_c_does(void **state)
{
    (void)state;
    struct arena arena;
    struct message_types types;
    message_types(&types);
    arena_init(&arena, ARENA_LIMIT);
    for (size_t i = 0; i < types.count; i++) {
        assert_true(assert_same(types.list[i], bytes_of("", 0)));
        for (unsigned variant = 0; variant < VARIANTS; variant++) {
            assert_true(assert_same(types.list[i], fill(types.list[i], variant, &arena)));
            arena_reset(&arena);
        }
    }
}

/* Changes, cuts or doubles some of the bytes. */
static struct bytes damage(struct random_stream *random, struct bytes encoded, uint8_t *copy)
{
    memcpy(copy, encoded.data, encoded.size);
    size_t size = encoded.size;
    size_t at = random_below(random, (unsigned)size);
    size_t count = random_below(random, (unsigned)(size - at)) + 1;
    switch (random_below(random, 4)) {
    case 0:
        copy[at] ^= (uint8_t)(1U << random_below(random, 8));
        break;
    case 1:
        copy[at] = (uint8_t)random_below(random, 256);
        break;
    case 2:
        memmove(copy + at, copy + at + count, size - at - count);
        size -= count;
        break;
    default:
        memmove(copy + at + count, copy + at, size - at);
        size += count;
        break;
    }
    return bytes_of(copy, size);
}

static void damaged_messages_are_never_taken_for_others(void **state)
{
    (void)state;
    static uint8_t copy[2 * MESSAGE_MAX];
    struct random_stream random = {1};
    struct arena arena;
    struct message_types types;
    unsigned plain = 0;
    message_types(&types);
    arena_init(&arena, ARENA_LIMIT);
    for (size_t i = 0; i < types.count; i++) {
        const struct bytes encoded = fill(types.list[i], (unsigned)i, &arena);
        assert_true(encoded.size <= MESSAGE_MAX);
        for (unsigned k = 0; k < DAMAGES && encoded.size > 0; k++) {
            plain += assert_same(types.list[i], damage(&random, encoded, copy));
        }
        arena_reset(&arena);
    }
    assert_true(plain > 100);
}

/* protobuf-c notes where each member stands, and takes more memory for more of them. */
static void many_members_take_the_same_memory(void **state)
{
    (void)state;
    static const unsigned counts[] = {16, 17, 48, 49, 112, 113, 1000};
    uint8_t events[2 * 1000];
    for (size_t i = 0; i < sizeof events; i += 2) {
        events[i] = 4 << 3 | 2; /* Draft.events, empty. */
        events[i + 1] = 0;
    }
    for (size_t i = 0; i < sizeof counts / sizeof *counts; i++) {
        assert_true(
            assert_same(&zhurnal__v1__draft__descriptor, bytes_of(events, 2 * (size_t)counts[i])));
    }
}

/* Some messages have no field at all. */
static void a_field_of_a_newer_schema_is_left_to_protobuf_c(void **state)
{
    (void)state;
    static const uint8_t sent[] = {0xF2, 0x7F, 0x02, 'h', 'i'};
    struct message_types types;
    message_types(&types);
    for (size_t i = 0; i < types.count; i++) {
        assert_false(assert_same(types.list[i], bytes_of(sent, sizeof sent)));
    }
}

static void other_forms_are_left_to_protobuf_c(void **state)
{
    (void)state;
    static const struct {
        const char *bytes;
        size_t size;
    } drafts[] = {
#define FORM(text) {(text), sizeof(text) - 1}
        FORM("\x0a\x01x\x0a\x01y"),       /* Two entry ids. */
        FORM("\x22\x00\x2a\x00\x22\x00"), /* Another field between two events. */
        FORM("\x1a\x00\x1a\x00"),         /* Two actors. */
        FORM("\x90\x00\x01"),             /* The longer form of a tag. */
        FORM("\x12\x01x"),                /* Bytes where a number belongs. */
#undef FORM
    };
    for (size_t i = 0; i < sizeof drafts / sizeof *drafts; i++) {
        assert_false(assert_same(
            &zhurnal__v1__draft__descriptor, bytes_of(drafts[i].bytes, drafts[i].size)));
    }
}

static void what_has_no_room_leaves_nothing_behind(void **state)
{
    (void)state;
    struct arena arena;
    struct arena small;
    arena_init(&arena, ARENA_LIMIT);
    const struct bytes encoded = fill(&zhurnal__v1__draft__descriptor, 1, &arena);
    arena_init(&small, ARENA_LIMIT);
    assert_non_null(decode_plain(&zhurnal__v1__draft__descriptor, encoded, &small));
    size_t needed = small.used;
    for (size_t limit = 0; limit <= needed; limit += 16) {
        arena_reset(&small);
        arena_init(&small, limit);
        bool fits = decode_plain(&zhurnal__v1__draft__descriptor, encoded, &small) != NULL;
        assert_int_equal(fits, limit == needed);
        assert_int_equal(small.used, fits ? needed : 0);
        assert_int_equal(small.status, STATUS_OK);
    }
    arena_reset(&small);
    arena_reset(&arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_message_is_decoded_as_protobuf_c_does),
        cmocka_unit_test(damaged_messages_are_never_taken_for_others),
        cmocka_unit_test(many_members_take_the_same_memory),
        cmocka_unit_test(a_field_of_a_newer_schema_is_left_to_protobuf_c),
        cmocka_unit_test(other_forms_are_left_to_protobuf_c),
        cmocka_unit_test(what_has_no_room_leaves_nothing_behind),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
