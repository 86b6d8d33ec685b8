/* Writes a text that a user has typed as a field of a CSV file for a spreadsheet. Any thread. */
#ifndef PROTO_WORDS_CSV_TEXT_H
#define PROTO_WORDS_CSV_TEXT_H

#include <stdio.h>

/* Writes the text in quotes. A text that would be read as a formula gets an apostrophe first. */
void csv_text_write(const char *text, FILE *out);

#endif
