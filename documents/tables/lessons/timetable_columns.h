/* Tells from its cells what a column of a grid holds, where no heading says so. Memory and threads:
 * see documents/tables/notes.h. */
#ifndef DOCUMENTS_TABLES_LESSONS_TIMETABLE_COLUMNS_H
#define DOCUMENTS_TABLES_LESSONS_TIMETABLE_COLUMNS_H

#include "documents/tables/lessons/timetable_list.h"

/* Whether it has weekdays, times, or numbers that count the lessons. table->kinds may be NULL. */
bool timetable_column_has_times(const struct found_table *table, size_t column);
/* Whether it has teachers and rooms rather than subjects. */
bool timetable_column_has_details(
    const struct found_table *table, size_t column, struct notes *notes);
/* The number of the lesson at the left edge of the row, or 0. */
unsigned timetable_slot_of_row(const struct sheet *sheet, size_t row);

/* Whether each cell of the row heads a grid of its own: «Расписание на среду», «… на четверг». */
bool timetable_heads_grids(const struct sheet *sheet, size_t row, struct notes *notes);
/* The first column of the next of these grids, after the one that begins at `begin`. */
size_t timetable_next_grid(const struct sheet *sheet, size_t row, size_t begin);
/* The row after these grids. A grid below them that crosses their borders is not one of them. */
size_t timetable_grids_end(const struct sheet *sheet, size_t row, struct notes *notes);

#endif
