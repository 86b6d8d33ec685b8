/* Proposes the markup of a timetable that is a grid. The header gives each column a class, a
 * weekday, a teacher or the number of a lesson, and the first cells of a row give the rest. A sheet
 * may have several grids below each other. Do not add rules here: a new layout gets markup edits or
 * a saved markup. */
#include "documents/tables/lessons/timetable_cell.h"
#include "documents/tables/markup/markup_edits.h"
#include "documents/tables/person_name.h"

#include <string.h>

/* ---- columns without a heading ---- */

/* Detects from its cells what a column of a grid contains, if no heading says so. */

enum { SAMPLE_CELLS = 40, SAMPLE_ROWS = 24, MARGIN_COLUMNS = 4 };

static const char *data_text(const struct found_table *table, size_t row, size_t column)
{
    return table->kinds == NULL || table->kinds[row] == TABLE_DATA
        ? sheet_text(table->sheet, row, column)
        : "";
}

/* Whether the column has weekdays, times, or numbers of lessons. table->kinds may be NULL. */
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

/* Whether the column has teachers and rooms rather than subjects. */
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

/* Returns the first column of the grid to the right of the one that begins at `begin`. */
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

static unsigned timetable_slot_of_row(const struct sheet *sheet, size_t row)
{
    unsigned slot = 0;
    for (size_t column = 0; column < MARGIN_COLUMNS && slot == 0; column++) {
        (void)timetable_slot(sheet_text(sheet, row, column), &slot);
    }
    return slot;
}

/* Whether the row has text past a border between grids, with no lesson numbers before it. */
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

/* Returns the row after these grids. A lower grid that crosses their borders is not one of them. */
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

enum column_role {
    COLUMN_MARGIN,
    COLUMN_LESSON,
    COLUMN_ROOM,
    COLUMN_TEACHER,
    COLUMN_DETAILS, /* Teachers or rooms, without a heading. */
    COLUMN_TIMES,   /* Lesson numbers again, for the columns to its right. */
    COLUMN_IDLE,
    COLUMN_UNKNOWN
};

struct grid_column {
    enum column_role role;
    bool has_heading, has_class, has_position; /* has_position: the header names a class or time. */
    markup_role last; /* For a column left of the lessons: the role of its previous cell. */
    unsigned slot;    /* The lesson number that was last seen in this column. */
};

struct grid {
    struct timetable_list *list;
    const struct sheet *sheet;
    struct notes *notes;
    struct grid_column *columns;
    bool has_class;
};

/* ---- the header ---- */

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
    if (timetable_class(text, &(struct class_title){0})) {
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

static unsigned slot_of_row(const struct sheet *sheet, size_t row)
{
    return timetable_slot_of_row(sheet, row) % TIMETABLE_SLOT_ZERO;
}

/* Beside classes a number is a class without a letter, and elsewhere the number of a lesson. */
static markup_role role_in_header(const char *text, const struct census *census)
{
    const bool is_number = timetable_slot(text, &(unsigned){0});
    if (timetable_class(text, &(struct class_title){0}) ||
        (census->of[OF_CLASSES] > 0 && is_number && value_class(text, &(struct class_title){0}))) {
        return AS_CLASS;
    }
    if (timetable_weekday(text, &(unsigned){0})) {
        return AS_WEEKDAY;
    }
    if (census->of[OF_TEACHERS] >= 2 && census->of[OF_CLASSES] == 0 && is_teacher(text)) {
        return AS_TEACHER;
    }
    return is_number && census->of[OF_CLASSES] == 0 ? AS_SLOT : AS_NONE;
}

static void propose_header(struct grid *grid, const struct header *header, size_t row)
{
    const bool is_first_row = row == header->begin;
    const struct census census = count_cells(grid->sheet, row);
    struct grid_column named = {0};
    enum column_role before = COLUMN_MARGIN;
    for (size_t i = 0; i < grid->sheet->width; i++) {
        struct grid_column *column = &grid->columns[i];
        const char *text = sheet_text(grid->sheet, row, i);
        enum column_role role = role_of(text);
        const markup_role own = role == COLUMN_UNKNOWN ? role_in_header(text, &census) : AS_NONE;
        if (is_first_row) {
            *column = (struct grid_column){0};
        }
        grid->has_class |= own == AS_CLASS;
        /* The corner of a grid for one day or for one class may name it. */
        if ((i == 0 || (i == header->corner && i < header->margin)) &&
            ((own == AS_WEEKDAY && census.of[OF_WEEKDAYS] == 1) ||
                (own == AS_CLASS && census.of[OF_CLASSES] == 1))) {
            markup_set(grid->sheet, row, i, own);
            continue;
        }
        if (own != AS_NONE) {
            role = COLUMN_LESSON;
            named.has_position = true;
            named.has_class |= own == AS_CLASS;
        } else if (text[0] == '\0') {
            role = is_first_row ? before : column->role;
        } else if (role == COLUMN_UNKNOWN && column->has_class &&
            role_of(sheet_text(grid->sheet, row, i + 1)) == COLUMN_ROOM) {
            role = COLUMN_LESSON; /* The unknown text is a group, as in «Хим.-био. | Каб.». */
        } else if (role == COLUMN_UNKNOWN && i < 2 && before == COLUMN_MARGIN) {
            role = COLUMN_MARGIN; /* It labels the rows, as «День / класс» does. */
        }
        markup_set(grid->sheet, row, i,
            own == AS_NONE && text[0] != '\0' && role < COLUMN_IDLE ? AS_LABEL : own);
        column->role = before = role;
        column->has_heading |= text[0] != '\0';
        column->has_class |= named.has_class;
        column->has_position |= named.has_position;
    }
}

/* ---- the rows ---- */

/* Marks up a lesson 0. It may have a time but no number, or be above the name of its day. */
static void propose_lesson_zero(const struct grid *grid, size_t row, size_t i)
{
    const struct sheet *sheet = grid->sheet;
    const char *day = sheet_text(sheet, row + 1, 0);
    if (slot_of_row(sheet, row + 1) != 1 || slot_of_row(sheet, row) != 0) {
        return;
    }
    if (timetable_slot_of_row(sheet, row) == TIMETABLE_SLOT_ZERO &&
        markup_role_at(sheet, row, 0) == AS_NONE && timetable_weekday(day, &(unsigned){0})) {
        markup_set_text(sheet, row, 0, AS_WEEKDAY, day, grid->notes);
    } else if (markup_role_at(sheet, row, i) == AS_TIME && timetable_slot_of_row(sheet, row) == 0 &&
        timetable_weekday(sheet_text(sheet, row, 0), &(unsigned){0})) {
        const bool has_room = i > 1 && sheet_spread(sheet, row, i - 1)[0] == '\0';
        markup_set_text(sheet, row, i - has_room, AS_SLOT,
            has_room ? "0" : notes_format(grid->notes, "0 %s", sheet_spread(sheet, row, i)),
            grid->notes);
    }
}

/* Returns the role of a cell to the left of the lessons. An unknown text gets the role of the cell
 * above it, so that the user is asked about it. */
static markup_role role_in_margin(struct grid *grid, const char *text, struct grid_column *column)
{
    markup_role role = timetable_weekday(text, &(unsigned){0}) ? AS_WEEKDAY
        : timetable_class(text, &(struct class_title){0})      ? AS_CLASS
        : timetable_slot(text, &(unsigned){0})                 ? AS_SLOT
        : timetable_bell(text, &(struct listed_bell){0})       ? AS_TIME
        : value_has(text, "смена")                             ? AS_LABEL
                                                               : AS_NONE;
    if (text[0] == '\0' || (role == AS_NONE && value_time(text, &(unsigned){0}))) {
        return AS_NONE;
    }
    const markup_role last = column->last;
    column->last = role == AS_TIME || role == AS_LABEL ? last : role;
    grid->has_class |= role == AS_CLASS;
    return role != AS_NONE ? role : last;
}

/* *is_timed is false for a text like «ВД» in place of a number. That lesson is then not read. */
static markup_role role_of_own_time(const char *text, bool *is_timed)
{
    const markup_role role = timetable_slot(text, &(unsigned){0}) ? AS_SLOT
        : timetable_weekday(text, &(unsigned){0})                 ? AS_WEEKDAY
                                                                  : AS_NONE;
    *is_timed = role != AS_NONE || value_is_none(text) || strpbrk(text, "0123456789") != NULL;
    return role;
}

static void check_own_slot(const struct grid *grid, size_t row, size_t i, unsigned *left)
{
    unsigned slot = 0;
    (void)timetable_slot(markup_text(grid->sheet, row, i), &slot);
    /* Each class may number its lessons itself. The numbers may then differ, if they count up. */
    struct grid_column *column = &grid->columns[i];
    const unsigned number = slot % TIMETABLE_SLOT_ZERO;
    const bool counts_on =
        number <= 1 || number == column->slot + 1 || sheet_text(grid->sheet, row, i)[0] == '\0';
    column->slot = number;
    if (*left != 0 && slot != *left && !counts_on && column->role == COLUMN_TIMES) {
        notes_add(grid->notes, NOTE_WARNING, sheet_place(grid->sheet, row, i), "%s",
            NOTES_IN(grid->notes, "this lesson has another number than the one to its left",
                "у этого урока не тот номер, что у урока слева"));
    }
    *left = slot;
}

static void propose_row(struct grid *grid, size_t row)
{
    static const markup_role roles[COLUMN_UNKNOWN + 1] = {[COLUMN_LESSON] = AS_VALUE,
        [COLUMN_ROOM] = AS_ROOM,
        [COLUMN_TEACHER] = AS_TEACHER,
        [COLUMN_DETAILS] = AS_DETAILS};
    const struct sheet *sheet = grid->sheet;
    bool is_timed = true;
    bool has_lesson = false;
    unsigned slot = 0;
    for (size_t i = 0; i < sheet->width; i++) {
        struct grid_column *column = &grid->columns[i];
        const char *text = sheet_spread(sheet, row, i);
        has_lesson |= column->role == COLUMN_LESSON;
        markup_set(sheet, row, i,
            column->role == COLUMN_MARGIN      ? role_in_margin(grid, text, column)
                : column->role == COLUMN_TIMES ? role_of_own_time(text, &is_timed)
                : is_timed && has_lesson       ? roles[column->role]
                                               : AS_NONE);
        if (column->role == COLUMN_MARGIN) {
            propose_lesson_zero(grid, row, i);
        }
        if (markup_role_at(sheet, row, i) == AS_SLOT) {
            check_own_slot(grid, row, i, &slot);
        } else if (markup_role_at(sheet, row, i) == AS_TIME && slot == 0 &&
            markup_role_at(sheet, row, i - 1) != AS_SLOT) {
            markup_set(sheet, row, i, AS_NONE); /* A time is read only after a lesson's number. */
        }
    }
}

/* In a grid of teachers, the columns before the lessons name the teacher and the subject. An empty
 * cell means the same as in the row above, but not for another teacher. */
static void propose_teacher(const struct grid *grid, size_t row)
{
    bool has_teacher = false;
    for (size_t i = 0; i < grid->sheet->width && !grid->columns[i].has_position; i++) {
        const enum column_role role = grid->columns[i].role;
        const bool is_filled = sheet_spread(grid->sheet, row, i)[0] != '\0';
        has_teacher |= role == COLUMN_TEACHER && is_filled;
        if (role != COLUMN_MARGIN && role != COLUMN_TIMES) {
            markup_set(grid->sheet, row, i,
                role == COLUMN_TEACHER && is_filled ? AS_TEACHER
                    : role == COLUMN_LESSON &&
                        (is_filled || (has_teacher && grid->columns[i].has_heading))
                    ? AS_SUBJECT
                    : AS_NONE);
        }
    }
}

/* ---- the tables ---- */

static bool is_explanation(const char *text)
{
    const char *space = strchr(text, ' ');
    return space != NULL && strpbrk(text, "0123456789.") == NULL &&
        (strncmp(space, " - ", strlen(" - ")) == 0 || strncmp(space, " – ", strlen(" – ")) == 0);
}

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
        return TABLE_OTHER; /* Such as «Урок | | День недели» above the next header. */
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
    /* A short row that is set apart, directly above the next header, is that header's caption. */
    const bool is_set_apart = c.filled == 1
        ? sheet->rows[row].number > sheet->rows[row - 1].number + 1 ||
            value_has(text, "класс|смена")
        : c.filled <= 3 && value_has(text, "класс");
    return is_set_apart && c.numbers == 0 && header->kinds[row + 1] == TABLE_HEADER ? TABLE_HEADING
                                                                                    : TABLE_DATA;
}

/* Sets the kinds of rows. A row like «Большая перемена» between two lessons begins no new table. */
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
            *kind = TABLE_OTHER; /* This is a table of bells above the grids. */
            markup_set(sheet, row, 0, AS_SLOT);
            markup_set(sheet, row, 1, AS_TIME);
            continue;
        }
        const char *text = finder_row_text(sheet, row, notes);
        const struct title title = title_read(text, (struct title_subjects){0}, notes);
        if (is_total || !title_has_facts(&title.facts)) {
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

static void propose(void *arg, const struct found_table *found)
{
    struct grid *grid = arg;
    grid->sheet = found->sheet;
    grid->has_class = false;
    for (size_t row = found->head->begin; row < found->head->end; row++) {
        propose_header(grid, found->head, row);
    }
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
    }
    for (size_t row = found->begin; row < found->end; row++) {
        if (found->kinds[row] == TABLE_DATA) {
            propose_row(grid, row);
        }
    }
    size_t first = 0;
    while (first < grid->sheet->width && !grid->columns[first].has_position) {
        first++;
    }
    const bool is_of_teachers = !grid->has_class && timetable_has_classes_in_cells(found, first);
    for (size_t row = found->begin; is_of_teachers && row < found->end; row++) {
        if (found->kinds[row] == TABLE_DATA) {
            propose_teacher(grid, row);
        }
    }
}

struct grid_search {
    struct found_tables *tables;
    const struct finder_options *options;
    struct grid grid;
};

static void find_grids(struct grid_search *search, const struct sheet *sheet)
{
    const struct table_kind kind = {NULL, heading_of, is_lesson, sort_rows, &search->grid,
        .propose = propose, .has_no_line_above = true};
    if (sheet != NULL) { /* Otherwise the arena is full. */
        (void)finder_find(search->tables, sheet, &kind, search->options, search->grid.notes);
    }
}

static const struct table_kind any_grid = {.heading_of = heading_of, .has_no_line_above = true};

bool timetable_grid_fits(const struct sheet *sheet)
{
    return header_find(&(struct header){0}, sheet, &any_grid);
}

/* Reads down to the end of the first grids that are side by side. Returns the row after them. */
static size_t find_band(struct grid_search *search, const struct sheet *sheet)
{
    struct notes *notes = search->grid.notes;
    struct header first;
    size_t row = 0;
    while (row < sheet->row_count && !timetable_heads_grids(sheet, row, notes)) {
        row++;
    }
    const bool is_beside = row < sheet->row_count && header_find(&first, sheet, &any_grid) &&
        !markup_edits_blank(search->options->edits, sheet);
    struct sheet band = *sheet;
    band.row_count = !is_beside ? sheet->row_count
        : first.begin < row     ? row
                                : timetable_grids_end(sheet, row, notes);
    if (!is_beside || first.begin < row) {
        find_grids(search, finder_part(&band, NULL, 0, sheet->width, notes));
        return band.row_count;
    }
    for (size_t begin = 0, end; begin < sheet->width; begin = end) {
        end = timetable_next_grid(&band, row, begin);
        find_grids(search, finder_part(&band, NULL, begin, end, notes));
    }
    return band.row_count;
}

void timetable_grid_find(struct found_tables *tables, struct timetable_list *list,
    const struct sheet *sheet, const struct finder_options *options, struct notes *notes)
{
    struct grid_search search = {tables, options, {.list = list, .notes = notes}};
    struct sheet rest = *sheet;
    search.grid.columns =
        arena_alloc(notes->arena, (sheet->width + 1) * sizeof(struct grid_column));
    rest.whole = sheet_whole(sheet);
    while (rest.row_count > 0 && search.grid.columns != NULL) {
        const size_t count = find_band(&search, &rest);
        rest.rows += count;
        rest.row_count -= count;
    }
}
