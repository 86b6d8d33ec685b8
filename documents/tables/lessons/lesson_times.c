#include "documents/tables/lessons/lesson_times.h"

/* Starting times that are closer than this are the same lesson, on days with different bells. */
enum { LESSON_MINUTES_MIN = 25 };

bool lesson_times_is_break(const char *text)
{
    return value_has(text, "перерыв|перемена|обед|завтрак|полдник|пауза");
}

static bool read_start(const char *text, unsigned *minute)
{
    struct listed_bell bell;
    const bool is_bell = timetable_bell(text, &bell);
    *minute = bell.from_minute;
    return is_bell || value_time(text, minute);
}

/* Of two times side by side in a row of lessons, the second is the end. */
static bool is_start(const struct sheet *sheet, size_t row, size_t column)
{
    return markup_role_at(sheet, row, column) == AS_TIME &&
        markup_role_at(sheet, row, column - 1) != AS_TIME;
}

/* Whether this row or column has breaks and no lesson. One of `row` and `column` is SHEET_WHOLE. */
static bool has_only_breaks(const struct found_table *table, size_t row, size_t column)
{
    const size_t count = row == SHEET_WHOLE ? table->end - table->begin : table->sheet->width;
    bool has_break = false;
    for (size_t i = 0; i < count; i++) {
        const size_t down = row == SHEET_WHOLE ? table->begin + i : row;
        const size_t across = row == SHEET_WHOLE ? column : i;
        const char *text = sheet_spread(table->sheet, down, across);
        if (lesson_times_is_break(text)) {
            has_break = true;
        } else if (markup_role_at(table->sheet, down, across) == AS_VALUE && !value_is_none(text)) {
            return false;
        }
    }
    return has_break;
}

/* For each start, `lengths` gets the minutes after which the next lesson may begin. */
static void add_start(struct lesson_times *times, uint8_t lengths[LESSON_TIMES_MINUTES],
    const struct sheet *sheet, size_t row, size_t column)
{
    const char *text = markup_text(sheet, row, column);
    struct listed_bell bell;
    unsigned minute;
    if (read_start(text, &minute)) {
        const bool is_short =
            timetable_bell(text, &bell) && bell.to_minute < minute + LESSON_MINUTES_MIN;
        lengths[minute] = (uint8_t)(is_short ? bell.to_minute - minute : LESSON_MINUTES_MIN);
        times->place = times->place.row != 0 ? times->place : sheet_place(sheet, row, column);
    }
}

void lesson_times_find(struct lesson_times *times, const struct walk *walk)
{
    const struct found_table *table = walk->table;
    uint8_t lengths[LESSON_TIMES_MINUTES] = {0};
    *times = (struct lesson_times){0};
    if (walk_has_role(walk, AS_SLOT)) {
        return;
    }
    for (size_t column = 0; column < walk->sheet->width; column++) {
        const struct walk_heading *above = walk_heading(walk, AS_TIME, column);
        if (above != NULL && !has_only_breaks(table, SHEET_WHOLE, column)) {
            add_start(times, lengths, walk->sheet, above->row, above->column);
        }
        for (size_t row = walk->first_row; row < table->end; row++) {
            if (is_start(walk->sheet, row, column) && !has_only_breaks(table, row, SHEET_WHOLE)) {
                add_start(times, lengths, walk->sheet, row, column);
            }
        }
    }
    for (unsigned minute = 0, next = 0; minute < LESSON_TIMES_MINUTES; minute++) {
        if (lengths[minute] == 0) {
            continue;
        }
        if (minute >= next) {
            times->count++;
            next = minute + lengths[minute];
        }
        times->slots[minute] = (uint8_t)(times->count < UINT8_MAX ? times->count : UINT8_MAX);
    }
}

/* Returns the start time of the lesson in this column. walk_heading() alone would miss a time
 * between two lessons, and would return the end time if both are given. */
static const char *time_of(const struct walk *walk, size_t column)
{
    const struct walk_heading *heading = walk_heading(walk, AS_TIME, column);
    if (heading != NULL && heading->is_above) {
        return heading->text;
    }
    for (size_t at = column; at-- > 0;) {
        if (is_start(walk->sheet, walk->row, at)) {
            return markup_text(walk->sheet, walk->row, at);
        }
    }
    return heading != NULL ? heading->text : "";
}

bool lesson_times_slot(
    const struct lesson_times *times, const struct walk *walk, size_t column, unsigned *slot)
{
    const char *text = times->count > 0 ? time_of(walk, column) : "";
    unsigned minute;
    if (text[0] == '\0') {
        return false;
    }
    *slot = read_start(text, &minute) ? times->slots[minute] : 0;
    return true;
}
