#include "journal/entry/ranges.h"

#include "proto/codec/decode.h"
#include "proto/codec/values.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

enum { DRAFT_EVENTS = 4, PATH_BITS = 16 };

/* ---- the table ---- */

static const struct field_range rows[] = {
#define RANGE(level, unit, lowest, highest, russian, fields) \
    {level, RANGE_##unit, lowest, highest, russian, fields},
#include "journal/entry/ranges.def"
#undef RANGE
};

bool ranges_apply_to(const ProtobufCFieldDescriptor *field)
{
    return field->type != PROTOBUF_C_TYPE_MESSAGE && field->type != PROTOBUF_C_TYPE_STRING &&
        field->type != PROTOBUF_C_TYPE_BOOL && field->type != PROTOBUF_C_TYPE_FIXED64;
}

/* full_name begins with a dot and the name of the message, as in ".Mark.number". */
static bool lists(const struct field_range *range, const char *full_name)
{
    const char *end = full_name + strlen(full_name);
    for (const char *word = range->fields; *word != '\0'; word += *word == ' ') {
        const bool is_end_of_name = *word == '*';
        word += is_end_of_name;
        const size_t size = strcspn(word, " ");
        if (size < (size_t)(end - full_name) && memcmp(end - size, word, size) == 0 &&
            (is_end_of_name || *(end - size - 1) == '.')) {
            return true;
        }
        word += size;
    }
    return false;
}

const struct field_range *ranges_find(
    const ProtobufCMessageDescriptor *type, const ProtobufCFieldDescriptor *field, uint32_t level)
{
    const ProtobufCEnumDescriptor *values = field->descriptor;
    char full_name[RANGES_NAME_SIZE];
    (void)snprintf(full_name, sizeof full_name, ".%s.%s", type->short_name,
        field->type == PROTOBUF_C_TYPE_ENUM ? values->short_name : field->name);
    for (size_t i = sizeof rows / sizeof *rows; i > 0; i--) {
        if (rows[i - 1].level <= level && lists(&rows[i - 1], full_name)) {
            return &rows[i - 1];
        }
    }
    return NULL;
}

/* ---- the checks of a level ---- */

/* Most fields are single 32-bit numbers. Each write checks many, so they have a fast path. */
struct number_check {
    uint32_t offset, lowest, width, field;
};

/* The check of any other field. It has either a range, or the checks of its message. */
struct field_check {
    /* The field needs no check while the 64 bits at this offset are at most `limit`: a list is
     * empty, a message is missing, or a number is small enough. */
    size_t offset;
    uint64_t limit;
    bool is_flat; /* The field is one message with only number_checks, such as a Mark. */
    const ProtobufCFieldDescriptor *field;
    const struct field_range *range;
    const struct checks *inner;
};

/* All checks for one type of message. */
struct checks {
    struct number_check *numbers, *numbers_end;
    struct field_check *fields, *fields_end;
};

struct ranges {
    struct checks of_event; /* The checks of Event's own fields, without its kinds. */
    struct checks of_kind[];
};

static bool is_alternative(const ProtobufCFieldDescriptor *field)
{
    return (field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0;
}

static bool is_single(const ProtobufCFieldDescriptor *field)
{
    return field->label != PROTOBUF_C_LABEL_REPEATED && !is_alternative(field);
}

static void add_field(struct checks *checks, struct field_check check)
{
    const ProtobufCFieldDescriptor *field = check.field;
    if (field->label == PROTOBUF_C_LABEL_REPEATED) {
        check.offset = field->quantifier_offset;
    } else if (is_single(field) && check.inner != NULL) {
        check.offset = field->offset;
        check.is_flat = check.inner->fields == check.inner->fields_end;
    } else if (is_single(field) && check.range != NULL && check.range->lowest == 0 &&
        (field->type == PROTOBUF_C_TYPE_INT64 || field->type == PROTOBUF_C_TYPE_UINT64)) {
        check.offset = field->offset;
        check.limit = (uint64_t)check.range->highest;
    } else {
        check.offset = offsetof(ProtobufCMessage, descriptor); /* Never NULL, so always checked. */
    }
    *checks->fields_end++ = check;
}

static void add_range(
    struct checks *checks, const ProtobufCFieldDescriptor *field, const struct field_range *range)
{
    if (range == NULL || range->unit == RANGE_ANY) {
        return;
    }
    if (is_single(field) &&
        (field->type == PROTOBUF_C_TYPE_UINT32 || field->type == PROTOBUF_C_TYPE_ENUM) &&
        range->lowest >= 0 && range->highest <= INT32_MAX) {
        *checks->numbers_end++ = (struct number_check){.offset = field->offset,
            .lowest = (uint32_t)range->lowest,
            .width = (uint32_t)(range->highest - range->lowest),
            .field = field->id};
    } else {
        add_field(checks, (struct field_check){.field = field, .range = range});
    }
}

/* Makes the checks for the first `count` fields of the type. Returns false if memory is lacking.
 * The function is recursive, and the schema limits how deep messages nest. */
static bool make_checks(struct checks *checks, const ProtobufCMessageDescriptor *type,
    unsigned count, uint32_t level, struct arena *arena)
{
    checks->numbers = checks->numbers_end = arena_alloc(arena, count * sizeof *checks->numbers);
    checks->fields = checks->fields_end = arena_alloc(arena, count * sizeof *checks->fields);
    if (checks->numbers == NULL || checks->fields == NULL) {
        return false;
    }
    for (unsigned i = 0; i < count; i++) {
        const ProtobufCFieldDescriptor *field = &type->fields[i];
        if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
            const ProtobufCMessageDescriptor *inner_type = field->descriptor;
            struct checks *inner = arena_alloc(arena, sizeof *inner);
            if (inner == NULL ||
                !make_checks(inner, inner_type, inner_type->n_fields, level, arena)) {
                return false;
            }
            add_field(checks, (struct field_check){.field = field, .inner = inner});
        } else if (ranges_apply_to(field)) {
            add_range(checks, field, ranges_find(type, field, level));
        }
    }
    return true;
}

const struct ranges *ranges_make(
    const ProtobufCMessageDescriptor *draft, uint32_t level, struct arena *arena)
{
    const ProtobufCFieldDescriptor *events = decode_find_field(draft, DRAFT_EVENTS);
    assert(events != NULL);
    const ProtobufCMessageDescriptor *event = events->descriptor;
    const size_t kinds = event->fields[event->n_fields - 1].id + 1;
    struct ranges *ranges = arena_alloc(arena, sizeof *ranges + kinds * sizeof *ranges->of_kind);
    bool ok = ranges != NULL;
    unsigned count = event->n_fields;
    for (; ok && is_alternative(&event->fields[count - 1]); count--) {
        const ProtobufCFieldDescriptor *kind = &event->fields[count - 1];
        const ProtobufCMessageDescriptor *type = kind->descriptor;
        ok = make_checks(&ranges->of_kind[kind->id], type, type->n_fields, level, arena);
    }
    return ok && make_checks(&ranges->of_event, event, count, level, arena) ? ranges : NULL;
}

/* ---- checking ---- */

static bool is_within(const struct field_check *check, struct values values, size_t i)
{
    int64_t value = 0;
    if (check->field->type == PROTOBUF_C_TYPE_BYTES) {
        value = (int64_t)((const ProtobufCBinaryData *)(const void *)values.at)[i].len;
    } else {
        const uint64_t bits = values_number(values, i);
        value = check->field->type == PROTOBUF_C_TYPE_INT32 ? (int32_t)bits : (int64_t)bits;
    }
    return (value >= check->range->lowest && value <= check->range->highest) ||
        (value == 0 && check->range->unit != RANGE_BYTES);
}

static inline uint64_t check_numbers(const struct checks *checks, const void *message)
{
    for (const struct number_check *check = checks->numbers; check != checks->numbers_end;
         check++) {
        uint32_t value;
        memcpy(&value, (const uint8_t *)message + check->offset, sizeof value);
        if (value - check->lowest > check->width && value != 0) {
            return check->field;
        }
    }
    return 0;
}

static uint64_t check_field(const struct field_check *check, const ProtobufCMessage *message);

static inline uint64_t check_fields(const struct checks *checks, const void *message)
{
    for (const struct field_check *check = checks->fields; check != checks->fields_end; check++) {
        const uint8_t *place = (const uint8_t *)message + check->offset;
        uint64_t bits;
        memcpy(&bits, place, sizeof bits);
        if (bits <= check->limit) {
            continue;
        }
        const uint64_t path = check->is_flat
            ? check_numbers(check->inner, *(const void *const *)(const void *)place)
            : check_field(check, message);
        if (path != 0) {
            return check->is_flat ? path << PATH_BITS | check->field->id : path;
        }
    }
    return 0;
}

static inline uint64_t check_message(const struct checks *checks, const void *message)
{
    const uint64_t path = check_fields(checks, message);
    return path != 0 ? path : check_numbers(checks, message);
}

/* Few events need this function, and the other events are checked faster if it is not inlined. */
__attribute__((noinline)) static uint64_t check_field(
    const struct field_check *check, const ProtobufCMessage *message)
{
    const struct values values = values_of(message, check->field);
    for (size_t i = 0; i < values.count; i++) {
        const uint64_t path =
            check->inner != NULL ? check_message(check->inner, values_pointer(values, i)) : 0;
        if (path != 0 || (check->inner == NULL && !is_within(check, values, i))) {
            return path << PATH_BITS | check->field->id;
        }
    }
    return 0;
}

uint64_t ranges_check(const struct ranges *ranges, const Zhurnal__V1__Event *event)
{
    /* All kinds share one pointer in a union, so any member gives the message. */
    const uint64_t path = check_message(&ranges->of_kind[event->kind_case], event->lesson_held);
    return path != 0 ? path << PATH_BITS | event->kind_case
                     : check_message(&ranges->of_event, event);
}

const struct field_range *ranges_explain(uint64_t path, char name[RANGES_NAME_SIZE])
{
    const ProtobufCMessageDescriptor *type = &zhurnal__v1__event__descriptor;
    name[0] = '\0';
    for (;; path >>= PATH_BITS) {
        const ProtobufCFieldDescriptor *field = decode_find_field(type, (uint16_t)path);
        if (field == NULL) {
            return NULL;
        }
        const size_t used = strlen(name);
        (void)snprintf(name + used, RANGES_NAME_SIZE - used, used > 0 ? ".%s" : "%s", field->name);
        if (field->type != PROTOBUF_C_TYPE_MESSAGE) {
            return ranges_find(type, field, UINT32_MAX);
        }
        type = field->descriptor;
    }
}
