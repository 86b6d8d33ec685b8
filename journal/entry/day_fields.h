/* Finds dates that do not exist, such as 20260231. The rules cannot calculate with them, so no
 * release has accepted a request with one. Day 0 means none. Allocates nothing; any thread. */
#ifndef JOURNAL_ENTRY_DAY_FIELDS_H
#define JOURNAL_ENTRY_DAY_FIELDS_H

#include "proto/codec/wire.h"

#include <protobuf-c/protobuf-c.h>

bool day_field_is_impossible(const ProtobufCFieldDescriptor *field, const struct wire_field *wire);

/* Whether any field that `type` knows, also in nested messages, has a date that does not exist. */
bool day_fields_have_impossible(const ProtobufCMessageDescriptor *type, struct bytes encoded);

#endif
