/* The values that are allowed for the numbers, enums and bytes in events (ranges.def). Threads:
 * any, after ranges_make(). */
#ifndef JOURNAL_ENTRY_RANGES_H
#define JOURNAL_ENTRY_RANGES_H

#include "base/arena.h"
#include <zhurnal/v1/entry.pb-c.h>

/* The first and last day that an event may name. They decide verdicts, so they never change, and
 * every read call accepts them. Imports take dates from 1900 on. The last day leaves a margin, as
 * reads look at the months around a day, and use 9999 for "no end". */
enum { RANGES_FIRST_DAY = 19000101, RANGES_LAST_DAY = 99971231 };

enum range_unit { RANGE_ANY, RANGE_NUMBER, RANGE_DAY, RANGE_BYTES };

/* A row of ranges.def. */
struct field_range {
    uint32_t level;
    enum range_unit unit;
    int64_t lowest, highest;
    const char *russian;
    const char *fields;
};

/* Whether the field needs a row in ranges.def. Messages, texts, flags and ids need none. */
bool ranges_apply_to(const ProtobufCFieldDescriptor *field);
/* Returns the field's range at this feature level, or NULL if ranges.def has none up to it. */
const struct field_range *ranges_find(
    const ProtobufCMessageDescriptor *type, const ProtobufCFieldDescriptor *field, uint32_t level);

/* The ranges of one feature level, prepared so that a check needs no lookup by name. `draft` is the
 * Draft type as that level knows it. The result lives in the arena. NULL: no memory. */
struct ranges;
const struct ranges *ranges_make(
    const ProtobufCMessageDescriptor *draft, uint32_t level, struct arena *arena);

/* Returns 0 if all values of the event are in their ranges. Otherwise returns the path of a bad
 * field: the field numbers that lead to it from Event, 16 bits each, the first in the lowest. */
uint64_t ranges_check(const struct ranges *ranges, const Zhurnal__V1__Event *event);

/* Writes a path with names, such as "mark_set.mark.number", and returns the newest range of its
 * field. NULL: only a newer version knows the field. */
enum { RANGES_NAME_SIZE = 96 };
const struct field_range *ranges_explain(uint64_t path, char name[RANGES_NAME_SIZE]);

#endif
