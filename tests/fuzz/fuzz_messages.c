/* Every message that comes over the network, and what gRPC and TLS put around it. The first byte
 * says what the rest is. */
#include "base/base64.h"
#include "base/control_chars.h"
#include "proto/codec/guard.h"
#include "proto/codec/json.h"
#include "rpc/descriptors.h"
#include "rpc/epoch_changed.h"
#include "rpc/framing.h"
#include "rpc/metadata.h"
#include "rpc/status_details.h"
#include "rpc/tls/tls_chain.h"
#include "rpc/unpack.h"
#include "tests/fuzz/input.h"
#include "tests/lib/contract.h"
#include "tests/lib/decoders.h"
#include <zhurnal/peer/v1/peer.pb-c.h>
#include <zhurnal/v1/backup.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>

enum { MESSAGE_MAX = 64 << 10 };

/* Beginning with METHODS: the request of the first method of the contract, its response, and so on.
 * tests/fuzz/seeds.py knows the order. */
enum { FRAMING, METADATA, DETAILS, CHAIN, DRAFT, MEMBERSHIP, BACKUP_HEAD, METHODS };

/* What the command line shows of a message cannot steer the terminal. */
static void show(const ProtobufCMessage *message)
{
    char *text = NULL;
    if (json_encode(message, &text, NULL) != STATUS_OK) {
        return; /* Only text that is not UTF-8. */
    }
    size_t size = strlen(text);
    for (size_t i = 0; i < size; i++) {
        uint32_t character;
        expect(control_chars_at(text + i, size - i, &character) == 0);
    }
    free(text);
}

static void decode(const ProtobufCMessageDescriptor *type, struct bytes encoded)
{
    struct arena arena;
    struct error err;
    bool is_plain;
    expect(decoders_differ(type, encoded, guard_arena_limit(MESSAGE_MAX), &is_plain) == NULL);
    arena_init(&arena, guard_arena_limit(MESSAGE_MAX));
    const ProtobufCMessage *message = guard_decode(type, encoded, &arena, &err);
    if (message != NULL) {
        size_t size = protobuf_c_message_get_packed_size(message);
        uint8_t *packed = malloc(size + 1);
        expect(packed != NULL && protobuf_c_message_pack(message, packed) == size);
        free(packed);
        show(message);
    }
    arena_reset(&arena);
}

static void decode_of_method(unsigned kind, struct bytes encoded)
{
    const ProtobufCMethodDescriptor *method = contract_method((kind - METHODS) / 2, NULL);
    if (method != NULL) {
        decode((kind - METHODS) % 2 == 0 ? method->input : method->output, encoded);
    }
}

/* In two parts, as the network may divide it. */
static void take_messages(struct bytes body)
{
    struct framing framing;
    struct bytes message;
    size_t half = body.size / 2;
    struct buffer unpacked = {0};
    framing_init(&framing, MESSAGE_MAX);
    framing.takes_packed = true;
    expect(framing_push(&framing, bytes_of(body.data, half)) == STATUS_OK);
    while (framing_take(&framing, &message) == STATUS_OK) {
        expect(message.size <= MESSAGE_MAX);
    }
    expect(framing_push(&framing, bytes_of(body.data + half, body.size - half)) == STATUS_OK);
    while (framing_take(&framing, &message) == STATUS_OK) {
        if (framing.was_packed && unpack_gzip(message, MESSAGE_MAX, &unpacked) == STATUS_OK) {
            message = buffer_bytes(&unpacked);
            expect(message.size <= MESSAGE_MAX);
        }
        decode(&zhurnal__v1__draft__descriptor, message);
    }
    buffer_deinit(&unpacked);
    framing_deinit(&framing);
}

static void read_metadata(struct bytes value)
{
    char text[100];
    uint64_t ms;
    size_t size = 0;
    uint8_t *decoded = malloc(value.size + 1);
    expect(decoded != NULL);
    metadata_percent_decode(value, text, sizeof text);
    unsigned file;
    expect(!descriptors_find_symbol(value, &file) || descriptors_file(file).size > 0);
    expect(!metadata_timeout_decode(value, &ms) || ms <= METADATA_TIMEOUT_MAX_MS);
    if (metadata_age_decode(value, &ms)) {
        uint64_t again;
        size = metadata_age_encode(ms, text);
        expect(metadata_age_decode(bytes_of(text, size), &again) && again == ms);
    }
    expect(metadata_code_decode(value) <= GRPC_UNAUTHENTICATED);
    struct status_number index = {.name = STATUS_TOO_OLD_INDEX};
    (void)status_details_find_reason(value, STATUS_REASON_TOO_OLD, &index, 1);
    expect(!base64_decode(value, decoded, &size) || size <= value.size);
    free(decoded);
}

static void read_details(struct bytes details)
{
    struct arena arena;
    struct epoch_changed changed;
    arena_init(&arena, STATUS_DETAILS_ARENA);
    (void)status_details_has(details, STATUS_DETAILS_VERDICT);
    (void)status_details_find_text(details, "ru", &arena);
    (void)epoch_changed_decode(details, &changed);
    arena_reset(&arena);
}

static void check_chain(struct bytes received)
{
    struct tls_chain chain = {0};
    (void)tls_chain_check(&chain, NULL, received);
    tls_chain_deinit(&chain);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct input input = input_of(data, size);
    unsigned kind = input_byte(&input);
    struct bytes rest = bytes_of(input.at, (size_t)(input.end - input.at));
    switch (kind) {
    case FRAMING:
        take_messages(rest);
        break;
    case METADATA:
        read_metadata(rest);
        break;
    case DETAILS:
        read_details(rest);
        break;
    case CHAIN:
        check_chain(rest);
        break;
    case DRAFT:
        decode(&zhurnal__v1__draft__descriptor, rest);
        break;
    case MEMBERSHIP:
        decode(&zhurnal__peer__v1__membership__descriptor, rest);
        break;
    case BACKUP_HEAD:
        decode(&zhurnal__v1__backup_head__descriptor, rest);
        break;
    default:
        decode_of_method(kind, rest);
        break;
    }
    return 0;
}
