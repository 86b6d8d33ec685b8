/* Compares the beginning or the end of a text, byte by byte. Any thread. */
#ifndef BASE_TEXT_MATCH_H
#define BASE_TEXT_MATCH_H

#include <stdbool.h>
#include <string.h>

static inline bool text_begins_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

static inline bool text_ends_with(const char *text, const char *end)
{
    const size_t size = strlen(text);
    return size >= strlen(end) && strcmp(text + size - strlen(end), end) == 0;
}

#endif
