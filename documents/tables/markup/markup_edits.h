/* A markup edit is what the user says about some cells: "C2:T2 are days". Edits correct the markup
 * that layout detection has proposed, and a later one wins. README.md says how they are written.
 * Memory and threads: see documents/tables/notes.h. */
#ifndef DOCUMENTS_TABLES_MARKUP_MARKUP_EDITS_H
#define DOCUMENTS_TABLES_MARKUP_MARKUP_EDITS_H

#include "documents/tables/markup/like_pages.h"

enum { MARKUP_EDITS_MAX = 300 };
enum { RANGE_OPEN = 1000000 }; /* A last row or column: the range runs to the edge. */

/* Rows and columns count from 1, as in a spreadsheet. Rows are not indexes into sheet->rows. */
struct range {
    uint32_t top, left, bottom, right;
};

/* Parses a range such as "C2:T2", "F7", "B:B", "2:2" or "C4:". Returns what follows it, or NULL. */
const char *range_read(const char *text, struct range *range);
const char *range_text(struct range range, struct notes *notes);

enum markup_edit_reach {
    REACH_HERE,
    REACH_LIKE,  /* The edit also applies to the same cells of similar sheets and printed pages. */
    REACH_EACH,  /* It applies in each lesson of similar sheets, counted from the lesson's start. */
    REACH_BLANK, /* The edit has no range. It turns off layout detection for similar sheets. */
};

struct markup_edit {
    const struct sheet *sheet;
    size_t page_top; /* The row by which similar pages are recognised: like_pages_top(). */
    struct range range;
    enum markup_edit_reach reach;
    markup_role role;
};

struct markup_edits {
    struct markup_edit at[MARKUP_EDITS_MAX];
    size_t count;
};

/* Whether an edit applies to the sheet; and whether one of REACH_BLANK does. */
bool markup_edits_correct(const struct markup_edits *edits, const struct sheet *sheet);
bool markup_edits_blank(const struct markup_edits *edits, const struct sheet *sheet);

/* Changes the markup of header->sheet, and the kinds of its rows. `edits` may be NULL. */
void markup_edits_apply(
    const struct markup_edits *edits, const struct header *header, struct notes *notes);

#endif
