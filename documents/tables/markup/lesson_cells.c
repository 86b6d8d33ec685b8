#include "documents/tables/markup/lesson_cells.h"

#include <string.h>

static bool places_values(const struct sheet *sheet, size_t row, size_t column)
{
    return markup_is_axis(markup_role_at(sheet, row, column)) &&
        sheet_text(sheet, row, column)[0] != '\0';
}

/* Whether the column repeats its left one's class, as in «1 класс Урок | 1 класс Педагог». */
static bool repeats_class(const struct sheet *sheet, size_t row, size_t column)
{
    struct class_title own;
    struct class_title left;
    return markup_role_at(sheet, row, column) == AS_CLASS &&
        markup_role_at(sheet, row, column - 1) == AS_CLASS &&
        value_class_cell(sheet_text(sheet, row, column), &own) &&
        value_class_cell(sheet_text(sheet, row, column - 1), &left) && own.grade == left.grade &&
        strcmp(own.letter, left.letter) == 0;
}

static size_t first_value(const struct sheet *sheet)
{
    size_t first = sheet->width;
    for (size_t row = 0; row < sheet->row_count; row++) {
        for (size_t column = 0; column < first; column++) {
            first = markup_role_at(sheet, row, column) == AS_VALUE ? column : first;
        }
    }
    return first < sheet->width ? first : 0;
}

/* The columns and top rows at which the lessons of the current row begin. */
struct lesson_edges {
    bool begins[WORKBOOK_COLUMNS_MAX + 1];
    uint32_t tops[WORKBOOK_COLUMNS_MAX + 1];
    size_t first_value;
};

/* Sets markup_cell.within in one row. An edit inside a lesson must not move the lesson's edges, so
 * a teacher is a row heading only before the first lesson. Further left is the header's corner. */
static void number_row(const struct sheet *sheet, size_t row, struct lesson_edges *edges)
{
    const uint32_t number = sheet->rows[row].number;
    size_t origin = edges->first_value;
    while (origin > 0 && !edges->begins[origin]) {
        origin--;
    }
    bool is_top = false;
    for (size_t column = 0, across = 0; column < sheet->width; column++) {
        const markup_role role = markup_role_at(sheet, row, column);
        across = edges->begins[column] && column >= origin ? 1 : across + (across > 0);
        const bool is_margin =
            across == 0 || role == AS_TIME || (markup_is_axis(role) && role != AS_TEACHER);
        is_top |= is_margin && places_values(sheet, row, column) &&
            strcmp(markup_text(sheet, row, column),
                row > 0 ? markup_text(sheet, row - 1, column) : "") != 0;
        edges->tops[column] = is_top || edges->tops[column] == 0 ? number : edges->tops[column];
        const size_t down = number - edges->tops[column] + 1;
        if (!is_margin && across < MARKUP_WITHIN_MAX && down < MARKUP_WITHIN_MAX) {
            markup_cell(sheet, row, column)->within = (uint8_t)(down * MARKUP_WITHIN_MAX + across);
        }
    }
}

void lesson_cells_number(const struct header *header)
{
    const struct sheet *sheet = header->sheet;
    struct lesson_edges edges = {.first_value = first_value(sheet)};
    bool follows_data = false;
    for (size_t row = 0; row < sheet->row_count; row++) {
        const bool is_header =
            header->kinds[row] == TABLE_HEADER && table_filled(sheet, row, &(size_t){0}) > 1;
        for (size_t column = 0; column < sheet->width; column++) {
            markup_cell(sheet, row, column)->within = 0;
            if (is_header) {
                edges.tops[column] = 0;
                edges.begins[column] = (edges.begins[column] && !follows_data) ||
                    (places_values(sheet, row, column) && !repeats_class(sheet, row, column));
            }
        }
        follows_data &= !is_header;
        if (header->kinds[row] == TABLE_DATA) {
            follows_data = true;
            number_row(sheet, row, &edges);
        }
    }
}

void lesson_cells_follow_merges(const struct sheet *sheet)
{
    for (size_t row = 1; row < sheet->row_count; row++) {
        for (size_t column = 0; column < sheet->width; column++) {
            struct markup_cell *cell = markup_cell(sheet, row, column);
            const char *text = sheet_spread(sheet, row, column);
            if (cell->role != AS_VALUE || text[0] == '\0' ||
                sheet_text(sheet, row, column)[0] != '\0') {
                continue;
            }
            if (cell->within / MARKUP_WITHIN_MAX > 1 &&
                sheet_spread(sheet, row - 1, column) == text) {
                cell->role = markup_role_at(sheet, row - 1, column);
            } else if (cell->within % MARKUP_WITHIN_MAX > 1 &&
                sheet_spread(sheet, row, column - 1) == text) {
                cell->role = markup_role_at(sheet, row, column - 1);
            }
        }
    }
}
