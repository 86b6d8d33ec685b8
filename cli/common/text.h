/* UTF-8 text on a terminal. */
#ifndef CLI_COMMON_TEXT_H
#define CLI_COMMON_TEXT_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

/* Returns how many columns a text takes. Combining accents take none. */
size_t text_width(const char *text, size_t size);

/* Returns the width of the terminal, or 80 if out is not a terminal. */
size_t text_columns(FILE *out);

/* Writes a space instead of each control character, so that no text can control the terminal. */
void text_write(const char *text, size_t size, FILE *out);

/* Writes a line, and breaks it between words where it exceeds `width`. The continuation lines are
 * indented by `hang`. */
void text_wrap(const char *line, size_t size, size_t hang, size_t width, FILE *out);

enum { TEXT_SCHOOLS_SIZE = 48 };
/* Lists the schools as "77, 78", cut with "…" if there are many. Returns text. */
const char *text_schools(const uint64_t *schools, size_t count, char text[TEXT_SCHOOLS_SIZE]);

#endif
