#include "cli/common/moment.h"

#include "base/civil_day.h"
#include "base/time_units.h"

#include <string.h>
#include <time.h>

static bool take_number(const char **text, int digits, int *number)
{
    *number = 0;
    for (int i = 0; i < digits; i++, ++*text) {
        if (**text < '0' || **text > '9') {
            return false;
        }
        *number = *number * 10 + (**text - '0');
    }
    return true;
}

/* Parses the text after the time: nothing, Z, UTC or +03:00. Returns false for anything else. */
static bool parse_offset(const char *text, int *offset_s)
{
    enum { HOURS_MAX = 14 };
    int hours;
    int minutes;
    *offset_s = 0;
    if (text[0] == '\0' || strcmp(text, "Z") == 0 || strcmp(text, " UTC") == 0) {
        return true;
    }
    text += text[0] == ' ';
    int sign = *text == '+' ? 1 : *text == '-' ? -1 : 0;
    text += sign != 0;
    if (sign == 0 || !take_number(&text, 2, &hours) || *text++ != ':' ||
        !take_number(&text, 2, &minutes) || *text != '\0') {
        return false;
    }
    *offset_s = sign * (hours * S_IN_HOUR + minutes * S_IN_MINUTE);
    return hours <= HOURS_MAX && minutes < S_IN_MINUTE;
}

/* Parses milliseconds such as .123, and moves *text past them. Returns -1 if there are none. */
static int take_fraction(const char **text)
{
    const char *at = *text;
    int ms;
    if (at == NULL || *at++ != '.' || !take_number(&at, 3, &ms)) {
        return -1;
    }
    *text = at;
    return ms;
}

bool moment_parse(const char *text, int64_t *unix_ms)
{
    static const struct {
        const char *format;
        int length_s; /* The length of the period that the text names, such as a minute. */
    } forms[] = {{"%Y-%m-%dT%H:%M:%S", 1}, {"%Y-%m-%d %H:%M:%S", 1},
        {"%Y-%m-%dT%H:%M", S_IN_MINUTE}, {"%Y-%m-%d %H:%M", S_IN_MINUTE}, {"%Y-%m-%d", S_IN_DAY}};
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
        struct tm tm = {0};
        int offset_s;
        const char *rest = strptime(text, forms[i].format, &tm);
        int fraction_ms = take_fraction(&rest);
        if (rest == NULL || !parse_offset(rest, &offset_s)) {
            continue;
        }
        int64_t begin_ms = ((int64_t)timegm(&tm) - offset_s) * MS_IN_S;
        *unix_ms =
            begin_ms + (fraction_ms >= 0 ? fraction_ms : (int64_t)forms[i].length_s * MS_IN_S - 1);
        return true;
    }
    return false;
}

bool moment_parse_day(const char *text, uint32_t *day)
{
    const bool has_dashes = strchr(text, '-') != NULL;
    int year, month, of_month;
    const bool is_read = strchr(text, '.') != NULL
        ? take_number(&text, 2, &of_month) && *text++ == '.' && take_number(&text, 2, &month) &&
            *text++ == '.' && take_number(&text, 4, &year)
        : take_number(&text, 4, &year) && (!has_dashes || *text++ == '-') &&
            take_number(&text, 2, &month) && (!has_dashes || *text++ == '-') &&
            take_number(&text, 2, &of_month);
    if (!is_read || *text != '\0') {
        return false;
    }
    *day = (uint32_t)((year * 100 + month) * 100 + of_month);
    return civil_day_exists(*day);
}
