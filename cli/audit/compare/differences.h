/* Finds the cells in which a node's answer differs from the rebuild's, and names them.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_COMPARE_DIFFERENCES_H
#define CLI_AUDIT_COMPARE_DIFFERENCES_H

#include "cli/audit/compare/questions.h"
#include "proto/words/words.h"

enum { DIFFERENCES_IN_ANSWER = 10 };

struct cell_value {
    enum {
        CELL_NOTHING,
        CELL_RECORD, /* A whole lesson, row or answer, which the other side lacks. */
        CELL_PLAIN,  /* A mark or a number. */
        CELL_TEXT,   /* It may hold a name. */
        CELL_HIDDEN, /* A text that is left out. */
    } kind;
    char text[WORDS_NAME_SIZE];
};

/* Where a value stands. 0: that is not known, or does not apply. */
struct cell_place {
    uint64_t class_id, subject, page, pupil, period;
    uint32_t day;
    char field[WORDS_NAME_SIZE]; /* "lessons.marks.mark", or the fixed name of a report's column. */
};

struct difference {
    struct question question;
    uint64_t index;
    struct cell_place place;
    struct cell_value served, rebuilt;
    /* These five are of reports. */
    size_t row; /* In the rebuild's report, from 1. 0: it has no such row. */
    size_t column;
    uint64_t row_hash; /* Of both rows. */
    char row_texts[WORDS_NAME_SIZE], heading[WORDS_NAME_SIZE];
    /* Empty where the place has no such thing. */
    char school_name[WORDS_NAME_SIZE], class_name[WORDS_NAME_SIZE], subject_name[WORDS_NAME_SIZE],
        pupil_name[WORDS_NAME_SIZE], period_name[WORDS_SIZE];
    uint32_t nodes; /* A bit for each node that serves it so. The caller sets it. */
};

/* The first differences of one answer. */
struct differences {
    struct question question;
    struct difference at[DIFFERENCES_IN_ANSWER];
    size_t count;
};

/* Both answers are of one index. One has no message if that side says that there is no such page,
 * pupil or class. Returns STATUS_OK or STATUS_NO_MEMORY. */
int differences_find(const struct question *question, const struct question_answer *served,
    const struct question_answer *rebuilt, struct differences *found);

/* Adds the names, and the index, as the rebuild has them. */
void difference_name(struct difference *difference, const struct journal_reader *reader);
/* Takes out all that may be the name of a person, or a text about one. */
void difference_hide_texts(struct difference *difference);
/* Whether it is the same cell of the same question, with the same two values. */
bool difference_is_same(const struct difference *a, const struct difference *b);

/* ---- for report_rows.c ---- */

/* The next difference, with the ids of the question. NULL: there are enough. */
struct difference *differences_add(struct differences *found);
/* A long text begins shortly before the place where it differs from the other one. */
void cell_value_set_text(struct cell_value *value, const char *text, const char *other);
int report_rows_compare(const Zhurnal__V1__RunReportResponse *served,
    const Zhurnal__V1__RunReportResponse *rebuilt, struct differences *found);

#endif
