/* What queries can do beyond SQLite's own functions:
 *
 *     name(person)       «Абдулаев Ислам Русланович», read from the log
 *     text(id, part)     the text of a part of the entry in which row id stands, read from the log
 *     mark_text(mark_kind, number)  5, «зач», «.», «н/а» …
 *     attendance_text(code)         «Н», «ОП»
 *     correction_text(reason)       «описка» …
 *     period_text(period_kind, number)  «2 четверть», «год» …
 *     date_text(moment)  20261123 → «23.11.2026», 20261123140511 → «23.11.2026 14:05»
 *     days_between(a, b) how many days day b is after day a
 *     COLLATE ru         the order of a class list
 *
 * A report never computes a time limit itself. These ask rules/deadlines.h:
 *
 *     marks_minimum(day), next_day_minutes(day)     of the school's policy on that day
 *     last_checking_day(page, day, is_composition)  of a written work of that day
 *     lesson_is_overdue(page, day, teacher, at_ms)  whether the lesson's limit has passed by then,
 *                                                   with its extensions
 *
 * Names and texts stand in the log alone, so an erasure there reaches all reports. */
#ifndef NODE_JOURNAL_REPORTS_FUNCTIONS_H
#define NODE_JOURNAL_REPORTS_FUNCTIONS_H

#include "node/journal/reads/shared/source.h"

#include <sqlite3.h>

enum { FUNCTIONS_NAMES = 1024 };

struct functions {
    struct source *source;
    /* Reports name the same persons again and again. */
    struct {
        uint64_t person;
        const char *name;
    } names[FUNCTIONS_NAMES];
};

/* functions outlives the connection. Returns an SQLite result code. */
int functions_add(sqlite3 *db, struct functions *functions, struct source *source);

#endif
