/* The lines of one page in a week, for the diaries of all its pupils.
 *
 * The lines differ between pupils only in marks, absences and comments. So they are built once with
 * everybody's, encoded, and cached (journal/facts/cache.h). A diary copies the bytes about its
 * pupil. The answer is the same as from diary_line.h alone, only faster.
 *
 * Threads: the source's. */
#ifndef JOURNAL_MODEL_DIARY_CACHE_H
#define JOURNAL_MODEL_DIARY_CACHE_H

#include "journal/model/diary_line.h"

/* Like diary_line_add_all(), but uses the cache. `days` are the days that the call asks for. */
bool diary_cache_add_lines(struct source *source, struct page_enrolment *enrolment,
    struct day_span days, struct diary_lines *lines);

/* Like diary_line_read(), but the result can only be encoded: most of it is raw bytes in protobuf's
 * unknown fields. The caller cannot read an absence there, so this sets line->is_missed. */
Zhurnal__V1__DiaryLesson *diary_cache_read_line(
    struct source *source, struct diary_line *line, uint64_t pupil);

#endif
