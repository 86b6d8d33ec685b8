#include "journal/levels.h"

#include "proto/codec/decode.h"
#include "proto/codec/values.h"

#include <string.h>

static const struct frozen_row rows[] = {
#define MESSAGE(name, level, size, ...) {#name, level, size, (const uint32_t[]){__VA_ARGS__, 0}},
#define OPTIONAL(name, field)
#include "journal/entry/messages.def"
#undef OPTIONAL
#undef MESSAGE
};

const struct frozen_list levels_messages = {rows, sizeof rows / sizeof *rows};

static bool adds_to_messages(struct frozen_list list, uint32_t level)
{
    for (size_t i = 0; i < list.count; i++) {
        if (list.rows[i].level == level) {
            return true;
        }
    }
    return false;
}

int levels_init(
    struct levels *levels, const ProtobufCMessageDescriptor *draft, struct frozen_list list)
{
    struct arena *arena = &levels->arena;
    struct entry_types types = {0};
    arena_init(arena, SIZE_MAX);
    for (uint32_t level = 1; level <= JOURNAL_LEVEL_MAX; level++) {
        if (adds_to_messages(list, level)) {
            types.draft = frozen_make(draft, list, level, arena);
            types.principal = frozen_make(&zhurnal__v1__principal__descriptor, list, level, arena);
        }
        types.level = level;
        levels->at[level] = types;
        levels->ranges[level] = level >= LEVEL_OF_FAMILIES && types.draft != NULL
            ? ranges_make(&types.draft->descriptor, level, arena)
            : NULL;
    }
    int status = arena->status;
    if (status != STATUS_OK) {
        levels_deinit(levels);
    }
    return status;
}

void levels_deinit(struct levels *levels)
{
    arena_reset(&levels->arena);
}

/* ---- fields that are newer than their entry ---- */

static bool is_kind_of_event(const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    return message->descriptor == &zhurnal__v1__event__descriptor &&
        (field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0;
}

static void clear_field(ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    const struct values values = values_of(message, field);
    uint8_t *start = (uint8_t *)message;
    if (field->label == PROTOBUF_C_LABEL_REPEATED) {
        memset(start + field->quantifier_offset, 0, sizeof(size_t));
    } else if (values.count > 0 && (field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0) {
        memset(start + field->quantifier_offset, 0, sizeof(uint32_t));
    } else if (values.count > 0 && field->type == PROTOBUF_C_TYPE_STRING) {
        memcpy(start + field->offset, &field->default_value, sizeof field->default_value);
    } else if (values.count > 0) {
        memset(start + field->offset, 0, values.size);
    }
}

/* The rows are in the order of their levels. The kind of an event is never cleared, because an
 * entry with a kind that is too new is refused, and its verdict says so. */
static void clear_own_fields(ProtobufCMessage *message, uint32_t level)
{
    for (size_t i = levels_messages.count; rows[i - 1].level > level; i--) {
        const struct frozen_row *row = &rows[i - 1];
        const bool is_its_row = strcmp(row->message, message->descriptor->short_name) == 0;
        for (const uint32_t *number = row->fields; is_its_row && *number != 0; number++) {
            const ProtobufCFieldDescriptor *field = decode_find_field(message->descriptor, *number);
            if (field != NULL && !is_kind_of_event(message, field)) {
                clear_field(message, field);
            }
        }
    }
}

void levels_clear_newer_fields(const void *message, uint32_t level)
{
    if (level >= JOURNAL_LEVEL_MAX || message == NULL) {
        return;
    }
    ProtobufCMessage *own = (ProtobufCMessage *)(uintptr_t)message;
    clear_own_fields(own, level > LEVEL_OF_SIGNATURES ? level : LEVEL_OF_SIGNATURES);
    if (own->descriptor == &zhurnal__v1__event__descriptor) {
        /* An event has more than a hundred kinds, and all of them share one pointer in a union. */
        const Zhurnal__V1__Event *event = message;
        levels_clear_newer_fields(event->replaces, level);
        levels_clear_newer_fields(event->kind_case != 0 ? event->lesson_held : NULL, level);
        return;
    }
    for (unsigned i = 0; i < own->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &own->descriptor->fields[i];
        const struct values values =
            field->type == PROTOBUF_C_TYPE_MESSAGE ? values_of(own, field) : (struct values){0};
        for (size_t k = 0; k < values.count; k++) {
            levels_clear_newer_fields(values_pointer(values, k), level);
        }
    }
}
