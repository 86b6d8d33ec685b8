/* The pieces of the text formats in this folder. Each value has exactly one spelling, because the
 * texts are signed. A `take` function removes a piece from the front of *rest, or returns false.
 * Pure; any thread. */
#ifndef PROTO_PROOF_PROOF_TEXT_H
#define PROTO_PROOF_PROOF_TEXT_H

#include "base/base64.h"

bool proof_take_word(struct bytes *rest, const char *word);
/* Sets *piece to the bytes before the first `end`, and removes them and that character. */
bool proof_take_until(struct bytes *rest, char end, struct bytes *piece);
/* Parses a decimal number without leading zeros, and removes it and the character `end`. */
bool proof_take_number(struct bytes *rest, char end, uint64_t *value);

/* Writes standard base64 with padding, and returns out. out needs BASE64_SIZE(size) + 1 bytes. */
char *proof_base64(const void *data, size_t size, char *out);
/* Decodes base64. False unless the text is exactly what proof_base64() writes for `size` bytes. */
bool proof_unbase64(struct bytes text, uint8_t *out, size_t size);
/* Like proof_unbase64(), for lower-case hexadecimal digits. */
bool proof_unhex(struct bytes text, uint8_t *out, size_t size);

#endif
