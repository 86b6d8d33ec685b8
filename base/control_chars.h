/* Finds characters that control a terminal instead of being shown. Text from people, servers and
 * the log may contain them, but printed text must not. Pure; any thread. */
#ifndef BASE_CONTROL_CHARS_H
#define BASE_CONTROL_CHARS_H

#include <stddef.h>
#include <stdint.h>

/* If the UTF-8 text begins with a control character (C0, DEL, C1, or one that changes the direction
 * of the text around it), sets *character and returns its size in bytes. Otherwise returns 0. */
size_t control_chars_at(const char *text, size_t size, uint32_t *character);

#endif
