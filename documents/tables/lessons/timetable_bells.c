/* Reads a sheet of bells. Each column of times is a table, as far down as the lesson numbers rise.
 * The words above it may name weekdays. Its shift follows from the times. */
#include "base/time_units.h"
#include "documents/tables/lessons/timetable_list.h"

#include <string.h>

enum { ROWS_MAX = 200, COLUMNS_MAX = 60, LESSON_MINUTES_MIN = 25, WORDY_SHARE = 4 };
enum { ALL_WEEKDAYS = (2 << DAYS_IN_WEEK) - 2 };

/* Parses a lesson's times, such as «8:00–8:40», from one cell or from two. */
static bool bell_at(const struct sheet *sheet, size_t row, size_t column, struct listed_bell *bell)
{
    const char *text = sheet_text(sheet, row, column);
    const char *next = sheet_text(sheet, row, column + 1);
    return (timetable_bell(text, bell) ||
               (strpbrk(text, ":.") != NULL && strpbrk(next, ":.") != NULL &&
                   value_time(text, &bell->from_minute) && value_time(next, &bell->to_minute))) &&
        bell->to_minute >= bell->from_minute + LESSON_MINUTES_MIN &&
        bell->to_minute <= bell->from_minute + 4 * LESSON_MINUTES_MIN;
}

bool timetable_bells_fit(const struct sheet *sheet)
{
    bool is_named = sheet->title != NULL && value_has(sheet->title, "звонк*");
    size_t rows = 0;
    size_t wordy = 0;
    for (size_t row = 0; row < sheet->row_count && sheet->row_count <= ROWS_MAX; row++) {
        bool has_bell = false;
        bool has_words = false;
        for (size_t i = 0; i < sheet->rows[row].count && sheet->width <= COLUMNS_MAX; i++) {
            const char *text = sheet_text(sheet, row, i);
            const bool is_bell = bell_at(sheet, row, i, &(struct listed_bell){0});
            if (title_has_usual_subject(text)) {
                return false;
            }
            is_named = is_named || value_has(text, "звонк*");
            has_bell |= is_bell;
            has_words |= !is_bell && text[strspn(text, "0123456789:. -–")] != '\0' &&
                !value_has(text, "урок|перемен*|мин*") && !timetable_weekday(text, &(unsigned){0});
        }
        rows += has_bell;
        /* Count words only in rows with a time or a lesson number. Other rows are headings. */
        wordy += has_words &&
            (has_bell || timetable_slot(sheet_text(sheet, row, 0), &(unsigned){0}) ||
                timetable_slot(sheet_text(sheet, row, 1), &(unsigned){0}));
    }
    return is_named && rows > 1 && WORDY_SHARE * wordy < rows;
}

/* Parses «Понедельник», «Вт–Пт» or «кроме субботы». Returns a bit for each day, or 0 for all. */
static unsigned weekdays_of(const char *heading)
{
    char word[VALUE_WORD_SIZE];
    unsigned weekdays = 0;
    unsigned last = 0;
    bool is_range = false;
    for (const char *at = heading, *gap = at; value_next_word(&at, word); gap = at) {
        unsigned day = 0;
        gap += strspn(gap, ". ");
        is_range |= *gap == '-' || strncmp(gap, "–", strlen("–") - 1) == 0; /* Or a longer dash. */
        if (timetable_weekday(word, &day)) {
            weekdays |= (2U << day) - (1U << (is_range && last != 0 && last < day ? last : day));
        }
        is_range = value_is(word, "по");
        last = is_range ? last : day;
    }
    return weekdays != 0 && value_has(heading, "кроме") ? ALL_WEEKDAYS & ~weekdays : weekdays;
}

struct bell_column {
    const struct sheet *sheet;
    size_t column, of_slots;
    size_t top; /* The first row after the previous table. Headings are sought from here on. */
};

/* Joins the texts above a table. A CSV file has no merged cells, so look to the left too. */
static const char *heading_of(const struct bell_column *c, size_t first, struct notes *notes)
{
    const char *day = sheet_spread(c->sheet, first, c->of_slots - 1);
    const char *heading = timetable_weekday(day, &(unsigned){0}) ? day : "";
    for (size_t row = first; row-- > c->top;) {
        size_t i = c->column;
        while (i > 0 && sheet_spread(c->sheet, row, i)[0] == '\0') {
            i--;
        }
        const char *text = notes_excerpt(notes, sheet_spread(c->sheet, row, i));
        if (text[0] != '\0' && !timetable_bell(text, &(struct listed_bell){0})) {
            markup_set(c->sheet, row, i, AS_LABEL);
            heading = notes_format(notes, "%s%s%s", text, heading[0] != '\0' ? ". " : "", heading);
        }
    }
    return heading;
}

/* Reads the table that begins in this row. Returns the row below it. */
static size_t read_table(struct timetable_list *list, const struct bell_column *c, size_t first,
    const struct timetable_options *options, struct notes *notes)
{
    struct listed_bell bells[TIMETABLE_SLOTS_MAX + 1] = {0};
    bool keeps[ROWS_MAX] = {false};
    size_t end = first;
    unsigned last = 0;
    for (size_t row = first; row < c->sheet->row_count; row++) {
        struct listed_bell bell;
        unsigned slot = 0;
        if (!timetable_slot(sheet_text(c->sheet, row, c->of_slots), &slot)) {
            continue;
        }
        if (slot % TIMETABLE_SLOT_ZERO <= last && row > first) {
            break;
        }
        last = slot % TIMETABLE_SLOT_ZERO;
        keeps[row] = bell_at(c->sheet, row, c->column, &bell);
        bells[last] = keeps[row] ? bell : bells[last];
        markup_set(c->sheet, row, c->of_slots, AS_SLOT);
        for (size_t at = c->column; keeps[row] && at <= c->column + 1; at++) {
            if (at == c->column || !timetable_bell(sheet_text(c->sheet, row, c->column), &bell)) {
                markup_set(c->sheet, row, at, AS_TIME);
            }
        }
        end = row + 1;
    }
    const char *heading = heading_of(c, first, notes);
    const struct sheet *part = finder_part(c->sheet, keeps, c->column, c->column + 1, notes);
    struct found_table *found = arena_alloc(notes->arena, sizeof *found);
    if (found == NULL || part == NULL || value_has(heading, "перемен*")) {
        return end;
    }
    *found = (struct found_table){.sheet = part, .end = part->row_count, .heading = heading};
    struct timetable_table table = {found, .bells = bells, .weekdays = weekdays_of(heading)};
    if (value_has(heading, "сокращ*") ||
        (value_has(heading, "класс*|кл") && !value_has(heading, "смен*"))) {
        notes_add(notes, NOTE_NOT_READ, sheet_place(part, 0, 0),
            NOTES_IN(notes, "the bells '%s' are not for all classes and weeks: set them by hand",
                "звонки «%s» – не для всех классов или недель: задайте их в расписании"),
            heading);
    } else if (options->settle == NULL || options->settle(options->arg, &table)) {
        list->has_bells = true;
        for (unsigned slot = 0; slot <= last; slot++) {
            if (bells[slot].to_minute != 0) {
                (void)timetable_list_add_bell(
                    list, table.weekdays, slot != 0 ? slot : TIMETABLE_SLOT_ZERO, bells[slot]);
            }
        }
    }
    return end;
}

void timetable_bells_read(struct timetable_list *list, const struct sheet *sheet,
    const struct timetable_options *options, struct notes *notes)
{
    struct bell_column c = {.sheet = sheet, .of_slots = SHEET_WHOLE};
    for (; c.column < sheet->width; c.column++) {
        /* Breaks have small numbers too, but these do not count the lessons. */
        unsigned slot = 0;
        for (size_t row = 0, last = TIMETABLE_SLOT_ZERO; row < sheet->row_count; row++) {
            if (timetable_slot(sheet_text(sheet, row, c.column), &slot)) {
                c.of_slots = slot == last + 1 ? c.column : c.of_slots;
                last = slot;
            }
        }
        for (size_t row = c.top = 0; row < sheet->row_count; row++) {
            if (timetable_slot(sheet_text(sheet, row, c.of_slots), &slot) &&
                bell_at(sheet, row, c.column, &(struct listed_bell){0})) {
                c.top = read_table(list, &c, row, options, notes);
                row = c.top - 1;
            }
        }
    }
}
