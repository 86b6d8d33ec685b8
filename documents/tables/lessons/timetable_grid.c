/* A timetable as a grid. The header gives each column a class, a weekday or the number of a lesson,
 * and the first cells of a row give the rest. A sheet may have several grids below each other. */
#include "documents/tables/lessons/timetable_cell.h"
#include "documents/tables/lessons/timetable_list.h"

#include <ctype.h>
#include <string.h>

enum { LETTER_SIZE_MAX = 6, HEADER_ROWS_MAX = 30 };

enum column_role { COLUMN_MARGIN, COLUMN_LESSON, COLUMN_ROOM, COLUMN_TEACHER, COLUMN_UNKNOWN };

/* When and for whom a lesson is. What is not known is 0. */
struct position {
    struct class_title class_title;
    unsigned weekday, slot;
};

struct grid_column {
    enum column_role role;
    struct position position; /* What the header says. */
    /* A lesson may take several rows, so it is added when the next one begins. */
    struct timetable_cell cell;
    struct position cell_position;
    struct place cell_place;
};

struct grid {
    struct timetable_list *list;
    const struct sheet *sheet;
    struct notes *notes;
    struct grid_column *columns;
    struct position position; /* Of the row. */
    bool has_header, is_in_header;
};

static void overlay(struct position *position, const struct position *over)
{
    if (over->class_title.grade != 0) {
        position->class_title = over->class_title;
    }
    position->weekday = over->weekday != 0 ? over->weekday : position->weekday;
    position->slot = over->slot != 0 ? over->slot : position->slot;
}

static bool is_same(const struct position *a, const struct position *b)
{
    return a->weekday == b->weekday && a->slot == b->slot &&
        a->class_title.grade == b->class_title.grade &&
        strcmp(a->class_title.letter, b->class_title.letter) == 0;
}

/* ---- the header ---- */

/* A bare number may be a room or a lesson, and «1 Химия» is a lesson. */
static bool read_class(const char *text, struct class_title *title)
{
    struct class_title found;
    bool is_class = value_class(text, &found) && strlen(found.letter) <= LETTER_SIZE_MAX &&
        (found.letter[0] != '\0' || value_has(text, "класс|кл")) &&
        !timetable_slot(text, &(unsigned){0});
    if (is_class) {
        *title = found;
    }
    return is_class;
}

static enum column_role role_of(const char *text)
{
    if (strcmp(text, "№") == 0 ||
        value_is(text,
            "день|дни|день недели|дни недели|урок|уроки|№ урока|№ п/п|номер урока|время|"
            "время урока|звонки|класс|классы|day|lesson|period|time|class")) {
        return COLUMN_MARGIN;
    }
    return value_is(text, "каб|кабинет|№ каб*|ауд|аудитория|room")    ? COLUMN_ROOM
        : value_is(text, "учитель|преподаватель|фио учителя|teacher") ? COLUMN_TEACHER
        : value_is(text, "предмет|subject")                           ? COLUMN_LESSON
                                                                      : COLUMN_UNKNOWN;
}

struct census {
    size_t filled, classes, weekdays, numbers, labels;
    const char *last; /* The last cell that is not empty. */
};

static struct census count_cells(const struct sheet *sheet, size_t row)
{
    struct census census = {.last = ""};
    for (size_t column = 0; column < sheet->rows[row].count; column++) {
        const char *text = sheet_text(sheet, row, column);
        struct position position = {0};
        if (text[0] == '\0') {
            continue;
        }
        census.filled++;
        census.last = text;
        if (role_of(text) != COLUMN_UNKNOWN) {
            census.labels++;
        } else if (timetable_slot(text, &position.slot)) {
            census.numbers++;
        } else if (read_class(text, &position.class_title)) {
            census.classes++;
        } else if (timetable_weekday(text, &position.weekday)) {
            census.weekdays++;
        }
    }
    return census;
}

/* The row «5А | понедельник | 1 | Химия | 12а» is a lesson, although it seems to name two classes.
 */
static bool is_header(const struct census *c)
{
    size_t others = c->filled - c->classes - c->weekdays - c->numbers - c->labels;
    size_t named = c->classes + c->weekdays;
    bool is_lesson = others > 0 && c->labels == 0 && (c->numbers > 0 || c->weekdays == 1);
    return !is_lesson && 2 * others <= named &&
        (c->classes >= 2 || c->weekdays >= 2 || (named == 1 && c->labels > 0));
}

bool timetable_grid_fits(const struct sheet *sheet)
{
    for (size_t row = 0; row < sheet->row_count && row < HEADER_ROWS_MAX; row++) {
        const struct census census = count_cells(sheet, row);
        if (is_header(&census)) {
            return true;
        }
    }
    return false;
}

/* Returns whether the cell names a class, a weekday or a lesson for the columns from it on. Beside
 * classes a number is a class without a letter, and elsewhere the number of a lesson. */
static bool read_name(const char *text, const struct census *census, struct position *named)
{
    if (read_class(text, &named->class_title) || timetable_weekday(text, &named->weekday)) {
        return true;
    }
    return census->classes > 0
        ? timetable_slot(text, &(unsigned){0}) && value_class(text, &named->class_title)
        : timetable_slot(text, &named->slot);
}

/* The corner of a grid for one day or for one class may name it. */
static bool read_corner(struct grid *grid, const char *text, const struct census *census)
{
    return (census->weekdays == 1 && timetable_weekday(text, &grid->position.weekday)) ||
        (census->classes == 1 && read_class(text, &grid->position.class_title));
}

static void read_header(struct grid *grid, size_t row, const struct census *census)
{
    struct position named = {0};
    bool is_first_row = !grid->is_in_header;
    enum column_role before = COLUMN_MARGIN;
    for (size_t i = 0; i < grid->sheet->width; i++) {
        struct grid_column *column = &grid->columns[i];
        const char *text = sheet_text(grid->sheet, row, i);
        enum column_role role = role_of(text);
        if (is_first_row) {
            *column = (struct grid_column){0};
        }
        if (i == 0 && read_corner(grid, text, census)) {
            continue;
        }
        if (role == COLUMN_UNKNOWN && read_name(text, census, &named)) {
            role = COLUMN_LESSON;
        } else if (text[0] == '\0') {
            role = is_first_row ? before : column->role;
        } else if (role == COLUMN_UNKNOWN && i < 2 && before == COLUMN_MARGIN) {
            role = COLUMN_MARGIN; /* «День / класс» */
        } else if (role == COLUMN_UNKNOWN) {
            notes_add(grid->notes, NOTE_NOT_READ, sheet_place(grid->sheet, SHEET_WHOLE, i),
                NOTES_IN(grid->notes, "%s is neither a class nor a weekday",
                    "«%s» – не класс и не день недели"),
                notes_excerpt(grid->notes, text));
        }
        column->role = before = role;
        overlay(&column->position, &named);
    }
    grid->has_header = grid->is_in_header = true;
    grid->position.slot = 0;
}

/* ---- the rows ---- */

static void end_lesson(struct grid *grid, struct grid_column *column)
{
    const struct listed_hour at = {.place = column->cell_place,
        .class_title = column->cell_position.class_title,
        .weekday = column->cell_position.weekday,
        .slot = column->cell_position.slot};
    timetable_cell_add(&column->cell, &at, grid->list, grid->notes);
    column->cell = (struct timetable_cell){0};
    column->cell_place = (struct place){0};
}

static void end_lessons(struct grid *grid)
{
    for (size_t i = 0; i < grid->sheet->width; i++) {
        end_lesson(grid, &grid->columns[i]);
    }
}

/* Reads a cell of the margin. `named` has what the row itself has named so far. */
static void read_margin(struct grid *grid, size_t row, size_t i, struct position *named)
{
    const char *text = sheet_spread(grid->sheet, row, i);
    struct listed_bell bell;
    bool is_known =
        timetable_weekday(text, &named->weekday) || read_class(text, &named->class_title);
    if (!is_known && timetable_slot(text, &named->slot)) {
        /* Where a day has its name in the middle of its rows, they must not get the day before. */
        if (named->slot < grid->position.slot && named->weekday == 0 &&
            named->class_title.grade == 0) {
            grid->position.weekday = 0;
        }
        grid->position.slot = named->slot;
        is_known = true;
    }
    overlay(&grid->position, named);
    if (timetable_bell(text, &bell)) {
        timetable_list_add_bell(grid->list, named->slot, bell);
    } else if (!is_known && text[0] != '\0' && !value_time(text, &bell.from_minute)) {
        /* The row must not get the class or the day of the row above. */
        grid->position = (struct position){0};
        notes_add(grid->notes, NOTE_NOT_READ, sheet_place(grid->sheet, row, i),
            NOTES_IN(grid->notes, "%s is no class, weekday or number of a lesson",
                "«%s» – не класс, не день недели и не номер урока"),
            notes_excerpt(grid->notes, text));
    }
}

/* In a grid without a column of numbers, a cell begins with its own: «1. Алгебра». */
static const char *take_slot(const char *text, unsigned *slot)
{
    size_t digits = strspn(text, "0123456789");
    if (digits != 1 || (text[1] != '.' && text[1] != ')') || isdigit((unsigned char)text[2])) {
        return text;
    }
    *slot = (unsigned)(text[0] - '0');
    return text + 2;
}

static void read_lesson(struct grid *grid, size_t row, size_t i, struct grid_column *column)
{
    struct position position = grid->position;
    overlay(&position, &column->position);
    const char *text = take_slot(sheet_spread(grid->sheet, row, i), &position.slot);
    bool is_covered = sheet_text(grid->sheet, row, i)[0] == '\0';
    if (column->cell_place.row == 0 || !is_same(&column->cell_position, &position)) {
        end_lesson(grid, column);
        column->cell_position = position;
        column->cell_place = sheet_place(grid->sheet, row, i);
    } else if (is_covered && column->cell.subjects.count > 0) {
        return;
    }
    timetable_cell_read(&column->cell, text, grid->notes);
}

static void read_row(struct grid *grid, size_t row)
{
    struct position named = {0};
    struct grid_column *lesson = NULL;
    for (size_t i = 0; i < grid->sheet->width; i++) {
        struct grid_column *column = &grid->columns[i];
        if (column->role == COLUMN_MARGIN) {
            read_margin(grid, row, i, &named);
        } else if (column->role == COLUMN_LESSON) {
            /* All columns of one class and time make one cell: its groups, or its room. */
            if (lesson == NULL || !is_same(&lesson->position, &column->position)) {
                lesson = column;
            }
            read_lesson(grid, row, i, lesson);
        } else if (column->role != COLUMN_UNKNOWN && lesson != NULL) {
            struct timetable_cell *cell = &lesson->cell;
            struct cell_parts *parts = column->role == COLUMN_ROOM ? &cell->rooms : &cell->teachers;
            const char *text = parts->count == 0 ? sheet_spread(grid->sheet, row, i)
                                                 : sheet_text(grid->sheet, row, i);
            timetable_cell_take(cell, parts, text, grid->notes);
        }
    }
}

/* Whether the only cell of a row stands apart from the lessons, and so names a day or a class, or
 * is a remark. */
static bool is_apart(const struct grid *grid, size_t row, const struct census *census)
{
    if (census->filled != 1) {
        return false;
    }
    enum column_role role = grid->columns[grid->sheet->rows[row].count - 1].role;
    return census->weekdays + census->classes == 1 ? role != COLUMN_ROOM
                                                   : census->numbers == 0 && role == COLUMN_MARGIN;
}

static void read_apart(struct grid *grid, size_t row, const struct census *census)
{
    end_lessons(grid);
    bool is_read = census->filled == 1 &&
        (timetable_weekday(census->last, &grid->position.weekday) ||
            value_class_within(census->last, &grid->position.class_title));
    if (is_read) {
        grid->position.slot = 0;
    } else {
        notes_add(grid->notes, NOTE_NOT_READ, sheet_place(grid->sheet, row, SHEET_WHOLE),
            NOTES_IN(grid->notes, "%s is a title or a remark", "«%s» – заголовок или примечание"),
            notes_excerpt(grid->notes, census->last));
    }
}

void timetable_grid_read(struct timetable_list *list, const struct sheet *sheet,
    struct class_title class_title, struct notes *notes)
{
    struct grid grid = {.list = list,
        .sheet = sheet,
        .notes = notes,
        .columns = arena_alloc(notes->arena, (sheet->width + 1) * sizeof *grid.columns),
        .position.class_title = class_title};
    for (size_t row = 0; grid.columns != NULL && row < sheet->row_count && !list->is_full; row++) {
        const struct census census = count_cells(sheet, row);
        /* The second line of a header has «Предмет | Каб.», or the numbers of the lessons. */
        bool goes_on = grid.is_in_header && census.filled > 1 &&
            census.labels + census.numbers == census.filled;
        if (goes_on || is_header(&census)) {
            end_lessons(&grid);
            read_header(&grid, row, &census);
            continue;
        }
        grid.is_in_header = false;
        if (!grid.has_header || is_apart(&grid, row, &census)) {
            read_apart(&grid, row, &census);
        } else {
            read_row(&grid, row);
        }
    }
    if (grid.columns != NULL) {
        end_lessons(&grid);
    }
}
