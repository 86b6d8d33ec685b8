/* Planned works for a diary client from before feature level 12. Such a client knows a work only as
 * homework whose text is the work's name. Newer clients skip homework that has `is_announcement`.
 *
 * Threads: the source's. */
#ifndef JOURNAL_READS_DIARY_WORKS_H
#define JOURNAL_READS_DIARY_WORKS_H

#include "journal/model/diary_line.h"
#include "journal/model/planned_works.h"

/* Adds each WorkPlanned to the homework that is due on its day, with a new line if there is none.
 * `lines` has one item for each of the reply's lessons, in their order. False: no memory. */
bool diary_works_add_as_homework(struct source *source, const struct planned_works *works,
    struct diary_lines *lines, Zhurnal__V1__GetDiaryResponse *reply);

#endif
