/* Messages as proto3 JSON (https://protobuf.dev/programming-guides/json/), by their descriptors.
 * Written: field names in lowerCamelCase, enums by name, 64-bit numbers as strings, bytes in
 * base64; fields with their default value are left out.
 * Read: field names in either form, numbers as numbers or strings. An entry id may also have the
 * form in which it is shown: 32 hexadecimal digits, or a UUID with hyphens. An unknown field is an
 * error that names its path. Pure. */
#ifndef PROTO_CODEC_JSON_H
#define PROTO_CODEC_JSON_H

#include "base/arena.h"
#include "base/status.h"

#include <stdio.h>

enum { JSON_NESTING_MAX = 16 };

struct json_t; /* jansson's. */

/* The caller releases it by json_decref(). NULL: out of memory. */
struct json_t *json_of(const ProtobufCMessage *message);

/* One line without control characters, which are escaped: a terminal can show it. The caller frees
 * it. NULL: json is NULL, or out of memory. */
char *json_line(const struct json_t *json);

/* json_line() of the message. err may be NULL. */
int json_encode(const ProtobufCMessage *message, char **text, struct error *err);

/* All of text. *message is in the arena. STATUS_INVALID, with the path, or STATUS_NO_MEMORY. */
int json_decode(const ProtobufCMessageDescriptor *type, const char *text, size_t size,
    struct arena *arena, ProtobufCMessage **message, struct error *err);

/* One object after another. */
struct json_source {
    FILE *file;
    int line, column; /* Of what was read last; 0 before the first. */
};

/* The next of them. STATUS_NOT_FOUND: there is none, or the file does not read. What is not JSON is
 * named by its place in the file. */
int json_decode_next(const ProtobufCMessageDescriptor *type, struct json_source *source,
    struct arena *arena, ProtobufCMessage **message, struct error *err);

#endif
