/* A school's time zone, as people name it. Threads: one, because it sets TZ for a moment. */
#ifndef CLI_SETUP_SCHOOL_TIME_ZONE_H
#define CLI_SETUP_SCHOOL_TIME_ZONE_H

#include <stdbool.h>
#include <stdint.h>

/* Takes an offset (+3, +05:30, UTC+3), one from Moscow (MSK, МСК+2), or a name of the system's
 * table (Asia/Yekaterinburg), which counts as it does today. False: the text is none of these. */
bool time_zone_parse(const char *text, int32_t *utc_offset_minutes);

#endif
