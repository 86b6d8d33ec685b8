#include "proto/words/words.h"

#include "proto/base/civil_day.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { IN_YEAR = 10000, IN_MONTH = 100, MINUTE_MS = 60000, DAY_MINUTES = 1440, HUNDRED = 100 };

const char *const words_months[] = {"", "январь", "февраль", "март", "апрель", "май", "июнь",
    "июль", "август", "сентябрь", "октябрь", "ноябрь", "декабрь"};
const char *const words_weekdays[] = {
    "", "Понедельник", "Вторник", "Среда", "Четверг", "Пятница", "Суббота", "Воскресенье"};

const char *words_day(uint32_t day, char out[WORDS_SIZE])
{
    snprintf(
        out, WORDS_SIZE, "%02" PRIu32 ".%02" PRIu32, day % IN_MONTH, day / IN_MONTH % IN_MONTH);
    return out;
}

const char *words_date(uint32_t day, char out[WORDS_SIZE])
{
    snprintf(out, WORDS_SIZE, "%02" PRIu32 ".%02" PRIu32 ".%" PRIu32, day % IN_MONTH,
        day / IN_MONTH % IN_MONTH, day / IN_YEAR);
    return out;
}

const char *words_moment(int64_t ms, int32_t offset_minutes, char out[WORDS_SIZE])
{
    int64_t minutes = ms / MINUTE_MS + offset_minutes;
    int64_t minute = minutes % DAY_MINUTES;
    size_t used = strlen(words_date(civil_day_of_number(minutes / DAY_MINUTES), out));
    snprintf(out + used, WORDS_SIZE - used, " %02d:%02d", (int)(minute / 60), (int)(minute % 60));
    return out;
}

const char *words_period(const Zhurnal__V1__PeriodDefined *period, char out[WORDS_SIZE])
{
    static const char *const roman[] = {"", "I ", "II ", "III ", "IV ", "V ", "VI "};
    static const char *const kinds[] = {
        "", "четверть", "триместр", "полугодие", "год", "экзамен", "итог"};
    unsigned kind = (unsigned)period->period_kind;
    bool is_numbered = kind < ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR;
    snprintf(out, WORDS_SIZE, "%s%s",
        is_numbered && period->number < sizeof roman / sizeof *roman ? roman[period->number] : "",
        kind < sizeof kinds / sizeof *kinds ? kinds[kind] : "");
    return out;
}

const char *words_mark(const Zhurnal__V1__Mark *mark, char out[WORDS_SIZE])
{
    static const char *const kinds[] = {[ZHURNAL__V1__MARK_KIND__MARK_KIND_PASSED] = "зач",
        [ZHURNAL__V1__MARK_KIND__MARK_KIND_FAILED] = "нез",
        [ZHURNAL__V1__MARK_KIND__MARK_KIND_DEBT] = "•",
        [ZHURNAL__V1__MARK_KIND__MARK_KIND_NOT_ASSESSED] = "н/а",
        [ZHURNAL__V1__MARK_KIND__MARK_KIND_EXEMPT] = "осв"};
    unsigned kind = mark != NULL ? (unsigned)mark->mark_kind : 0;
    const char *word = kind < sizeof kinds / sizeof *kinds ? kinds[kind] : NULL;
    if (mark != NULL && word == NULL && mark->number != 0) {
        snprintf(out, WORDS_SIZE, "%" PRIu32, mark->number);
        return out;
    }
    return word != NULL ? word : "";
}

const char *words_mean(uint32_t mean, char out[WORDS_SIZE])
{
    if (mean == 0) {
        return "";
    }
    snprintf(out, WORDS_SIZE, "%" PRIu32 ",%02" PRIu32, mean / HUNDRED, mean % HUNDRED);
    return out;
}

/* ---- names ---- */

/* How many bytes the first character has. */
static size_t first_size(const char *text)
{
    size_t size = text[0] != '\0';
    while (((unsigned char)text[size] & 0xc0) == 0x80) {
        size++;
    }
    return size;
}

const char *words_cut(char out[WORDS_NAME_SIZE])
{
    size_t size = strlen(out);
    if (size == WORDS_NAME_SIZE - 1) {
        while (size > 0 && ((unsigned char)out[size - 1] & 0xc0) == 0x80) {
            size--;
        }
        out[size > 0 ? size - 1 : 0] = '\0';
    }
    return out;
}

const char *words_initials(const char *name, char out[WORDS_NAME_SIZE])
{
    size_t surname = strcspn(name, " ");
    size_t used = (size_t)snprintf(out, WORDS_NAME_SIZE, "%.*s", (int)surname, name);
    const char *word = name + surname;
    while (*(word += strspn(word, " ")) != '\0' && used < WORDS_NAME_SIZE) {
        /* A space that does not break. */
        used += (size_t)snprintf(
            out + used, WORDS_NAME_SIZE - used, "\u00a0%.*s.", (int)first_size(word), word);
        word += strcspn(word, " ");
    }
    return words_cut(out);
}

const char *words_first(const char *name, unsigned count, char out[WORDS_NAME_SIZE])
{
    size_t size = 0;
    for (unsigned i = 0; i < count && name[size] != '\0'; i++) {
        size += strspn(name + size, " ");
        size += strcspn(name + size, " ");
    }
    snprintf(out, WORDS_NAME_SIZE, "%.*s", (int)size, name);
    return words_cut(out);
}
