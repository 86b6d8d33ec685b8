/* Turns the values of a markup into lessons. In a grid, all cells of one class and time are one
 * lesson with its groups. In a list, each row is a lesson. */
#include "documents/tables/lessons/lesson_times.h"
#include "documents/tables/lessons/teacher_cell.h"

#include <ctype.h>
#include <string.h>

enum { TALL_SHARE = 8, WIDE_SHARE = 4, LESSON_CELLS_MAX = 4 * CELL_PARTS_MAX };

/* A cell of the sheet. A merged one begins in an earlier row or column. */
struct whole_cell {
    const char *text;
    size_t row, column;
};

/* A lesson may take several rows, so it is added when the next one begins. */
struct open_lesson {
    struct timetable_cell cell;
    struct listed_hour at;    /* The class and time. at.place.row is 0 while no lesson is open. */
    size_t row, column;       /* The position of its first cell with a text. */
    struct whole_cell filled; /* Its first cell with more than a dash, even a teacher or a room. */
    size_t room_column;       /* The last column from which the lesson got a room. */
    const char *taken[LESSON_CELLS_MAX]; /* The last cells read, to read a merged one only once. */
    size_t taken_count;
    struct cell_classes classes; /* In a grid of teachers: its classes. `at` has the first. */
    size_t above, above_count; /* The index and count in list->at of the previous lesson's hours. */
};

struct lesson_column {
    struct open_lesson lesson; /* The lesson that begins in this column. */
    struct open_lesson *owner; /* The lesson that this column's latest cell belongs to. */
    struct whole_cell cell;    /* The cell that covers this column in the current row. */
};

struct lesson_reading {
    struct timetable_list *list;
    struct walk walk;
    struct notes *notes;
    struct timetable_table table; /* Its class and weekday are updated as the rows are read. */
    struct lesson_column *columns;
    struct lesson_times times;
    unsigned slot, shift; /* The lesson number and shift from the cells left of the lessons. */
    size_t days_from;     /* The row where a new day began. Weekdays named above it have ended. */
    bool is_list;
    bool has_tall_lessons; /* Lessons of a whole class are merged cells that span several rows. */
    bool has_wide_lessons; /* Lessons of a whole class are merged over their columns. */
    bool has_said_date;
};

/* ---- when and for whom a lesson is ---- */

/* The words of a heading such as «3 и 4 уроки 9:50-11:20». After two times, only further times are
 * counted, because the rest names a room or a break. */
struct slot_words {
    unsigned first, last; /* The first and last number that can be a lesson's. */
    size_t numbers, times;
    bool has_other_words;
};

static struct slot_words count_slot_words(const char *text)
{
    enum { WORDS_MAX = 60 };
    struct slot_words words = {0};
    char word[VALUE_WORD_SIZE];
    const char *const aside = text + strcspn(text, "(/");
    for (size_t i = 0; i < WORDS_MAX && value_next_word(&text, word); i++) {
        const size_t minutes = strspn(text, "0123456789:.");
        unsigned number = 0;
        if (isdigit((unsigned char)word[0]) && minutes > 1) {
            text += minutes;
            words.times++;
        } else if (words.times >= 2 || value_is(word, "урок|уроки|ур|и|й|с|до|по")) {
            continue;
        } else if (!timetable_slot(word, &number) ||
            (words.numbers > 0 && text > aside && number != words.last + 1)) {
            /* «1 (7)» has two numbers for one lesson of the second shift. */
            words.has_other_words = true;
        } else {
            words.first = words.numbers++ == 0 ? number : words.first;
            words.last = number;
            /* A number between two times shows that they are not the start and end of one
             * lesson. */
            words.has_other_words |= words.times > 0;
        }
    }
    return words;
}

enum slot_reading { SLOT_UNKNOWN, SLOT_UNCERTAIN, SLOT_CLEAR };

/* Parses one number, or two consecutive ones: «Урок 3», «1-2», «3 и 4 уроки 9:50-11:20». Any other
 * text that begins with a number and has a bell is that one lesson, as in released versions. It is
 * uncertain if it has more numbers or times, which may be those of a second lesson. */
static enum slot_reading read_slots(const char *text, struct listed_hour *at)
{
    const struct slot_words words = count_slot_words(text);
    const bool is_double = words.numbers == 2 && words.last == words.first + 1;
    const bool has_one_bell = words.times == 2 && timetable_bell(text, &(struct listed_bell){0});
    if ((words.numbers == 1 || is_double) && !words.has_other_words &&
        (words.times == 0 || has_one_bell)) {
        at->slot = words.first;
        at->is_double = is_double;
        return SLOT_CLEAR;
    }
    if (!timetable_slot(text, &at->slot)) {
        return SLOT_UNKNOWN;
    }
    return words.numbers > 1 || words.times > 2 ? SLOT_UNCERTAIN : SLOT_CLEAR;
}

static bool read_heading(const struct walk_heading *heading, struct listed_hour *at)
{
    const char *text = heading->text;
    switch (heading->role) {
    case AS_CLASS:
        return timetable_class(text, &at->class_title) ||
            value_class_cell(text, &at->class_title) || value_class_within(text, &at->class_title);
    case AS_WEEKDAY:
        return timetable_weekday(text, &at->weekday) || value_weekday(text, &at->weekday);
    case AS_SLOT:
        return read_slots(text, at) != SLOT_UNKNOWN;
    case AS_WEEK:
        return timetable_cell_week(text, &at->week);
    default:
        return heading->role != AS_PART;
    }
}

static bool understands(const struct walk_heading *heading, struct notes *notes)
{
    (void)notes;
    return read_heading(heading, &(struct listed_hour){0});
}

static bool is_same_class(const struct listed_hour *a, const struct listed_hour *b)
{
    return a->class_title.grade == b->class_title.grade &&
        strcmp(a->class_title.letter, b->class_title.letter) == 0;
}

/* «11И (физ.)» and «11И (хим.)» may be two groups of one class, or two classes. */
static bool is_class_uncertain(const struct walk_heading *heading)
{
    const struct sheet *sheet = heading->table->sheet;
    struct listed_hour own = {0};
    struct listed_hour whole = {0};
    (void)value_class_cell(heading->text, &whole.class_title);
    /* Only a heading that has more words than its class can be confused with another one. */
    if (!heading->is_above || !read_heading(heading, &own) || is_same_class(&own, &whole)) {
        return false;
    }
    for (size_t column = 0; column < sheet->width; column++) {
        const struct walk_heading other = {
            AS_CLASS, .text = sheet_text(sheet, heading->row, column)};
        struct listed_hour at = {0};
        if (markup_role_at(sheet, heading->row, column) == AS_CLASS &&
            strcmp(other.text, heading->text) != 0 && read_heading(&other, &at) &&
            is_same_class(&at, &own)) {
            return true;
        }
    }
    return false;
}

static bool is_uncertain(const struct walk_heading *heading)
{
    if (heading->role == AS_SLOT) {
        return read_slots(heading->text, &(struct listed_hour){0}) == SLOT_UNCERTAIN;
    }
    return heading->role == AS_CLASS && is_class_uncertain(heading);
}

/* Like walk_heading(), but returns NULL if the caption of a later table overrides the heading, or
 * if in a grid the cell is to the right of a lesson, and so is a detail of that lesson. */
static struct walk_heading *heading_of(
    const struct lesson_reading *r, markup_role role, size_t column)
{
    struct walk_heading *heading = walk_heading(&r->walk, role, column);
    const struct found_table *found = r->table.found;
    if (heading == NULL || heading->is_of_role ||
        (!heading->is_above && !r->is_list && heading->column >= r->walk.first_value &&
            (role == AS_TEACHER || markup_role_is(role, MARKUP_DETAIL)))) {
        return NULL;
    }
    const bool is_of_all = heading->is_band || heading->column < r->walk.first_value;
    const bool has_caption = heading->table != found &&
        (role == AS_WEEKDAY ? found->own.weekday != 0
                            : role == AS_CLASS && found->own.class_title.grade != 0);
    return is_of_all && (has_caption || (role == AS_WEEKDAY && heading->last_row < r->days_from))
        ? NULL
        : heading;
}

static const char *text_of(const struct lesson_reading *r, markup_role role, size_t column)
{
    const struct walk_heading *heading = heading_of(r, role, column);
    return heading != NULL && !value_is_none(heading->text) ? heading->text : "";
}

/* Parsing is slow, so the result is cached for headings above the values, which stay the same. */
static struct listed_hour meaning_of(const struct lesson_reading *r, struct walk_heading *heading)
{
    struct listed_hour at = {0};
    if (heading->meaning != NULL) {
        return *(const struct listed_hour *)heading->meaning;
    }
    if (read_heading(heading, &at) && heading->is_above &&
        (heading->meaning = arena_alloc(r->notes->arena, sizeof at)) != NULL) {
        memcpy(heading->meaning, &at, sizeof at);
    }
    return at;
}

static void find_whole_cells(struct lesson_reading *r)
{
    const struct sheet *sheet = r->walk.sheet;
    for (size_t column = 0; column < sheet->width; column++) {
        struct whole_cell *cell = &r->columns[column].cell;
        const struct whole_cell own = {
            sheet_spread(sheet, r->walk.row, column), r->walk.row, column};
        if (own.text == sheet_text(sheet, own.row, column) || own.text[0] == '\0') {
            *cell = own;
        } else if (column > 0 && r->columns[column - 1].cell.text == own.text) {
            *cell = r->columns[column - 1].cell;
        } else if (cell->text != own.text) {
            *cell = own;
            while (sheet_spread(sheet, cell->row - 1, column) == own.text) {
                cell->row--;
            }
        }
    }
}

/* A row without a time continues the lesson above it, as a row without a number does. */
static struct listed_hour slots_of(const struct lesson_reading *r, size_t column)
{
    struct walk_heading *heading = heading_of(r, AS_SLOT, column);
    struct listed_hour by_time = {.slot = r->times.count > 0 ? r->slot : 0};
    (void)lesson_times_slot(&r->times, &r->walk, column, &by_time.slot);
    return heading != NULL ? meaning_of(r, heading) : by_time;
}

/* A week that is alone in its row is taken from r->table.week, which the user may have changed. */
static unsigned week_of(const struct lesson_reading *r, size_t column)
{
    struct walk_heading *heading = heading_of(r, AS_WEEK, column);
    return heading != NULL && !heading->is_band ? meaning_of(r, heading).week : r->table.week;
}

static struct listed_hour position_of(const struct lesson_reading *r, size_t column)
{
    struct walk_heading *class = heading_of(r, AS_CLASS, column);
    struct walk_heading *weekday = heading_of(r, AS_WEEKDAY, column);
    const struct listed_hour slots = slots_of(r, column);
    const unsigned shift = r->table.found->facts.shift;
    const struct whole_cell *cell = &r->columns[column].cell;
    return (struct listed_hour){.place = sheet_place(r->walk.sheet, cell->row, cell->column),
        .class_title = class != NULL ? meaning_of(r, class).class_title : r->table.class_title,
        .weekday = weekday != NULL ? meaning_of(r, weekday).weekday : r->table.weekday,
        .slot = slots.slot,
        .is_double = slots.is_double,
        .week = week_of(r, column),
        .shift = shift != 0 ? shift : r->shift,
        .teacher = r->is_list ? "" : text_of(r, AS_TEACHER, column),
        .room = r->is_list ? "" : text_of(r, AS_ROOM, column),
        .group = r->is_list ? "" : text_of(r, AS_GROUP, column)};
}

static bool is_same(const struct listed_hour *a, const struct listed_hour *b)
{
    return a->weekday == b->weekday && a->slot == b->slot && a->week == b->week &&
        is_same_class(a, b) && strcmp(a->teacher, b->teacher) == 0 &&
        strcmp(a->group, b->group) == 0;
}

static bool is_in_row(const struct lesson_reading *r, markup_role role)
{
    const struct walk_heading *heading = heading_of(r, role, r->walk.first_value);
    return heading != NULL && heading->last_row == r->walk.row;
}

/* The beginning and the end of a lesson may be in one cell, in two, or after its number. */
static void read_bells(struct lesson_reading *r, unsigned slot)
{
    const struct sheet *sheet = r->walk.sheet;
    const char *before = "";
    r->shift = r->is_list ? 0 : r->shift;
    for (size_t at = 0; at < (r->is_list ? sheet->width : r->walk.first_value); at++) {
        const markup_role role = markup_role_at(sheet, r->walk.row, at);
        const char *text = markup_text(sheet, r->walk.row, at);
        struct listed_bell bell;
        if (role != AS_TIME && (role != AS_SLOT || r->is_list)) {
            continue;
        }
        if (timetable_bell(text, &bell) ||
            (before[0] != '\0' &&
                timetable_bell(notes_format(r->notes, "%s %s", before, text), &bell))) {
            r->shift = timetable_list_add_bell(r->list, 0, slot, bell);
        } else if (role == AS_TIME) {
            before = text;
        }
    }
}

/* Reads a row's margin. If a day's name is amid its rows, they must not get the previous day. */
static void read_margin(struct lesson_reading *r)
{
    const size_t first = r->walk.first_value;
    const bool has_slot = is_in_row(r, r->times.count > 0 ? AS_TIME : AS_SLOT);
    if (r->times.count > 0 && !has_slot && position_of(r, first).weekday != r->table.weekday) {
        r->slot = 0;
    }
    struct listed_hour at = position_of(r, first);
    if (is_in_row(r, AS_WEEK) && timetable_is_band(r->walk.sheet, r->walk.row)) {
        r->table.week = at.week;
    }
    if (has_slot && at.slot != 0 && at.slot % TIMETABLE_SLOT_ZERO < r->slot % TIMETABLE_SLOT_ZERO &&
        !is_in_row(r, AS_WEEKDAY) && !is_in_row(r, AS_CLASS) &&
        (!r->is_list || r->table.found->head->lines == 0)) {
        r->days_from = r->walk.row;
        r->table.weekday = 0;
    }
    r->slot = has_slot && at.slot != 0 ? at.slot : r->slot;
    r->table.weekday = is_in_row(r, AS_WEEKDAY) ? at.weekday : r->table.weekday;
    r->table.class_title = is_in_row(r, AS_CLASS) ? at.class_title : r->table.class_title;
    /* The times of a double lesson are not the bell of either of its halves. */
    read_bells(r, (has_slot || r->is_list) && !at.is_double ? at.slot : 0);
}

/* ---- a lesson ---- */

/* Returns how the user has split this text, or NULL. Otherwise `role` decides how it is read. */
static const char *split_of(
    const struct lesson_reading *r, size_t column, markup_role role, const char *text)
{
    const struct walk *walk = &r->walk;
    const struct text_question question = {
        sheet_place(walk->sheet, walk->row, column), role, text, true, .topic = ASK_LESSON};
    return text[0] != '\0' ? walk_answer(walk, &question) : NULL;
}

/* A double lesson may have its subject at one time, and only its teacher at the next. */
static bool is_second_half(const struct lesson_reading *r, const struct open_lesson *lesson)
{
    const struct timetable_cell *cell = &lesson->cell;
    const size_t count = lesson->above_count;
    bool is = count > 0 && cell->subjects.count + cell->groups.count == 0 && !cell->has_too_many &&
        cell->teachers.count == count && (cell->rooms.count == 0 || cell->rooms.count == count);
    for (size_t i = 0; is && i < count; i++) {
        const struct listed_hour *above = &r->list->at[lesson->above + i];
        is = above->teacher[0] == '\0' && is_same_class(above, &lesson->at) &&
            above->weekday == lesson->at.weekday &&
            above->slot + 1 == lesson->at.slot + r->list->counts_from_zero;
    }
    return is;
}

static void add_second_half(struct lesson_reading *r, const struct open_lesson *lesson)
{
    const struct timetable_cell *cell = &lesson->cell;
    for (size_t i = 0; i < lesson->above_count; i++) {
        struct listed_hour *above = &r->list->at[lesson->above + i];
        const char *room = i < cell->rooms.count ? cell->rooms.at[i] : above->room;
        above->teacher = cell->teachers.at[i];
        above->room = above->room[0] != '\0' ? above->room : room;
        struct listed_hour hour = *above;
        hour.place = lesson->at.place;
        hour.slot = lesson->at.slot;
        hour.room = room;
        timetable_list_add(r->list, &hour, r->notes);
    }
}

/* Whether a text has added no hour since index `first`, although its table has no error: it names
 * no subject, or it is a lesson 0. The sheet must not show it as read. */
static bool gives_nothing(const struct lesson_reading *r, const char *text, size_t first)
{
    return r->list->count == first && !r->list->has_said_lack && !value_is_none(text);
}

static void end_lesson(struct lesson_reading *r, struct open_lesson *lesson)
{
    const struct sheet *sheet = r->walk.sheet;
    const size_t first = r->list->count;
    bool is_read = true;
    /* The screen shows the result of a lesson at this cell, so the cell must not be empty. */
    if (lesson->filled.text != NULL &&
        value_is_none(sheet_spread(sheet, lesson->row, lesson->column))) {
        lesson->row = lesson->filled.row;
        lesson->column = lesson->filled.column;
        lesson->at.place = sheet_place(sheet, lesson->row, lesson->column);
    }
    if (is_second_half(r, lesson)) {
        add_second_half(r, lesson);
    } else if (lesson->at.place.row != 0) {
        is_read = timetable_cell_add(&lesson->cell, &lesson->at, r->list, r->notes);
    }
    for (size_t i = 1; is_read && i < lesson->classes.count; i++) {
        lesson->at.class_title = lesson->classes.at[i];
        is_read = timetable_cell_add(&lesson->cell, &lesson->at, r->list, r->notes);
    }
    if (!is_read) {
        markup_cell(sheet, lesson->row, lesson->column)->state = VALUE_WRONG;
        if (lesson->filled.text != NULL) { /* The screen shows a merged cell by its first cell. */
            markup_cell(sheet, lesson->filled.row, lesson->filled.column)->state = VALUE_WRONG;
        }
    } else if (lesson->at.place.row != 0 &&
        gives_nothing(r, sheet_spread(sheet, lesson->row, lesson->column), first)) {
        struct markup_cell *cell = markup_cell(sheet, lesson->row, lesson->column);
        cell->state = cell->state == VALUE_WRONG ? VALUE_WRONG : VALUE_LEFT_OUT;
    }
    *lesson = (struct open_lesson){.above = first, .above_count = r->list->count - first};
}

static void begin_lesson(
    struct lesson_reading *r, struct open_lesson *lesson, struct listed_hour at, size_t column)
{
    end_lesson(r, lesson);
    lesson->at = at;
    lesson->row = r->walk.row;
    lesson->column = column;
}

/* A merged cell counts once in each lesson that it covers. Returns false if the lesson has it. */
static bool take_cell(const struct lesson_reading *r, size_t column, struct open_lesson *lesson)
{
    const char *text = r->columns[column].cell.text;
    const bool is_covered = sheet_text(r->walk.sheet, r->walk.row, column)[0] == '\0';
    for (size_t i = 0; is_covered && i < LESSON_CELLS_MAX; i++) {
        if (lesson->taken[i] == text) {
            return false;
        }
    }
    if (text[0] != '\0') {
        lesson->taken[lesson->taken_count++ % LESSON_CELLS_MAX] = text;
    }
    if (lesson->filled.text == NULL && !value_is_none(text)) {
        lesson->filled = r->columns[column].cell;
    }
    return true;
}

/* Reads a cell like «5А Алгебра». The subject may also be beside the teacher or above the table. */
static void read_lesson_of_teacher(
    struct lesson_reading *r, size_t column, struct open_lesson *lesson, struct listed_hour at)
{
    const struct title_facts *facts = &r->table.found->facts;
    struct timetable_cell *cell = &lesson->cell;
    const char *text = sheet_spread(r->walk.sheet, r->walk.row, column);
    struct cell_classes classes;
    const char *rest = teacher_cell_classes(text, &classes);
    if (classes.count == 0 && lesson != &r->columns[column].lesson) {
        timetable_cell_read_as(cell, text, split_of(r, column, AS_VALUE, text), r->notes);
        return;
    }
    end_lesson(r, lesson);
    if (rest == NULL) {
        if (!value_is_none(text)) {
            notes_add(r->notes, NOTE_WARNING, at.place,
                NOTES_IN(r->notes,
                    "'%s' is not read: a cell must begin with its classes, such as 5А or 5А, 5Б",
                    "«%s» не прочитано: клетка должна начинаться с классов, например «5А» или «5А, "
                    "5Б»"),
                notes_excerpt(r->notes, text));
            walk_settle(&r->walk, column, VALUE_WRONG);
        }
        return;
    }
    const char *subject = text_of(r, AS_SUBJECT, column);
    subject = subject[0] == '\0' && facts->subject != NULL ? facts->subject : subject;
    at.teacher = at.teacher[0] == '\0' && facts->person != NULL ? facts->person : at.teacher;
    at.class_title = classes.at[0];
    begin_lesson(r, lesson, at, column);
    lesson->classes = classes;
    teacher_cell_read(cell, rest, split_of(r, column, AS_VALUE, rest), subject, r->notes);
}

/* Where each group has its own heading, «10В (мед)» and «10В (инж)», a cell that is merged below
 * several of them is a lesson of each. Below all of them it is one lesson of the class. */
static bool covers_next_group(
    const struct lesson_reading *r, size_t column, const struct open_lesson *lesson)
{
    const struct whole_cell *cell = &r->columns[column].cell;
    /* The cell of a double lesson begins in the row of the lesson before. */
    const bool is_first_row = cell->row == r->walk.row || lesson->row == r->walk.row;
    if (!is_first_row || cell->column == column ||
        strcmp(text_of(r, AS_CLASS, column), text_of(r, AS_CLASS, column - 1)) == 0) {
        return false;
    }
    const struct listed_hour own = position_of(r, column);
    for (size_t other = r->walk.first_value; other < r->walk.sheet->width; other++) {
        if (r->columns[other].cell.text != cell->text && walk_has_value(&r->walk, other)) {
            const struct listed_hour at = position_of(r, other);
            if (is_same(&at, &own)) {
                return true;
            }
        }
    }
    return false;
}

static void read_lesson(struct lesson_reading *r, size_t column, struct open_lesson *lesson,
    struct listed_hour position)
{
    const struct sheet *sheet = r->walk.sheet;
    const size_t row = r->walk.row;
    const struct walk_heading *slot = heading_of(r, AS_SLOT, r->walk.first_value);
    const bool is_first = lesson == &r->columns[column].lesson;
    const bool is_lower_half =
        r->has_tall_lessons && slot != NULL && slot->row < row && slot->last_row == row;
    const bool is_right_half = r->has_wide_lessons && lesson->column + 1 == column &&
        sheet_text(sheet, row, column - 1)[0] != '\0';
    const char *lines = sheet_lines(sheet, row, column);
    for (unsigned count = 0; lines != NULL && count <= TIMETABLE_SLOTS_MAX; count++) {
        struct listed_hour at = position;
        const char *text = timetable_cell_slot(timetable_cell_lesson(&lines, r->notes), &at.slot);
        if (lesson->at.place.row == 0 || !is_same(&lesson->at, &at)) {
            begin_lesson(r, lesson, at, column);
        }
        if (!take_cell(r, column, lesson) && count == 0 && !covers_next_group(r, column, lesson)) {
            return;
        }
        /* If whole-class lessons are merged cells, text in only the first half is for group 1. */
        if (text[0] == '\0' && lesson->cell.pieces == 1 &&
            (is_first ? is_lower_half : is_right_half)) {
            lesson->cell.piece_of[0] = 1;
        }
        const size_t subjects = lesson->cell.subjects.count;
        lesson->cell.is_side_by_side |= !is_first;
        timetable_cell_read_next(
            &lesson->cell, text, split_of(r, column, AS_VALUE, text), r->notes);
        for (size_t i = subjects; i < lesson->cell.subjects.count; i++) {
            lesson->cell.places[i] = at.place;
        }
        if (text[0] != '\0' && sheet_spread(sheet, lesson->row, lesson->column)[0] == '\0') {
            lesson->row = row;
            lesson->column = column;
            lesson->at.place = at.place;
        }
    }
}

static void read_room(
    struct lesson_reading *r, size_t column, struct open_lesson *lesson, const char *text)
{
    struct timetable_cell *cell = &lesson->cell;
    if (strlen(text) != strlen("2026-09-22") ||
        value_date(text, &(struct value_dates){0}, &(uint32_t){0}) != VALUE_DATE_OK) {
        const size_t before = cell->rooms.count;
        timetable_cell_take(cell, &cell->rooms, text, r->notes);
        if (cell->rooms.count > before && (before == 0 || lesson->room_column != column)) {
            cell->has_guessed_room |=
                markup_role_at(r->walk.sheet, r->walk.row, column) == AS_DETAILS;
            cell->room_columns++;
            lesson->room_column = column;
        }
    } else if (!r->has_said_date) {
        r->has_said_date = true;
        notes_add(r->notes, NOTE_WARNING, sheet_place(r->walk.sheet, r->walk.row, column), "%s",
            NOTES_IN(r->notes,
                "rooms that Excel has turned into dates are not read: give their columns the "
                "format Text, and type them again",
                "кабинеты, которые Excel превратил в даты, не прочитаны: задайте их столбцам "
                "текстовый формат и впишите их снова"));
    }
}

static bool is_detail(markup_role role)
{
    return role == AS_TEACHER || (role >= AS_ROOM && role <= AS_WEEK);
}

/* A merged cell has the role of its first cell. */
static void read_detail(struct lesson_reading *r, size_t column, struct open_lesson *lesson)
{
    const struct whole_cell *whole = &r->columns[column].cell;
    const markup_role role = markup_role_at(r->walk.sheet, whole->row, whole->column);
    const char *text = whole->text;
    struct timetable_cell *cell = &lesson->cell;
    struct timetable_cell alone = {0};
    if (text[0] == '\0' || !is_detail(role) || !take_cell(r, column, lesson)) {
        return;
    }
    const char *split =
        role != AS_GROUP && role != AS_WEEK ? split_of(r, column, role, text) : NULL;
    timetable_cell_read_as(&alone, role == AS_DETAILS ? text : "", split, r->notes);
    if (split != NULL) {
        (alone.subjects.count > 0 ? timetable_cell_read_next : timetable_cell_read_as)(
            cell, text, split, r->notes);
    } else if (alone.teachers.count > 0) {
        timetable_cell_read(cell, text, r->notes);
    } else if (role == AS_TEACHER) {
        timetable_cell_take(cell, &cell->teachers, text, r->notes);
    } else if (role == AS_GROUP) {
        timetable_cell_take_group(cell, text, r->notes);
    } else if (role == AS_WEEK) {
        (void)timetable_cell_week(
            text, &cell->weeks[cell->subjects.count - (cell->subjects.count > 0)]);
    } else {
        read_room(r, column, lesson, text);
    }
}

static bool has_lesson(const struct lesson_reading *r, size_t column)
{
    return walk_has_value(&r->walk, column) &&
        (r->times.count == 0 || !lesson_times_is_break(r->columns[column].cell.text));
}

/* All columns of one class and time make one lesson: its groups, teachers and rooms. */
static void read_grid_row(struct lesson_reading *r)
{
    const struct walk *walk = &r->walk;
    struct open_lesson *lesson = NULL;
    struct listed_hour left = {0};
    for (size_t column = walk->first_value; column < walk->sheet->width; column++) {
        struct lesson_column *own = &r->columns[column];
        const markup_role role = markup_role_at(walk->sheet, walk->row, column);
        if (role != AS_VALUE && !is_detail(role)) {
            continue;
        }
        const struct listed_hour at = position_of(r, column);
        if (lesson == NULL || !is_same(&left, &at)) {
            lesson = role == AS_VALUE ? &own->lesson : own->owner != NULL ? own->owner : lesson;
            left = at;
        }
        own->owner = lesson = role == AS_VALUE && !has_lesson(r, column) ? NULL : lesson;
        if (lesson != NULL && role == AS_VALUE) {
            walk_settle(walk, column, VALUE_USED);
            (r->table.is_of_teachers ? read_lesson_of_teacher : read_lesson)(r, column, lesson, at);
        } else if (lesson != NULL && lesson->at.place.row != 0 &&
            (r->table.is_of_teachers || lesson->at.slot == at.slot || at.slot == 0)) {
            read_detail(r, column, lesson);
        } else if (role != AS_VALUE) {
            markup_set(walk->sheet, walk->row, column, AS_NONE); /* It belongs to no lesson. */
        }
    }
}

static void read_listed_lesson(struct lesson_reading *r, size_t column)
{
    const struct walk *walk = &r->walk;
    const struct listed_hour at = position_of(r, column);
    const char *subject = sheet_spread(walk->sheet, walk->row, column);
    const char *group = walk_text(walk, AS_GROUP, column);
    const struct walk_heading *teacher = walk_heading(walk, AS_TEACHER, column);
    struct timetable_cell cell = {0};
    bool has_rooms = false;
    for (size_t i = 0; i < walk->sheet->width; i++) {
        has_rooms |= markup_role_at(walk->sheet, walk->row, i) == AS_ROOM;
    }
    timetable_cell_read(&cell, subject, r->notes);
    const bool has_more = cell.teachers.count + cell.groups.count + cell.weeks[0] > 0;
    /* With a column for the room, «Проект 2» is a whole name. */
    const bool is_whole = has_rooms && cell.subjects.count == 1 && !has_more;
    const char *split = split_of(r, column, is_whole ? AS_SUBJECT : AS_VALUE, subject);
    if (split != NULL) {
        cell = (struct timetable_cell){0};
        timetable_cell_read_as(&cell, subject, split, r->notes);
    } else if (is_whole) {
        cell = (struct timetable_cell){.subjects = {{subject}, 1}};
    }
    const bool is_bare = split == NULL && !has_more && cell.rooms.count == 0;
    if (teacher != NULL && (teacher->is_above || teacher->last_row == walk->row)) {
        timetable_cell_take(&cell, &cell.teachers, teacher->text, r->notes);
    }
    if (is_bare && cell.subjects.count > 1 && cell.teachers.count == 1) {
        /* One teacher has no two groups at once, so the slash belongs to the name. */
        cell.subjects = (struct cell_parts){{subject}, 1};
    }
    timetable_cell_take(&cell, &cell.rooms, walk_text(walk, AS_ROOM, column), r->notes);
    if (!value_is(group, "весь класс|все|entire class")) {
        timetable_cell_take(&cell, &cell.groups, group, r->notes);
    }
    const size_t first = r->list->count;
    if (timetable_cell_add(&cell, &at, r->list, r->notes)) {
        walk_settle(walk, column, gives_nothing(r, subject, first) ? VALUE_LEFT_OUT : VALUE_USED);
    } else {
        walk_settle(walk, column, VALUE_WRONG);
    }
}

/* ---- a table ---- */

struct cell_count {
    size_t all, tall, wide, with_class;
};

static struct cell_count count_values(const struct found_table *table, size_t first)
{
    struct cell_count count = {0};
    for (size_t row = table->begin; row < table->end; row++) {
        for (size_t column = first; column < table->sheet->width; column++) {
            const char *text = sheet_spread(table->sheet, row, column);
            if (markup_role_at(table->sheet, row, column) == AS_VALUE && !value_is_none(text)) {
                count.all++;
                count.tall += text == sheet_spread(table->sheet, row - 1, column);
                count.wide += sheet_text(table->sheet, row, column)[0] == '\0' &&
                    text == sheet_spread(table->sheet, row, column - 1);
                struct cell_classes classes;
                (void)teacher_cell_classes(text, &classes);
                count.with_class += classes.count > 0;
            }
        }
    }
    return count;
}

bool timetable_has_classes_in_cells(const struct found_table *table, size_t first)
{
    const struct cell_count count = count_values(table, first);
    return 2 * count.with_class > count.all;
}

/* Whether the table is a grid: headings above its columns give classes, days, times or teachers. */
static bool is_grid(const struct walk *walk)
{
    static const markup_role roles[] = {AS_CLASS, AS_WEEKDAY, AS_SLOT, AS_TEACHER, AS_TIME};
    bool is = false;
    for (size_t i = 0; i < sizeof roles / sizeof *roles; i++) {
        for (size_t column = 0; column < walk->sheet->width; column++) {
            const struct walk_heading *heading = walk_heading(walk, roles[i], column);
            is |= heading != NULL && heading->is_above;
        }
    }
    return is;
}

/* Finds what the cells specify. The rest is inherited from the table above, or is asked for. */
static bool begin_table(struct lesson_reading *r, const struct found_table *found,
    const struct timetable_options *options)
{
    struct timetable_table *table = &r->table;
    const struct cell_count count = count_values(found, 0);
    const bool goes_on =
        table->found != NULL && table->found->sheet == found->sheet && !found->is_cut_off;
    walk_begin(&r->walk, found);
    lesson_times_find(&r->times, &r->walk);
    const bool has_class = walk_has_role(&r->walk, AS_CLASS);
    const bool has_weekday = walk_has_role(&r->walk, AS_WEEKDAY);
    if (!goes_on || found->own.class_title.grade != 0 || table->class_title.grade == 0) {
        table->class_title = found->facts.class_title;
    }
    if (!goes_on || found->own.weekday != 0 || table->weekday == 0) {
        table->weekday = found->facts.weekday;
    }
    table->found = found;
    table->is_load = walk_has_role(&r->walk, AS_SUBJECT) && !has_weekday &&
        !walk_has_role(&r->walk, AS_SLOT) && r->times.count == 0;
    r->is_list = !is_grid(&r->walk);
    r->table.is_of_teachers = !has_class && !r->is_list && 2 * count.with_class > count.all;
    r->has_tall_lessons = count.tall > count.all / TALL_SHARE;
    r->has_wide_lessons = count.wide > count.all / WIDE_SHARE;
    r->slot = r->shift = 0;
    r->days_from = 0;
    table->needs_class = count.all > 0 && !table->is_load && !has_class && !r->table.is_of_teachers;
    table->needs_weekday = count.all > 0 && !table->is_load && !has_weekday;
    r->list->has_said_lack = r->list->has_unclear = false;
    return options->settle == NULL || options->settle(options->arg, table);
}

static void read_rows(struct lesson_reading *r)
{
    const struct walk *walk = &r->walk;
    (void)walk_ask(&r->walk);
    if (r->times.count > 0) {
        timetable_warn_once(r->times.place,
            NOTES_IN(r->notes,
                "the lessons have no numbers, so those of each table are numbered by the order of "
                "their times",
                "У уроков нет номеров, поэтому в каждой таблице пронумеруем их по времени начала"),
            r->notes);
    }
    while (!r->list->is_full && walk_next(&r->walk)) {
        if (walk->first_value >= walk->sheet->width) {
            continue;
        }
        if (r->table.is_load) {
            teaching_load_read_row(r->list, walk, r->notes);
            continue;
        }
        find_whole_cells(r);
        read_margin(r);
        for (size_t column = 0; r->is_list && column < walk->sheet->width; column++) {
            if (has_lesson(r, column)) {
                read_listed_lesson(r, column);
            }
        }
        if (!r->is_list) {
            read_grid_row(r);
        }
    }
    for (size_t column = 0; column < walk->sheet->width; column++) {
        end_lesson(r, &r->columns[column].lesson);
        r->columns[column] = (struct lesson_column){0};
    }
}

void timetable_read_tables(struct timetable_list *list, const struct found_tables *tables,
    const struct timetable_options *options, struct notes *notes)
{
    struct lesson_reading r = {list,
        {&options->finder, notes, .understands = understands, .is_uncertain = is_uncertain},
        .notes = notes};
    const size_t width = tables->count > 0 ? sheet_whole(tables->at->sheet)->width : 0;
    r.columns = arena_alloc(notes->arena, (width + 1) * sizeof *r.columns);
    for (size_t i = 0; i < tables->count && r.columns != NULL; i++) {
        if (begin_table(&r, &tables->at[i], options)) {
            read_rows(&r);
        }
        if (options->finish != NULL) {
            options->finish(options->arg);
        }
    }
}
