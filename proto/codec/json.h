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

struct json_t; /* This is the type of the library jansson. */

/* Returns the message as JSON, or NULL without memory. The caller calls json_decref(). */
struct json_t *json_of(const ProtobufCMessage *message);

/* Returns the JSON as one line that a terminal can show: control characters are escaped. The caller
 * frees it. NULL: json is NULL, or out of memory. */
char *json_line(const struct json_t *json);

/* Sets *text to the message as one line of JSON, like json_line(). err may be NULL. */
int json_encode(const ProtobufCMessage *message, char **text, struct error *err);

/* Decodes text into *message, in the arena. STATUS_INVALID (with the path) or STATUS_NO_MEMORY. */
int json_decode(const ProtobufCMessageDescriptor *type, const char *text, size_t size,
    struct arena *arena, ProtobufCMessage **message, struct error *err);

/* A file with a sequence of JSON objects. */
struct json_source {
    FILE *file;
    int line, column; /* The position that was read last; 0 at first. */
};

/* Decodes the next object. STATUS_NOT_FOUND: there is none, or the file cannot be read. For invalid
 * JSON, err names the position in the file. */
int json_decode_next(const ProtobufCMessageDescriptor *type, struct json_source *source,
    struct arena *arena, ProtobufCMessage **message, struct error *err);

#endif
