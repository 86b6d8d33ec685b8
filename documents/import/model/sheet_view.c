#include "documents/import/model/sheet_view.h"

enum { ROWS_MAX = 400, CELLS_MAX = 20000 };

/* ---- ranges ---- */

/* Returns the cell's role for the screen. An empty cell has one only as a value or a detail. */
static markup_role role_shown(const struct sheet *sheet, size_t row, size_t column)
{
    const markup_role role = markup_role_at(sheet, row, column);
    const bool is_told = role == AS_VALUE || markup_role_is(role, MARKUP_DETAIL) ||
        sheet_spread(sheet, row, column)[0] != '\0';
    const bool is_struck = markup_cell(sheet, row, column)->state == HEADING_STRUCK;
    return is_told && !is_struck && role != AS_LABEL ? role : AS_NONE;
}

struct marked_range {
    struct range range;
    markup_role role;
    size_t last_row;
};

json_t *sheet_view_ranges(const struct sheet *sheet, struct notes *notes)
{
    struct marked_range all[SHEET_VIEW_RANGES_MAX];
    size_t count = 0;
    for (size_t row = 0; row < sheet->row_count && count < SHEET_VIEW_RANGES_MAX; row++) {
        const uint32_t number = sheet->rows[row].number;
        for (uint32_t left = 0, end; left < sheet->width; left = end) {
            const markup_role role = role_shown(sheet, row, left);
            for (end = left + 1; end < sheet->width && role_shown(sheet, row, end) == role;) {
                end++;
            }
            size_t i = role != AS_NONE ? 0 : SHEET_VIEW_RANGES_MAX;
            while (i < count &&
                !(all[i].last_row + 1 == row && all[i].role == role &&
                    all[i].range.left == left + 1 && all[i].range.right == end)) {
                i++;
            }
            if (i < SHEET_VIEW_RANGES_MAX) {
                all[i] = (struct marked_range){
                    {i < count ? all[i].range.top : number, left + 1, number, end}, role, row};
                count += i == count;
            }
        }
    }
    json_t *ranges = json_array();
    for (size_t i = 0; i < count; i++) {
        (void)json_array_append_new(ranges,
            json_pack("[s, s]", range_text(all[i].range, notes), markup_role_key(all[i].role)));
    }
    return ranges;
}

/* ---- cells ---- */

static bool is_covered(const struct sheet *sheet, size_t row, size_t column, const char *text)
{
    return sheet_text(sheet, row, column)[0] == '\0' && sheet_spread(sheet, row, column) == text;
}

/* If a merged cell covers rows with different roles, the role of its first row is shown. */
static json_t *describe_cell(
    const struct sheet *sheet, size_t row, size_t column, struct notes *notes)
{
    static const char *const states[] = {"", "used", "waiting", "wrong", "left-out", "left-out"};
    const struct markup_cell *cell = markup_cell(sheet, row, column);
    const char *text = sheet_text(sheet, row, column);
    size_t rows = 1;
    size_t columns = 1;
    while (is_covered(sheet, row + rows, column, text)) {
        rows++;
    }
    while (is_covered(sheet, row, column + columns, text)) {
        columns++;
    }
    const uint32_t down = cell->within / MARKUP_WITHIN_MAX;
    const uint32_t across = cell->within % MARKUP_WITHIN_MAX;
    return json_pack("{s:I, s:s, s:s, s:s, s:I, s:I, s:s*, s:[]}", "column", (json_int_t)column + 1,
        "text", notes_excerpt(notes, text), "role", markup_role_key(cell->role), "state",
        states[cell->state], "rows", (json_int_t)rows, "columns", (json_int_t)columns, "within",
        down > 0 ? notes_reference(notes, down, across) : NULL, "results");
}

/* Returns the first row to show. A working programme has hundreds of paragraphs above its plan. */
static size_t first_shown(const struct sheet *sheet)
{
    enum { FAR_ROWS = 40, HEADER_ROWS = 5 };
    for (size_t row = 0; row < sheet->row_count; row++) {
        for (size_t column = 0; column < sheet->rows[row].count; column++) {
            if (markup_role_at(sheet, row, column) == AS_VALUE) {
                return row > FAR_ROWS ? row - HEADER_ROWS : 0;
            }
        }
    }
    return 0;
}

json_t *sheet_view_cells(
    const struct workbook *book, size_t index, uint32_t from, struct notes *notes)
{
    const struct sheet *sheet = &book->sheets[index];
    json_t *rows = json_array();
    size_t count = 0;
    size_t like = 0;
    const size_t top = from > 0 ? sheet_row_from(sheet, from) : first_shown(sheet);
    size_t row = top;
    for (; row < sheet->row_count && json_array_size(rows) < ROWS_MAX && count < CELLS_MAX; row++) {
        json_t *cells = json_array();
        for (size_t column = 0; column < sheet->rows[row].count; column++) {
            if (sheet_text(sheet, row, column)[0] != '\0') {
                (void)json_array_append_new(cells, describe_cell(sheet, row, column, notes));
                count++;
            }
        }
        (void)json_array_append_new(rows,
            json_pack("{s:I, s:o}", "number", (json_int_t)sheet->rows[row].number, "cells", cells));
    }
    for (size_t i = 0; i < book->count; i++) {
        like += i != index && like_pages_match(&book->sheets[i], sheet);
    }
    return json_pack("{s:I, s:I, s:I, s:I, s:I, s:o, s:[], s:[]}", "sheet", (json_int_t)index + 1,
        "width", (json_int_t)sheet->width, "like_sheets", (json_int_t)like, "rows_above",
        (json_int_t)top, "next_row",
        (json_int_t)(row < sheet->row_count ? sheet->rows[row].number : 0), "rows", rows, "records",
        "splits");
}
