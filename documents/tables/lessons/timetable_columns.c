#include "documents/tables/lessons/timetable_columns.h"

#include "documents/tables/lessons/timetable_cell.h"

#include <string.h>

enum { SAMPLE_CELLS = 40 };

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
