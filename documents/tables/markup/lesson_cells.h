/* A timetable's lesson may span several cells. Each gets its position in it (markup_cell.within),
 * so one markup edit can apply to all lessons. Memory and threads: see documents/tables/notes.h. */
#ifndef DOCUMENTS_TABLES_MARKUP_LESSON_CELLS_H
#define DOCUMENTS_TABLES_MARKUP_LESSON_CELLS_H

#include "documents/tables/markup/markup.h"

/* Sets markup_cell.within. A lesson begins below each column heading, at each new row heading. */
void lesson_cells_number(const struct header *header);
/* Gives all cells of a merged cell in a lesson one role, so a teacher is not read as a subject. */
void lesson_cells_follow_merges(const struct sheet *sheet);

#endif
