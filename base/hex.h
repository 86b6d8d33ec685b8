/* Hexadecimal text for bytes and ids, in lower case. */
#ifndef BASE_HEX_H
#define BASE_HEX_H

#include "base/bytes.h"

enum { HEX_ID_SIZE = 17 }; /* 16 digits of a 64-bit id, and the NUL. */

/* Writes the bytes as hexadecimal text. out must hold 2 * size + 1 bytes. Returns out. */
char *hex_encode(const void *data, size_t size, char *out);

/* Returns false unless text has exactly 2 * size digits. Accepts upper case. */
bool hex_decode(const char *text, void *out, size_t size);

/* Write and parse a node's id. It is written with 16 digits; 1 to 16 are accepted. 0 is no id. */
char *hex_id(uint64_t id, char out[HEX_ID_SIZE]);
bool hex_parse_id(const char *text, uint64_t *id);

#endif
