#include "documents/tables/lessons/timetable_columns.h"

#include "documents/tables/lessons/timetable_cell.h"

#include <string.h>

enum { SAMPLE_CELLS = 40, SAMPLE_ROWS = 24, MARGIN_COLUMNS = 4 };

static const char *data_text(const struct found_table *table, size_t row, size_t column)
{
    return table->kinds == NULL || table->kinds[row] == TABLE_DATA
        ? sheet_text(table->sheet, row, column)
        : "";
}

bool timetable_column_has_times(const struct found_table *table, size_t column)
{
    size_t filled = 0;
    size_t times = 0;
    unsigned last = 0;
    for (size_t row = table->begin; row < table->end && filled < SAMPLE_CELLS; row++) {
        const char *text = data_text(table, row, column);
        unsigned slot = 0;
        filled += text[0] != '\0';
        if (timetable_slot(text, &slot)) {
            /* Rooms have small numbers too, but these do not rise one by one. */
            slot %= TIMETABLE_SLOT_ZERO;
            times += slot == last + 1 || (slot <= 1 && (slot < last || filled == 1));
            last = slot;
        } else {
            times += timetable_weekday(text, &slot) ||
                (text[strspn(text, "0123456789:. -–")] == '\0' &&
                    timetable_bell(text, &(struct listed_bell){0}));
        }
    }
    return filled > 1 && 3 * times > 2 * filled;
}

bool timetable_column_has_details(
    const struct found_table *table, size_t column, struct notes *notes)
{
    size_t filled = 0;
    size_t subjects = 0;
    for (size_t row = table->begin; row < table->end && filled < SAMPLE_CELLS; row++) {
        const char *text = data_text(table, row, column);
        struct timetable_cell cell = {0};
        timetable_cell_read(&cell, text, notes);
        if (cell.subjects.count > 0 && title_has_usual_subject(cell.subjects.at[0])) {
            return false;
        }
        filled += text[0] != '\0';
        subjects += cell.subjects.count > 0 &&
            (cell.rooms.count == 0 || strstr(text, cell.rooms.at[0]) != text);
    }
    return 2 * subjects < filled;
}

bool timetable_heads_grids(const struct sheet *sheet, size_t row, struct notes *notes)
{
    size_t first;
    size_t weekdays = 0;
    size_t classes = 0;
    const size_t filled = table_filled(sheet, row, &first);
    for (size_t i = first; i < sheet->rows[row].count && filled > 1; i++) {
        const char *text = sheet_text(sheet, row, i);
        if (value_has(text, "расписание")) {
            const struct title title = title_read(text, (struct title_subjects){0}, notes);
            weekdays += title.facts.weekday != 0;
            classes += title.facts.class_title.grade != 0;
        }
    }
    return filled > 1 && (weekdays == filled || classes == filled);
}

size_t timetable_next_grid(const struct sheet *sheet, size_t row, size_t begin)
{
    const struct found_table below = {.sheet = sheet, .begin = row + 1, .end = sheet->row_count};
    size_t own = begin;
    while (own < sheet->width && sheet_text(sheet, row, own)[0] == '\0') {
        own++;
    }
    for (size_t next = own + 1; next < sheet->width; next++) {
        if (sheet_text(sheet, row, next)[0] != '\0') {
            while (next > own + 1 && timetable_column_has_times(&below, next - 1)) {
                next--;
            }
            return next;
        }
    }
    return sheet->width;
}

static bool has_times_below(const struct sheet *sheet, size_t row, size_t column)
{
    const size_t end = row + SAMPLE_ROWS < sheet->row_count ? row + SAMPLE_ROWS : sheet->row_count;
    return timetable_column_has_times(
        &(struct found_table){.sheet = sheet, .begin = row + 1, .end = end}, column);
}

unsigned timetable_slot_of_row(const struct sheet *sheet, size_t row)
{
    unsigned slot = 0;
    for (size_t column = 0; column < MARGIN_COLUMNS && slot == 0; column++) {
        (void)timetable_slot(sheet_text(sheet, row, column), &slot);
    }
    return slot;
}

/* Whether the header goes on behind a border, where no numbers of lessons begin another grid. */
static bool crosses_border(const struct sheet *sheet, size_t row, const bool *is_border)
{
    bool has_times = true;
    for (size_t column = 1; column < sheet->rows[row].count; column++) {
        has_times = (has_times && !is_border[column]) || has_times_below(sheet, row, column);
        if (!has_times && sheet_text(sheet, row, column)[0] != '\0') {
            return true;
        }
    }
    return false;
}

static bool may_head_grid(const struct sheet *sheet, size_t row)
{
    size_t first;
    bool names_columns = false;
    for (size_t column = 0; column < sheet->rows[row].count; column++) {
        const char *text = sheet_text(sheet, row, column);
        names_columns |= timetable_weekday(text, &(unsigned){0}) ||
            value_class_within(text, &(struct class_title){0});
    }
    return timetable_slot_of_row(sheet, row) == 0 &&
        (names_columns || table_filled(sheet, row, &first) == 1);
}

size_t timetable_grids_end(const struct sheet *sheet, size_t row, struct notes *notes)
{
    bool *is_border = arena_alloc(notes->arena, sheet->width + 1);
    struct sheet top = *sheet;
    top.row_count = row + SAMPLE_ROWS < sheet->row_count ? row + SAMPLE_ROWS : sheet->row_count;
    for (size_t at = 0; is_border != NULL && at < sheet->width;) {
        at = timetable_next_grid(&top, row, at);
        is_border[at] = true;
    }
    bool has_lessons = false;
    for (size_t end = row + 1; is_border != NULL && end < sheet->row_count; end++) {
        const unsigned next = timetable_slot_of_row(sheet, end + 1);
        if (timetable_slot_of_row(sheet, end) != 0) {
            has_lessons = true;
        } else if (has_lessons && (next == 1 || next == TIMETABLE_SLOT_ZERO) &&
            crosses_border(sheet, end, is_border)) {
            while (may_head_grid(sheet, end - 1)) {
                end--;
            }
            return end;
        }
    }
    return sheet->row_count;
}
