#include "portal/http/byte_range.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { DECIMAL = 10 };

/* A number that is too large becomes the largest one. False: there is no digit. */
static bool take_number(const char **at, uint64_t *number)
{
    size_t digits = strspn(*at, "0123456789");
    if (digits > 0) {
        *number = strtoull(*at, NULL, DECIMAL);
    }
    *at += digits;
    return digits > 0;
}

bool byte_range_parse(const char *header, uint64_t size, struct byte_range *range)
{
    static const char unit[] = "bytes=";
    uint64_t first = 0;
    uint64_t last = UINT64_MAX;
    *range = (struct byte_range){.count = size};
    if (header == NULL || strncasecmp(header, unit, strlen(unit)) != 0) {
        return false;
    }
    const char *at = header + strlen(unit);
    const bool has_first = take_number(&at, &first);
    if (*at++ != '-' || !(take_number(&at, &last) || has_first) || *at != '\0' || last < first) {
        return false;
    }
    if (has_first) {
        range->first = first < size ? first : size;
        range->count = (last < size ? last + 1 : size) - range->first;
    } else { /* "-10" means the last ten bytes. */
        range->count = last < size ? last : size;
        range->first = size - range->count;
    }
    return true;
}
