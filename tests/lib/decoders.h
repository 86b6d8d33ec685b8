/* Compares the decoder for messages in their plain form with protobuf-c, which knows all forms. */
#ifndef TESTS_LIB_DECODERS_H
#define TESTS_LIB_DECODERS_H

#include "base/bytes.h"

#include <protobuf-c/protobuf-c.h>

#include <stdbool.h>
#include <stddef.h>

/* What differs between the two; NULL: nothing. What is not in plain form has no difference, and
 * *is_plain is then false. limit: of the arena. */
const char *decoders_differ(
    const ProtobufCMessageDescriptor *type, struct bytes encoded, size_t limit, bool *is_plain);

#endif
