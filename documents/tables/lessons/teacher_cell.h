/* Parses a cell of a grid of teachers, such as «5А Алгебра» or «8 Ч,Ш,Э (алг)». Memory and threads:
 * see documents/tables/notes.h. */
#ifndef DOCUMENTS_TABLES_LESSONS_TEACHER_CELL_H
#define DOCUMENTS_TABLES_LESSONS_TEACHER_CELL_H

#include "documents/tables/lessons/timetable_cell.h"

struct cell_classes {
    struct class_title at[CELL_PARTS_MAX];
    size_t count;
};

/* Parses leading classes: «5А», «5А, 6Б», «8 ш/ц», «5аб». Returns the rest of the text. Returns
 * NULL if the text begins with no class (then the count is 0), or if its classes are unclear. */
const char *teacher_cell_classes(const char *text, struct cell_classes *classes);

/* Reads the text after the classes into an empty cell, as timetable_cell_read_as() does. `subject`
 * is the teacher's subject, or "". A remark such as «(алг)» is added to it. */
void teacher_cell_read(struct timetable_cell *cell, const char *rest, const char *split,
    const char *subject, struct notes *notes);

#endif
