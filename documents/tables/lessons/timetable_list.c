#include "documents/tables/lessons/timetable_list.h"

#include "documents/tables/lessons/timetable_cell.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DECIMAL = 10, WORD_SIZE = 40, SAMPLE_ROWS = 60 };

enum { CLASS, WEEKDAY, SLOT, SUBJECT, TEACHER, ROOM, GROUP, WEEK, TIME, FIELDS };

static const struct table_field fields[FIELDS] = {
    [CLASS] = {"class", "Класс", "кл|классы|form", false},
    [WEEKDAY] = {"weekday", "День недели", "день|дни|дни недели|day", false},
    [SLOT] = {"slot", "Номер урока", "урок|№ урока|№ ур|lesson|period|lesson number", false},
    [SUBJECT] = {"subject", "Предмет", "учебный предмет|дисциплина|название предмета", false},
    [TEACHER] = {"teacher", "Учитель", "преподаватель|педагог|фио учителя", false},
    [ROOM] = {"room", "Кабинет", "каб|№ каб*|номер кабинета|аудитория|classroom", false},
    [GROUP] = {"group", "Группа", "подгруппа|гр", false},
    [WEEK] = {"week", "Неделя", "четность|четность недели", false},
    [TIME] = {"time", "Время", "время урока|звонки", false},
};
static const struct table_form form = {fields, FIELDS};

/* ---- what all readers share ---- */

bool timetable_slot(const char *text, unsigned *slot)
{
    char *end = NULL;
    unsigned long number = isdigit((unsigned char)*text) ? strtoul(text, &end, DECIMAL) : 0;
    struct listed_bell bell;
    if (end == NULL || number > TIMETABLE_SLOTS_MAX) {
        return false;
    }
    bool is_slot = *end == '\0' || strcmp(end, ".") == 0 || strcmp(end, ")") == 0 ||
        value_is(end, "урок|й урок|ур") || strcmp(end, "-й") == 0 ||
        ((*end == ' ' || (*end == '.' && end[1] == ' ')) && timetable_bell(end, &bell));
    *slot = is_slot ? (unsigned)number : *slot;
    return is_slot;
}

bool timetable_weekday(const char *text, unsigned *weekday)
{
    char word[WORD_SIZE];
    size_t size = strcspn(text, "0123456789,(");
    if (size == 0 || size >= sizeof word) {
        return false;
    }
    /* A narrow column has the day with a space after each letter. */
    size_t kept = 0;
    for (size_t i = 0; i < size; i++) {
        if (text[i] != ' ') {
            word[kept++] = text[i];
        }
    }
    word[kept] = '\0';
    return value_weekday(word, weekday);
}

bool timetable_bell(const char *text, struct listed_bell *bell)
{
    unsigned minutes[2] = {0};
    size_t count = 0;
    for (const char *at = text; *at != '\0' && count < 2;) {
        size_t size = strspn(at, "0123456789:.");
        if (size >= strlen("8:30") && size < WORD_SIZE) {
            char word[WORD_SIZE];
            snprintf(word, sizeof word, "%.*s", (int)size, at);
            count += strpbrk(word, ":.") != NULL && value_time(word, &minutes[count]);
        }
        at += size > 0 ? size : 1;
    }
    *bell = (struct listed_bell){minutes[0], minutes[1]};
    return count == 2 && minutes[0] < minutes[1];
}

void timetable_list_add_bell(struct timetable_list *list, unsigned slot, struct listed_bell bell)
{
    if (slot > 0 && slot <= TIMETABLE_SLOTS_MAX) {
        struct listed_bell *known = &list->bells[slot];
        list->bells_differ |= known->to_minute != 0 &&
            (known->from_minute != bell.from_minute || known->to_minute != bell.to_minute);
        *known = bell;
    }
}

void timetable_list_add(
    struct timetable_list *list, const struct listed_hour *hour, struct notes *notes)
{
    const char *lack = NULL;
    if (hour->class_title.grade == 0) {
        lack = NOTES_IN(notes, "has no class", "не указан класс");
    } else if (hour->weekday == 0) {
        lack = NOTES_IN(notes, "has no weekday: it must stand in the first row of its day",
            "не указан день недели: он должен стоять в первой строке дня");
    } else if (hour->slot == 0 || hour->slot > TIMETABLE_SLOTS_MAX) {
        lack = NOTES_IN(notes, "has no number: lessons count from 1",
            "не указан номер: уроки считают с первого");
    }
    if (lack != NULL) {
        notes_add(notes, NOTE_FAULT, hour->place,
            NOTES_IN(notes, "the lesson %s %s", "у урока «%s» %s"),
            notes_excerpt(notes, hour->subject), lack);
        return;
    }
    if (list->count == TIMETABLE_HOURS_MAX) {
        if (!list->is_full) {
            notes_add(notes, NOTE_FAULT, hour->place,
                NOTES_IN(notes, "a timetable has at most %d lessons in a week",
                    "в расписании может быть не больше %d уроков в неделю"),
                TIMETABLE_HOURS_MAX);
        }
        list->is_full = true;
        return;
    }
    struct listed_hour *at =
        arena_grow(notes->arena, list->at, list->count, sizeof *at, &list->room);
    if (at != NULL) {
        list->at = at;
        at[list->count++] = *hour;
    }
}

/* ---- a table with a lesson in each row ---- */

static bool is_list(const struct table *table)
{
    return table_column(table, SUBJECT) != SHEET_WHOLE && table_column(table, SLOT) != SHEET_WHOLE;
}

/* Without a column «Урок», a column «№» beside the weekday has the number of the lesson. */
static bool find_list(struct table *table, const struct sheet *sheet,
    const struct table_choices *choices, struct notes *notes)
{
    if (!table_find(table, sheet, &form, choices, notes)) {
        return false;
    }
    size_t next = table_column(table, WEEKDAY) + 1;
    if (next > 0 && next < sheet->width && table_column(table, SLOT) == SHEET_WHOLE &&
        strcmp(table->headings[next], "№") == 0 &&
        table_chosen(choices, sheet, SHEET_WHOLE, next) == NULL) {
        table->fields[next] = SLOT;
    }
    return true;
}

/* An empty cell of class, day or number means the same as in the row above. */
static bool read_time(
    const struct table *table, size_t row, struct listed_hour *at, struct notes *notes)
{
    const char *class = table_text(table, row, CLASS);
    const char *day = table_text(table, row, WEEKDAY);
    const char *slot = table_text(table, row, SLOT);
    int wrong = FIELDS;
    if (class[0] != '\0' && !value_class(class, &at->class_title)) {
        wrong = CLASS;
    } else if (day[0] != '\0' && !timetable_weekday(day, &at->weekday) &&
        !value_weekday(day, &at->weekday)) {
        wrong = WEEKDAY;
    } else if (slot[0] != '\0' && !timetable_slot(slot, &at->slot)) {
        wrong = SLOT;
    } else if (!timetable_cell_week(table_text(table, row, WEEK), &at->week)) {
        wrong = WEEK;
    }
    if (wrong != FIELDS) {
        notes_add(notes, NOTE_FAULT, table_place(table, row, wrong),
            NOTES_IN(notes, "%s does not fit the column %s", "«%s» не подходит для столбца «%s»"),
            notes_excerpt(notes, table_text(table, row, wrong)),
            NOTES_IN(notes, fields[wrong].key, fields[wrong].label));
    }
    return wrong == FIELDS;
}

/* A row of one cell may name the day or the class of the rows below it. */
static bool read_heading(const struct sheet *sheet, size_t row, struct listed_hour *at)
{
    const char *text = sheet_text(sheet, row, sheet->rows[row].count - 1);
    for (size_t column = 0; column + 1 < sheet->rows[row].count; column++) {
        if (sheet_text(sheet, row, column)[0] != '\0') {
            return false;
        }
    }
    return !timetable_slot(text, &(unsigned){0}) &&
        (timetable_weekday(text, &at->weekday) || value_class_within(text, &at->class_title));
}

static void read_list(
    struct timetable_list *list, struct table *table, struct listed_hour at, struct notes *notes)
{
    for (size_t row = 0; row < table->sheet->row_count; row++) {
        enum table_row_kind *kind = &table->kinds[row];
        if (*kind != TABLE_HEADER && read_heading(table->sheet, row, &at)) {
            *kind = *kind == TABLE_TITLE ? TABLE_TITLE : TABLE_HEADING;
        }
        if (*kind != TABLE_DATA || !read_time(table, row, &at, notes)) {
            continue;
        }
        struct timetable_cell cell = {0};
        struct listed_bell bell;
        const char *subject = table_text(table, row, SUBJECT);
        timetable_cell_read(&cell, subject, notes);
        if (table_column(table, ROOM) != SHEET_WHOLE && cell.subjects.count == 1 &&
            cell.teachers.count + cell.groups.count + cell.weeks[0] == 0) {
            /* With a column for the room, «Проект 2» is a whole name. */
            cell = (struct timetable_cell){.subjects = {{subject}, 1}};
        }
        timetable_cell_take(&cell, &cell.teachers, table_text(table, row, TEACHER), notes);
        timetable_cell_take(&cell, &cell.rooms, table_text(table, row, ROOM), notes);
        if (!value_is(table_text(table, row, GROUP), "весь класс|все|entire class")) {
            timetable_cell_take(&cell, &cell.groups, table_text(table, row, GROUP), notes);
        }
        if (timetable_bell(table_text(table, row, TIME), &bell)) {
            timetable_list_add_bell(list, at.slot, bell);
        }
        at.place = table_place(table, row, SUBJECT);
        timetable_cell_add(&cell, &at, list, notes);
    }
    table_report(table, notes);
}

/* «Класс: | 5А» also stands above a list of pupils, and weekdays above a table of marks. */
static bool is_about_lessons(const struct sheet *sheet)
{
    unsigned weekday;
    bool has_weekday = sheet->title != NULL && timetable_weekday(sheet->title, &weekday);
    bool has_pupils = false;
    for (size_t row = 0; row < sheet->row_count && row < SAMPLE_ROWS; row++) {
        for (size_t column = 0; column < sheet->rows[row].count; column++) {
            const char *text = sheet_text(sheet, row, column);
            if (value_has(text, "расписание|timetable") ||
                value_is(text, "день|день недели|урок|№ урока")) {
                return true;
            }
            has_weekday = has_weekday || timetable_weekday(text, &weekday);
            has_pupils = has_pupils ||
                value_is(text, "фио|фио учен*|фио учащ*|фио обуч*|фамилия|фамилия имя*");
        }
    }
    return has_weekday && !has_pupils;
}

bool timetable_list_fits(const struct sheet *sheet, struct notes *notes)
{
    struct notes silent;
    struct table table;
    notes_init(&silent, notes->arena, notes->language);
    return (timetable_grid_fits(sheet) && is_about_lessons(sheet)) ||
        (find_list(&table, sheet, NULL, &silent) && is_list(&table));
}

void timetable_list_read(struct timetable_list *list, const struct sheet *sheet,
    const struct table_choices *choices, struct class_title class_title, struct notes *notes)
{
    struct table table;
    if (!table_wants(choices, sheet, notes)) {
        return;
    }
    /* «Лист1» and "2" name no class. */
    struct class_title named;
    if (sheet->title != NULL && value_class_within(sheet->title, &named) &&
        (named.letter[0] != '\0' || value_has(sheet->title, "класс*"))) {
        class_title = named;
    }
    if (timetable_grid_fits(sheet)) {
        timetable_grid_read(list, sheet, class_title, notes);
        return;
    }
    struct table *tables = arena_grow(
        notes->arena, list->tables, list->table_count, sizeof *tables, &list->table_room);
    if (tables == NULL) {
        return;
    }
    list->tables = tables;
    if (!find_list(&table, sheet, choices, notes)) {
        return;
    }
    if (is_list(&table)) {
        read_list(list, &table, (struct listed_hour){.class_title = class_title}, notes);
    } else {
        notes_add(notes, NOTE_NOT_READ, sheet_place(sheet, SHEET_WHOLE, SHEET_WHOLE), "%s",
            NOTES_IN(notes,
                "it has neither columns for the day, the lesson and the subject, nor classes or "
                "weekdays in its header",
                "здесь нет ни столбцов «День недели», «Номер урока» и «Предмет», ни классов или "
                "дней недели в шапке"));
    }
    tables[list->table_count++] = table;
}
