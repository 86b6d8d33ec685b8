/* Units of time. They are of type int, which holds only 24 days in milliseconds: multiply them with
 * a number of 64 bits. */
#ifndef BASE_TIME_UNITS_H
#define BASE_TIME_UNITS_H

enum {
    NS_IN_US = 1000,
    US_IN_MS = 1000,
    MS_IN_S = 1000,
    S_IN_MINUTE = 60,
    MINUTES_IN_HOUR = 60,
    MINUTES_IN_DAY = 24 * MINUTES_IN_HOUR,
    DAYS_IN_WEEK = 7,

    NS_IN_MS = NS_IN_US * US_IN_MS,
    NS_IN_S = NS_IN_MS * MS_IN_S,
    US_IN_S = US_IN_MS * MS_IN_S,
    S_IN_HOUR = S_IN_MINUTE * MINUTES_IN_HOUR,
    S_IN_DAY = S_IN_MINUTE * MINUTES_IN_DAY,
    MS_IN_MINUTE = MS_IN_S * S_IN_MINUTE,
    MS_IN_HOUR = MS_IN_S * S_IN_HOUR,
    MS_IN_DAY = MS_IN_S * S_IN_DAY,
};

#endif
