/* What the portal refuses to send to a node. */
#include "journal/entry/submission.h"
#include "node/service/service.h"
#include "portal/common/request_limits.h"
#include "proto/codec/guard.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>

#include <assert.h>

static_assert((int)REQUEST_ENTRY_MAX == (int)SUBMISSION_REQUEST_MAX, "as the node's");
static_assert((int)REQUEST_DRAFT_MAX == (int)SUBMISSION_DRAFT_MAX, "as the node's");
static_assert((int)REQUEST_QUERY_MAX == (int)SERVICE_QUERY_MAX, "as the node's");

static const ProtobufCMessageDescriptor *const append = &zhurnal__v1__append_request__descriptor;
static uint8_t room[REQUEST_ENTRY_MAX + 1000];

/* Makes the first bytes of the room the value of a field. Returns the size of that field. */
static size_t wrap(uint32_t number, size_t size)
{
    uint8_t head[WIRE_HEAD_MAX];
    const size_t head_size = (size_t)(wire_put_head(head, number, size) - head);
    memmove(room + head_size, room, size);
    memcpy(room, head, head_size);
    return head_size + size;
}

/* The path has the numbers of the fields, from the request down to the text. */
static const struct nodes_answer *send_text(
    const uint32_t *path, size_t depth, const char *piece, size_t count)
{
    size_t size = 0;
    for (size_t i = 0; i < count; i++) {
        size = (size_t)(stpcpy((char *)room + size, piece) - (char *)room);
    }
    while (depth > 0) {
        size = wrap(path[--depth], size);
    }
    return request_limits_refusal(append, bytes_of(room, size));
}

static void try_text(const ProtobufCMessageDescriptor *type, const ProtobufCFieldDescriptor *field,
    const uint32_t *path, size_t depth)
{
    const struct nodes_answer *refusal = send_text(path, depth, "я", 20001);
    if (refusal == NULL || strstr(refusal->russian, "20 000 знаков") == NULL ||
        send_text(path, depth, "я", 20000) != NULL) {
        fail_msg("%s.%s has not the limit of 20,000 letters", type->name, field->name);
    }
    refusal = send_text(path, depth, "Тем[текст сокращён]… и ещё", 1);
    if (refusal == NULL || strstr(refusal->russian, "не целиком") == NULL ||
        send_text(path, depth, "Тема…", 10) != NULL) {
        fail_msg("%s.%s does not tell a shortened text", type->name, field->name);
    }
}

/* Returns how many texts it has tried. */
static unsigned try_texts(const ProtobufCMessageDescriptor *type, uint32_t *path, size_t depth)
{
    unsigned count = 0;
    assert_true(depth < GUARD_DEPTH_MAX);
    for (unsigned i = 0; i < type->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &type->fields[i];
        path[depth] = field->id;
        if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
            count += try_texts(field->descriptor, path, depth + 1);
        } else if (field->type == PROTOBUF_C_TYPE_STRING) {
            try_text(type, field, path, depth + 1);
            count++;
        }
    }
    return count;
}

static void each_text_of_an_entry_has_the_limit(void **state)
{
    uint32_t path[GUARD_DEPTH_MAX];
    (void)state;
    assert_true(try_texts(append, path, 0) > 30);
}

static bool is_refused(const ProtobufCMessageDescriptor *type, size_t size)
{
    const struct nodes_answer *refusal = request_limits_refusal(type, bytes_of(room, size));
    assert_true(refusal == NULL || refusal->code == GRPC_INVALID_ARGUMENT);
    return refusal != NULL;
}

static void a_request_may_be_as_large_as_a_node_takes_it(void **state)
{
    enum { APPEND_DRAFT = 1 };
    (void)state;
    memset(room, 0, sizeof room);
    assert_false(is_refused(append, REQUEST_ENTRY_MAX));
    assert_true(is_refused(append, REQUEST_ENTRY_MAX + 1));
    assert_false(is_refused(&zhurnal__v1__get_page_request__descriptor, REQUEST_QUERY_MAX));
    assert_true(is_refused(&zhurnal__v1__get_page_request__descriptor, REQUEST_QUERY_MAX + 1));
    assert_false(is_refused(&zhurnal__v1__put_file_request__descriptor, sizeof room));
    assert_false(is_refused(append, wrap(APPEND_DRAFT, REQUEST_DRAFT_MAX)));
    memset(room, 0, sizeof room);
    assert_true(is_refused(append, wrap(APPEND_DRAFT, REQUEST_DRAFT_MAX + 1)));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_text_of_an_entry_has_the_limit),
        cmocka_unit_test(a_request_may_be_as_large_as_a_node_takes_it)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
