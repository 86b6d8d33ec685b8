/* The lines of the page. Each paragraph is written as one line, and all are wrapped at the end. */
#ifndef CLI_AUDIT_INSPECTION_LINES_H
#define CLI_AUDIT_INSPECTION_LINES_H

#include "cli/audit/inspection/inspection.h"

/* A space that sets the indentation of the following lines of the paragraph. */
#define HANG "\t"
#define DASH "–" HANG

void lines_item(FILE *out, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Begins an item with the school's name and id, such as "Школа «Лицей» (77)". */
void lines_begin_school(const struct inspection *inspection, uint64_t school, FILE *out);
/* Writes a text that comes from people or nodes. Writes nothing if the text is empty. */
void lines_text(const char *before, const char *text, FILE *out);
/* Whether the school is in the list of school names that a node has sent. */
bool lines_is_listed(const struct inspection *inspection, uint64_t school);
/* Ends a list of `count` items. With over `most`, writes where the rest is, and returns true. */
bool lines_more(const struct inspection *inspection, size_t count, size_t most, FILE *out);
/* Formats a local time. For a time_s of 0, returns a text that says the date was not saved. */
const char *lines_time(
    const struct inspection *inspection, int64_t time_s, char text[LOCAL_TIME_SIZE]);

/* Removes the first line from *rest, and returns it without its end. */
struct bytes lines_take(struct bytes *rest);
size_t lines_count(struct bytes text);
/* Writes the text with its lines wrapped. This modifies `text`. */
void lines_wrap(char *text, size_t size, FILE *out);

#endif
