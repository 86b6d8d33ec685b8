/* Writes a document twice at once: as HTML, and as the plain text of which its hash is taken. In
 * the text a cell ends with a tab, and a row or paragraph with a line break.
 *
 * Tags and classes are the program's own. Whatever people have written goes through html_text(),
 * which escapes it. No function fails: html_close() says whether all was written. Any thread, one
 * at a time. */
#ifndef PAPER_HTML_H
#define PAPER_HTML_H

#include "base/bytes.h"

#include <stdio.h>

struct html {
    FILE *page_file, *text_file;
    char *page, *text; /* Valid after html_close(). */
    size_t page_size, text_size;
};

void html_open(struct html *html);
/* False: out of memory. */
bool html_close(struct html *html);
void html_free(struct html *html);

/* class_name NULL: none. */
void html_begin(struct html *html, const char *tag, const char *class_name);
void html_end(struct html *html, const char *tag);
/* A cell over several columns and rows. */
struct html_span {
    size_t columns, rows; /* 0 is 1. */
};
void html_begin_wide(
    struct html *html, const char *tag, const char *class_name, struct html_span span);

void html_text(struct html *html, const char *text);
void html_format(struct html *html, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* The whole element. */
void html_put(struct html *html, const char *tag, const char *class_name, const char *text);

/* Escapes text for HTML. */
void html_escape(FILE *out, const char *text);

#endif
