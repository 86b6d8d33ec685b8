/* The protobuf message types of an entry, with the fields that each feature level knows. They are
 * built from messages.def. Threads: any, once they are built. */
#ifndef JOURNAL_LEVELS_H
#define JOURNAL_LEVELS_H

#include "journal/entry/ranges.h"
#include "journal/rules/decide.h"
#include "proto/codec/frozen.h"

extern const struct frozen_list levels_messages;

/* This struct must not move after levels_init(). */
struct levels {
    struct arena arena;
    struct entry_types at[JOURNAL_LEVEL_MAX + 1];       /* By level, from 1. */
    const struct ranges *ranges[JOURNAL_LEVEL_MAX + 1]; /* Allowed values of fields, or NULL. */
};

/* `draft` is the descriptor of zhurnal.v1.Draft. Returns STATUS_OK or STATUS_NO_MEMORY. After a
 * failure, levels_deinit() is not needed. */
int levels_init(
    struct levels *levels, const ProtobufCMessageDescriptor *draft, struct frozen_list list);
void levels_deinit(struct levels *levels);

/* Empties each field of a decoded message that is newer than the level of its entry, at any depth.
 * The validator has not seen such a field, and older nodes cannot, so it must count nowhere. Fields
 * up to level 12 stay, because releases have shown them. The caller must own the message. */
void levels_clear_newer_fields(const void *message, uint32_t level);

#endif
