/* The words of words.def, and days, marks, periods and names as printouts show them. Texts go to
 * buffers of the caller. Pure; any thread. */
#ifndef PROTO_WORDS_WORDS_H
#define PROTO_WORDS_WORDS_H

#include <zhurnal/v1/entry.pb-c.h>

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { WORDS_SIZE = 64, WORDS_NAME_SIZE = 256 };

/* ---- the table ---- */

enum words_list {
    /* These lists are indexed by the values of the API's enum of the same name. */
    WORDS_MARK_KIND,
    WORDS_ATTENDANCE_CODE,
    WORDS_ABSENCE_REASON,
    WORDS_CORRECTION_REASON,
    WORDS_WORK_KIND,
    WORDS_PERIOD_KIND,
    WORDS_YEAR_DECISION,
    WORDS_LEAVING_REASON,
    WORDS_SUBJECT_KIND,
    /* These lists count from 1. The first weekday is Monday. */
    WORDS_PERIOD_NUMBER,
    WORDS_MONTH,
    WORDS_MONTH_IN_DATE,
    WORDS_WEEKDAY,
    WORDS_LISTS
};

/* A row of words.def, which explains the columns. No field is NULL. */
struct words_row {
    uint32_t value;
    const char *name; /* The value without its prefix, "PASSED", or the number, "12". */
    const char *screen, *screen_short;
    const char *printout, *printout_short;
    const char *notification;
    const char *report, *report_short;
};

/* Both return a row of empty strings if the table has no such row: a node of a later version may
 * send values that this program does not know. The name may be NULL. */
const struct words_row *words_of(enum words_list list, uint32_t value);
const struct words_row *words_named(enum words_list list, const char *name);

/* Quarters, trimesters and half-years are named with their number. */
bool words_is_numbered(Zhurnal__V1__PeriodKind kind);

/* ---- what is blocked or erased ---- */

/* Returns the words that replace a blocked or erased text: "Текст скрыт" or "Текст удалён". */
const char *words_hidden_text(bool is_erased);
/* Returns the words that replace a name: "Данные скрыты, № 3" or "Данные удалены, № 3". They have
 * no-break spaces, so code that shortens a name treats them as a surname, and keeps them whole. */
const char *words_hidden_name(bool is_erased, uint64_t number, char out[WORDS_SIZE]);

/* ---- for printouts ---- */

/* These format a day as "17.12" and as "17.12.2026". */
const char *words_day(uint32_t day, char out[WORDS_SIZE]);
const char *words_date(uint32_t day, char out[WORDS_SIZE]);
/* Formats a moment as "17.12.2026 10:43". */
const char *words_moment(int64_t ms, int32_t offset_minutes, char out[WORDS_SIZE]);
/* Returns the name of a period, such as "II четверть". */
const char *words_period(const Zhurnal__V1__PeriodDefined *period, char out[WORDS_SIZE]);
/* Formats a mark as "5", "зач" or "н/а", and a debt as "•". Returns "" if there is no mark. */
const char *words_mark(const Zhurnal__V1__Mark *mark, char out[WORDS_SIZE]);
/* Formats a mean that is given in hundredths: 367 becomes "3,67". */
const char *words_mean(uint32_t mean, char out[WORDS_SIZE]);
/* Shortens a full name to the surname and initials: "Магомадов И. А." */
const char *words_initials(const char *name, char out[WORDS_NAME_SIZE]);
/* Returns the first `count` words of a name, such as "Магомадов Ислам". */
const char *words_first(const char *name, unsigned count, char out[WORDS_NAME_SIZE]);
/* Returns the prefix for a room's name: "каб. " before a number, and otherwise "". */
const char *words_before_room(const char *room);
/* Removes an incomplete UTF-8 character from the end of a text that was cut to fit the buffer. */
const char *words_cut(char out[WORDS_NAME_SIZE]);

/* A read call ends a shortened text with this. A portal records no text that has it. */
#define WORDS_SHORTENED "[текст сокращён]…"

#endif
