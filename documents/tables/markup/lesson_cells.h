/* A lesson may take several cells. Each gets its position within the lesson, markup_cell.within, so
 * that an edit can apply to each lesson. Memory and threads: see documents/tables/notes.h. */
#ifndef DOCUMENTS_TABLES_MARKUP_LESSON_CELLS_H
#define DOCUMENTS_TABLES_MARKUP_LESSON_CELLS_H

#include "documents/tables/markup/markup.h"

/* A lesson begins below each heading of a header, and beside each new heading of the margin. */
void lesson_cells_number(const struct header *header);
/* A teacher's name that is merged over the cell of a second subject is not read as a subject. */
void lesson_cells_follow_merges(const struct sheet *sheet);

#endif
