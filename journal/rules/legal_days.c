#include "journal/rules/legal_days.h"

#include "base/civil_day.h"
#include "base/time/time_units.h"
#include "journal/erasure/blocks.h"

enum { SATURDAY = 6, MONTH_AND_DAY = 10000 };

/* The holidays are those of the Labour Code, article 112. */
static bool is_working_day(uint32_t day)
{
    static const uint32_t holidays[] = {
        101, 102, 103, 104, 105, 106, 107, 108, 223, 308, 501, 509, 612, 1104};
    for (size_t i = 0; i < sizeof holidays / sizeof *holidays; i++) {
        if (day % MONTH_AND_DAY == holidays[i]) {
            return false;
        }
    }
    return civil_day_weekday(day) < SATURDAY;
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
    const int64_t act_due = due - LEGAL_CLEANING_DAYS;
    return (struct legal_days){.due = civil_day_of_number(due),
        .act_due = civil_day_of_number(act_due > first_possible ? act_due : first_possible)};
}
