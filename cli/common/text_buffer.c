#include "cli/common/text_buffer.h"

#include "cli/common/command.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

void text_buffer_add(struct buffer *text, const char *format, ...)
{
    char *piece = NULL;
    va_list arguments;
    va_start(arguments, format);
    int size = vasprintf(&piece, format, arguments);
    va_end(arguments);
    if (size < 0 || buffer_append(text, piece, (size_t)size) != STATUS_OK) {
        say("out of memory");
        _exit(EXIT_REFUSED);
    }
    free(piece);
}
