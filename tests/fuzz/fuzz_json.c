/* Requests as JSON, as the CLI reads them. What was read must survive being written and read again.
 */
#include "proto/codec/json.h"
#include "tests/fuzz/input.h"
#include <zhurnal/v1/journal.pb-c.h>

enum { ARENA_LIMIT = 8 << 20 };

static const ProtobufCMessageDescriptor *const type = &zhurnal__v1__append_request__descriptor;

static void read_again(const ProtobufCMessage *message)
{
    struct arena arena;
    ProtobufCMessage *again = NULL;
    char *text = NULL;
    if (json_encode(message, &text, NULL) != STATUS_OK) {
        return; /* Only text that is not UTF-8. */
    }
    arena_init(&arena, ARENA_LIMIT);
    expect(json_decode(type, text, strlen(text), &arena, &again, NULL) == STATUS_OK);
    size_t size = protobuf_c_message_get_packed_size(message);
    uint8_t *packed = malloc(2 * size + 1);
    expect(packed != NULL && protobuf_c_message_get_packed_size(again) == size);
    (void)protobuf_c_message_pack(message, packed);
    (void)protobuf_c_message_pack(again, packed + size);
    expect(memcmp(packed, packed + size, size) == 0);
    free(packed);
    free(text);
    arena_reset(&arena);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct arena arena;
    ProtobufCMessage *message = NULL;
    arena_init(&arena, ARENA_LIMIT);
    if (json_decode(type, (const char *)data, size, &arena, &message, NULL) == STATUS_OK) {
        read_again(message);
    }
    arena_reset(&arena);
    return 0;
}
