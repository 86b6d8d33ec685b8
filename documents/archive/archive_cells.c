#include "documents/archive/archive_cells.h"

#include "base/status.h"
#include "proto/proof/proof_text.h"
#include "proto/words/words.h"

#include <stdio.h>

enum { QUOTED_MAX = 80 };

void archive_cells_deinit(struct archive_cells *cells)
{
    buffer_deinit(&cells->texts);
    buffer_deinit(&cells->cells);
    buffer_deinit(&cells->rows);
}

size_t archive_cells_row_count(const struct archive_cells *cells)
{
    return cells->rows.size / sizeof(struct archive_row);
}

const struct archive_row *archive_cells_row(const struct archive_cells *cells, size_t row)
{
    return (const struct archive_row *)(const void *)cells->rows.bytes + row;
}

const struct archive_cell *archive_cells_of(
    const struct archive_cells *cells, const struct archive_row *row)
{
    return row->count > 0
        ? (const struct archive_cell *)(const void *)cells->cells.bytes + row->first
        : NULL;
}

struct bytes archive_cells_text(const struct archive_cells *cells, const struct archive_cell *cell)
{
    return cell->size > 0 ? bytes_of(cells->texts.bytes + cell->at, cell->size) : bytes_of("", 0);
}

/* ---- filling ---- */

static bool append(struct archive_cells *cells, struct buffer *to, const void *data, size_t size)
{
    cells->has_failed = cells->has_failed || buffer_append(to, data, size) != STATUS_OK;
    return !cells->has_failed;
}

static void *last_of(const struct buffer *list, size_t item_size)
{
    return list->bytes + list->size - item_size;
}

void archive_cells_begin_row(struct archive_cells *cells, struct archive_row row)
{
    row.first = (uint32_t)(cells->cells.size / sizeof(struct archive_cell));
    (void)append(cells, &cells->rows, &row, sizeof row);
}

void archive_cells_begin_cell(struct archive_cells *cells, struct archive_cell cell)
{
    cell.at = (uint32_t)cells->texts.size;
    if (append(cells, &cells->cells, &cell, sizeof cell)) {
        ((struct archive_row *)last_of(&cells->rows, sizeof(struct archive_row)))->count++;
    }
}

void archive_cells_add_text(struct archive_cells *cells, struct bytes text)
{
    if (text.size > 0 && append(cells, &cells->texts, text.data, text.size)) {
        ((struct archive_cell *)last_of(&cells->cells, sizeof(struct archive_cell)))->size +=
            (uint32_t)text.size;
    }
}

void archive_cells_note_fault(
    struct archive_cells *cells, uint32_t line, const char *what, struct bytes quoted)
{
    if (cells->fault[0] == '\0') {
        (void)snprintf(cells->fault, sizeof cells->fault, "%s%.*s", what,
            quoted.size < QUOTED_MAX ? (int)quoted.size : QUOTED_MAX, (const char *)quoted.data);
        (void)words_cut(cells->fault);
        cells->fault_line = line;
    }
}

/* ---- CSV ---- */

/* Reads a field after its opening quote. Returns false if there is no closing quote. */
static bool take_quoted(struct bytes *rest, struct archive_cells *out)
{
    struct bytes piece;
    while (proof_take_until(rest, '"', &piece)) {
        const bool is_doubled = proof_take_word(rest, "\"");
        archive_cells_add_text(out, bytes_of(piece.data, piece.size + is_doubled));
        if (!is_doubled) {
            return true;
        }
    }
    return false;
}

/* Returns false if the field is malformed, so that programs would parse the rest differently. */
static bool take_field(struct bytes *rest, struct archive_cells *out)
{
    static const char ends[] = {';', '"', '\r', '\n'};
    if (proof_take_word(rest, "\"")) {
        return take_quoted(rest, out);
    }
    size_t size = 0;
    while (size < rest->size && memchr(ends, rest->data[size], sizeof ends) == NULL) {
        size++;
    }
    archive_cells_add_text(out, bytes_of(rest->data, size));
    *rest = bytes_of(rest->data + size, rest->size - size);
    return true;
}

void archive_cells_read_csv(struct bytes file, struct archive_cells *out)
{
    struct bytes rest = file;
    (void)proof_take_word(&rest, "\xEF\xBB\xBF");
    for (uint32_t line = 1; rest.size > 0 && !out->has_failed; line++) {
        uint32_t column = 0;
        bool is_whole;
        archive_cells_begin_row(out, (struct archive_row){.line = line, .is_heading = line == 1});
        do {
            archive_cells_begin_cell(
                out, (struct archive_cell){.column = column, .width = 1, .height = 1});
            column++;
            is_whole = take_field(&rest, out);
        } while (is_whole && proof_take_word(&rest, ";"));
        if (!is_whole ||
            (rest.size > 0 && !proof_take_word(&rest, "\r\n") && !proof_take_word(&rest, "\n"))) {
            struct bytes skipped;
            archive_cells_note_fault(
                out, line, "a quote or a line end is out of place", bytes_of("", 0));
            rest.size = proof_take_until(&rest, '\n', &skipped) ? rest.size : 0;
        }
    }
}
