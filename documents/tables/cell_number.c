/* A spreadsheet stores a date as a number of days, and a time as a fraction of a day. Only the
 * format of the cell distinguishes them from other numbers. */
#include "base/civil_day.h"
#include "base/time_units.h"
#include "documents/tables/reader.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

enum {
    DAYS_TO_1970 = 25569,              /* Excel's number of 1 January 1970. */
    DAYS_TO_1904 = 1462,               /* The difference between Excel's two date systems. */
    FIRST_RIGHT_DAY = 61,              /* Excel wrongly counts 29 February 1900. */
    LAST_DAY = 2958465 - DAYS_TO_1904, /* The largest date number: in 9999 in both date systems. */
};

/* ECMA-376, part 1, 18.8.30 lists the formats that have no code in the file. */
static enum number_style built_in_style(unsigned id)
{
    if ((id >= 14 && id <= 17) || id == 22 || (id >= 27 && id <= 31) || (id >= 50 && id <= 58)) {
        return NUMBER_DATE;
    }
    return (id >= 18 && id <= 21) || (id >= 45 && id <= 47) ? NUMBER_TIME : NUMBER_PLAIN;
}

enum number_style cell_number_style(unsigned id, const char *code)
{
    if (code == NULL) {
        return built_in_style(id);
    }
    bool has_time = false;
    bool has_month = false;
    for (const char *at = code; *at != '\0' && *at != ';'; at++) {
        int c = tolower((unsigned char)*at);
        if (c == '"' || (c == '[' && tolower((unsigned char)at[1]) != 'h')) {
            at = strchr(at + 1, c == '"' ? '"' : ']');
            if (at == NULL) {
                break;
            }
        } else if ((c == '\\' || c == '_' || c == '*') && at[1] != '\0') {
            at++;
        } else if (c == 'd' || c == 'y') {
            return NUMBER_DATE;
        }
        has_time = has_time || c == 'h' || c == 's';
        has_month = has_month || c == 'm';
    }
    return has_time ? NUMBER_TIME : has_month ? NUMBER_DATE : NUMBER_PLAIN;
}

static const char *write_moment(uint32_t day, unsigned minutes, char out[CELL_NUMBER_SIZE])
{
    int size = 0;
    if (day != 0) {
        char date[CIVIL_DAY_TEXT_SIZE];
        size = snprintf(out, CELL_NUMBER_SIZE, "%s", civil_day_text(day, date));
    }
    if (day == 0 || minutes != 0) {
        (void)snprintf(out + size, CELL_NUMBER_SIZE - (size_t)size, "%s%02u:%02u",
            day != 0 ? " " : "", minutes / 60, minutes % 60);
    }
    return out;
}

const char *cell_number_text(
    double number, enum number_style style, bool is_1904, char out[CELL_NUMBER_SIZE])
{
    if (style != NUMBER_PLAIN && number >= 0 && number < LAST_DAY) {
        int64_t minutes = (int64_t)(number * MINUTES_IN_DAY + 0.5);
        int64_t days = minutes / MINUTES_IN_DAY;
        if (days == 0) {
            return write_moment(0, (unsigned)minutes, out);
        }
        /* A smaller number in a column of dates is a mark or the number of a row. */
        if (days >= FIRST_RIGHT_DAY) {
            uint32_t day = civil_day_of_number(days + (is_1904 ? DAYS_TO_1904 : 0) - DAYS_TO_1970);
            return write_moment(day, (unsigned)(minutes % MINUTES_IN_DAY), out);
        }
    }
    bool is_whole = number > -1e18 && number < 1e18 && number == (double)(int64_t)number;
    (void)snprintf(out, CELL_NUMBER_SIZE, is_whole ? "%.0f" : "%.15g", number);
    return out;
}

const char *cell_number_of_iso(const char *text, char out[CELL_NUMBER_SIZE])
{
    enum { DAY_SIZE = sizeof "2015-03-07" - 1, TIME_SIZE = sizeof "08:30" - 1 };
    const char *time = strchr(text, 'T');
    if (time == NULL || time - text != DAY_SIZE || strlen(time) <= TIME_SIZE) {
        (void)snprintf(out, CELL_NUMBER_SIZE, "%s", text);
    } else if (strncmp(text, "1899-", 5) == 0) { /* Excel gives this year to a time of day. */
        (void)snprintf(out, CELL_NUMBER_SIZE, "%.5s", time + 1);
    } else if (strncmp(time, "T00:00", 6) == 0) {
        (void)snprintf(out, CELL_NUMBER_SIZE, "%.10s", text);
    } else {
        (void)snprintf(out, CELL_NUMBER_SIZE, "%.10s %.5s", text, time + 1);
    }
    return out;
}
