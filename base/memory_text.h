/* A text that is written into memory with the functions of stdio. Single writes need no check: the
 * stream remembers a failure.
 *
 * Threads: one at a time. */
#ifndef BASE_MEMORY_TEXT_H
#define BASE_MEMORY_TEXT_H

#include <stdbool.h>
#include <stdio.h>

/* It must not move while it is open. A zeroed one is closed. */
struct memory_text {
    FILE *out;
    char *text; /* It is valid from a flush until the next write. */
    size_t size;
};

/* False: there is no memory, and it stays closed. */
bool memory_text_open(struct memory_text *memory);

/* Brings `text` and `size` up to date. False: the text lacks something that was written. */
bool memory_text_flush(struct memory_text *memory);

/* Returns the text, which the caller frees, and leaves its length in `size`. NULL: it lacks
 * something that was written, or was not open. */
char *memory_text_close(struct memory_text *memory) __attribute__((warn_unused_result));

#endif
