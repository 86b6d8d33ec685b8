#include "proto/codec/name_text.h"

#include "proto/codec/guard.h"

#include <stdio.h>

enum { ASCII_MAX = 0x7f };

void name_text(char *out, size_t size, const char *text)
{
    (void)snprintf(out, size, "%s", text);
    bool is_valid = guard_is_text(bytes_of_text(out));
    for (char *at = out; !is_valid && *at != '\0'; at++) {
        if ((unsigned char)*at > ASCII_MAX) {
            *at = '?';
        }
    }
}
