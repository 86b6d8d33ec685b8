/* Words, numbers, times and ranges. value_date.c and value_school.c have the rest of values.h. */
#include "documents/tables/values.h"

#include "base/time_units.h"
#include "proto/words/fold.h"
#include "proto/words/words.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

enum { HOURS = 24, MINUTES = 60, NUMBER_DIGITS_MAX = 9 };

/* ---- words ---- */

static int32_t next_character(const char **text)
{
    int32_t c;
    utf8proc_ssize_t size = utf8proc_iterate((const uint8_t *)*text, -1, &c);
    *text += c == 0 ? 0 : size > 0 ? size : 1;
    return size > 0 ? c : '?';
}

static bool is_digit(int32_t c)
{
    return c >= '0' && c <= '9';
}

static bool is_letter(int32_t c)
{
    utf8proc_category_t category = utf8proc_category(c);
    return category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_LO &&
        category != UTF8PROC_CATEGORY_LM;
}

/* Returns the next significant character, folded, or 0 at the end. With is_list, "|" and "*"
 * count. */
static int32_t next_key(const char **text, bool is_list)
{
    for (;;) {
        int32_t c = next_character(text);
        if (c >= L'А' && c <= L'я') {
            return c < L'а' ? c + (L'а' - L'А') : c;
        }
        if (c == 0 || is_digit(c) || c == L'№' || (is_list && (c == '|' || c == '*'))) {
            return c;
        }
        if (is_letter(c)) {
            c = utf8proc_tolower(fold_twin(utf8proc_toupper(c)));
            return c == L'ё' ? L'е' : c;
        }
    }
}

static bool matches(const char *text, const char *words, bool is_list)
{
    enum { TEXT_MAX = 400 };
    if (strnlen(text, TEXT_MAX) == TEXT_MAX) {
        return false;
    }
    int32_t first = next_key(&text, false);
    for (const char *word = words; first != 0 && word != NULL;) {
        const char *at = text;
        const char *rest = word;
        int32_t c = first;
        int32_t wanted = next_key(&rest, is_list);
        while (c == wanted && c != 0) {
            c = next_key(&at, false);
            wanted = next_key(&rest, is_list);
        }
        if (wanted == '*' || (c == 0 && (wanted == 0 || wanted == '|'))) {
            return true;
        }
        word = is_list ? strchr(word, '|') : NULL;
        word = word != NULL ? word + 1 : NULL;
    }
    return false;
}

bool value_is(const char *text, const char *words)
{
    return matches(text, words, true);
}

bool value_equals(const char *text, const char *other)
{
    return matches(text, other, false);
}

bool value_next_word(const char **text, char word[VALUE_WORD_SIZE])
{
    const char *begin;
    int32_t first;
    do {
        begin = *text;
        first = next_character(text);
    } while (first != 0 && !is_digit(first) && !is_letter(first));
    for (const char *at = *text; first != 0 && at - begin < VALUE_WORD_SIZE - 4; *text = at) {
        int32_t c = next_character(&at);
        if (is_digit(first) ? !is_digit(c) : !is_letter(c)) {
            break;
        }
    }
    memcpy(word, begin, (size_t)(*text - begin));
    word[*text - begin] = '\0';
    return first != 0;
}

bool value_has(const char *text, const char *words)
{
    enum { WORDS_MAX = 60 };
    char word[VALUE_WORD_SIZE];
    for (size_t i = 0; i < WORDS_MAX && value_next_word(&text, word); i++) {
        if (value_is(word, words)) {
            return true;
        }
    }
    return false;
}

bool value_begins(const char *text, const char *words)
{
    char word[VALUE_WORD_SIZE];
    return value_next_word(&text, word) && value_is(word, words);
}

bool value_is_none(const char *text)
{
    static const char *const signs[] = {"", "-", "--", "---", "–", "—", "−", "_", "."};
    for (size_t i = 0; i < sizeof signs / sizeof *signs; i++) {
        if (strcmp(text, signs[i]) == 0) {
            return true;
        }
    }
    return strcasecmp(text, "n/a") == 0 || strcmp(text, "NULL") == 0 || strcmp(text, "н/д") == 0 ||
        value_is(text,
            "нет|нет данных|нет сведений|отсутствует|не указан|не указана|не указано|без отчества");
}

/* ---- numbers ---- */

/* A spreadsheet may export 42156 as "4.2156E+04". */
static bool read_exponent(const char *text, unsigned *number)
{
    char *end;
    double value = strtod(text, &end);
    if (*end != '\0' || !(value >= 0 && value < 1e9) || value != (unsigned)value) {
        return false;
    }
    *number = (unsigned)value;
    return true;
}

bool value_number(const char *text, unsigned *number)
{
    /* A text such as "5E1", without a point or a sign, is more probably a class. */
    if (isdigit((unsigned char)text[0]) && strpbrk(text, "eE") != NULL &&
        strpbrk(text, ".+") != NULL && text[strspn(text, "0123456789.eE+")] == '\0') {
        return read_exponent(text, number);
    }
    unsigned result = 0;
    size_t digits = 0;
    for (; isdigit((unsigned char)*text) && digits < NUMBER_DIGITS_MAX; digits++) {
        result = result * 10 + (unsigned)(*text++ - '0');
        text += text[0] == ' ' && strspn(text + 1, "0123456789") == 3;
    }
    if (*text == '.' || *text == ',') {
        size_t zeros = strspn(text + 1, "0");
        text += zeros == 3 ? 0 : 1 + zeros; /* "1,000" may be a thousand. */
    }
    if (digits == 0 || *text != '\0') {
        return false;
    }
    *number = result;
    return true;
}

bool value_yes_no(const char *text, bool *yes)
{
    bool is_yes = strcmp(text, "+") == 0 || value_is(text, "true|yes|y|да|д|истина|1");
    if (!is_yes && strcmp(text, "-") != 0 && !value_is(text, "false|no|n|нет|ложь|0")) {
        return false;
    }
    *yes = is_yes;
    return true;
}

static bool read_small(const char **text, unsigned *number)
{
    size_t digits = strspn(*text, "0123456789");
    *number = (unsigned)strtoul(*text, NULL, 10);
    *text += digits;
    return digits == 1 || digits == 2;
}

/* Excel takes "1-9" and "9.10" for dates of this year. This gives back the two numbers. */
static bool read_excel_date(const char *text, unsigned *day, unsigned *month)
{
    const struct value_dates dates = {.year_begins = 20000101};
    unsigned number;
    uint32_t found;
    bool is_serial = value_number(text, &number);
    bool has_name = text[strspn(text, "0123456789.,-/: ")] != '\0';
    bool has_year = strlen(text) >= sizeof "1/9/26" - 1 && strchr(text, ':') == NULL;
    if ((!is_serial && !has_name && !has_year) ||
        value_date(text, &dates, &found) == VALUE_DATE_WRONG) {
        return false;
    }
    *day = found % 100;
    *month = found / 100 % 100;
    return true;
}

static bool read_clock(const char *text, unsigned *hour, unsigned *minute)
{
    unsigned second;
    if (!read_small(&text, hour) || *text == '\0' || strchr(":.,- ", *text) == NULL) {
        return false;
    }
    char between = *text++;
    const char *digits = text;
    if (!read_small(&text, minute) || (text - digits == 1 && between != '.' && between != ',')) {
        return false;
    }
    *minute *= text - digits == 1 ? 10 : 1; /* A spreadsheet keeps "9.20" as the number 9.2. */
    if (between == ':' && *text == ':') {
        text++;
        (void)read_small(&text, &second);
    }
    if (value_is(text, "am|pm") && *hour <= 12) {
        *hour = *hour % 12 + (value_is(text, "pm") ? 12 : 0);
        return true;
    }
    return *text == '\0';
}

bool value_time(const char *text, unsigned *minutes)
{
    unsigned hour = 0;
    unsigned minute = 0;
    const char *space = strchr(text, ' ');
    if (strncmp(text, "0.", 2) == 0 || strncmp(text, "0,", 2) == 0) {
        char fraction[32];
        char *end;
        (void)snprintf(fraction, sizeof fraction, "0.%s", text + 2);
        double part = strtod(fraction, &end);
        minute =
            *end == '\0' && part < 1 ? (unsigned)(part * HOURS * MINUTES + 0.5) : HOURS * MINUTES;
        hour = minute / MINUTES;
        minute %= MINUTES;
    } else if (value_number(text, &hour) && hour < HOURS) {
        /* A spreadsheet keeps "10.00" as the number 10. No bell rings before six. */
        hour = hour >= 6 ? hour : HOURS;
    } else if (!read_clock(text, &hour, &minute) &&
        !(space != NULL && space - text >= 8 && read_clock(space + 1, &hour, &minute)) &&
        !(!value_number(text, &minute) && read_excel_date(text, &hour, &minute) && minute >= 10)) {
        return false;
    }
    if (hour >= HOURS || minute >= MINUTES) {
        return false;
    }
    *minutes = hour * MINUTES + minute;
    return true;
}

static bool read_range(const char *text, unsigned *from, unsigned *to)
{
    static const char *const dashes[] = {"-", "–", "—", "−", "..", "…", "по", "до"};
    text += strncmp(text, "с ", strlen("с ")) == 0 ? strlen("с ") : 0;
    if (!read_small(&text, from)) {
        return false;
    }
    *to = *from;
    text += *text == ' ';
    for (size_t i = 0; i < sizeof dashes / sizeof *dashes; i++) {
        if (strncmp(text, dashes[i], strlen(dashes[i])) == 0) {
            text += strlen(dashes[i]);
            text += *text == ' ';
            if (!read_small(&text, to)) {
                return false;
            }
            break;
        }
    }
    return *text == '\0' || value_is(text, "кл|класс|классы|классов");
}

bool value_range(const char *text, unsigned *from, unsigned *to)
{
    unsigned a;
    unsigned b;
    if (value_number(text, &a) && a < 100) {
        b = a;
    } else if (!read_range(text, &a, &b)) {
        unsigned day;
        unsigned month;
        if (!read_excel_date(text, &day, &month) || day > CLASS_GRADE_MAX) {
            return false;
        }
        /* An American Excel takes the first number for the month. */
        a = day < month ? day : month;
        b = day < month ? month : day;
    }
    if (a > b) {
        return false;
    }
    *from = a;
    *to = b;
    return true;
}

bool value_weekday(const char *text, unsigned *weekday)
{
    static const char *const more[DAYS_IN_WEEK] = {"monday|mon|mo|пон|пнд",
        "tuesday|tue|tues|tu|вто|втор|втр", "wednesday|wed|we|сре|сред|срд|среду",
        "thursday|thu|thur|thurs|th|чет|чтв", "friday|fri|fr|пят|птн|пятницу",
        "saturday|sat|sa|суб|сбт|субботу", "sunday|sun|su|вос|вск"};
    unsigned number = 0;
    (void)value_number(text, &number);
    for (unsigned day = 1; day <= DAYS_IN_WEEK; day++) {
        const struct words_row *words = words_of(WORDS_WEEKDAY, day);
        if (number == day || value_is(text, words->screen) || value_is(text, words->screen_short) ||
            value_is(text, more[day - 1])) {
            *weekday = day;
            return true;
        }
    }
    return false;
}
