/* A timetable as a grid. The header gives each column a class, a weekday, a teacher or the number
 * of a lesson, and the first cells of a row give the rest. A sheet may have several grids below
 * each other. */
#include "documents/tables/lessons/timetable_cell.h"
#include "documents/tables/lessons/timetable_list.h"
#include "documents/tables/person_name.h"

#include <string.h>

/* ---- columns without a heading ---- */

/* Tells from its cells what a column of a grid holds, where no heading says so. */

enum { SAMPLE_CELLS = 40, SAMPLE_ROWS = 24, MARGIN_COLUMNS = 4 };

static const char *data_text(const struct found_table *table, size_t row, size_t column)
{
    return table->kinds == NULL || table->kinds[row] == TABLE_DATA
        ? sheet_text(table->sheet, row, column)
        : "";
}

/* Whether it has weekdays, times, or numbers that count the lessons. table->kinds may be NULL. */
static bool timetable_column_has_times(const struct found_table *table, size_t column)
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

/* Whether it has teachers and rooms rather than subjects. */
static bool timetable_column_has_details(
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

/* Whether each cell of the row heads a grid of its own: «Расписание на среду», «… на четверг». */
static bool timetable_heads_grids(const struct sheet *sheet, size_t row, struct notes *notes)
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

/* The first column of the next of these grids, after the one that begins at `begin`. */
static size_t timetable_next_grid(const struct sheet *sheet, size_t row, size_t begin)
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

/* The number of the lesson at the left edge of the row, or 0. */
static unsigned timetable_slot_of_row(const struct sheet *sheet, size_t row)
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

/* The row after these grids. A grid below them that crosses their borders is not one of them. */
static size_t timetable_grids_end(const struct sheet *sheet, size_t row, struct notes *notes)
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

/* ---- the grid ---- */

enum { LETTER_SIZE_MAX = 6, NAME_SIZE = 80 };
enum { TALL_SHARE = 8 };

enum column_role {
    COLUMN_MARGIN,
    COLUMN_LESSON,
    COLUMN_ROOM,
    COLUMN_TEACHER,
    COLUMN_DETAILS, /* Teachers or rooms, without a heading. */
    COLUMN_TIMES,   /* The numbers of lessons again, for the columns behind it. */
    COLUMN_IDLE,
    COLUMN_UNKNOWN
};

/* When and for whom a lesson is. What is not known is 0. */
struct position {
    struct class_title class_title;
    unsigned weekday, slot, shift;
    const char *teacher; /* In a grid of teachers. */
};

struct grid_column {
    enum column_role role;
    struct position position; /* What the header says. */
    /* A lesson may take several rows, so it is added when the next one begins. */
    struct timetable_cell cell;
    struct position cell_position;
    struct place cell_place;
    bool has_heading;
};

struct grid {
    struct timetable_list *list;
    const struct sheet *sheet;
    struct notes *notes;
    struct grid_column *columns;
    struct position position; /* Of the row. */
    const char *subject;      /* Of the row, in a grid of teachers. */
    bool has_said_date;
    bool is_slot_covered;  /* The number of the lesson stands in the row above too. */
    bool has_tall_lessons; /* Those of a whole class are merged over their rows. */
    bool is_of_teachers;   /* Each cell begins with its class. */
};

static void overlay(struct position *position, const struct position *over)
{
    if (over->class_title.grade != 0) {
        position->class_title = over->class_title;
    }
    position->weekday = over->weekday != 0 ? over->weekday : position->weekday;
    position->slot = over->slot != 0 ? over->slot : position->slot;
    position->teacher = over->teacher != NULL ? over->teacher : position->teacher;
}

static bool is_same(const struct position *a, const struct position *b)
{
    return a->weekday == b->weekday && a->slot == b->slot && a->teacher == b->teacher &&
        a->class_title.grade == b->class_title.grade &&
        strcmp(a->class_title.letter, b->class_title.letter) == 0;
}

/* ---- the header ---- */

/* A bare number may be a room or a lesson, and «1 Химия» is a lesson. «5А (матем.)» is 5А. */
static bool read_class(const char *text, struct class_title *title)
{
    struct class_title found;
    char name[NAME_SIZE];
    const size_t size = strcspn(text, "(");
    if (size >= sizeof name) {
        return false;
    }
    memcpy(name, text, size);
    name[size] = '\0';
    bool is_class =
        ((value_class(name, &found) && found.letter[0] != '\0') || value_class(text, &found)) &&
        strlen(found.letter) <= LETTER_SIZE_MAX &&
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
    return value_is(text, "каб|кабинет|№ каб*|ауд|аудитория|room")                ? COLUMN_ROOM
        : value_is(text, "учитель|учителя|преподаватель|фио|фио учителя|teacher") ? COLUMN_TEACHER
        : value_is(text, "балл*|ранг*|трудность|сложность")                       ? COLUMN_IDLE
        : value_is(text, "предмет|subject")                                       ? COLUMN_LESSON
                                                                                  : COLUMN_UNKNOWN;
}

static bool is_teacher(const char *text)
{
    const char *last = strrchr(text, ' ');
    return last != NULL && (strchr(last, '.') != NULL || person_name_is_patronymic(last + 1)) &&
        person_name_words(text) > 1 && !title_has_usual_subject(text);
}

enum { OF_CLASSES, OF_WEEKDAYS, OF_TEACHERS, AXES };

static struct heading heading_of(const void *arg, const char *text)
{
    (void)arg;
    if (role_of(text) != COLUMN_UNKNOWN) {
        return (struct heading){.sense = HEADING_MARGIN};
    }
    if (timetable_slot(text, &(unsigned){0})) {
        return (struct heading){.sense = HEADING_PLAIN};
    }
    if (read_class(text, &(struct class_title){0})) {
        return (struct heading){HEADING_AXIS, .field = OF_CLASSES};
    }
    if (timetable_weekday(text, &(unsigned){0})) {
        return (struct heading){HEADING_AXIS, .field = OF_WEEKDAYS};
    }
    return is_teacher(text) ? (struct heading){HEADING_VALUE, .field = OF_TEACHERS}
                            : (struct heading){.sense = HEADING_TEXT};
}

struct census {
    size_t filled, first, labels, numbers, of[AXES];
};

static struct census count_cells(const struct sheet *sheet, size_t row)
{
    struct census c = {0};
    c.filled = table_filled(sheet, row, &c.first);
    for (size_t column = c.first; column < sheet->rows[row].count; column++) {
        const char *text = sheet_text(sheet, row, column);
        const struct heading heading =
            text[0] != '\0' ? heading_of(NULL, text) : (struct heading){0};
        c.labels += heading.sense == HEADING_MARGIN;
        c.numbers += heading.sense == HEADING_PLAIN;
        c.of[heading.field] += heading.sense >= HEADING_VALUE;
    }
    return c;
}

/* Returns whether the cell names a class, a weekday or a lesson for the columns from it on. Beside
 * classes a number is a class without a letter, and elsewhere the number of a lesson. */
static bool read_name(const char *text, const struct census *census, struct position *named)
{
    if (read_class(text, &named->class_title) || timetable_weekday(text, &named->weekday)) {
        return true;
    }
    if (census->of[OF_TEACHERS] >= 2 && census->of[OF_CLASSES] == 0 && is_teacher(text)) {
        named->teacher = text;
        return true;
    }
    return census->of[OF_CLASSES] > 0
        ? timetable_slot(text, &(unsigned){0}) && value_class(text, &named->class_title)
        : timetable_slot(text, &named->slot);
}

/* The corner of a grid for one day or for one class may name it. */
static bool read_corner(struct grid *grid, const char *text, const struct census *census)
{
    return (census->of[OF_WEEKDAYS] == 1 && timetable_weekday(text, &grid->position.weekday)) ||
        (census->of[OF_CLASSES] == 1 && read_class(text, &grid->position.class_title));
}

static void read_header(struct grid *grid, size_t row, bool is_first_row)
{
    const struct census census = count_cells(grid->sheet, row);
    struct position named = {0};
    enum column_role before = COLUMN_MARGIN;
    for (size_t i = 0; i < grid->sheet->width; i++) {
        struct grid_column *column = &grid->columns[i];
        const char *text = sheet_text(grid->sheet, row, i);
        enum column_role role = role_of(text);
        if (is_first_row) {
            *column = (struct grid_column){0};
        }
        if (i == 0 && read_corner(grid, text, &census)) {
            continue;
        }
        if (role == COLUMN_UNKNOWN && read_name(text, &census, &named)) {
            role = COLUMN_LESSON;
        } else if (text[0] == '\0') {
            role = is_first_row ? before : column->role;
        } else if (role == COLUMN_UNKNOWN && column->position.class_title.grade != 0 &&
            role_of(sheet_text(grid->sheet, row, i + 1)) == COLUMN_ROOM) {
            role = COLUMN_LESSON; /* The name of a group: «Хим.-био. | Каб.» */
        } else if (role == COLUMN_UNKNOWN && i < 2 && before == COLUMN_MARGIN) {
            role = COLUMN_MARGIN; /* «День / класс» */
        } else if (role == COLUMN_UNKNOWN) {
            notes_add(grid->notes, NOTE_NOT_READ, sheet_place(grid->sheet, SHEET_WHOLE, i),
                NOTES_IN(grid->notes, "%s is neither a class nor a weekday",
                    "«%s» – не класс и не день недели"),
                notes_excerpt(grid->notes, text));
        }
        column->role = before = role;
        column->has_heading |= text[0] != '\0';
        overlay(&column->position, &named);
    }
}

/* ---- the rows ---- */

static void end_lesson(struct grid *grid, struct grid_column *column)
{
    const struct listed_hour at = {.place = column->cell_place,
        .class_title = column->cell_position.class_title,
        .weekday = column->cell_position.weekday,
        .slot = column->cell_position.slot,
        .shift = column->cell_position.shift};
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

static unsigned slot_of_row(const struct sheet *sheet, size_t row)
{
    return timetable_slot_of_row(sheet, row) % TIMETABLE_SLOT_ZERO;
}

/* Reads a cell of the margin. `named` has what the row itself has named so far. */
static void read_margin(struct grid *grid, size_t row, size_t i, struct position *named)
{
    const char *text = sheet_spread(grid->sheet, row, i);
    struct listed_bell bell;
    bool is_known = timetable_weekday(text, &named->weekday) ||
        read_class(text, &named->class_title) || value_has(text, "смена");
    if (!is_known && timetable_slot(text, &named->slot)) {
        /* Where a day has its name in the middle of its rows, they must not get the day before. */
        if (named->slot % TIMETABLE_SLOT_ZERO < grid->position.slot % TIMETABLE_SLOT_ZERO &&
            named->weekday == 0 && named->class_title.grade == 0) {
            grid->position.weekday = 0;
        }
        grid->position.slot = named->slot;
        grid->is_slot_covered = sheet_text(grid->sheet, row, i)[0] == '\0';
        is_known = true;
    }
    /* A row with a time but no number, before the first lesson of its day, is the lesson 0. */
    if (named->slot == 0 && timetable_bell(text, &bell) && slot_of_row(grid->sheet, row + 1) == 1 &&
        slot_of_row(grid->sheet, row) == 0 &&
        timetable_weekday(sheet_text(grid->sheet, row, 0), &named->weekday)) {
        named->slot = TIMETABLE_SLOT_ZERO;
    }
    /* A lesson 0 may stand above the name of its day. */
    if (named->slot == TIMETABLE_SLOT_ZERO && named->weekday == 0 &&
        slot_of_row(grid->sheet, row + 1) == 1) {
        (void)timetable_weekday(sheet_text(grid->sheet, row + 1, 0), &named->weekday);
    }
    overlay(&grid->position, named);
    if (timetable_bell(text, &bell)) {
        grid->position.shift = timetable_list_add_bell(grid->list, 0, named->slot, bell);
    } else if (!is_known && text[0] != '\0' && !value_time(text, &bell.from_minute)) {
        /* The row must not get the class or the day of the row above. */
        grid->position = (struct position){0};
        notes_add(grid->notes, NOTE_NOT_READ, sheet_place(grid->sheet, row, i),
            NOTES_IN(grid->notes, "%s is no class, weekday or number of a lesson",
                "«%s» – не класс, не день недели и не номер урока"),
            notes_excerpt(grid->notes, text));
    }
}

static void read_lesson_of_teacher(
    struct grid *grid, size_t row, size_t i, struct grid_column *column)
{
    struct position position = grid->position;
    struct timetable_cell *cell = &column->cell;
    const char *text = sheet_spread(grid->sheet, row, i);
    const char *rest = timetable_cell_class(text, &position.class_title);
    if (rest == NULL && column != &grid->columns[i]) {
        timetable_cell_read(cell, text, grid->notes);
        return;
    }
    end_lesson(grid, column);
    /* «5А, 5Б» is a lesson of two classes. */
    if (rest == NULL ||
        timetable_cell_class(rest + strspn(rest, ",+ "), &(struct class_title){0}) != NULL) {
        if (!value_is_none(text)) {
            notes_add(grid->notes, NOTE_WARNING, sheet_place(grid->sheet, row, i),
                NOTES_IN(grid->notes, "'%s' is not read: a cell must begin with one class",
                    "«%s» не прочитано: клетка должна начинаться с одного класса"),
                notes_excerpt(grid->notes, text));
        }
        return;
    }
    overlay(&position, &column->position);
    column->cell_position = position;
    column->cell_place = sheet_place(grid->sheet, row, i);
    timetable_cell_read(cell, rest, grid->notes);
    if (cell->subjects.count == 0) {
        cell->subjects = (struct cell_parts){{grid->subject != NULL ? grid->subject : ""}, 1};
    }
    if (cell->teachers.count == 0 && position.teacher != NULL) {
        cell->teachers = (struct cell_parts){{position.teacher}, 1};
    }
}

static void read_lesson(struct grid *grid, size_t row, size_t i, struct grid_column *column)
{
    const bool is_covered = sheet_text(grid->sheet, row, i)[0] == '\0';
    const char *lines = sheet_lines(grid->sheet, row, i);
    for (unsigned count = 0; lines != NULL && count <= TIMETABLE_SLOTS_MAX; count++) {
        struct position position = grid->position;
        overlay(&position, &column->position);
        const char *text =
            timetable_cell_slot(timetable_cell_lesson(&lines, grid->notes), &position.slot);
        if (column->cell_place.row == 0 || !is_same(&column->cell_position, &position)) {
            end_lesson(grid, column);
            column->cell_position = position;
            column->cell_place = sheet_place(grid->sheet, row, i);
        } else if (is_covered && text[0] != '\0' && column->cell.subjects.count > 0) {
            return;
        } else if (text[0] == '\0' && grid->has_tall_lessons && grid->is_slot_covered &&
            column == &grid->columns[i] && column->cell.pieces == 1) {
            column->cell.piece_of[0] = 1; /* The upper half alone is the first group. */
        }
        column->cell.is_side_by_side |= column != &grid->columns[i];
        timetable_cell_read_next(&column->cell, text, grid->notes);
    }
}

static void read_details(struct grid *grid, size_t row, size_t i, struct timetable_cell *cell)
{
    const enum column_role role = grid->columns[i].role;
    struct cell_parts *parts = role == COLUMN_TEACHER ? &cell->teachers : &cell->rooms;
    const char *text =
        parts->count == 0 ? sheet_spread(grid->sheet, row, i) : sheet_text(grid->sheet, row, i);
    struct timetable_cell alone = {0};
    if (text == sheet_spread(grid->sheet, row, i - 1)) {
        return; /* The lesson is merged over this column. */
    }
    timetable_cell_read(&alone, role == COLUMN_DETAILS ? text : "", grid->notes);
    if (alone.teachers.count > 0) {
        timetable_cell_read(
            cell, cell->teachers.count == 0 ? text : sheet_text(grid->sheet, row, i), grid->notes);
    } else if (strlen(text) != strlen("2026-09-22") ||
        value_date(text, &(struct value_dates){0}, &(uint32_t){0}) != VALUE_DATE_OK) {
        timetable_cell_take(cell, parts, text, grid->notes);
    } else if (!grid->has_said_date) {
        grid->has_said_date = true;
        notes_add(grid->notes, NOTE_WARNING, sheet_place(grid->sheet, row, i), "%s",
            NOTES_IN(grid->notes,
                "rooms that Excel has turned into dates are not read: give their columns the "
                "format Text, and type them again",
                "кабинеты, которые Excel превратил в даты, не прочитаны: задайте их столбцам "
                "текстовый формат и впишите их снова"));
    }
}

/* Below the last lesson of a day, a row without a number is seldom its second group. */
static void warn_of_last_row(struct grid *grid, size_t row, size_t i)
{
    notes_add(grid->notes, NOTE_WARNING, sheet_place(grid->sheet, row, i),
        NOTES_IN(grid->notes,
            "%s is read as a group of lesson %u. If it is a lesson of its own, give it a number",
            "«%s» прочитано как группа %u-го урока. Если это отдельный урок, впишите его номер"),
        notes_excerpt(grid->notes, sheet_text(grid->sheet, row, i)),
        grid->position.slot % TIMETABLE_SLOT_ZERO);
}

static bool has_position(const struct grid_column *column)
{
    return !is_same(&column->position, &(struct position){0});
}

/* Returns false if the cell says what no lesson's number is, such as «ВД». */
static bool read_own_time(struct grid *grid, size_t row, size_t i, struct position *named)
{
    const char *text = sheet_spread(grid->sheet, row, i);
    if (timetable_slot(text, &grid->position.slot)) {
        if (named->slot != 0 && named->slot != grid->position.slot) {
            notes_add(grid->notes, NOTE_WARNING, sheet_place(grid->sheet, row, i), "%s",
                NOTES_IN(grid->notes, "this lesson has another number than the one to its left",
                    "у этого урока не тот номер, что у урока слева"));
        }
        named->slot = grid->position.slot;
    } else if (!timetable_weekday(text, &grid->position.weekday) && !value_is_none(text) &&
        strpbrk(text, "0123456789") == NULL) {
        notes_add(grid->notes, NOTE_NOT_READ, sheet_place(grid->sheet, row, i),
            NOTES_IN(grid->notes, "%s is no number of a lesson, so what follows it is not read",
                "«%s» – не номер урока, поэтому урок рядом не прочитан"),
            notes_excerpt(grid->notes, text));
        return false;
    }
    return true;
}

static void read_row(struct grid *grid, size_t row)
{
    struct position named = {0};
    struct grid_column *lesson = NULL;
    unsigned slot = grid->position.slot; /* Of the margin. */
    grid->is_slot_covered = false;
    bool is_timed = true;
    bool is_doubtful = slot > 1 && slot_of_row(grid->sheet, row + 1) <= 1;
    for (size_t i = 0; i < grid->sheet->width; i++) {
        struct grid_column *column = &grid->columns[i];
        if (column->role == COLUMN_MARGIN) {
            read_margin(grid, row, i, &named);
            slot = grid->position.slot;
        } else if (column->role == COLUMN_TIMES) {
            is_timed = read_own_time(grid, row, i, &named);
        } else if (!is_timed) {
            continue;
        } else if (grid->is_of_teachers && !has_position(column)) {
            /* An empty cell means the same as in the row above, but not for another teacher. */
            const char *text = sheet_spread(grid->sheet, row, i);
            if (column->role == COLUMN_TEACHER && text[0] != '\0') {
                grid->position.teacher = text;
                grid->subject = NULL;
            }
            grid->subject = column->role == COLUMN_LESSON && text[0] != '\0' ? text : grid->subject;
        } else if (column->role == COLUMN_LESSON) {
            /* All columns of one class and time make one cell: its groups, or its room. */
            if (lesson == NULL || !is_same(&lesson->position, &column->position)) {
                lesson = column;
            }
            const size_t subjects = lesson->cell.subjects.count;
            (grid->is_of_teachers ? read_lesson_of_teacher : read_lesson)(grid, row, i, lesson);
            if (is_doubtful && named.slot == 0 && lesson->cell.subjects.count > subjects &&
                lesson->cell_place.row != grid->sheet->rows[row].number) {
                warn_of_last_row(grid, row, i);
                is_doubtful = false;
            }
        } else if (column->role < COLUMN_TIMES && lesson != NULL) {
            read_details(grid, row, i, &lesson->cell);
        }
    }
    grid->position.slot = slot;
}

/* ---- the tables ---- */

static bool is_explanation(const char *text)
{
    const char *space = strchr(text, ' ');
    return space != NULL && strpbrk(text, "0123456789.") == NULL &&
        (strncmp(space, " - ", strlen(" - ")) == 0 || strncmp(space, " – ", strlen(" – ")) == 0);
}

/* What the header has above this column. */
static enum column_role role_above(const struct header *header, size_t column)
{
    enum column_role role = column < header->margin ? COLUMN_MARGIN : COLUMN_LESSON;
    for (size_t row = header->begin; row < header->end; row++) {
        const enum column_role own = role_of(sheet_text(header->sheet, row, column));
        role = own != COLUMN_UNKNOWN ? own : role;
    }
    return role;
}

static enum table_row_kind kind_of(const struct header *header, size_t row)
{
    const struct sheet *sheet = header->sheet;
    const struct census c = count_cells(sheet, row);
    const char *text = sheet_text(sheet, row, c.first);
    const enum column_role role = role_above(header, c.first);
    if (c.labels == c.filled) {
        return TABLE_OTHER; /* «Урок | | День недели» above the next header */
    }
    if (row < header->begin ||
        (c.filled == 1 && c.of[OF_WEEKDAYS] + c.of[OF_CLASSES] == 1 ? role != COLUMN_ROOM
                                                                    : c.numbers == 0 &&
                    ((c.filled == 1 && role == COLUMN_MARGIN) ||
                        value_begins(text, "расписание")))) {
        return TABLE_HEADING;
    }
    /* Below the last lesson a row such as «ОБЖ - Основы безопасности» explains a word. */
    if (c.filled == 1 && c.first > 0 && sheet_spread(sheet, row, c.first - 1)[0] == '\0' &&
        slot_of_row(sheet, row + 1) == 0 && is_explanation(text)) {
        return TABLE_HEADING;
    }
    /* Above the lessons of a column there may be a heading too. */
    const bool stands_apart = c.filled == 1
        ? sheet->rows[row].number > sheet->rows[row - 1].number + 1 ||
            value_has(text, "класс|смена")
        : c.filled <= 3 && value_has(text, "класс");
    return stands_apart && c.numbers == 0 && header->kinds[row + 1] == TABLE_HEADER ? TABLE_HEADING
                                                                                    : TABLE_DATA;
}

/* «Большая перемена» between the third and the fourth lesson begins no table. */
static void sort_rows(void *arg, struct header *header)
{
    const struct grid *grid = arg;
    const struct sheet *sheet = header->sheet;
    struct notes *notes = grid->notes;
    unsigned slot = 0;
    for (size_t row = header->rows_begin; row < header->rows_end; row++) {
        enum table_row_kind *kind = &header->kinds[row];
        const bool is_total = *kind == TABLE_TOTAL;
        *kind = *kind == TABLE_DATA || *kind == TABLE_TITLE ? kind_of(header, row) : *kind;
        if (*kind != TABLE_HEADING && !is_total) {
            slot = *kind == TABLE_DATA && slot_of_row(sheet, row) != 0 ? slot_of_row(sheet, row)
                                                                       : slot;
            continue;
        }
        struct listed_bell bell;
        if (sheet->rows[row].count == 2 && slot_of_row(sheet, row) != 0 &&
            timetable_bell(sheet_text(sheet, row, 1), &bell)) {
            (void)timetable_list_add_bell(grid->list, 0, slot_of_row(sheet, row), bell);
            *kind = TABLE_OTHER; /* A table of bells above the grids. */
            continue;
        }
        const char *text = finder_row_text(sheet, row, notes);
        const struct title title = title_read(text, (struct title_subjects){0}, notes);
        if (is_total || !title_has_facts(&title.facts)) {
            notes_add(notes, NOTE_NOT_READ, sheet_place(sheet, row, SHEET_WHOLE),
                NOTES_IN(notes, "%s is a title or a remark", "«%s» – заголовок или примечание"),
                notes_excerpt(notes, text));
            *kind = slot != 0 && slot_of_row(sheet, row + 1) > slot ? TABLE_OTHER : *kind;
        }
    }
}

/* In a grid of teachers a row of lessons is full of classes, as a header is. */
static bool is_lesson(const void *arg, const struct header *above, size_t row)
{
    const struct census c = count_cells(above->sheet, row);
    bool is_begun = c.of[OF_WEEKDAYS] + c.of[OF_CLASSES] < 2;
    (void)arg;
    for (size_t i = 0; i < above->margin && i < above->sheet->width; i++) {
        is_begun |= role_above(above, i) == COLUMN_TEACHER ||
            timetable_slot(sheet_text(above->sheet, row, i), &(unsigned){0});
    }
    return is_begun && c.labels == 0 && c.of[OF_WEEKDAYS] < 2;
}

/* Finds what the rows and the columns of a table tell themselves. False for a blank form. */
static bool look_at_table(struct grid *grid, struct timetable_table *table)
{
    const struct found_table *found = table->found;
    struct position told = {0};
    size_t cells = 0;
    size_t with_class = 0;
    size_t tall = 0;
    for (size_t i = 0; i < grid->sheet->width; i++) {
        struct grid_column *column = &grid->columns[i];
        if (column->role != COLUMN_MARGIN &&
            (column->role != COLUMN_ROOM || !column->has_heading) &&
            timetable_column_has_times(found, i)) {
            column->role = COLUMN_TIMES;
        } else if (i > 0 && !column->has_heading && column[-1].role != COLUMN_TIMES &&
            column->role == COLUMN_LESSON && timetable_column_has_details(found, i, grid->notes)) {
            column->role = COLUMN_DETAILS;
        }
        overlay(&told, &column->position);
        for (size_t row = found->begin; row < found->end; row++) {
            const char *text =
                found->kinds[row] == TABLE_DATA ? sheet_spread(grid->sheet, row, i) : "";
            if (column->role == COLUMN_TIMES) {
                (void)timetable_weekday(text, &told.weekday);
            } else if (text[0] != '\0' && column->role == COLUMN_MARGIN) {
                (void)(timetable_weekday(text, &told.weekday) ||
                    read_class(text, &told.class_title));
            } else if (!value_is_none(text) && column->role == COLUMN_LESSON &&
                has_position(column)) {
                cells++;
                tall += text == sheet_spread(grid->sheet, row - 1, i);
                with_class += timetable_cell_class(text, &(struct class_title){0}) != NULL;
            }
        }
    }
    grid->has_tall_lessons = tall > cells / TALL_SHARE;
    grid->is_of_teachers = told.class_title.grade == 0 && 2 * with_class > cells;
    table->needs_class = told.class_title.grade == 0 && !grid->is_of_teachers;
    table->needs_weekday = told.weekday == 0;
    return cells > 0;
}

static void read_table(
    struct grid *grid, const struct found_table *found, const struct timetable_options *options)
{
    const struct position above = grid->position;
    struct timetable_table table = {
        found, .class_title = above.class_title, .weekday = above.weekday};
    struct notes *notes = grid->notes;
    struct notes silent;
    notes_init(&silent, notes->arena, notes->language);
    grid->notes = found->header >= found->begin ? notes : &silent;
    grid->position = (struct position){0};
    grid->sheet = found->sheet;
    for (size_t row = found->head->begin; row < found->head->end; row++) {
        read_header(grid, row, row == found->head->begin);
    }
    const struct position corner = grid->position;
    grid->notes = notes;
    if (!look_at_table(grid, &table)) {
        table.needs_class = table.needs_weekday = false;
    }
    table.needs_class &= corner.class_title.grade == 0;
    table.needs_weekday &= corner.weekday == 0;
    const bool is_read = timetable_list_begin(grid->list, &table, options);
    grid->position = (struct position){
        .class_title = table.class_title, .weekday = table.weekday, .teacher = found->facts.person};
    grid->subject = found->facts.subject;
    if (found->header >= found->begin || found->own.weekday + found->own.class_title.grade == 0) {
        overlay(&grid->position, &corner);
    }
    const size_t first = grid->list->count;
    for (size_t row = found->begin; is_read && row < found->end && !grid->list->is_full; row++) {
        if (found->kinds[row] == TABLE_DATA) {
            read_row(grid, row);
        }
    }
    end_lessons(grid);
    for (size_t i = first; i < grid->list->count && found->facts.shift != 0; i++) {
        grid->list->at[i].shift = found->facts.shift;
    }
}

static void read_grids(struct timetable_list *list, const struct sheet *sheet,
    const struct timetable_options *options, struct notes *notes)
{
    if (sheet == NULL) {
        return; /* The arena is full. */
    }
    struct grid grid = {.list = list,
        .notes = notes,
        .columns = arena_alloc(notes->arena, (sheet->width + 1) * sizeof *grid.columns)};
    const struct table_kind kind = {
        NULL, heading_of, is_lesson, sort_rows, .arg = &grid, .has_no_line_above = true};
    struct found_tables found = {0};
    if (!finder_find(&found, sheet, &kind, &options->finder, notes) && sheet->row_count > 0) {
        notes_add(notes, NOTE_NOT_READ, sheet_place(sheet, 0, SHEET_WHOLE), "%s",
            NOTES_IN(notes, "not read from here on: no header names classes or weekdays",
                "Отсюда и ниже не прочитано: нет шапки с классами или днями недели"));
    }
    for (size_t i = 0; i < found.count && grid.columns != NULL; i++) {
        read_table(&grid, &found.at[i], options);
    }
}

static const struct table_kind any_grid = {.heading_of = heading_of, .has_no_line_above = true};

bool timetable_grid_fits(const struct sheet *sheet)
{
    return header_find(&(struct header){0}, sheet, &any_grid);
}

/* Reads down to the end of the first grids that stand side by side. Returns the row after them. */
static size_t read_band(struct timetable_list *list, const struct sheet *sheet,
    const struct timetable_options *options, struct notes *notes)
{
    struct header first;
    size_t row = 0;
    while (row < sheet->row_count && !timetable_heads_grids(sheet, row, notes)) {
        row++;
    }
    const bool is_beside = row < sheet->row_count && header_find(&first, sheet, &any_grid);
    struct sheet band = *sheet;
    band.row_count = !is_beside ? sheet->row_count
        : first.begin < row     ? row
                                : timetable_grids_end(sheet, row, notes);
    if (!is_beside || first.begin < row) {
        read_grids(list, finder_part(&band, NULL, 0, sheet->width, notes), options, notes);
        return band.row_count;
    }
    for (size_t begin = 0, end; begin < sheet->width; begin = end) {
        end = timetable_next_grid(&band, row, begin);
        read_grids(list, finder_part(&band, NULL, begin, end, notes), options, notes);
    }
    return band.row_count;
}

void timetable_grid_read(struct timetable_list *list, const struct sheet *sheet,
    const struct timetable_options *options, struct notes *notes)
{
    struct sheet rest = *sheet;
    rest.whole = sheet_whole(sheet);
    while (rest.row_count > 0) {
        const size_t count = read_band(list, &rest, options, notes);
        rest.rows += count;
        rest.row_count -= count;
    }
}
