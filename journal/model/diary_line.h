/* One line of a diary: a lesson, or homework for a day without one. Threads: the source's. */
#ifndef JOURNAL_MODEL_DIARY_LINE_H
#define JOURNAL_MODEL_DIARY_LINE_H

#include "journal/model/pages.h"

struct diary_record;

struct diary_line {
    struct page_enrolment *enrolment;
    uint64_t lesson; /* 0: no lesson is recorded on that day yet. */
    uint32_t day;
    uint8_t slot;
    bool has_due;    /* This is the page's first line of the day, so it shows the homework. */
    bool is_outside; /* The pupil was not on the page then. Only a mark of his is shown. */
    bool is_missed;  /* The pupil was absent. diary_cache_read_line() sets this. */
    const struct diary_record
        *record; /* The cached line that all pupils share (diary_cache.h), or NULL. */
};

struct diary_lines {
    struct diary_line **at;
    size_t n_at; /* SOURCE_ADD() requires this name. */
};

/* Adds the lines of the enrolment's page on the enrolment's days. False: no memory. */
bool diary_line_add_all(
    struct source *source, struct page_enrolment *enrolment, struct diary_lines *lines);

/* Returns the position, from 1, of the line with the page's homework for that day, or 0. */
size_t diary_line_number_of_due(const struct diary_lines *lines, uint64_t page, uint32_t day);

/* Returns the line with what concerns this pupil, or all pupils if 0. NULL: no memory. */
Zhurnal__V1__DiaryLesson *diary_line_read(
    struct source *source, const struct diary_line *line, uint64_t pupil);

#endif
