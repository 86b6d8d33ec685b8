#include "journal/rules/retention.h"

#include "base/civil_day.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

enum { YEAR = 10000, FIRST_OF_SEPTEMBER = 901, LAST_YEAR = 9900 };

/* A term has either years or days. Years count from the end of the school year. */
static const struct {
    const char *name;
    unsigned years, days;
    const char *words; /* These words follow the number, and must agree with it in grammar. */
} TERMS[RETENTION_TERMS] = {
    [RETENTION_NAME] = {"NAME", 25, 0, "лет после последнего учебного года в школе"},
    [RETENTION_GUARDIAN_NAME] = {"GUARDIAN_NAME", 5, 0,
        "лет после последнего учебного года ребёнка в школе"},
    [RETENTION_CONTACT] = {"CONTACT", 0, 30, "дней после ухода из школы"},
    [RETENTION_UNUSED_NAME] = {"UNUSED_NAME", 0, 30,
        "дней, если человек так и не появился в школе"},
    [RETENTION_NOTE] = {"NOTE", 5, 0, "лет после учебного года, в котором текст записан"},
};

enum retention_term retention_find(const char *name)
{
    enum retention_term term = RETENTION_NAME;
    while (term < RETENTION_TERMS && strcmp(TERMS[term].name, name) != 0) {
        term++;
    }
    return term;
}

uint32_t retention_due_day(enum retention_term term, uint32_t day)
{
    assert(term < RETENTION_TERMS);
    if (!civil_day_exists(day) || day / YEAR > LAST_YEAR) {
        return 0;
    }
    uint32_t year_ends_in = day / YEAR + (day % YEAR >= FIRST_OF_SEPTEMBER);
    return TERMS[term].years != 0
        ? (year_ends_in + TERMS[term].years) * YEAR + FIRST_OF_SEPTEMBER
        : civil_day_of_number(civil_day_number(day) + TERMS[term].days + 1);
}

const char *retention_words(enum retention_term term, char out[RETENTION_WORDS_SIZE])
{
    assert(term < RETENTION_TERMS);
    (void)snprintf(out, RETENTION_WORDS_SIZE, "%u %s", TERMS[term].years + TERMS[term].days,
        TERMS[term].words);
    return out;
}
