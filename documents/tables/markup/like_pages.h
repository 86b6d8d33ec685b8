/* Finds the sheets and printed pages that are laid out alike, so that one edit applies to all.
 * Memory and threads: see documents/tables/notes.h. */
#ifndef DOCUMENTS_TABLES_MARKUP_LIKE_PAGES_H
#define DOCUMENTS_TABLES_MARKUP_LIKE_PAGES_H

#include "documents/tables/markup/markup.h"

enum { TITLE_ROWS_MAX = 20 }; /* The most rows above the top of the first page. */
enum { TWIN_ROWS_MAX = 300 }; /* How far a repeated page or column is searched for, in rows. */

/* Whether two cells are "twins", which play the same part in their sheets: they have the same text,
 * or both name a class, a weekday, a month or a subject. */
bool like_pages_are_twins(const char *a, const char *b);
/* Returns the row that identifies the sheet's printed pages and similar sheets, or row_count. */
size_t like_pages_top(const struct sheet *sheet);
bool like_pages_match(const struct sheet *sheet, const struct sheet *other);

/* Returns the first row of `sheet` that begins like row other_top of `other`, or row_count. */
size_t like_pages_first(const struct sheet *sheet, const struct sheet *other, size_t other_top);
/* Whether a page begins here: the row begins like row other_top of `other`. Each line of a header
 * may repeat its first cell, so only the first of several such rows counts. */
bool like_page_begins(
    const struct sheet *sheet, size_t row, const struct sheet *other, size_t other_top);
/* Whether the text clearly fits the role. Only the roles of a timetable's headings are known. */
bool looks_like_role(markup_role role, const char *text);

#endif
