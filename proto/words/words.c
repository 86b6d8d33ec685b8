#include "proto/words/words.h"

#include "base/civil_day.h"
#include "base/time_units.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { IN_YEAR = 10000, IN_MONTH = 100, HUNDRED = 100 };

/* ---- the table ---- */

/* A row with a larger value, or a second row for one value, does not compile. */
enum { VALUES = 16 };

static const struct words_row table[WORDS_LISTS][VALUES] = {
#define ROW(list, value, name, ...) [list][value] = {value, name, __VA_ARGS__},
#define WORD(list, name, ...) \
    ROW(WORDS_##list, ZHURNAL__V1__##list##__##list##_##name, #name, __VA_ARGS__)
#define NTH(list, number, ...) ROW(WORDS_##list, number, #number, __VA_ARGS__)
#include "proto/words/words.def"
#undef ROW
#undef WORD
#undef NTH
};
static const struct words_row no_row = {0, "", "", "", "", "", "", "", ""};

const struct words_row *words_of(enum words_list list, uint32_t value)
{
    assert(list < WORDS_LISTS);
    return value < VALUES && table[list][value].name != NULL ? &table[list][value] : &no_row;
}

const struct words_row *words_named(enum words_list list, const char *name)
{
    for (uint32_t value = 0; name != NULL && value < VALUES; value++) {
        const struct words_row *row = words_of(list, value);
        if (strcmp(row->name, name) == 0) {
            return row;
        }
    }
    return &no_row;
}

bool words_is_numbered(Zhurnal__V1__PeriodKind kind)
{
    return (uint32_t)kind < ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR;
}

/* ---- what is blocked or erased ---- */

const char *words_hidden_text(bool is_erased)
{
    return is_erased ? "Текст удалён" : "Текст скрыт";
}

const char *words_hidden_name(bool is_erased, uint64_t number, char out[WORDS_SIZE])
{
    snprintf(out, WORDS_SIZE, "Данные\u00a0%s,\u00a0№\u00a0%" PRIu64,
        is_erased ? "удалены" : "скрыты", number);
    return out;
}

/* ---- for printouts ---- */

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
    int64_t minutes = ms / MS_IN_MINUTE + offset_minutes;
    int64_t minute = minutes % MINUTES_IN_DAY;
    size_t used = strlen(words_date(civil_day_of_number(minutes / MINUTES_IN_DAY), out));
    snprintf(out + used, WORDS_SIZE - used, " %02d:%02d", (int)(minute / 60), (int)(minute % 60));
    return out;
}

const char *words_period(const Zhurnal__V1__PeriodDefined *period, char out[WORDS_SIZE])
{
    const char *number = words_is_numbered(period->period_kind)
        ? words_of(WORDS_PERIOD_NUMBER, period->number)->printout
        : "";
    snprintf(out, WORDS_SIZE, "%s%s%s", number, number[0] != '\0' ? " " : "",
        words_of(WORDS_PERIOD_KIND, period->period_kind)->printout);
    return out;
}

const char *words_mark(const Zhurnal__V1__Mark *mark, char out[WORDS_SIZE])
{
    if (mark == NULL) {
        return "";
    }
    const char *word = words_of(WORDS_MARK_KIND, mark->mark_kind)->printout_short;
    if (word[0] == '\0' && mark->number != 0) {
        snprintf(out, WORDS_SIZE, "%" PRIu32, mark->number);
        return out;
    }
    return word;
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
        /* A no-break space keeps the initial on the line of the surname. */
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

const char *words_before_room(const char *room)
{
    return room[0] >= '0' && room[0] <= '9' ? "каб. " : "";
}
