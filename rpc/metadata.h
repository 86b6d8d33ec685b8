/* Encodes and decodes the values of gRPC headers
 * (https://github.com/grpc/grpc/blob/master/doc/PROTOCOL-HTTP2.md). Any thread. */
#ifndef RPC_METADATA_H
#define RPC_METADATA_H

#include "base/bytes.h"
#include "base/grpc_code.h"

enum {
    METADATA_TIMEOUT_SIZE = 12,                    /* Including the NUL. */
    METADATA_TIMEOUT_MAX_MS = 1000 * 60 * 60 * 24, /* One day. */
    METADATA_AGE_DIGITS = 15,
    METADATA_AGE_SIZE = METADATA_AGE_DIGITS + 1,
};

#define METADATA_MAX_AGE "zhurnal-max-age-ms" /* A header of a request. */
#define METADATA_AGE     "zhurnal-age-ms"     /* A trailer. */

/* Reads grpc-timeout, for example "100m". Rounds up to milliseconds and limits the result to
 * METADATA_TIMEOUT_MAX_MS. Returns false if text is invalid. */
bool metadata_timeout_decode(struct bytes text, uint64_t *ms);
/* Writes grpc-timeout, and returns its length. ms is between 1 and METADATA_TIMEOUT_MAX_MS. */
size_t metadata_timeout_encode(uint64_t ms, char out[METADATA_TIMEOUT_SIZE]);

/* Reads the value of METADATA_MAX_AGE or METADATA_AGE: 1 to METADATA_AGE_DIGITS decimal digits.
 * Returns false if text is anything else. */
bool metadata_age_decode(struct bytes text, uint64_t *ms);
/* Writes an age and returns its length. With over METADATA_AGE_DIGITS digits, it is "unknown". */
size_t metadata_age_encode(uint64_t ms, char out[METADATA_AGE_SIZE]);

/* Encodes grpc-message: everything except printable ASCII becomes %XX. Stops when out is full,
 * never inside an escape. Returns the length, without a NUL. */
size_t metadata_percent_encode(const char *text, char *out, size_t capacity);
/* Invalid escapes are copied unchanged. The result is cut to fit and always ends with a NUL. */
void metadata_percent_decode(struct bytes text, char *out, size_t capacity);

/* Reads grpc-status; GRPC_UNKNOWN if text is invalid. */
enum grpc_code metadata_code_decode(struct bytes text);

/* These return the gRPC status for a call that ended without grpc-status. */
enum grpc_code metadata_code_of_http(int http_status);
enum grpc_code metadata_code_of_http2(uint32_t http2_error);

#endif
