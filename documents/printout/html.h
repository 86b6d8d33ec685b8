/* Writes a document in two forms at once: as HTML, and as the plain text that is hashed. In the
 * text a cell ends with a tab, and a row or paragraph with a line break.
 *
 * Tags and classes are not escaped. Whatever people have written must go through html_text(), which
 * escapes it. No function fails: html_close() says whether all was written. Any thread, one at a
 * time. */
#ifndef DOCUMENTS_PRINTOUT_HTML_H
#define DOCUMENTS_PRINTOUT_HTML_H

#include "base/buffer.h"
#include <zhurnal/v1/lesson.pb-c.h>

#include <stdio.h>

struct html {
    FILE *page_file, *text_file;
    char *page, *text; /* Valid after html_close(). */
    size_t page_size, text_size;
    struct buffer marks; /* The marks that html_mark() has written. html_close() sorts them. */
    bool lacks_memory;
};

void html_open(struct html *html);
/* Finishes the HTML and the text. Returns false if memory ran out. */
bool html_close(struct html *html);
void html_free(struct html *html);

/* Writes a start tag. class_name may be NULL. */
void html_begin(struct html *html, const char *tag, const char *class_name);
void html_end(struct html *html, const char *tag);
/* A cell over several columns and rows. */
struct html_span {
    size_t columns, rows; /* 0 means 1. */
};
void html_begin_wide(
    struct html *html, const char *tag, const char *class_name, struct html_span span);

void html_text(struct html *html, const char *text);
void html_format(struct html *html, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Writes a whole element: its start tag, its text and its end tag. */
void html_put(struct html *html, const char *tag, const char *class_name, const char *text);

/* Identifies a mark within its document: a pupil with a lesson and a work, or with a subject and a
 * period. */
struct html_place {
    uint64_t pupil, of, part;
};
/* Writes a mark, and remembers it for html_count_marks_not_in(). `mark` may be NULL. */
void html_mark(struct html *html, const Zhurnal__V1__Mark *mark, struct html_place place);
/* Counts the marks of `html` that `other` lacks at the same place. Both must be closed. */
size_t html_count_marks_not_in(const struct html *html, const struct html *other);

void html_escape(FILE *out, const char *text);

#endif
