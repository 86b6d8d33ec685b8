#include "journal/rules/legal_days.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "journal/facts/blocks.h"

enum { SATURDAY = 6, MONTH_AND_DAY = 10000 };

/* The holidays are those of the Labour Code, article 112. */
static bool is_holiday(uint32_t day)
{
    static const uint32_t holidays[] = {
        101, 102, 103, 104, 105, 106, 107, 108, 223, 308, 501, 509, 612, 1104};
    for (size_t i = 0; i < sizeof holidays / sizeof *holidays; i++) {
        if (day % MONTH_AND_DAY == holidays[i]) {
            return true;
        }
    }
    return false;
}

/* A decree for each year may make a Saturday a working day, to join a holiday with a weekend. Where
 * the decrees are not listed here, each Saturday shortly before a holiday counts. */
static bool may_be_working_saturday(uint32_t day)
{
    enum { LISTED_FROM = 20230101, LISTED_TO = 20261231, DAYS_BEFORE = 4 };
    static const uint32_t listed[] = {20240427, 20241102, 20241228, 20251101};
    bool may = false;
    for (size_t i = 0; i < sizeof listed / sizeof *listed; i++) {
        may |= day == listed[i];
    }
    for (int i = 1; i <= DAYS_BEFORE && (day < LISTED_FROM || day > LISTED_TO); i++) {
        may |= is_holiday(civil_day_add(day, i));
    }
    return may;
}

static bool is_working_day(uint32_t day)
{
    const unsigned weekday = civil_day_weekday(day);
    return !is_holiday(day) &&
        (weekday < SATURDAY || (weekday == SATURDAY && may_be_working_saturday(day)));
}

/* A limit begins on the day after the one that it counts from. */
static int64_t working_days_later(int64_t number, unsigned days)
{
    while (days > 0) {
        number++;
        days -= is_working_day(civil_day_of_number(number));
    }
    return number;
}

struct legal_days legal_days_of(
    uint32_t received_day, Zhurnal__V1__RequestKind kind, Zhurnal__V1__ErasureReason reason)
{
    const int64_t received = civil_day_number(received_day);
    int64_t due = working_days_later(received, LEGAL_WORKING_DAYS);
    if (kind != ZHURNAL__V1__REQUEST_KIND__REQUEST_KIND_ERASE) {
        return (struct legal_days){.due = civil_day_of_number(due)};
    }
    if (reason != ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_UNLAWFUL) {
        due = received + LEGAL_ERASURE_DAYS;
    }
    const int64_t first_possible = received + BLOCKS_WAIT_MS / MS_IN_DAY;
    const int64_t erasure_due = due - LEGAL_CLEANING_DAYS;
    return (struct legal_days){.due = civil_day_of_number(due),
        .erasure_due =
            civil_day_of_number(erasure_due > first_possible ? erasure_due : first_possible)};
}
