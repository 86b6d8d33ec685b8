/* The name of a file may have any bytes, but a string of the API must be UTF-8. Pure. */
#ifndef PROTO_CODEC_NAME_TEXT_H
#define PROTO_CODEC_NAME_TEXT_H

#include <stddef.h>

/* Copies as much as fits. If that is no UTF-8, each byte outside ASCII becomes a question mark. */
void name_text(char *out, size_t size, const char *text);

#endif
