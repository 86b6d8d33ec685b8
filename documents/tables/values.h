/* Reads the text of a cell as people and spreadsheets write it. A function returns false, and
 * leaves its result alone, if the text is no such value; the caller then names the cell. An empty
 * text is no value. Pure; any thread. */
#ifndef DOCUMENTS_TABLES_VALUES_H
#define DOCUMENTS_TABLES_VALUES_H

#include "documents/tables/notes.h"
#include <zhurnal/v1/entry.pb-c.h>

/* Whether the cell is empty or says so: "", "-", "—", "нет", "нет данных". */
bool value_is_none(const char *text);

/* Whether the text is one of these words, which "|" separates: "фио|full name". Letter case, ё,
 * Latin twins, spaces and punctuation do not count, so "Ф.И.О." is "фио". A word that ends with "*"
 * is a beginning: "итог*". */
bool value_is(const char *text, const char *words);
/* Like value_is(), for two texts that people have typed, so "|" and "*" are only punctuation. */
bool value_equals(const char *text, const char *other);
/* Whether any word of the text is one of `words`, which are as in value_is(). */
bool value_has(const char *text, const char *words);
/* Whether the first word of the text is one of `words`. */
bool value_begins(const char *text, const char *words);

enum { VALUE_WORD_SIZE = 128 };
/* Copies the next run of letters or digits, and moves *text past it. Returns false at the end. */
bool value_next_word(const char **text, char word[VALUE_WORD_SIZE]);

/* Parses a whole number, such as "5", "5.0", "5,00", "5." or "1 200". */
bool value_number(const char *text, unsigned *number);
/* Parses "true", "да", "1", "+" and their opposites. */
bool value_yes_no(const char *text, bool *yes);
/* Parses minutes of the day: "8:30", "8:30:00", "9.20", "9-20", "1:15 PM", Excel's 0.354166. */
bool value_time(const char *text, unsigned *minutes);
/* Parses "3", "1-9", "1 – 9", "с 1 по 4", and what Excel makes of "1-9": "01.сен", "2026-09-01". */
bool value_range(const char *text, unsigned *from, unsigned *to);
/* Parses a weekday such as "пн", "Понедельник", "Mon" or "1". Monday is 1. */
bool value_weekday(const char *text, unsigned *weekday);

/* ---- dates ---- */

/* Returns the month, from 1, that a word such as «Сентябрь», «сент» or «мая» names, or 0. */
unsigned value_month(const char *word);

enum value_order { VALUE_ORDER_UNKNOWN, VALUE_DAY_FIRST, VALUE_MONTH_FIRST };

/* What is known about the dates of a column. All may be 0. */
struct value_dates {
    /* A day such as today. A year of two digits is at most ten years after it. */
    uint32_t near;
    /* The first day of the school year. If it is set, "02.09" and "2 сентября" are dates too. */
    uint32_t year_begins;
    /* The order in dates with slashes. With dots or hyphens the day always comes first. */
    enum value_order order;
    bool is_mixed; /* value_dates_learn() has seen both orders. */
};

enum value_date_result {
    VALUE_DATE_OK,
    VALUE_DATE_WRONG,
    VALUE_DATE_AMBIGUOUS, /* "01/02/2015", and the order is unknown. *day has the day first. */
};

/* Call it for each cell of a column before value_date(): "25/12/2014" shows the order of all. */
void value_dates_learn(struct value_dates *dates, const char *text);
/* Parses a date into a civil day: "2015-03-07", "7.3.15", "02.11.2015 0:00", "25.12.2014 г.", "7
 * марта 2015", "07-Mar-15", "20150307", or Excel's 42156. */
enum value_date_result value_date(const char *text, const struct value_dates *dates, uint32_t *day);
/* Like value_date(), but adds a NOTE_FAULT if it fails. Returns 0 then, and for value_is_none(). */
uint32_t value_date_at(
    const char *text, const struct value_dates *dates, struct place place, struct notes *notes);

/* ---- the words of a school ---- */

enum { CLASS_LETTER_SIZE = 32, CLASS_GRADE_MAX = 12 };

struct class_title {
    unsigned grade;                 /* 0: there is no class. */
    char letter[CLASS_LETTER_SIZE]; /* "А"; "" if the class has none. */
};

/* Parses a class: "5А", "5 а", "5-А", "5 «Г»", "5A" in Latin, "5а класс", "10", "10 ИТ", "5-1". A
 * single letter becomes a Cyrillic capital if it looks like one. Longer names keep their case. */
bool value_class(const char *text, struct class_title *title);
/* Like value_class(), for a cell that is known to be a class: there «1Ч» is not a quarter. */
bool value_class_cell(const char *text, struct class_title *title);
/* Finds the one class that a title names: «Список учащихся 5 "А" класса на 01.09.2026». */
bool value_class_within(const char *text, struct class_title *title);

/* Parses a role: "student", "Ученица", "мать", "учитель математики", "зам. директора по УВР". */
bool value_role(const char *text, Zhurnal__V1__Role *role);

struct value_period {
    /* UNSPECIFIED with a number, as for "I" or "2 период", means the kind that the class has. */
    Zhurnal__V1__PeriodKind kind;
    unsigned number; /* Which quarter or term, from 1. 0 for the year, exam and overall mark. */
};

/* Parses "1 четверть", "II четв.", "2-й триместр", "1 пол.", "Год", "Экзамен", "Итог" or "Q1". */
bool value_period(const char *text, struct value_period *period);

static inline bool value_has_period(struct value_period period)
{
    return period.kind != ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_UNSPECIFIED || period.number != 0;
}

/* Returns the kind of work that a title such as «к/р» or «Диктант № 2» names, or `otherwise`. */
Zhurnal__V1__WorkKind value_work_kind(const char *title, Zhurnal__V1__WorkKind otherwise);

#endif
