/* Every message of the contract, with every field filled. */
#ifndef TESTS_LIB_MESSAGES_H
#define TESTS_LIB_MESSAGES_H

#include "base/arena.h"

enum { MESSAGES_MAX = 512 };

struct message_types {
    const ProtobufCMessageDescriptor *list[MESSAGES_MAX];
    size_t count;
};

void message_types(struct message_types *types);

/* Other variants have other values, and of fields that exclude each other another one. */
const ProtobufCMessage *message_fill(
    const ProtobufCMessageDescriptor *type, unsigned variant, struct arena *arena);

#endif
