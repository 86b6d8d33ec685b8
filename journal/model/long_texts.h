/* Shortens long texts, for answers that are too large with them: see reading_fit().
 *
 * A shortened text has at most `most` bytes: whole letters, and then WORDS_SHORTENED. What is
 * returned lives in the arena. NULL: no memory. Threads: any. */
#ifndef JOURNAL_MODEL_LONG_TEXTS_H
#define JOURNAL_MODEL_LONG_TEXTS_H

#include "base/arena.h"
#include "base/bytes.h"

/* Returns a copy of the text, shortened if it has more than `most` bytes. */
char *long_texts_shorten(struct arena *arena, struct bytes text, size_t most);

/* Like guard_decode(), but shortens each long text first, so that the whole text takes no room in
 * the arena. The message must have passed the guard's check before. */
ProtobufCMessage *long_texts_decode(
    const ProtobufCMessageDescriptor *type, struct bytes encoded, size_t most, struct arena *arena);

#endif
