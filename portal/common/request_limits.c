#include "portal/common/request_limits.h"

#include "proto/codec/wire.h"
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>

static const struct nodes_answer long_text = {.code = GRPC_INVALID_ARGUMENT,
    .sentence = "a text has more than 20000 letters: shorten it",
    .russian = "Текст слишком длинный: в нём больше 20 000 знаков. Сократите его."};
static const struct nodes_answer large_request = {.code = GRPC_INVALID_ARGUMENT,
    .sentence = "the request is too large: send less at once",
    .russian = "Слишком много данных за один раз. Разделите их на части."};

size_t request_limits_letters(struct bytes text)
{
    enum { CONTINUATION_MASK = 0xc0, CONTINUATION = 0x80 };
    size_t letters = 0;
    for (size_t i = 0; i < text.size; i++) {
        letters += (text.data[i] & CONTINUATION_MASK) != CONTINUATION;
    }
    return letters;
}

static bool has_long_text(const ProtobufCMessageDescriptor *type, struct bytes message)
{
    struct wire_reader reader = wire_reader_of(message);
    struct wire_field field;
    bool has = false;
    while (!has && wire_next(&reader, &field)) {
        const ProtobufCFieldDescriptor *known = field.bytes.size > REQUEST_TEXT_LETTERS_MAX
            ? protobuf_c_message_descriptor_get_field(type, field.number)
            : NULL;
        if (known != NULL && known->type == PROTOBUF_C_TYPE_STRING) {
            has = request_limits_letters(field.bytes) > REQUEST_TEXT_LETTERS_MAX;
        } else if (known != NULL && known->type == PROTOBUF_C_TYPE_MESSAGE) {
            has = has_long_text(known->descriptor, field.bytes);
        }
    }
    return has;
}

static bool is_large_entry(struct bytes request)
{
    enum { APPEND_DRAFT = 1 };
    struct bytes draft;
    return request.size > REQUEST_ENTRY_MAX ||
        (wire_first(request, APPEND_DRAFT, &draft) && draft.size > REQUEST_DRAFT_MAX);
}

const struct nodes_answer *request_limits_refusal(
    const ProtobufCMessageDescriptor *type, struct bytes request)
{
    if (type == &zhurnal__v1__append_request__descriptor) {
        return has_long_text(type, request) ? &long_text
            : is_large_entry(request)       ? &large_request
                                            : NULL;
    }
    /* Files have a limit of their own: attachments.h. */
    const bool is_file = type == &zhurnal__v1__put_file_request__descriptor;
    return !is_file && request.size > REQUEST_QUERY_MAX ? &large_request : NULL;
}
