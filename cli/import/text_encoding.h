/* Text files as people save them on Windows: in UTF-8 or Windows-1251, with any line ends. */
#ifndef CLI_IMPORT_TEXT_ENCODING_H
#define CLI_IMPORT_TEXT_ENCODING_H

#include "proto/base/arena.h"
#include "proto/base/bytes.h"

/* The content in UTF-8, without a byte order mark, with "\n" at the ends of lines and a zero behind
 * it. Allocated from the arena. NULL: no memory (see arena->status), or it is text in neither. */
char *text_encoding_read(struct arena *arena, struct bytes content);

#endif
