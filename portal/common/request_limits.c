#include "portal/common/request_limits.h"

#include "proto/codec/wire.h"
#include "proto/words/words.h"
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>

static const struct nodes_answer long_text = {.code = GRPC_INVALID_ARGUMENT,
    .sentence = "a text has more than 20000 letters: shorten it",
    .russian = "Текст слишком длинный: в нём больше 20 000 знаков. Сократите его."};
static const struct nodes_answer shortened_text = {.code = GRPC_INVALID_ARGUMENT,
    .sentence =
        "a text contains the note that marks it as shortened in an answer: send the whole text",
    .russian = "В тексте есть пометка «" WORDS_SHORTENED "»: он был показан не целиком. "
               "Введите весь текст без этой пометки."};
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

/* Refuses a long text, and one that an answer has shortened: saving that would lose the rest. */
static const struct nodes_answer *refusal_of_text(struct bytes text)
{
    if (memmem(text.data, text.size, WORDS_SHORTENED, strlen(WORDS_SHORTENED)) != NULL) {
        return &shortened_text;
    }
    return request_limits_letters(text) > REQUEST_TEXT_LETTERS_MAX ? &long_text : NULL;
}

static const struct nodes_answer *refusal_of_texts(
    const ProtobufCMessageDescriptor *type, struct bytes message)
{
    struct wire_reader reader = wire_reader_of(message);
    struct wire_field field;
    const struct nodes_answer *refusal = NULL;
    while (refusal == NULL && wire_next(&reader, &field)) {
        const ProtobufCFieldDescriptor *known = field.bytes.size >= strlen(WORDS_SHORTENED)
            ? protobuf_c_message_descriptor_get_field(type, field.number)
            : NULL;
        if (known != NULL && known->type == PROTOBUF_C_TYPE_STRING) {
            refusal = refusal_of_text(field.bytes);
        } else if (known != NULL && known->type == PROTOBUF_C_TYPE_MESSAGE) {
            refusal = refusal_of_texts(known->descriptor, field.bytes);
        }
    }
    return refusal;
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
        const struct nodes_answer *refusal = refusal_of_texts(type, request);
        return refusal == NULL && is_large_entry(request) ? &large_request : refusal;
    }
    /* Files have a limit of their own: attachments.h. */
    const bool is_file = type == &zhurnal__v1__put_file_request__descriptor;
    return !is_file && request.size > REQUEST_QUERY_MAX ? &large_request : NULL;
}
