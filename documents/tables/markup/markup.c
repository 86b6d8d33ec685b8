#include "documents/tables/markup/markup.h"

#include <string.h>

/* Correctly read files had up to 2% of cells that did not parse, and misread ones 30% and more. */
enum { WRONG_PERCENT_MAX = 5, WRONG_AT_LEAST = 5 };

#define ROW(name, key, traits) {key, traits},
static const struct {
    const char *key;
    unsigned traits;
} roles[] = {MARKUP_ROLES(ROW)};
#undef ROW

const char *markup_role_key(markup_role role)
{
    return roles[role].key;
}

bool markup_role_find(const char *key, markup_role *role)
{
    for (unsigned i = 0; i < MARKUP_ROLE_COUNT; i++) {
        if (strcmp(key, roles[i].key) == 0) {
            *role = (markup_role)i;
            return true;
        }
    }
    return false;
}

bool markup_role_is(markup_role role, enum markup_trait trait)
{
    return (roles[role].traits & trait) != 0;
}

/* ---- cells ---- */

bool markup_is_axis(markup_role role)
{
    return role >= AS_CLASS && !markup_role_is(role, MARKUP_DETAIL);
}

bool markup_begin(const struct sheet *sheet, struct notes *notes)
{
    const struct markup_row *before = sheet->row_count > 0 ? sheet->rows->markup : NULL;
    const size_t size = (sheet->row_count * sheet->width + 1) * sizeof(struct markup_cell);
    struct markup_row *rows = arena_alloc(notes->arena, (sheet->row_count + 1) * sizeof *rows);
    struct markup_cell *cells =
        before != NULL ? memset(before->cells, 0, size) : arena_alloc(notes->arena, size);
    if (rows == NULL || cells == NULL) {
        return false;
    }
    for (size_t row = 0; row < sheet->row_count; row++) {
        rows[row].cells = cells + row * sheet->width;
        sheet->rows[row].markup = &rows[row];
    }
    return true;
}

struct markup_cell *markup_cell(const struct sheet *sheet, size_t row, size_t column)
{
    return &sheet->rows[row].markup->cells[sheet->first_column + column];
}

markup_role markup_role_at(const struct sheet *sheet, size_t row, size_t column)
{
    const bool is_there = row < sheet->row_count && column < sheet->width;
    return is_there ? markup_cell(sheet, row, column)->role : AS_NONE;
}

void markup_set(const struct sheet *sheet, size_t row, size_t column, markup_role role)
{
    if (row >= sheet->row_count || column >= sheet->width) {
        return;
    }
    struct markup_cell *cell = markup_cell(sheet, row, column);
    const char **texts = sheet->rows[row].markup->texts;
    if (cell->role != role && texts != NULL) {
        texts[sheet->first_column + column] = NULL;
    }
    cell->role = role;
}

void markup_set_text(const struct sheet *sheet, size_t row, size_t column, markup_role role,
    const char *text, struct notes *notes)
{
    markup_set(sheet, row, column, role);
    if (row >= sheet->row_count || column >= sheet->width ||
        text == markup_text(sheet, row, column)) {
        return;
    }
    struct markup_row *marked = sheet->rows[row].markup;
    if (marked->texts == NULL) {
        marked->texts = arena_alloc(notes->arena, sheet_whole(sheet)->width * sizeof(char *));
    }
    if (marked->texts != NULL) {
        marked->texts[sheet->first_column + column] = text;
    }
}

const char *markup_text(const struct sheet *sheet, size_t row, size_t column)
{
    const char **texts = sheet->rows[row].markup->texts;
    const char *text = texts != NULL ? texts[sheet->first_column + column] : NULL;
    return text != NULL ? text : sheet_spread(sheet, row, column);
}

/* ---- the checks ---- */

static bool is_value(const struct sheet *sheet, size_t row, size_t column)
{
    return markup_role_at(sheet, row, column) == AS_VALUE &&
        sheet_text(sheet, row, column)[0] != '\0';
}

void markup_settle(const struct found_table *table, uint8_t state)
{
    const struct sheet *sheet = table->sheet;
    for (size_t row = table->begin; row < table->end; row++) {
        for (size_t column = 0; column < sheet->rows[row].count; column++) {
            struct markup_cell *cell = markup_cell(sheet, row, column);
            if ((state == VALUE_LEFT_OUT && cell->state != HEADING_STRUCK) ||
                (cell->role == AS_VALUE && cell->state == VALUE_UNTAKEN)) {
                cell->state = state;
            }
        }
    }
}

bool markup_is_misunderstood(const struct found_table *table, struct markup_count *count)
{
    const struct sheet *sheet = table->sheet;
    *count = (struct markup_count){0};
    for (size_t row = table->begin; row < table->end; row++) {
        for (size_t column = 0; column < sheet->rows[row].count; column++) {
            /* The empty cell of a lesson is wrong if that lesson has only a room. */
            const uint8_t state = markup_cell(sheet, row, column)->state;
            const bool is_wrong = state == VALUE_WRONG;
            count->values += is_wrong || is_value(sheet, row, column);
            const markup_role role = markup_role_at(sheet, row, column);
            if ((role == AS_VALUE || (role == AS_NONE && table->kinds[row] == TABLE_DATA)) &&
                !value_is_none(sheet_text(sheet, row, column))) {
                count->filled++;
                count->unread += state != VALUE_USED && state != VALUE_WAITING;
            }
            if (is_wrong && count->wrong++ == 0) {
                count->first_wrong = sheet_place(sheet, row, column);
            }
        }
    }
    return count->wrong >= WRONG_AT_LEAST && 100 * count->wrong > WRONG_PERCENT_MAX * count->values;
}

static bool is_unread(const struct sheet *sheet, size_t row, size_t column)
{
    const struct markup_cell *cell = markup_cell(sheet, row, column);
    const char *text = sheet_text(sheet, row, column);
    const bool is_untaken = cell->state == VALUE_UNTAKEN &&
        (cell->role == AS_NONE || (cell->role == AS_VALUE && !value_is_none(text)));
    return text[0] != '\0' && (is_untaken || cell->state == HEADING_STRUCK);
}

/* A caption that names no class, subject or the like counts as not read: nothing of it is used. */
static bool is_row_unread(const struct sheet *sheet, size_t row, struct notes *notes)
{
    bool is_caption = false;
    for (size_t column = 0; column < sheet->rows[row].count; column++) {
        const struct markup_cell *cell = markup_cell(sheet, row, column);
        if (cell->role == AS_CAPTION && cell->state != VALUE_LEFT_OUT) {
            is_caption = true;
        } else if (sheet_text(sheet, row, column)[0] != '\0' && !is_unread(sheet, row, column)) {
            return false;
        }
    }
    if (!is_caption) {
        return true;
    }
    const struct title title =
        title_read(finder_row_text(sheet, row, notes), (struct title_subjects){0}, notes);
    return !title_has_facts(&title.facts);
}

struct unread_run {
    size_t first, count;
};

static void end_run(
    const struct sheet *sheet, size_t column, struct unread_run *run, struct notes *notes)
{
    if (run->count > 0) {
        notes_add(notes, NOTE_NOT_READ, sheet_place(sheet, run->first, column),
            run->count == 1 ? NOTES_IN(notes, "'%s' is not read", "Не прочитано: «%s»")
                            : NOTES_IN(notes, "'%s' is not read, nor are the cells below it",
                                  "Не прочитаны «%s» и клетки ниже"),
            notes_excerpt(notes, sheet_text(sheet, run->first, column)));
    }
    run->count = 0;
}

static bool has_table(const struct sheet *sheet)
{
    bool has = false;
    for (size_t row = 0; row < sheet->row_count && !has; row++) {
        for (size_t column = 0; column < sheet->width; column++) {
            has |= markup_role_at(sheet, row, column) >= AS_VALUE;
        }
    }
    return has;
}

static bool has_used_value(const struct sheet *sheet, size_t row)
{
    bool has = false;
    for (size_t column = 0; column < sheet->rows[row].count; column++) {
        has |= is_value(sheet, row, column) && markup_cell(sheet, row, column)->state == VALUE_USED;
    }
    return has;
}

static void warn_of_hidden_rows(const struct sheet *sheet, struct notes *notes)
{
    for (size_t row = 0; row < sheet->row_count; row++) {
        const size_t first = row;
        bool is_read = false;
        for (; row < sheet->row_count && sheet->rows[row].is_hidden; row++) {
            is_read |= has_used_value(sheet, row);
        }
        if (is_read) {
            notes_add(notes, NOTE_WARNING, sheet_place(sheet, first, SHEET_WHOLE), "%s",
                first + 1 == row
                    ? NOTES_IN(
                          notes, "the row is hidden, but it is read", "Строка скрыта, но прочитана")
                    : notes_format(notes,
                          NOTES_IN(notes, "rows %u to %u are hidden, but they are read",
                              "Строки %u–%u скрыты, но прочитаны"),
                          sheet->rows[first].number, sheet->rows[row - 1].number));
        }
    }
}

void markup_name_unread(const struct sheet *sheet, struct notes *notes)
{
    if (sheet->row_count == 0 || sheet->rows->markup == NULL) {
        return;
    }
    if (!has_table(sheet)) {
        notes_add(notes, NOTE_NOT_READ, sheet_place(sheet, SHEET_WHOLE, SHEET_WHOLE), "%s",
            NOTES_IN(notes,
                "not read: no table was found. Say what its cells hold: see 'zhurnalctl import "
                "--help'",
                "Не прочитано: таблицу не нашли. На шаге «Лист» выделите клетки и скажите, что в "
                "них"));
        return;
    }
    warn_of_hidden_rows(sheet, notes);
    struct unread_run *runs = arena_alloc(notes->arena, (sheet->width + 1) * sizeof *runs);
    for (size_t row = 0; runs != NULL && row < sheet->row_count; row++) {
        if (is_row_unread(sheet, row, notes)) {
            notes_add(notes, NOTE_NOT_READ, sheet_place(sheet, row, SHEET_WHOLE),
                NOTES_IN(notes, "the row is not read: '%s'", "Строка не прочитана: «%s»"),
                notes_excerpt(notes, finder_row_text(sheet, row, notes)));
            continue;
        }
        for (size_t column = 0; column < sheet->rows[row].count; column++) {
            struct unread_run *run = &runs[column];
            if (is_unread(sheet, row, column)) {
                run->first = run->count++ == 0 ? row : run->first;
            } else if (markup_role_at(sheet, row, column) == AS_VALUE) {
                end_run(sheet, column, run, notes);
            }
        }
    }
    for (size_t column = 0; runs != NULL && column < sheet->width; column++) {
        end_run(sheet, column, &runs[column], notes);
    }
}
