#include "base/control_chars.h"

enum { DEL = 0x7F, DIRECTION_SIZE = 3 };

/* U+2028 … U+202E are line ends, embeddings and overrides. U+2066 … U+2069 are isolates. */
static int changes_direction(uint32_t character)
{
    return (character >= 0x2028 && character <= 0x202E) ||
        (character >= 0x2066 && character <= 0x2069);
}

size_t control_chars_at(const char *text, size_t size, uint32_t *character)
{
    const uint8_t *at = (const uint8_t *)text;
    if (size > 0 && (at[0] < ' ' || at[0] == DEL)) {
        *character = at[0];
        return 1;
    }
    if (size > 1 && at[0] == 0xC2 && at[1] >= 0x80 && at[1] < 0xA0) {
        *character = at[1];
        return 2;
    }
    if (size >= DIRECTION_SIZE && at[0] == 0xE2) {
        *character = 0x2000 | (uint32_t)(at[1] & 0x3F) << 6 | (uint32_t)(at[2] & 0x3F);
        return changes_direction(*character) ? DIRECTION_SIZE : 0;
    }
    return 0;
}
