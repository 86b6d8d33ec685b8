/* Derives the lessons' numbers from their starting times, for a timetable that gives no numbers.
 * Memory and threads: see documents/tables/notes.h. */
#ifndef DOCUMENTS_TABLES_LESSONS_LESSON_TIMES_H
#define DOCUMENTS_TABLES_LESSONS_LESSON_TIMES_H

#include "documents/tables/lessons/timetable_list.h"

enum { LESSON_TIMES_MINUTES = 24 * 60 };

struct lesson_times {
    uint8_t slots[LESSON_TIMES_MINUTES]; /* A lesson's number, by its starting minute. */
    unsigned count;
    struct place place; /* The place of the first time. */
};

/* Call it after walk_begin(). times->count is 0 if the table has lesson numbers, or no times. */
void lesson_times_find(struct lesson_times *times, const struct walk *walk);

/* Returns false if no time applies to this column of the walk's row. Otherwise it sets the slot,
 * which is 0 if no lesson starts then. */
bool lesson_times_slot(
    const struct lesson_times *times, const struct walk *walk, size_t column, unsigned *slot);

/* Whether the text names a break. «Обед» has a time like the lessons, but takes no number. */
bool lesson_times_is_break(const char *text);

#endif
