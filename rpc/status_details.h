/* The value of grpc-status-details-bin: an encoded google.rpc.Status
 * (proto/google/rpc/status.proto). It has three fields, so it is encoded and decoded here without
 * generated code. Any thread. */
#ifndef RPC_STATUS_DETAILS_H
#define RPC_STATUS_DETAILS_H

#include "proto/base/buffer.h"
#include "proto/base/bytes.h"
#include "proto/base/grpc_code.h"

#define STATUS_DETAILS_VERDICT "type.googleapis.com/zhurnal.v1.Verdict"
#define STATUS_DETAILS_TEXT    "type.googleapis.com/google.rpc.LocalizedMessage"
#define STATUS_DETAILS_BAD     "type.googleapis.com/google.rpc.BadRequest"
#define STATUS_DETAILS_INFO    "type.googleapis.com/google.rpc.ErrorInfo"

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
/* Adds a google.rpc.LocalizedMessage. locale: "ru", "en". */
int status_details_add_text(struct buffer *out, const char *locale, const char *text);

/* Adds a google.rpc.BadRequest: the field at fault, and what is wrong with it. */
int status_details_add_violation(struct buffer *out, const char *field, const char *sentence);

/* Adds a google.rpc.ErrorInfo of the domain "zhurnal". The numbers are its metadata. */
int status_details_add_reason(
    struct buffer *out, const char *reason, const struct status_number *numbers, size_t count);

/* Finds the first detail of this type. *value is borrowed from details. Returns STATUS_NOT_FOUND or
 * STATUS_MALFORMED otherwise. */
int status_details_find(struct bytes details, const char *type_url, struct bytes *value);
/* Finds the sentence in this language, as status_details_add_text() wrote it. */
int status_details_find_text(struct bytes details, const char *locale, struct bytes *text);
/* Whether the details give this reason. If so, it sets the value of each number that they name. */
bool status_details_find_reason(
    struct bytes details, const char *reason, struct status_number *numbers, size_t count);

#endif
