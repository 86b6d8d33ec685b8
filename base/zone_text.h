/* An offset from UTC as text. Pure; any thread. */
#ifndef BASE_ZONE_TEXT_H
#define BASE_ZONE_TEXT_H

#include "base/time_units.h"

#include <stdio.h>
#include <stdlib.h>

enum { ZONE_TEXT_SIZE = 16 };

/* Formats the offset as "+03:00", and returns text. */
static inline const char *zone_text(int minutes, char text[ZONE_TEXT_SIZE])
{
    (void)snprintf(text, ZONE_TEXT_SIZE, "%c%02d:%02d", minutes < 0 ? '-' : '+',
        abs(minutes / MINUTES_IN_HOUR), abs(minutes % MINUTES_IN_HOUR));
    return text;
}

#endif
