/* A teaching load (нагрузка, тарификация): a row has a teacher and a subject. Its classes stand in
 * one cell, or over the columns that have its hours. */
#include "documents/tables/lessons/timetable_list.h"

#include <string.h>

enum { SAMPLE_ROWS = 60 };
enum { TEACHER, SUBJECT, CLASS, GROUP, HOURS, TIME, FIELDS };

static const struct table_field fields[FIELDS] = {
    [TEACHER] = {"teacher", "Учитель", "фио*|преподаватель|педагог|фамилия имя*", false},
    [SUBJECT] = {"subject", "Предмет", "предметы|учебный предмет|дисциплина|преподаваем*", false},
    [CLASS] = {"class", "Класс", "кл|классы", false},
    [GROUP] = {"group", "Группа", "подгруппа|гр", false},
    [HOURS] = {"hours", "Часов", "часы*|часов*|кол-во час*|количество час*|всего час*|нагрузка",
        true},
    /* With one of these it is another kind of table. */
    [TIME] = {"time", "Время", "день*|урок|№ урока|номер урока|дата|оценка|отметка|weekday", true},
};
static const struct table_form form = {fields, FIELDS, NULL};

static bool class_of_column(const struct table *table, size_t column, struct class_title *title)
{
    return table->fields[column] == TABLE_NOT_READ && value_class(table->headings[column], title) &&
        title->letter[0] != '\0' && strlen(title->letter) <= strlen("ИТ");
}

static bool names_load(const char *text)
{
    return text != NULL && value_has(text, "нагрузк*|тарификац*");
}

bool teaching_load_fits(const struct sheet *sheet, struct notes *notes)
{
    struct notes silent;
    struct table table;
    struct class_title title;
    struct sheet top = *sheet;
    top.row_count = top.row_count < SAMPLE_ROWS ? top.row_count : SAMPLE_ROWS;
    notes_init(&silent, notes->arena, notes->language);
    if (!table_find(&table, &top, &form, NULL, &silent) ||
        table_column(&table, TEACHER) == SHEET_WHOLE ||
        table_column(&table, SUBJECT) == SHEET_WHOLE || table_column(&table, TIME) != SHEET_WHOLE ||
        value_has(table.headings[table_column(&table, TEACHER)], "учен*|учащ*|обуч*")) {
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

static void read_row(struct timetable_list *list, const struct table *table, size_t row,
    struct listed_hour *hour, struct notes *notes)
{
    const char *teacher = table_text(table, row, TEACHER);
    const char *subject = table_text(table, row, SUBJECT);
    const char *group = table_text(table, row, GROUP);
    /* An empty cell means the same as in the row above, but not for another teacher. */
    hour->subject = subject[0] != '\0' || teacher[0] != '\0' ? subject : hour->subject;
    hour->teacher = teacher[0] != '\0' ? teacher : hour->teacher;
    hour->group = value_is_none(group) || value_is(group, "весь класс|все") ? "" : group;
    hour->place = table_place(table, row, SUBJECT);
    for (const char *at = table_text(table, row, CLASS); !value_is_none(at);) {
        const size_t size = strcspn(at, ",;");
        const char *name = notes_format(notes, "%.*s", (int)size, at);
        /* «6А (1 гр.)» */
        const char *remark = name + strcspn(name, "(");
        const char *number =
            value_has(remark, "гр|группа|подгруппа") ? strpbrk(remark, "123456789") : NULL;
        struct listed_hour own = *hour;
        own.group = number != NULL ? notes_format(notes, "%c", *number) : hour->group;
        if (value_class(
                number != NULL ? notes_format(notes, "%.*s", (int)(remark - name), name) : name,
                &own.class_title) &&
            strlen(own.class_title.letter) <= strlen("ИТ")) {
            timetable_list_add(list, &own, notes);
        } else {
            notes_add(notes, NOTE_WARNING, table_place(table, row, CLASS),
                NOTES_IN(notes, "'%s' is not read: write classes as 5А, 5Б",
                    "«%s» не прочитано: запишите классы так: 5А, 5Б"),
                notes_excerpt(notes, name));
        }
        at += size + strspn(at + size, ",; ");
    }
    for (size_t column = 0; column < table->sheet->rows[row].count; column++) {
        const char *hours = sheet_text(table->sheet, row, column);
        if (strpbrk(hours, "123456789") != NULL &&
            class_of_column(table, column, &hour->class_title)) {
            timetable_list_add(list, hour, notes);
        }
    }
}

void teaching_load_read(struct timetable_list *list, const struct sheet *sheet,
    const struct timetable_options *options, struct notes *notes)
{
    struct table table;
    if (!table_find(&table, sheet, &form, options->choices, notes)) {
        return;
    }
    for (size_t row = 0; row < sheet->row_count; row++) {
        if (table.kinds[row] == TABLE_DATA &&
            value_begins(table_text(&table, row, SUBJECT), "итого|всего")) {
            table.kinds[row] = TABLE_TOTAL;
        }
    }
    const struct found_tables found = timetable_list_cut(sheet, table.kinds, options, notes);
    struct listed_hour hour = {.is_of_load = true, .subject = "", .teacher = "", .room = ""};
    for (size_t i = 0; i < found.count; i++) {
        struct timetable_table next = {.found = &found.at[i], .is_load = true};
        const bool is_read = timetable_list_begin(list, &next, options);
        for (size_t row = next.found->begin; is_read && row < next.found->end && !list->is_full;
             row++) {
            if (table.kinds[row] == TABLE_DATA) {
                read_row(list, &table, row, &hour, notes);
            }
        }
    }
    for (size_t column = 0; column < sheet->width; column++) {
        if (class_of_column(&table, column, &hour.class_title)) {
            table.fields[column] = HOURS;
        }
    }
    table_report(&table, notes);
}
