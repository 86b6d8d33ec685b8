#include "cli/common/fingerprint.h"

#include "base/hex.h"

#include <string.h>

enum { GROUP_SIZE = 2, GROUP_TEXT_SIZE = 2 * GROUP_SIZE + 1 };

const char *fingerprint_text(
    const uint8_t fingerprint[FINGERPRINT_SIZE], char text[FINGERPRINT_TEXT_SIZE])
{
    for (size_t i = 0; i < FINGERPRINT_SIZE / GROUP_SIZE; i++) {
        char *group = text + i * GROUP_TEXT_SIZE;
        (void)hex_encode(fingerprint + i * GROUP_SIZE, GROUP_SIZE, group);
        group[GROUP_TEXT_SIZE - 1] = '-';
    }
    text[FINGERPRINT_TEXT_SIZE - 1] = '\0';
    return text;
}

bool fingerprint_parse(const char *text, uint8_t fingerprint[FINGERPRINT_SIZE])
{
    char digits[2 * FINGERPRINT_SIZE + 1] = "";
    size_t count = 0;
    for (; *text != '\0'; text++) {
        if (strchr("-: ", *text) != NULL) {
            continue;
        }
        if (count == sizeof digits - 1) {
            return false;
        }
        digits[count++] = *text;
    }
    return hex_decode(digits, fingerprint, FINGERPRINT_SIZE);
}
