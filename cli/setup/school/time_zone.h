/* Parses a school's time zone. Threads: one, because this sets TZ for a moment. */
#ifndef CLI_SETUP_SCHOOL_TIME_ZONE_H
#define CLI_SETUP_SCHOOL_TIME_ZONE_H

#include <stdbool.h>
#include <stdint.h>

/* Accepts an offset from UTC (+3, +05:30, UTC+3) or from Moscow (MSK, МСК+2), or a name of the
 * system's table (Asia/Yekaterinburg), whose offset of today is used. False: any other text. */
bool time_zone_parse(const char *text, int32_t *utc_offset_minutes);

#endif
