/* A CSV or HTML file of an archive as rows of cells, without its design. In HTML, a heading or a
 * paragraph is a row of one cell.
 *
 * The parsers of tables/ ignore markup that they do not know. These must not: anything skipped
 * could make a browser show another mark. Pure; any thread. The files are untrusted input. */
#ifndef DOCUMENTS_ARCHIVE_ARCHIVE_CELLS_H
#define DOCUMENTS_ARCHIVE_ARCHIVE_CELLS_H

#include "base/buffer.h"
#include "base/sha256.h"

enum { ARCHIVE_FAULT_SIZE = 400 };

struct archive_cell {
    uint32_t at, size;      /* The place of the cell's text in `texts`. */
    uint32_t column;        /* Counted from 0. */
    uint16_t width, height; /* In columns and rows. */
};

struct archive_row {
    uint32_t first, count; /* The place of the row's cells in `cells`. */
    uint32_t line;         /* From 1: the line in HTML, or the row as Excel counts it in CSV. */
    uint32_t top;          /* The first row of its table or, outside a table, this row. */
    bool is_heading;       /* The row has the headings of the columns. */
};

/* The parts of an HTML file that affect only its appearance. */
enum archive_design { ARCHIVE_DESIGN_STYLE, ARCHIVE_DESIGN_CAPTION, ARCHIVE_DESIGNS };

/* The parsed rows and cells of one file. Zero this struct before use. */
struct archive_cells {
    struct buffer texts;
    struct buffer cells; /* An array of struct archive_cell. */
    struct buffer rows;  /* An array of struct archive_row. */
    bool has_failed;     /* Out of memory. */
    uint8_t designs[ARCHIVE_DESIGNS][SHA256_SIZE];
    /* Describes the first thing in the file that no release writes, or is "". Parsing goes on. */
    char fault[ARCHIVE_FAULT_SIZE];
    uint32_t fault_line;
};

void archive_cells_read_csv(struct bytes file, struct archive_cells *out);
void archive_cells_read_html(struct bytes file, struct archive_cells *out);
void archive_cells_deinit(struct archive_cells *cells);
/* Returns whether any release has written the style or caption with this hash. */
bool archive_design_is_released(const uint8_t hash[SHA256_SIZE]);

size_t archive_cells_row_count(const struct archive_cells *cells);
const struct archive_row *archive_cells_row(const struct archive_cells *cells, size_t row);
const struct archive_cell *archive_cells_of(
    const struct archive_cells *cells, const struct archive_row *row);
struct bytes archive_cells_text(const struct archive_cells *cells, const struct archive_cell *cell);

/* ---- for the two readers ---- */

/* Cells belong to the row that was begun last, and text to the last cell. */
void archive_cells_begin_row(struct archive_cells *cells, struct archive_row row);
void archive_cells_begin_cell(struct archive_cells *cells, struct archive_cell cell);
void archive_cells_add_text(struct archive_cells *cells, struct bytes text);
void archive_cells_note_fault(
    struct archive_cells *cells, uint32_t line, const char *what, struct bytes quoted);

#endif
