/* Builds a text piece by piece, such as the contents of a file. */
#ifndef CLI_COMMON_TEXT_BUFFER_H
#define CLI_COMMON_TEXT_BUFFER_H

#include "base/buffer.h"

/* Appends formatted text. Ends the program if there is no memory. */
void text_buffer_add(struct buffer *text, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

#endif
