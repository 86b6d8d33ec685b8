#include "tests/lib/decoders.h"

#include "proto/codec/decode.h"
#include "proto/codec/encode.h"
#include "proto/codec/guard.h"

static const char *compare(const ProtobufCMessage *plain, const ProtobufCMessage *full)
{
    struct arena arena;
    struct bytes a;
    struct bytes b;
    arena_init(&arena, SIZE_MAX);
    bool is_same =
        encode_message(plain, &arena, &a) && encode_message(full, &arena, &b) && bytes_equal(a, b);
    arena_reset(&arena);
    return is_same ? NULL : "the values";
}

const char *decoders_differ(
    const ProtobufCMessageDescriptor *type, struct bytes encoded, size_t limit, bool *is_plain)
{
    struct arena arena;
    struct arena full_arena;
    const char *difference = NULL;
    arena_init(&arena, limit);
    arena_init(&full_arena, limit);
    const ProtobufCMessage *plain = decode_plain(type, encoded, &arena);
    *is_plain = plain != NULL;
    if (plain == NULL) {
        difference = arena.used != 0 || arena.held != 0 || arena.status != STATUS_OK
            ? "the arena is not as it was"
            : NULL;
    } else if (guard_check(type, encoded, NULL) != STATUS_OK) {
        difference = "only one accepts it";
    } else {
        const ProtobufCMessage *full =
            protobuf_c_message_unpack(type, &full_arena.allocator, encoded.size, encoded.data);
        difference = full == NULL           ? "only one has room for it"
            : arena.used != full_arena.used ? "the memory"
                                            : compare(plain, full);
    }
    arena_reset(&arena);
    arena_reset(&full_arena);
    return difference;
}
