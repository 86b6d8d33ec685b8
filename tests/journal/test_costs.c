/* The list of frozen sizes names every field that the judge can meet, and messages count by it as
 * they did when protobuf-c 1.4.1 allocated them. test_limit.c has what whole entries count. */
#include "base/hex.h"
#include "journal/levels.h"
#include "proto/codec/encode.h"
#include "proto/codec/guard.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

enum { LEVEL_RELEASED = LEVEL_OF_SIGNATURES, TYPES_MAX = 512, ADVICE_SIZE = 4096 };

/* ---- the list ---- */

struct types {
    const ProtobufCMessageDescriptor *at[TYPES_MAX];
    size_t count;
};

static void collect(struct types *types, const ProtobufCMessageDescriptor *type)
{
    for (size_t i = 0; i < types->count; i++) {
        if (types->at[i] == type) {
            return;
        }
    }
    assert_true(types->count < TYPES_MAX);
    types->at[types->count++] = type;
    for (unsigned i = 0; i < type->n_fields; i++) {
        if (type->fields[i].type == PROTOBUF_C_TYPE_MESSAGE) {
            collect(types, type->fields[i].descriptor);
        }
    }
}

static void collect_validated(struct types *types)
{
    types->count = 0;
    collect(types, &zhurnal__v1__draft__descriptor);
    collect(types, &zhurnal__v1__principal__descriptor);
}

static unsigned rows_naming(const ProtobufCMessageDescriptor *type, uint32_t field)
{
    unsigned count = 0;
    for (size_t i = 0; i < levels_messages.count; i++) {
        const struct frozen_row *row = &levels_messages.rows[i];
        for (const uint32_t *number = row->fields; *number != 0; number++) {
            count += *number == field && strcmp(row->message, type->short_name) == 0;
        }
    }
    return count;
}

static size_t listed_size(const ProtobufCMessageDescriptor *type)
{
    size_t size = 0;
    for (size_t i = 0; i < levels_messages.count; i++) {
        const struct frozen_row *row = &levels_messages.rows[i];
        size += strcmp(row->message, type->short_name) == 0 ? row->size : 0;
    }
    return size;
}

/* The row that the message lacks, or "". A message without fields has the one number 0. */
static const char *missing_row(const ProtobufCMessageDescriptor *type)
{
    static char row[ADVICE_SIZE];
    char fields[ADVICE_SIZE / 2] = "";
    size_t listed = listed_size(type);
    for (unsigned i = 0; i < type->n_fields; i++) {
        size_t used = strlen(fields);
        if (rows_naming(type, type->fields[i].id) == 0) {
            (void)snprintf(fields + used, sizeof fields - used, ", %u", type->fields[i].id);
        }
    }
    (void)snprintf(row, sizeof row, "MESSAGE(%s, %d, %zu%s)", type->short_name, JOURNAL_LEVEL_MAX,
        type->sizeof_message > listed ? type->sizeof_message - listed : 0,
        fields[0] != '\0' ? fields : ", 0");
    return fields[0] != '\0' || listed == 0 ? row : "";
}

static void every_message_and_field_has_a_frozen_size(void **state)
{
    (void)state;
    struct types types;
    bool is_complete = true;
    collect_validated(&types);
    for (size_t i = 0; i < types.count; i++) {
        const char *row = missing_row(types.at[i]);
        if (row[0] != '\0') {
            print_error("%s\n", row);
            is_complete = false;
        }
    }
    if (!is_complete) {
        fail_msg("the judge does not see these fields: add the rows above to the end of "
                 "journal/entry/messages.def");
    }
}

static void a_new_field_or_message_is_told_its_row(void **state)
{
    (void)state;
    const ProtobufCFieldDescriptor fields[] = {{.id = 1}, {.id = 2}, {.id = 70}};
    ProtobufCMessageDescriptor grown = {.short_name = "EventRef",
        .sizeof_message = listed_size(&zhurnal__v1__event_ref__descriptor) + 8,
        .fields = fields,
        .n_fields = 3};
    char row[ADVICE_SIZE];
    (void)snprintf(row, sizeof row, "MESSAGE(EventRef, %d, 8, 70)", JOURNAL_LEVEL_MAX);
    assert_string_equal(missing_row(&grown), row);
    grown.short_name = "Unheard";
    grown.sizeof_message = 48;
    (void)snprintf(row, sizeof row, "MESSAGE(Unheard, %d, 48, 1, 2, 70)", JOURNAL_LEVEL_MAX);
    assert_string_equal(missing_row(&grown), row);
}

static void check_fields(const struct frozen_row *row, const ProtobufCMessageDescriptor *type)
{
    for (const uint32_t *number = row->fields; *number != 0; number++) {
        if (protobuf_c_message_descriptor_get_field(type, *number) == NULL ||
            rows_naming(type, *number) != 1) {
            fail_msg("%s: field %u does not exist, or has two rows", row->message, *number);
        }
    }
}

static void every_row_names_fields_that_exist(void **state)
{
    (void)state;
    struct types types;
    collect_validated(&types);
    for (size_t i = 0; i < levels_messages.count; i++) {
        const struct frozen_row *row = &levels_messages.rows[i];
        size_t k = 0;
        while (k < types.count && strcmp(types.at[k]->short_name, row->message) != 0) {
            k++;
        }
        if (k == types.count || row->level < 1 || row->level > JOURNAL_LEVEL_MAX) {
            fail_msg("%s: no such message in an entry, or no such level", row->message);
        } else {
            check_fields(row, types.at[k]);
        }
    }
}

static void rows_of_released_levels_never_change(void **state)
{
    (void)state;
    struct sha256 sha;
    uint8_t hash[SHA256_SIZE];
    char text[2 * SHA256_SIZE + 1];
    sha256_init(&sha);
    for (size_t i = 0; i < levels_messages.count; i++) {
        const struct frozen_row *row = &levels_messages.rows[i];
        if (row->level <= LEVEL_RELEASED) {
            sha256_update(&sha, row->message, strlen(row->message));
            sha256_update_u32(&sha, row->level);
            sha256_update_u32(&sha, row->size);
            for (const uint32_t *number = row->fields; *number != 0; number++) {
                sha256_update_u32(&sha, *number);
            }
        }
    }
    sha256_final(&sha, hash);
    if (strcmp(hex_encode(hash, sizeof hash, text),
            "f98c5f8699e1f25efc6ff6d8c38202698712429303a25c0f79bf38cee433100d") != 0) {
        fail_msg("old logs would get other verdicts: take back the change to messages.def, "
                 "and add a row of level %d (the hash is %s)",
            JOURNAL_LEVEL_MAX, text);
    }
}

static void check_no_oneof(const ProtobufCMessageDescriptor *type)
{
    for (unsigned i = 0; i < type->n_fields; i++) {
        if ((type->fields[i].flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0) {
            fail_msg("%s.%s: take it out of its oneof", type->short_name, type->fields[i].name);
        }
    }
}

/* A field may stand twice on the wire. protobuf-c then merges the two messages, and fails if
 * neither has chosen a field of a oneof. So a new oneof would make old entries undecodable. */
static void a_released_message_that_may_be_merged_gets_no_oneof(void **state)
{
    (void)state;
    check_no_oneof(&zhurnal__v1__actor__descriptor);
    check_no_oneof(&zhurnal__v1__event_ref__descriptor);
    check_no_oneof(&zhurnal__v1__mark__descriptor);
    check_no_oneof(&zhurnal__v1__notice_ref__descriptor);
}

/* ---- all forms on the wire ---- */

enum { DRAFTS = 20000, BYTES_MAX = 8 << 10, VALUE_MAX = 40, DEPTH_MAX = 4 };

struct writer {
    uint8_t bytes[BYTES_MAX];
    size_t size;
};

static void put(struct writer *out, const void *data, size_t size)
{
    if (size <= sizeof out->bytes - out->size) {
        memcpy(out->bytes + out->size, data, size);
        out->size += size;
    }
}

/* Now and then with a byte more than it needs. */
static void put_number(struct writer *out, struct random_stream *random, uint64_t number)
{
    bool is_padded = number < 0x80 && random_below(random, 60) == 0;
    for (; number >= 0x80 || is_padded; number >>= 7, is_padded = false) {
        put(out, &(uint8_t){(uint8_t)(number | 0x80)}, 1);
    }
    put(out, &(uint8_t){(uint8_t)number}, 1);
}

static void put_scalar(struct writer *out, struct random_stream *random, enum wire_type wire)
{
    uint64_t value = random_next(random) >> random_below(random, 64);
    if (wire == WIRE_VARINT) {
        put_number(out, random, value);
    } else {
        put(out, &value, wire == WIRE_FIXED64 ? sizeof(uint64_t) : sizeof(uint32_t));
    }
}

static void put_message(struct writer *out, struct random_stream *random,
    const ProtobufCMessageDescriptor *type, unsigned depth);

/* field NULL: an unknown one. */
static void put_field(struct writer *out, struct random_stream *random,
    const ProtobufCFieldDescriptor *field, unsigned depth)
{
    static const enum wire_type wires[] = {WIRE_VARINT, WIRE_FIXED64, WIRE_BYTES, WIRE_FIXED32};
    enum wire_type wire = field != NULL ? guard_wire_type(field) : wires[random_below(random, 4)];
    bool is_packed = field != NULL && wire != WIRE_BYTES &&
        field->label == PROTOBUF_C_LABEL_REPEATED && random_below(random, 3) > 0;
    uint64_t number = field != NULL ? field->id : 5000 + random_below(random, 1 << 20);
    put_number(out, random, number << 3 | (is_packed ? WIRE_BYTES : wire));
    if (wire != WIRE_BYTES && !is_packed) {
        put_scalar(out, random, wire);
        return;
    }
    struct writer value;
    value.size = 0;
    if (field != NULL && field->type == PROTOBUF_C_TYPE_MESSAGE) {
        put_message(&value, random, field->descriptor, depth + 1);
    } else {
        for (unsigned count = random_below(random, VALUE_MAX); count > 0; count--) {
            is_packed ? put_scalar(&value, random, wire) : put(&value, "a", 1);
        }
    }
    put_number(out, random, value.size);
    put(out, value.bytes, value.size);
}

/* Fields in any order, and any number of times. */
static void put_message(struct writer *out, struct random_stream *random,
    const ProtobufCMessageDescriptor *type, unsigned depth)
{
    bool is_long = random_below(random, 50) == 0;
    unsigned count = depth > DEPTH_MAX ? 0 : random_below(random, is_long ? 130 : 5);
    for (; count > 0; count--) {
        bool is_unknown = type->n_fields == 0 || random_below(random, 12) == 0;
        unsigned i = is_unknown ? 0 : random_below(random, type->n_fields);
        put_field(out, random, is_unknown ? NULL : &type->fields[i], depth + is_long);
    }
}

/* Gives the types the sizes of this build, which are the ones that protobuf-c allocates. */
static void thaw(const struct frozen_type *root)
{
    struct types types = {0};
    collect(&types, &root->descriptor);
    for (size_t i = 0; i < types.count; i++) {
        ((struct frozen_type *)(uintptr_t)types.at[i])->size = types.at[i]->sizeof_message;
    }
}

static void every_form_counts_what_protobuf_c_allocates(void **state)
{
    (void)state;
    struct levels levels;
    struct random_stream random = {1};
    unsigned decoded[2] = {0};
    assert_int_equal(
        levels_init(&levels, &zhurnal__v1__draft__descriptor, levels_messages), STATUS_OK);
    const struct frozen_type *draft = levels.at[LEVEL_RELEASED].draft;
    thaw(draft);
    for (unsigned i = 0; i < DRAFTS; i++) {
        struct writer out;
        struct arena ours;
        struct arena theirs;
        bool is_plain;
        out.size = 0;
        put_message(&out, &random, &draft->descriptor, 0);
        const struct bytes encoded = bytes_of(out.bytes, out.size);
        arena_init(&ours, SIZE_MAX);
        arena_init(&theirs, SIZE_MAX);
        const ProtobufCMessage *message = frozen_decode(draft, encoded, &ours, &is_plain);
        const ProtobufCMessage *expected =
            guard_check(&draft->descriptor, encoded, NULL) == STATUS_OK
            ? protobuf_c_message_unpack(&draft->descriptor, &theirs.allocator, out.size, out.bytes)
            : NULL;
        assert_int_equal(message != NULL, expected != NULL);
        if (message != NULL) {
            struct bytes a;
            struct bytes b;
            assert_int_equal(ours.used, theirs.used);
            assert_true(encode_message(message, &ours, &a) && encode_message(expected, &ours, &b));
            assert_true(bytes_equal(a, b));
            decoded[is_plain]++;
        }
        arena_reset(&ours);
        arena_reset(&theirs);
    }
    assert_true(decoded[false] > DRAFTS / 5 && decoded[true] > DRAFTS / 5);
    levels_deinit(&levels);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_message_and_field_has_a_frozen_size),
        cmocka_unit_test(a_new_field_or_message_is_told_its_row),
        cmocka_unit_test(every_row_names_fields_that_exist),
        cmocka_unit_test(rows_of_released_levels_never_change),
        cmocka_unit_test(a_released_message_that_may_be_merged_gets_no_oneof),
        cmocka_unit_test(every_form_counts_what_protobuf_c_allocates),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
