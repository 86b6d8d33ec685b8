/* The value of grpc-status-details-bin: an encoded google.rpc.Status
 * (proto/google/rpc/status.proto). Any thread. */
#ifndef RPC_STATUS_DETAILS_H
#define RPC_STATUS_DETAILS_H

#include "base/arena.h"
#include "base/buffer.h"
#include "base/bytes.h"
#include "base/grpc_code.h"

#define STATUS_DETAILS_VERDICT "type.googleapis.com/zhurnal.v1.Verdict"

enum {
    STATUS_DETAILS_ARENA = 4 << 20, /* A limit for the arena in which details are decoded. */
    STATUS_NUMBERS_MAX = 4,
};

/* The reason of a node whose data is older than the read allows, and the numbers that go with it:
 * how far it has applied the log, and the time of its newest entry. */
#define STATUS_REASON_TOO_OLD "DATA_TOO_OLD"
#define STATUS_TOO_OLD_INDEX  "index"
#define STATUS_TOO_OLD_NEWEST "newestEntryMs"

struct status_number {
    const char *name;
    uint64_t value;
};

/* The functions that encode append to out. They return STATUS_OK or STATUS_NO_MEMORY. */

/* Begins a Status without details. sentence may be NULL. */
int status_details_begin(struct buffer *out, enum grpc_code code, const char *sentence);
int status_details_add(struct buffer *out, const char *type_url, struct bytes value);
int status_details_add_message(struct buffer *out, const ProtobufCMessage *message);
/* Adds a google.rpc.LocalizedMessage. locale: "ru", "en". */
int status_details_add_text(struct buffer *out, const char *locale, const char *text);

/* Adds a google.rpc.BadRequest: the field at fault, and what is wrong with it. */
int status_details_add_violation(struct buffer *out, const char *field, const char *sentence);

/* Adds a google.rpc.ErrorInfo of the domain "zhurnal". The numbers are its metadata. */
int status_details_add_reason(
    struct buffer *out, const char *reason, const struct status_number *numbers, size_t count);

/* The functions that decode find nothing in details that are malformed. What they find is in the
 * arena. Its texts may be invalid UTF-8. */

bool status_details_has(struct bytes details, const char *type_url);
/* Finds the first detail of this type. */
bool status_details_find(
    struct bytes details, const char *type_url, struct arena *arena, struct bytes *value);
/* Finds and decodes the first detail of this type. Returns NULL if there is none, or if it is
 * empty. The type must not contain itself: decode such types by guard_decode(). */
const void *status_details_find_message(
    struct bytes details, const ProtobufCMessageDescriptor *type, struct arena *arena);
/* Returns the sentence in this language, as status_details_add_text() wrote it, or NULL. */
const char *status_details_find_text(struct bytes details, const char *locale, struct arena *arena);
/* Whether the details give this reason. If so, it sets the value of each number that they name. */
bool status_details_find_reason(
    struct bytes details, const char *reason, struct status_number *numbers, size_t count);

#endif
