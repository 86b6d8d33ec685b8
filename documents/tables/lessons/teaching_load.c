/* Reads a teaching load (нагрузка, тарификация). Each row has a teacher and a subject. Its classes
 * are in one cell, or above the columns that have its hours. */
#include "documents/tables/lessons/timetable_list.h"

#include <stdlib.h>
#include <string.h>

enum { SAMPLE_ROWS = 60, WEEK_HOURS_MAX = 60 };
enum { TEACHER, SUBJECT, CLASS, GROUP, HOURS, TIME, FIELDS };

static const struct table_field fields[FIELDS] = {
    [TEACHER] = {"teacher", "Учитель", "фио*|преподаватель|педагог|фамилия имя*", false},
    [SUBJECT] = {"subject", "Предмет", "предметы|учебный предмет|дисциплина|преподаваем*", false},
    [CLASS] = {"class", "Класс", "кл|классы*", false},
    [GROUP] = {"group", "Группа", "подгруппа|гр", false},
    [HOURS] = {"hours", "Часов", "часы*|часов*|кол-во час*|количество час*|всего час*|нагрузка",
        true},
    /* A table with one of these headings is of another kind. */
    [TIME] = {"time", "Время", "день*|урок|№ урока|номер урока|дата|оценка|отметка|weekday", true},
};

static bool class_of_column(const struct table *table, size_t column, struct class_title *title)
{
    return value_class(table->headings[column], title) && title->letter[0] != '\0' &&
        strlen(title->letter) <= strlen("ИТ");
}

static bool names_load(const char *text)
{
    return text != NULL && value_has(text, "нагрузк*|тарификац*");
}

static bool has_assignments(const struct table *table)
{
    const size_t teachers = table_column(table, TEACHER);
    return teachers != SHEET_WHOLE && table_column(table, SUBJECT) != SHEET_WHOLE &&
        table_column(table, TIME) == SHEET_WHOLE &&
        !value_has(table->headings[teachers], "учен*|учащ*|обуч*");
}

bool teaching_load_fits(const struct sheet *sheet, struct notes *notes)
{
    struct notes silent;
    struct table table;
    struct class_title title;
    struct sheet top = *sheet;
    top.row_count = top.row_count < SAMPLE_ROWS ? top.row_count : SAMPLE_ROWS;
    notes_init(&silent, notes->arena, notes->language);
    if (!table_find(&table, &top, &teaching_load_form.form, NULL, &silent) ||
        !has_assignments(&table)) {
        return false;
    }
    bool is_named = names_load(sheet->title) || table_column(&table, HOURS) != SHEET_WHOLE;
    for (size_t row = 0; row < table.header; row++) {
        is_named = is_named || names_load(finder_row_text(sheet, row, notes));
    }
    for (size_t column = 0; column < sheet->width; column++) {
        if (class_of_column(&table, column, &title)) {
            return true;
        }
    }
    return is_named && table_column(&table, CLASS) != SHEET_WHOLE;
}

const char *teaching_load_hours_text(unsigned two_week_hours, struct notes *notes)
{
    return notes_format(notes, NOTES_IN(notes, "%u%s h a week", "%u%s ч в неделю"),
        two_week_hours / 2, two_week_hours % 2 == 0 ? "" : NOTES_IN(notes, ".5", ",5"));
}

/* Adds the assignment with its hours in a week: "2", «1,5 ч», or none. */
static void add_assignment(
    struct timetable_list *list, struct listed_hour hour, const char *hours, struct notes *notes)
{
    const int comma = (int)strcspn(hours, ",");
    const char *number = hours[comma] == ','
        ? notes_format(notes, "%.*s.%s", comma, hours, hours + comma + 1)
        : hours;
    char *unit;
    const double twice = 2 * strtod(number, &unit);
    if (twice >= 1 && twice <= 2 * WEEK_HOURS_MAX && !(twice > (unsigned)twice) &&
        (*unit == '\0' || value_is(unit, "ч|час*"))) {
        hour.two_week_hours = (unsigned)twice;
    } else if (!value_is_none(hours)) {
        notes_add(notes, NOTE_NOT_READ, hour.place,
            NOTES_IN(notes, "the hours '%s' are not read: write those of one week, as 2 or 0.5",
                "Часы «%s» не прочитаны: впишите часы одной недели, например 2 или 0,5"),
            notes_excerpt(notes, hours));
    }
    timetable_list_add(list, &hour, notes);
}

/* Reads «6А», «6А (1 гр.)» or «6а(1)-0,5», and moves *at behind it. Hours at its end replace
 * *hours. */
static bool read_class(
    const char **at, struct listed_hour *hour, const char **hours, struct notes *notes)
{
    const char *text = *at;
    size_t size = strcspn(text, ",;");
    const char *name = notes_format(notes, "%.*s", (int)size, text);
    const char *dash = strrchr(name, '-');
    if (dash != NULL && dash > name + strspn(name, "0123456789 ") &&
        dash[strspn(dash, "-0123456789. ")] == '\0') {
        const char *rest = strncmp(text + size, ",5", 2) == 0 ? text + size + 2 : "А";
        const bool has_half = strchr(",;0123456789", rest[strspn(rest, " ")]) != NULL;
        size += has_half ? 2 : 0;
        *hours = notes_format(notes, "%s%s", dash + 1, has_half ? ",5" : "");
        name = notes_format(notes, "%.*s", (int)(dash - name), name);
    }
    const char *remark = name + strcspn(name, "(");
    const char *number = strpbrk(remark, "123456789");
    if (number != NULL &&
        (value_has(remark, "гр|группа|подгруппа") || strcmp(number + 1, ")") == 0)) {
        hour->group = notes_format(notes, "%c", *number);
        name = notes_format(notes, "%.*s", (int)(remark - name), name);
    }
    *at = text + size + strspn(text + size, ",; ");
    if (value_class_cell(name, &hour->class_title) &&
        strlen(hour->class_title.letter) <= strlen("ИТ")) {
        return true;
    }
    notes_add(notes, NOTE_WARNING, hour->place,
        NOTES_IN(notes, "'%s' is not read: write classes as 5А, 5Б",
            "«%s» не прочитано: запишите классы так: 5А, 5Б"),
        notes_excerpt(notes, name));
    return false;
}

static bool is_of_rows(const struct walk *walk, const struct walk_heading *hours)
{
    return hours != NULL &&
        (hours->row != walk->row ||
            (sheet_text(walk->sheet, walk->row + 1, hours->column)[0] == '\0' &&
                sheet_spread(walk->sheet, walk->row + 1, hours->column) == hours->text));
}

/* Hours that are given for several classes or rows may be those of each, or their sum. */
static bool read_classes(struct timetable_list *list, const char *at, struct listed_hour all,
    const char *common, bool is_merged, struct notes *notes)
{
    const bool is_shared = is_merged || strpbrk(at, ",;") != NULL;
    bool is_read = true;
    bool lacks_hours = false;
    while (!value_is_none(at)) {
        struct listed_hour hour = all;
        const char *hours = is_shared ? "" : common;
        if (read_class(&at, &hour, &hours, notes)) {
            add_assignment(list, hour, hours, notes);
            lacks_hours |= hours[0] == '\0';
        } else {
            is_read = false;
        }
    }
    if (lacks_hours && !value_is_none(common)) {
        notes_add(notes, NOTE_NOT_READ, all.place,
            NOTES_IN(notes,
                "the hours '%s' stand for several classes or rows, and are not read: write them as "
                "5А-2, 5Б-2",
                "Часы «%s» стоят у нескольких классов или строк и не прочитаны: запишите их так: "
                "5А-2, 5Б-2"),
            notes_excerpt(notes, common));
    }
    return is_read;
}

/* A value below a class is its hours. A value that has no class heading is a list of classes. */
void teaching_load_read_row(
    struct timetable_list *list, const struct walk *walk, struct notes *notes)
{
    for (size_t column = walk->first_value; column < walk->sheet->width; column++) {
        const char *text = sheet_spread(walk->sheet, walk->row, column);
        if (!walk_has_value(walk, column) || value_is_none(text)) {
            continue;
        }
        const char *class = walk_text(walk, AS_CLASS, column);
        const char *group = walk_text(walk, AS_GROUP, column);
        struct listed_hour hour = {.place = sheet_place(walk->sheet, walk->row, column),
            .is_of_load = true,
            .subject = walk_text(walk, AS_SUBJECT, column),
            .teacher = walk_text(walk, AS_TEACHER, column),
            .room = "",
            .group = value_is_none(group) || value_is(group, "весь класс|все") ? "" : group};
        if (value_has(hour.teacher, "вакансия")) {
            notes_add(notes, NOTE_NOT_READ, hour.place, "%s",
                NOTES_IN(notes, "a vacancy: these pages get no teacher",
                    "вакансия: учителя на эти страницы не назначаем"));
            hour.teacher = "";
        }
        if (class[0] != '\0' && strpbrk(text, "0123456789") == NULL) {
            continue; /* Text without hours, like «По плану», is later reported as not read. */
        }
        const char *at = class[0] == '\0' ? text : strpbrk(text, "123456789") != NULL ? class : "";
        if (at == class && walk_heading(walk, AS_CLASS, column)->is_above &&
            value_class_cell(class, &hour.class_title)) {
            add_assignment(list, hour, text, notes); /* The 1 of a heading «8А-1» is not hours. */
            at = "";
        }
        const struct walk_heading *total =
            class[0] == '\0' ? walk_heading(walk, AS_HOURS, column) : NULL;
        const char *hours = total != NULL ? total->text : class[0] != '\0' ? text : "";
        walk_settle(walk, column,
            read_classes(list, at, hour, hours, is_of_rows(walk, total), notes) ? VALUE_USED
                                                                                : VALUE_WRONG);
    }
}

static bool prepare(struct table *table, struct notes *notes)
{
    (void)notes;
    for (size_t column = 0; column < table->sheet->width; column++) {
        if (class_of_column(table, column, &(struct class_title){0}) &&
            table_chosen(table->choices, table->sheet, SHEET_WHOLE, column) == NULL) {
            table->fields[column] = HOURS;
        }
    }
    for (size_t row = table->header_end; row < table->end; row++) {
        if (table->kinds[row] == TABLE_DATA &&
            value_begins(table_text(table, row, SUBJECT), "итого|всего")) {
            table->kinds[row] = TABLE_TOTAL;
        }
    }
    return has_assignments(table);
}

/* An empty cell means the same as in the row above, but not for another teacher. */
static void propose(const struct table *table, struct notes *notes)
{
    static const markup_role roles[FIELDS] = {AS_TEACHER, AS_SUBJECT, AS_VALUE, AS_GROUP, AS_HOURS};
    const struct sheet *sheet = table->sheet;
    table_propose(table, roles, 0, notes);
    for (size_t row = table->header_end; row < table->end; row++) {
        if (table->kinds[row] == TABLE_DATA && table_text(table, row, TEACHER)[0] != '\0') {
            markup_set(sheet, row, table_column(table, SUBJECT), AS_SUBJECT);
        }
    }
    for (size_t column = 0; column < sheet->width; column++) {
        const bool is_of_class = table->fields[column] == HOURS &&
            class_of_column(table, column, &(struct class_title){0});
        /* A column of classes ends the class heading of the column before it. */
        if (is_of_class || table->fields[column] == CLASS) {
            markup_set_text(sheet, table->header_end - 1, column, AS_CLASS,
                is_of_class ? table->headings[column] : "", notes);
        }
        for (size_t row = table->header_end; is_of_class && row < table->end; row++) {
            markup_set(sheet, row, column, table->kinds[row] == TABLE_DATA ? AS_VALUE : AS_NONE);
        }
    }
}

const struct timetable_form teaching_load_form = {
    {.fields = fields, .count = FIELDS}, prepare, propose};
