/* A text that is written into memory with the functions of stdio. Single writes need no check: the
 * stream remembers a failure.
 *
 * Threads: one at a time. */
#ifndef BASE_MEMORY_TEXT_H
#define BASE_MEMORY_TEXT_H

#include <stdbool.h>
#include <stdio.h>

/* This struct must not move while it is open. A zeroed one is closed. */
struct memory_text {
    FILE *out;
    char *text; /* It is valid from a flush until the next write. */
    size_t size;
};

/* Returns false if there is no memory. The stream then stays closed. */
bool memory_text_open(struct memory_text *memory);

/* Updates `text` and `size`. Returns false if a write has failed, so the text is incomplete. */
bool memory_text_flush(struct memory_text *memory);

/* Returns the text, which the caller frees, and leaves its length in `size`. Returns NULL if a
 * write has failed, or if the stream was not open. */
char *memory_text_close(struct memory_text *memory) __attribute__((warn_unused_result));

#endif
