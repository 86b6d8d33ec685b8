#include "base/civil_day.h"
#include "documents/tables/values.h"
#include "proto/words/words.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

enum {
    MONTHS = 12,
    FIRST_YEAR = 1900,
    LAST_YEAR = 2199,
    USUAL_YEAR = 2030, /* Used if the caller does not set value_dates.near. */
    YEARS_AHEAD = 10,
    DAYS_TO_1970 = 25569, /* Excel's number of 1 January 1970. */
    FIRST_SERIAL = 10000, /* In 1927. A smaller number is rather a year, or no date at all. */
    LAST_SERIAL = 73050,  /* Excel's number of a day in 2099. Larger numbers are not dates. */
};

struct date_part {
    unsigned number;
    size_t digits; /* How many digits were written. 0: the part is the name of a month. */
};

struct date_parts {
    struct date_part at[3];
    size_t count;
    bool has_slash;
};

unsigned value_month(const char *word)
{
    static const char *const more[MONTHS] = {"january|jan", "february|feb|февр", "march|mar",
        "april|apr", "may", "june|jun", "july|jul", "august|aug", "september|sep|sept|сент",
        "october|oct", "november|nov|нояб", "december|dec"};
    for (unsigned month = 1; month <= MONTHS; month++) {
        const struct words_row *words = words_of(WORDS_MONTH, month);
        if (value_is(word, words->screen) || value_is(word, words->screen_short) ||
            value_is(word, words_of(WORDS_MONTH_IN_DATE, month)->screen) ||
            value_is(word, more[month - 1])) {
            return month;
        }
    }
    return 0;
}

/* A time of day after the date is left out. */
static bool split(const char *text, struct date_parts *parts)
{
    char word[VALUE_WORD_SIZE];
    unsigned weekday;
    *parts = (struct date_parts){.has_slash = strchr(text, '/') != NULL};
    if (text[0] == '-') {
        return false;
    }
    while (value_next_word(&text, word)) {
        bool is_number = isdigit((unsigned char)word[0]);
        if (is_number && *text == ':' && parts->count >= 2) {
            return strspn(text, "0123456789:.+-Z APMapm") == strlen(text);
        }
        unsigned month = is_number ? 0 : value_month(word);
        if (!is_number && month == 0) {
            if (!value_is(word, "г|год|года|р|гр|рождения|го|е|t|st|nd|rd|th|of") &&
                !value_weekday(word, &weekday)) {
                return false;
            }
        } else if (parts->count == 3 || (is_number && (strlen(word) > 8 || *text == ':'))) {
            return false;
        } else {
            parts->at[parts->count++] = is_number
                ? (struct date_part){(unsigned)strtoul(word, NULL, 10), strlen(word)}
                : (struct date_part){month, 0};
        }
    }
    return parts->count > 0;
}

static uint32_t make_day(unsigned year, struct date_part month, struct date_part day)
{
    if (year < FIRST_YEAR || year > LAST_YEAR || month.digits > 2 || day.digits > 2 ||
        day.digits == 0) {
        return 0;
    }
    uint32_t result = year * 10000 + month.number * 100 + day.number;
    return civil_day_exists(result) ? result : 0;
}

static uint32_t day_with(
    const struct date_parts *parts, const struct value_dates *dates, bool is_month_first)
{
    struct date_part day = parts->at[is_month_first];
    struct date_part month = parts->at[!is_month_first];
    if (parts->count == 2) {
        /* A school year may be given as 1 September although some lessons were in August. */
        unsigned first_month = dates->year_begins / 100 % 100;
        first_month = first_month == 9 ? 8 : first_month;
        return make_day(dates->year_begins / 10000 + (month.number < first_month), month, day);
    }
    struct date_part year = parts->at[2];
    if (year.digits != 2) {
        return year.digits == 4 ? make_day(year.number, month, day) : 0;
    }
    uint32_t near = dates->near != 0 ? dates->near : dates->year_begins;
    unsigned last = (near != 0 ? near / 10000 : USUAL_YEAR) + YEARS_AHEAD;
    return make_day(last - (last - year.number) % 100, month, day);
}

static uint32_t day_of_number(const char *text)
{
    char *end;
    unsigned number;
    if (strlen(text) == 8 && value_number(text, &number) && number / 10000 >= FIRST_YEAR &&
        number / 10000 <= LAST_YEAR) {
        return civil_day_exists(number) ? number : 0;
    }
    unsigned long serial = isdigit((unsigned char)text[0]) ? strtoul(text, &end, 10) : 0;
    if (value_number(text, &number)) {
        serial = number;
    } else if (serial == 0 || (*end != '.' && *end != ',') ||
        strspn(end + 1, "0123456789") != strlen(end + 1)) {
        return 0;
    }
    bool is_serial = serial >= FIRST_SERIAL && serial <= LAST_SERIAL && text[0] != '0';
    return is_serial ? civil_day_of_number((int64_t)serial - DAYS_TO_1970) : 0;
}

static bool has_open_order(const struct date_parts *parts)
{
    return parts->has_slash && parts->count >= 2 && parts->at[0].digits > 0 &&
        parts->at[0].digits <= 2 && parts->at[1].digits > 0;
}

void value_dates_learn(struct value_dates *dates, const char *text)
{
    struct date_parts parts;
    if (strchr(text, '/') == NULL || !split(text, &parts) || !has_open_order(&parts) ||
        (parts.at[0].number > MONTHS) == (parts.at[1].number > MONTHS) || parts.at[1].digits > 2) {
        return;
    }
    enum value_order order = parts.at[0].number > MONTHS ? VALUE_DAY_FIRST : VALUE_MONTH_FIRST;
    dates->is_mixed =
        dates->is_mixed || (dates->order != VALUE_ORDER_UNKNOWN && dates->order != order);
    dates->order = order;
}

enum value_date_result value_date(const char *text, const struct value_dates *dates, uint32_t *day)
{
    struct date_parts parts;
    uint32_t found = day_of_number(text);
    bool is_ambiguous = false;
    if (found == 0 && split(text, &parts) && parts.count >= 2) {
        if (parts.at[0].digits == 4) {
            found = parts.count == 3 ? make_day(parts.at[0].number, parts.at[1], parts.at[2]) : 0;
        } else if (has_open_order(&parts)) {
            uint32_t day_first = day_with(&parts, dates, false);
            uint32_t month_first = day_with(&parts, dates, true);
            bool is_open = day_first != 0 && month_first != 0 && day_first != month_first;
            is_ambiguous = is_open && (dates->order == VALUE_ORDER_UNKNOWN || dates->is_mixed);
            found =
                day_first == 0 || (is_open && !is_ambiguous && dates->order == VALUE_MONTH_FIRST)
                ? month_first
                : day_first;
        } else {
            found = day_with(&parts, dates, parts.at[0].digits == 0);
        }
    }
    if (found == 0) {
        return VALUE_DATE_WRONG;
    }
    *day = found;
    return is_ambiguous ? VALUE_DATE_AMBIGUOUS : VALUE_DATE_OK;
}

uint32_t value_date_at(
    const char *text, const struct value_dates *dates, struct place place, struct notes *notes)
{
    uint32_t day = 0;
    char first[WORDS_SIZE];
    char second[WORDS_SIZE];
    enum value_date_result result = value_date(text, dates, &day);
    if (result == VALUE_DATE_OK || value_is_none(text)) {
        return day;
    }
    if (result == VALUE_DATE_AMBIGUOUS) {
        uint32_t swapped = day / 10000 * 10000 + day % 100 * 100 + day / 100 % 100;
        notes_add(notes, NOTE_FAULT, place,
            NOTES_IN(notes, "the date %s may be %s or %s. Write it with dots, the day first",
                "Дату «%s» можно прочесть как %s и как %s. Запишите её через точки, начиная с дня"),
            notes_excerpt(notes, text), words_date(day, first), words_date(swapped, second));
    } else {
        notes_add(notes, NOTE_FAULT, place,
            NOTES_IN(notes, "'%s' is not a date. Write it as 01.09.2026 or 2026-09-01",
                "«%s» — не дата. Запишите её так: 01.09.2026"),
            notes_excerpt(notes, text));
    }
    return 0;
}
