#include "cli/setup/school/time_zone.h"

#include "cli/common/command.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

enum { HOUR = 60, MOSCOW = 3 * HOUR, LEAST = -12 * HOUR, MOST = 14 * HOUR, DECIMAL = 10 };

static const struct {
    const char *name;
    int32_t minutes;
} ORIGINS[] = {{"UTC", 0}, {"GMT", 0}, {"MSK", MOSCOW}, {"МСК", MOSCOW}, {"мск", MOSCOW},
    {"Москва", MOSCOW}, {"Europe/Moscow", MOSCOW}, {"Moscow", MOSCOW}, {"", 0}};

/* Parses an offset such as "+3", "-03:30" or "0530". The text may also be empty. */
static bool parse_offset(const char *text, int32_t *minutes)
{
    static const char MINUS[] = "\u2212";
    bool is_minus = strncmp(text, MINUS, strlen(MINUS)) == 0;
    bool is_behind = is_minus || text[0] == '-';
    const char *digits = text +
        (is_minus                                  ? strlen(MINUS)
                : text[0] == '-' || text[0] == '+' ? 1
                                                   : 0);
    size_t count = strspn(digits, "0123456789");
    size_t of_hours = count == 4 ? 2 : count;
    const char *rest = digits + of_hours + (digits[of_hours] == ':' ? 1 : 0);
    int32_t hours = 0;
    int32_t more = 0;
    *minutes = 0;
    if (text[0] == '\0') {
        return true;
    }
    if (of_hours < 1 || of_hours > 2) {
        return false;
    }
    for (size_t i = 0; i < of_hours; i++) {
        hours = hours * DECIMAL + (digits[i] - '0');
    }
    if (digits[of_hours] != '\0') {
        if (!isdigit((unsigned char)rest[0]) || !isdigit((unsigned char)rest[1]) ||
            rest[2] != '\0') {
            return false;
        }
        more = (rest[0] - '0') * DECIMAL + (rest[1] - '0');
    }
    *minutes = (hours * HOUR + more) * (is_behind ? -1 : 1);
    return more < HOUR;
}

/* glibc treats an unknown name as UTC, so this first checks that the zone's file exists. */
static bool look_up(const char *name, int32_t *minutes)
{
    char path[CLI_PATH_SIZE];
    char magic[sizeof "TZif"] = "";
    char own[CLI_PATH_SIZE];
    struct tm local;
    const time_t now = time(NULL);
    (void)snprintf(path, sizeof path, ":/usr/share/zoneinfo/%s", name);
    FILE *file = strchr(name, '.') == NULL ? fopen(path + 1, "re") : NULL;
    if (file == NULL) {
        return false;
    }
    bool is_zone = fread(magic, sizeof magic - 1, 1, file) == 1 && strcmp(magic, "TZif") == 0;
    (void)fclose(file);
    /* NOLINTBEGIN(concurrency-mt-unsafe) */
    const char *before = getenv("TZ");
    (void)snprintf(own, sizeof own, "%s", before != NULL ? before : "");
    is_zone = is_zone && setenv("TZ", path, 1) == 0;
    tzset();
    is_zone = is_zone && localtime_r(&now, &local) != NULL;
    (void)(before != NULL ? setenv("TZ", own, 1) : unsetenv("TZ"));
    tzset();
    /* NOLINTEND(concurrency-mt-unsafe) */
    *minutes = is_zone ? (int32_t)(local.tm_gmtoff / HOUR) : 0;
    return is_zone;
}

bool time_zone_parse(const char *text, int32_t *utc_offset_minutes)
{
    char plain[ENDPOINT_SIZE];
    size_t size = 0;
    for (const char *at = text; *at != '\0' && size + 1 < sizeof plain; at++) {
        plain[size] = *at;
        size += *at != ' ' ? 1 : 0;
    }
    plain[size] = '\0';
    for (size_t i = 0; size > 0 && i < sizeof ORIGINS / sizeof *ORIGINS; i++) {
        size_t length = strlen(ORIGINS[i].name);
        if (strncasecmp(plain, ORIGINS[i].name, length) == 0 &&
            parse_offset(plain + length, utc_offset_minutes)) {
            *utc_offset_minutes += ORIGINS[i].minutes;
            return *utc_offset_minutes >= LEAST && *utc_offset_minutes <= MOST;
        }
    }
    return size > 0 && look_up(plain, utc_offset_minutes);
}
