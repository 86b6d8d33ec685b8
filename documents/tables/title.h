/* Reads a heading above a table, or the name of a sheet or file: «Ведомость 5А класса за 1 четверть
 * 2026/27 года». Each word is understood or returned as unknown, so nothing of a heading is lost
 * without a trace. Memory and threads: see notes.h. */
#ifndef DOCUMENTS_TABLES_TITLE_H
#define DOCUMENTS_TABLES_TITLE_H

#include "documents/tables/values.h"

enum { TITLE_LAST_YEAR = 1 }; /* The year of a heading such as «прошлый год». */

/* What a heading says of the rows below it. Each part may be zero. */
struct title_facts {
    struct class_title class_title;
    /* The subject, by its whole name: «Родной русский язык» is never cut to «Русский язык». */
    const char *subject;
    const char *person; /* The pupil of a report, or the teacher of a timetable. */
    struct value_period period;
    unsigned year;         /* The year in which the school year begins, or TITLE_LAST_YEAR. */
    bool is_calendar_year; /* «2026 год»: the school year may also end in it. */
    unsigned month, weekday, shift;
};

struct title {
    struct title_facts facts;
    const char *unknown; /* The first words that are not understood, or NULL. */
    bool names_marks, names_absences;
};

/* The subjects of the school. Usual subjects are known without them. */
struct title_subjects {
    const char *const *at;
    size_t count;
};

struct title title_read(const char *text, struct title_subjects subjects, struct notes *notes);
bool title_has_facts(const struct title_facts *facts);
/* Whether a word of the text belongs to the name of a usual subject. */
bool title_has_usual_subject(const char *text);

#endif
