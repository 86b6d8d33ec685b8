/* The lines of one page in a week, for the diaries of all its pupils.
 *
 * They are the same for all but for marks, absences and comments. So they are made once with those
 * of everybody, encoded, and kept (journal/facts/cache.h). A diary takes the bytes that are
 * about its pupil. It gets the same answer as from diary_line.h alone, only sooner.
 *
 * Threads: the source's. */
#ifndef JOURNAL_MODEL_DIARY_CACHE_H
#define JOURNAL_MODEL_DIARY_CACHE_H

#include "journal/model/diary_line.h"

/* As diary_line_add_all(). days: those that the call asks for. */
bool diary_cache_add_lines(struct source *source, struct page_enrolment *enrolment,
    struct day_span days, struct diary_lines *lines);

/* As diary_line_read(), to be encoded: most of the message stands in fields that protobuf-c does
 * not know and writes as they are. So it notes in the line whether the lesson was missed. */
Zhurnal__V1__DiaryLesson *diary_cache_read_line(
    struct source *source, struct diary_line *line, uint64_t pupil);

#endif
