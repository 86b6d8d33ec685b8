/* Texts of the teachers of the realistic school: topics, homework, titles of works, comments,
 * messages. */
#ifndef TESTS_LIB_SCHOOL_SCHOOL_TEXTS_H
#define TESTS_LIB_SCHOOL_SCHOOL_TEXTS_H

#include "tests/lib/school/school_curriculum.h"
#include "tests/lib/school/school_random.h"

#include <stdbool.h>

/* The longest homework has 2,000 letters of two bytes, and a final zero. */
enum { TEXT_SIZE = 4001 };

/* A lesson in the year's plan, which has `total` lessons. */
struct text_lesson {
    enum school_subject subject;
    unsigned grade;
    unsigned number, total; /* `number` counts from 1 and may be greater than `total`. */
    bool work, work_next;   /* A written work is today, or in the next lesson. */
};

/* `out` has TEXT_SIZE bytes. */
void text_topic(const struct text_lesson *lesson, char *out);
void text_homework(struct random_stream *stream, const struct text_lesson *lesson, char *out);

/* Writes the title of the lesson's work. `number` counts the works of its page. */
void text_work_title(const struct text_lesson *lesson, unsigned number, char *out);

/* Writes the longest text that a front end allows. */
void text_homework_longest(char *out);

/* Returns a static text. */
const char *text_comment(struct random_stream *stream);
void text_message(struct random_stream *stream, char *out);

#endif
