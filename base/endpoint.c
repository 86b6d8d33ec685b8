#include "base/endpoint.h"

#include <stdlib.h>
#include <string.h>

bool endpoint_split(const char *text, char *host, size_t host_size, int *port)
{
    enum { DIGITS_MAX = 5, PORT_MAX = 65535 };
    const char *colon = strrchr(text, ':');
    size_t digits = colon != NULL ? strspn(colon + 1, "0123456789") : 0;
    bool is_padded = digits > 1 && colon[1] == '0';
    if (digits == 0 || digits > DIGITS_MAX || is_padded || colon[1 + digits] != '\0') {
        return false;
    }
    size_t size = (size_t)(colon - text);
    if (size >= 2 && text[0] == '[' && text[size - 1] == ']') {
        text++;
        size -= 2;
    } else if (memchr(text, ':', size) != NULL) {
        return false;
    }
    if (size == 0 || size >= host_size) {
        return false;
    }
    memcpy(host, text, size);
    host[size] = '\0';
    *port = (int)strtol(colon + 1, NULL, 10);
    return *port <= PORT_MAX;
}
