#include "documents/tables/markup/like_pages.h"

#include "documents/tables/lessons/timetable_list.h"

#include <string.h>

static bool is_class(const char *text)
{
    struct class_title title;
    return (timetable_class(text, &title) || value_class_cell(text, &title)) &&
        title.letter[0] != '\0';
}

bool like_pages_are_twins(const char *a, const char *b)
{
    unsigned weekday;
    return strcmp(a, b) == 0 || (is_class(a) && is_class(b)) ||
        (timetable_weekday(a, &weekday) && timetable_weekday(b, &weekday)) ||
        (value_month(a) != 0 && value_month(b) != 0) ||
        (title_has_usual_subject(a) && title_has_usual_subject(b));
}

static bool begin_alike(const struct sheet *a, size_t row_a, const struct sheet *b, size_t row_b)
{
    size_t first = 0;
    size_t other = 0;
    return row_a < a->row_count && row_b < b->row_count && table_filled(a, row_a, &first) > 1 &&
        table_filled(b, row_b, &other) > 1 && first == other &&
        like_pages_are_twins(sheet_text(a, row_a, first), sheet_text(b, row_b, first));
}

bool like_page_begins(
    const struct sheet *sheet, size_t row, const struct sheet *other, size_t other_top)
{
    return begin_alike(sheet, row, other, other_top) &&
        !begin_alike(sheet, row - 1, other, other_top);
}

static bool is_first_wide(const struct sheet *sheet, size_t row)
{
    while (row > 0 && table_filled(sheet, row - 1, &(size_t){0}) <= 1) {
        row--;
    }
    return row == 0;
}

/* A page cannot begin with a row of data, which begins with a number, or like its neighbours. */
static bool may_top_page(const struct sheet *sheet, size_t row)
{
    size_t first;
    return table_filled(sheet, row, &first) > 1 &&
        !value_number(sheet_text(sheet, row, first), &(unsigned){0}) &&
        (is_first_wide(sheet, row) ||
            (!begin_alike(sheet, row, sheet, row + 1) && !begin_alike(sheet, row, sheet, row - 1)));
}

bool looks_like_role(markup_role role, const char *text)
{
    return (role == AS_CLASS && is_class(text)) ||
        (role == AS_WEEKDAY && timetable_weekday(text, &(unsigned){0})) ||
        (role == AS_SLOT && timetable_slot(text, &(unsigned){0})) ||
        (role == AS_TIME && timetable_bell(text, &(struct listed_bell){0}));
}

/* Whether the row is like «Пн | 1 | Алгебра», which repeats with each day but begins no page. */
static bool begins_day(const struct sheet *sheet, size_t row)
{
    const char *next = sheet_text(sheet, row, sheet_text(sheet, row, 1)[0] != '\0' ? 1 : 2);
    return looks_like_role(AS_WEEKDAY, sheet_text(sheet, row, 0)) &&
        (looks_like_role(AS_SLOT, next) || looks_like_role(AS_TIME, next));
}

size_t like_pages_top(const struct sheet *sheet)
{
    size_t top = sheet->row_count;
    /* «Утверждаю | Согласовано» may be above the first page only. */
    for (size_t row = 0; row < sheet->row_count && row < 3; row++) {
        const bool may_top = may_top_page(sheet, row) && !begins_day(sheet, row);
        for (size_t at = row + 2; at < TWIN_ROWS_MAX && may_top; at++) {
            if (like_page_begins(sheet, at, sheet, row)) {
                return row;
            }
        }
    }
    for (size_t row = 0; top == sheet->row_count && row < top && row < TITLE_ROWS_MAX; row++) {
        top = may_top_page(sheet, row) ? row : top;
    }
    return top;
}

size_t like_pages_first(const struct sheet *sheet, const struct sheet *other, size_t other_top)
{
    for (size_t row = 0; row < sheet->row_count && row < TITLE_ROWS_MAX; row++) {
        if (begin_alike(sheet, row, other, other_top)) {
            return row;
        }
    }
    return sheet->row_count;
}

bool like_pages_match(const struct sheet *sheet, const struct sheet *other)
{
    return sheet == other ||
        like_pages_first(sheet, other, like_pages_top(other)) < sheet->row_count;
}
