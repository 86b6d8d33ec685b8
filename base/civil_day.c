#include "base/civil_day.h"

#include "base/time_units.h"

#include <assert.h>
#include <stdio.h>

enum { DAY = 100, YEAR = 10000, FEBRUARY = 2, MONTHS = 12, YEAR_MAX = 9999 };

static bool is_leap(uint32_t year)
{
    return year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
}

static bool is_in_its_month(uint32_t day)
{
    static const uint8_t days[MONTHS] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    uint32_t year = day / YEAR;
    uint32_t month = day / DAY % DAY;
    uint32_t of_month = day % DAY;
    if (month < 1 || month > MONTHS) {
        return false;
    }
    uint32_t last = days[month - 1];
    last += month == FEBRUARY && is_leap(year);
    return of_month >= 1 && of_month <= last;
}

bool civil_day_exists(uint32_t day)
{
    return day / YEAR >= 1 && day / YEAR <= YEAR_MAX && is_in_its_month(day);
}

/* Years begin in March here, so that the leap day is the last one. An era has 400 years. */
enum {
    MARCH = 3,
    ERA_YEARS = 400,
    ERA_DAYS = 146097,
    YEAR_DAYS = 365,
    EPOCH = 719468,    /* Days from 1 March of year 0 to 1 January 1970. */
    EPOCH_WEEKDAY = 3, /* 1 January 1970 was a Thursday. Monday is 0 here. */
};

static int64_t month_begins(int64_t month_from_march)
{
    return (153 * month_from_march + 2) / 5;
}

/* An event may name the first or the last valid day, and rules add days to it. So this function
 * accepts every result of civil_day_of_number(), even one beyond the ends of the calendar. */
int64_t civil_day_number(uint32_t day)
{
    assert(day > MARCH * DAY && is_in_its_month(day));

    int64_t month = day / DAY % DAY;
    int64_t year = day / YEAR - (month < MARCH);
    int64_t era = year / ERA_YEARS;
    int64_t year_of_era = year - era * ERA_YEARS;
    int64_t day_of_year = month_begins((month + MONTHS - MARCH) % MONTHS) + day % DAY - 1;
    int64_t leap_days = year_of_era / 4 - year_of_era / 100;
    return era * ERA_DAYS + year_of_era * YEAR_DAYS + leap_days + day_of_year - EPOCH;
}

uint32_t civil_day_of_number(int64_t number)
{
    /* The first release accepted any time zone, so a school's today can lie before the calendar. */
    int64_t days = number + EPOCH > 0 ? number + EPOCH : 0;
    int64_t era = days / ERA_DAYS;
    int64_t day_of_era = days % ERA_DAYS;
    int64_t year_of_era =
        (day_of_era - day_of_era / 1460 + day_of_era / 36524 - day_of_era / 146096) / YEAR_DAYS;
    int64_t day_of_year =
        day_of_era - (YEAR_DAYS * year_of_era + year_of_era / 4 - year_of_era / 100);
    int64_t month_from_march = (5 * day_of_year + 2) / 153;
    int64_t month = (month_from_march + MARCH - 1) % MONTHS + 1;
    int64_t year = era * ERA_YEARS + year_of_era + (month < MARCH);
    int64_t of_month = day_of_year - month_begins(month_from_march) + 1;
    return (uint32_t)(year * YEAR + month * DAY + of_month);
}

uint32_t civil_day_add(uint32_t day, int64_t days)
{
    return civil_day_of_number(civil_day_number(day) + days);
}

unsigned civil_day_weekday(uint32_t day)
{
    int64_t since_monday = (civil_day_number(day) + EPOCH_WEEKDAY) % DAYS_IN_WEEK;
    return (unsigned)((since_monday + DAYS_IN_WEEK) % DAYS_IN_WEEK) + 1;
}

const char *civil_day_text(uint32_t day, char text[CIVIL_DAY_TEXT_SIZE])
{
    (void)snprintf(
        text, CIVIL_DAY_TEXT_SIZE, "%04u-%02u-%02u", day / YEAR, day / DAY % DAY, day % DAY);
    return text;
}
