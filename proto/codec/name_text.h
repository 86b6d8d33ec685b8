/* The name of a file may have any bytes, but a string of the API must be UTF-8. Pure. */
#ifndef PROTO_CODEC_NAME_TEXT_H
#define PROTO_CODEC_NAME_TEXT_H

#include <stddef.h>

/* Copies as much of text as fits. If the copy is not UTF-8, each non-ASCII byte becomes a '?'. */
void name_text(char *out, size_t size, const char *text);

#endif
