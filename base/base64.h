/* Base64 (RFC 4648), as JSON and gRPC's headers carry bytes. Pure; any thread. */
#ifndef BASE_BASE64_H
#define BASE_BASE64_H

#include "base/bytes.h"

#include <stdbool.h>

#define BASE64_SIZE(size) (((size) + 2) / 3 * 4)

/* Encodes data as base64 without padding. out must hold BASE64_SIZE(data.size) characters. Returns
 * how many were written. */
size_t base64_encode(struct bytes data, char *out);
/* Decodes base64, with or without padding, in the usual or the URL-safe alphabet. out must hold
 * text.size bytes. Returns false if the text is not base64. */
bool base64_decode(struct bytes text, uint8_t *out, size_t *size);

#endif
