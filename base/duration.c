#include "base/duration.h"

#include "base/time_units.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct {
    uint64_t ms;
    const char *name;
} units[] = {{MS_IN_DAY, "d"}, {MS_IN_HOUR, "h"}, {MS_IN_MINUTE, "min"}, {MS_IN_S, "s"}};

const char *duration_text(int64_t ms, char text[DURATION_SIZE])
{
    uint64_t length = ms < 0 ? 0 - (uint64_t)ms : (uint64_t)ms;
    size_t i = 0;
    while (i < sizeof units / sizeof *units - 1 && length < 2 * units[i].ms) {
        i++;
    }
    (void)snprintf(text, DURATION_SIZE, "%" PRIu64 " %s", (length + units[i].ms / 2) / units[i].ms,
        units[i].name);
    return text;
}

bool duration_parse(const char *text, int64_t *ms)
{
    enum { DIGITS_MAX = 5 };
    size_t digits = strspn(text, "0123456789");
    const char *unit = text + digits + strspn(text + digits, " ");
    for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
        if (digits > 0 && digits <= DIGITS_MAX && strcmp(unit, units[i].name) == 0) {
            *ms = (int64_t)(strtoul(text, NULL, 10) * units[i].ms);
            return *ms > 0;
        }
    }
    return false;
}
