/* Encodes a message as protobuf_c_message_pack() does, to the same bytes, but in one pass.
 *
 * It writes from the last byte to the first, so the length of an inner message is known when it is
 * put before it. protobuf-c counts an inner message anew for each message around it. */
#ifndef PROTO_CODEC_ENCODE_H
#define PROTO_CODEC_ENCODE_H

#include "base/arena.h"
#include "base/bytes.h"

/* Encodes the message into the arena. If it returns false, arena->status has the reason. */
bool encode_message(const ProtobufCMessage *message, struct arena *arena, struct bytes *encoded);

#endif
