/* Reads a teacher's plan of topics (КТП) from a workbook. It skips headers of one or two lines,
 * headings of sections and rows of totals. It knows nothing of the journal.
 *
 * Memory and threads: see documents/tables/notes.h. */
#ifndef DOCUMENTS_TABLES_LESSONS_TOPICS_H
#define DOCUMENTS_TABLES_LESSONS_TOPICS_H

#include "documents/tables/finder.h"

enum { TOPICS_MAX = 1000, TOPIC_HOURS_MAX = 99 };

struct listed_topic {
    struct place place;
    unsigned number; /* The topic's number. It is greater than that of the topic before. */
    unsigned hours;  /* At least 1. */
    uint32_t day;    /* 0 if the plan names none. */
    bool has_hours;  /* The hours are given in a cell of their own. */
    const char *topic, *homework;
};

struct topics_list {
    struct listed_topic *at;
    size_t count, room;
    unsigned hours;
    unsigned stated_hours; /* What the last row of totals says; 0 if there is none. */
    unsigned grades;       /* A bit for each grade that the headings of the file name. */
    bool is_renumbered;    /* A topic has another number than in the file. */
    struct table table;    /* Its sheet is NULL if no sheet was read. */
};

/* Like workbook_read(). But if the text is not a table, its commas do not separate columns. */
int topics_open(struct workbook *book, const char *file, struct bytes content, struct notes *notes);

/* Reads one sheet: the chosen one, or the one with the most topics. The others are reported as not
 * read. Of a programme for several grades only the tables of `grade` are read; it may be 0.
 * `year_begins` gives "02.09" its year. Of `options`, the choices and markup edits count. The plan
 * can be used if notes_status() is STATUS_OK afterwards; it then has a topic. */
void topics_read(struct topics_list *list, const struct workbook *book, uint32_t year_begins,
    unsigned grade, const struct finder_options *options, struct notes *notes);

/* ---- for topics_file.c ---- */

extern const struct table_form topics_form;
/* Whether the text is a usual heading of the column of topics. */
bool topics_are_named(const char *heading);
void topics_read_sheet(struct topics_list *list, const struct sheet *sheet, uint32_t year_begins,
    const struct finder_options *options, struct notes *notes);

#endif
