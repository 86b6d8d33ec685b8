/* A teaching load (нагрузка, тарификация): a row has a teacher and a subject. Its classes stand in
 * one cell, or over the columns that have its hours. */
#include "documents/tables/lessons/timetable_list.h"

#include <string.h>

enum { SAMPLE_ROWS = 60 };
enum { TEACHER, SUBJECT, CLASS, GROUP, HOURS, TIME, FIELDS };

static const struct table_field fields[FIELDS] = {
    [TEACHER] = {"teacher", "Учитель", "фио*|преподаватель|педагог|фамилия имя*", false},
    [SUBJECT] = {"subject", "Предмет", "предметы|учебный предмет|дисциплина|преподаваем*", false},
    [CLASS] = {"class", "Класс", "кл|классы*", false},
    [GROUP] = {"group", "Группа", "подгруппа|гр", false},
    [HOURS] = {"hours", "Часов", "часы*|часов*|кол-во час*|количество час*|всего час*|нагрузка",
        true},
    /* With one of these it is another kind of table. */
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

static bool has_posts(const struct table *table)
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
    if (!table_find(&table, &top, &teaching_load_form.form, NULL, &silent) || !has_posts(&table)) {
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

/* Reads «6А», «6А (1 гр.)» or «6а(1)-0,5», with its hours at the end, and moves *at behind it. */
static bool read_class(
    struct timetable_list *list, const char **at, struct listed_hour hour, struct notes *notes)
{
    const char *text = *at;
    size_t size = strcspn(text, ",;");
    const char *name = notes_format(notes, "%.*s", (int)size, text);
    const char *dash = strrchr(name, '-');
    if (dash != NULL && dash > name + strspn(name, "0123456789 ") &&
        dash[strspn(dash, "-0123456789. ")] == '\0') {
        const char *rest = strncmp(text + size, ",5", 2) == 0 ? text + size + 2 : "А";
        size += strchr(",;0123456789", rest[strspn(rest, " ")]) != NULL ? 2 : 0;
        name = notes_format(notes, "%.*s", (int)(dash - name), name);
    }
    const char *remark = name + strcspn(name, "(");
    const char *number = strpbrk(remark, "123456789");
    if (number != NULL &&
        (value_has(remark, "гр|группа|подгруппа") || strcmp(number + 1, ")") == 0)) {
        hour.group = notes_format(notes, "%c", *number);
        name = notes_format(notes, "%.*s", (int)(remark - name), name);
    }
    *at = text + size + strspn(text + size, ",; ");
    if (value_class_cell(name, &hour.class_title) &&
        strlen(hour.class_title.letter) <= strlen("ИТ")) {
        timetable_list_add(list, &hour, notes);
        return true;
    }
    notes_add(notes, NOTE_WARNING, hour.place,
        NOTES_IN(notes, "'%s' is not read: write classes as 5А, 5Б",
            "«%s» не прочитано: запишите классы так: 5А, 5Б"),
        notes_excerpt(notes, name));
    return false;
}

/* A value has the hours of the class that holds for it. Without such a class it names classes. */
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
        bool is_read = true;
        const char *at = class[0] == '\0' ? text : strpbrk(text, "123456789") != NULL ? class : "";
        if (at == class && walk_heading(walk, AS_CLASS, column)->is_above &&
            value_class_cell(class, &hour.class_title)) {
            timetable_list_add(list, &hour, notes); /* Over a column, «8А-1» has no hours. */
            at = "";
        }
        while (!value_is_none(at)) {
            is_read &= read_class(list, &at, hour, notes);
        }
        walk_settle(walk, column, is_read ? VALUE_USED : VALUE_WRONG);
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
    return has_posts(table);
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
        /* A column of classes ends the class that stands over the column before it. */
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
