/* Characters that steer a terminal instead of being shown. Text from people, servers and the log
 * may hold them; nothing that is printed may. Pure; any thread. */
#ifndef BASE_CONTROL_CHARS_H
#define BASE_CONTROL_CHARS_H

#include <stddef.h>
#include <stdint.h>

/* The character that the UTF-8 text begins with, if it is a control character: C0, DEL, C1, or one
 * that changes the direction of the text around it. Returns how many bytes it takes; 0: it is none.
 */
size_t control_chars_at(const char *text, size_t size, uint32_t *character);

#endif
