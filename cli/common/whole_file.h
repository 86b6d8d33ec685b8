/* Reads a file at once. Writes a small one so that a crash leaves either all of it, or the file as
 * it was. */
#ifndef CLI_COMMON_WHOLE_FILE_H
#define CLI_COMMON_WHOLE_FILE_H

#include "base/buffer.h"
#include "base/status.h"

#include <sys/types.h>

/* Appends the file, which may be a pipe, to `contents`. STATUS_TOO_LARGE: it has more than size_max
 * bytes. */
int whole_file_read(const char *path, size_t size_max, struct buffer *contents, struct error *err);

/* Replaces the file unless it is so already. Flushes it and its directory. */
int whole_file_write(const char *path, struct bytes contents, mode_t mode, struct error *err);

/* Appends to a text that is being put together. It ends the program if there is no memory. */
void whole_file_add(struct buffer *text, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

#endif
