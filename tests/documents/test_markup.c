/* The markup of a sheet: what gestures do, and that marks and lessons in any layout are all read
 * with the true markup, and are never misplaced in silence with the proposed one. */
#include "documents/import/model/markups.h"
#include "documents/import/model/sheet_view.h"
#include "documents/tables/lessons/timetable_cell.h"
#include "documents/tables/marks_list.h"
#include "tests/documents/reading.h"
#include "tests/lib/random.h"

#include <stdlib.h>

enum { SEEDS = 400, ROWS = 80, COLUMNS = 60, LINES = 400 };

static struct markups markups;
static struct finder_options options;
static bool is_asked; /* A question on the whole table stops the load. */

/* A person who knows the file answers. */
static const char *answer(void *arg, const struct text_question *question)
{
    (void)arg;
    return value_is(question->text, "оц") ? "value"
        : value_is(question->text, "вс")  ? "weight"
        : question->is_optional           ? NULL
                                          : "none";
}

/* `gestures` has pairs such as "C2:T2=day", each followed by a space. */
static void open_file(const char *text, const char *edits)
{
    json_t *answers = json_object();
    for (const char *at = edits; *at != '\0'; at = strchr(at, ' ') + 1) {
        const int key = (int)strcspn(at, "=");
        json_object_set_new(answers, TEXT("mark-1-%.*s", key, at),
            json_string(TEXT("%.*s", (int)strcspn(at + key + 1, " "), at + key + 1)));
    }
    assert_int_equal(read_bytes("5А Труд.csv", bytes_of_text(text)), STATUS_OK);
    markups = (struct markups){0};
    assert_true(markups_take(&markups, answers, &book, &notes));
    markups_deinit(&markups);
    json_decref(answers);
    options = (struct finder_options){.edits = &markups.edits, .ask = answer};
    is_asked = false;
}

struct lines {
    const char *at[LINES];
    size_t count;
};

static int by_text(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static const char *joined(struct lines *lines)
{
    const char *all = "";
    qsort((void *)lines->at, lines->count, sizeof *lines->at, by_text);
    for (size_t i = 0; i < lines->count; i++) {
        all = TEXT("%s%s\n", all, lines->at[i]);
    }
    return all;
}

static struct lines read_marks(const char *text, const char *edits)
{
    struct found_tables found = {0};
    struct lines lines = {0};
    struct walk walk = {&options, .notes = &notes};
    open_file(text, edits);
    marks_list_find(&found, book.sheets, &options, &notes);
    for (size_t i = 0; i < found.count; i++) {
        struct marks_table table;
        marks_table_begin(&table, &walk, &found.at[i]);
        table.year_begins = 20260901;
        marks_table_read(&table, &notes);
        is_asked |= table.needs_month || table.has_odd_months ||
            markup_is_misunderstood(table.found, &(struct markup_count){0});
        for (const struct listed_mark *at = table.at; at < table.at + table.count; at++) {
            is_asked |= at->pupil == NULL || at->subject != NULL;
            lines.at[lines.count++] = TEXT("%s %04u %u*%u",
                at->pupil ? at->pupil->name.surname : "?", at->day % 10000, at->number, at->weight);
        }
    }
    markup_name_unread(book.sheets, &notes);
    return lines;
}

static bool settle(void *arg, struct timetable_table *table)
{
    (void)arg;
    is_asked |= table->needs_weekday && table->weekday == 0;
    return true;
}

static struct lines read_lessons(const char *text, const char *edits)
{
    static struct timetable_list list;
    struct lines lines = {0};
    list = (struct timetable_list){0};
    open_file(text, edits);
    timetable_list_read(
        &list, book.sheets, &(struct timetable_options){options, .settle = settle}, &notes);
    is_asked |= list.has_unclear;
    for (const struct listed_hour *at = list.at; at < list.at + list.count; at++) {
        lines.at[lines.count++] = TEXT("%u%s %u.%u %s%s%s%s|%s", at->class_title.grade,
            at->class_title.letter, at->weekday, at->slot, at->subject, at->group,
            at->teacher[0] != '\0' ? " " : "", at->teacher, at->room);
    }
    return lines;
}

static const char *marks(const char *text, const char *edits)
{
    struct lines lines = read_marks(text, edits);
    return joined(&lines);
}

static const char *lessons(const char *text, const char *edits)
{
    struct lines lines = read_lessons(text, edits);
    return joined(&lines);
}

/* ---- gestures ---- */

static void ranges_are_written_as_in_a_spreadsheet(void **state)
{
    static const char *const cases[][2] = {{"C2:T2", "C2:T2"}, {"F7", "F7"}, {"B:B", "B1:B"},
        {"2:2", "A2:2"}, {"C4:", "C4:"}, {"AA10:AB11", "AA10:AB11"}};
    static const char *const wrong[] = {"", ":", "A0", "C2:A2", "3:2", "c2"};
    struct range range;
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_string_equal(range_read(cases[i][0], &range), "");
        assert_string_equal(range_text(range, &notes), cases[i][1]);
    }
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        assert_null(range_read(wrong[i], &range));
    }
    open_file("a;b\n", "A1=colour ");
    assert_said(NOTE_FAULT, "names no sheet, cells and role");
}

static void a_markup_edit_holds_for_like_pages(void **state)
{
    static const char text[] =
        "Кто;Когда\n;02.09;03.09\nКим Ян;5;4\nКто;Когда\n;04.09\nКим Ян;3\nЛи Ада;2\n";
    (void)state;
    assert_string_equal(marks(text, "all=none B:C=value A:A=pupil 2:2-like=day 1:1-like=none "),
        "Ким 0902 5*0\nКим 0903 4*0\nКим 0904 3*0\nЛи 0904 2*0\n");
    /* The order of rows and columns does not matter. */
    assert_string_equal(
        marks(text, "all=none 1:1-like=none 2:2-like=day A:A=pupil B:C=value B7=none "),
        "Ким 0902 5*0\nКим 0903 4*0\nКим 0904 3*0\n");
    assert_said(NOTE_NOT_READ, ":7, column B: '2' is not read");
}

static void a_row_that_is_read_after_all_keeps_its_pupil(void **state)
{
    static const char text[] = "ФИО;02.09\nКим Ян;5\nЮн Лев переведён в 5Б;2\n";
    (void)state;
    assert_string_equal(marks(text, ""), "Ким 0902 5*0\n");
    assert_string_equal(marks(text, "B3=value "), "Ким 0902 5*0\nЮн 0902 2*0\n");
    assert_string_equal(marks(text, "3:3=value "), "Ким 0902 5*0\nЮн 0902 2*0\n");
}

static void a_column_that_reaches_no_cell_says_why(void **state)
{
    static const char text[] = "ФИО;02.09;03.09\nКим Ян;5\nПримечание: после болезни;;4\n";
    (void)state;
    (void)marks(text, "B:B=value ");
    assert_int_equal(notes.counts[NOTE_WARNING], 0);
    assert_string_equal(marks(text, "C:C=value "), "Ким 0902 5*0\n");
    assert_said(NOTE_WARNING, "C1:C has changed nothing");
}

static void no_value_goes_to_the_heading_beside_its_own(void **state)
{
    static const char text[] = "ФИО;02.09;03.09\nКим Ян;5;4\nЛи Ада;2;3\n;1;1\n";
    (void)state;
    assert_string_equal(marks(text, "A3=none B2:C4=value C1=none "), "Ким 0902 5*0\n");
    assert_string_equal(marks(text, "all=none B:C=value 1:1=day A:A=pupil 2:2=none "),
        "Ли 0902 2*0\nЛи 0903 3*0\n");
    assert_string_equal(
        lessons("День;Урок;5А;5Б\nПн;1;Хор;ИЗО\n;2;Труд\n", "D1=none B3=none "), "5А 1.1 Хор|\n");
    assert_string_equal(
        marks("ФИО;02.09\n5А, История\nВес;2\nКим Ян;5\n5А, Химия\nВес;3\nКим Ян;4\n", ""),
        "Ким 0902 4*3\nКим 0902 5*2\n");
}

static void one_heading_among_empty_cells_holds_for_them(void **state)
{
    static const char text[] = ";;5А;5Б\n;1;Хор\nПн;2;ИЗО\n;1;Труд\nВт;2;;Хор\n";
    (void)state;
    (void)lessons(text, "");
    assert_said(NOTE_FAULT, "has no weekday");
    assert_string_equal(lessons(text, "A2:A3=weekday A4:A5=weekday "),
        "5А 1.1 Хор|\n5А 1.2 ИЗО|\n5А 2.1 Труд|\n5Б 2.2 Хор|\n");
    assert_int_equal(notes_status(&notes), STATUS_OK);
}

static void a_band_above_a_header_holds_for_its_table(void **state)
{
    static const char text[] = "Цой И. Л.\nУрок;Пн;Вт\n1;5А Хор;5Б Хор\n"
                               "Ким Вик.Вл\nУрок;Пн;Вт\n1;5Б Труд;5А Труд\n"
                               "Ли А. А.\nУрок;Пн;Вт\n2;5А ИЗО;5Б ИЗО\n";
    (void)state;
    assert_string_equal(lessons(text, "A4-like=teacher "),
        "5А 1.1 Хор Цой И. Л.|\n5А 1.2 ИЗО Ли А. А.|\n5А 2.1 Труд Ким Вик.Вл|\n"
        "5Б 1.1 Труд Ким Вик.Вл|\n5Б 2.1 Хор Цой И. Л.|\n5Б 2.2 ИЗО Ли А. А.|\n");
}

static void hidden_rows_that_are_read_are_named(void **state)
{
    static struct timetable_list list;
    (void)state;
    open_file("День;Урок;5А;5Б\nПн;1;Химия\n;2;Труд\n;3;Химия\n;4;Труд\n;5;Химия\n;6\n", "");
    for (size_t row = 1; row < book.sheets->row_count; row++) {
        book.sheets->rows[row].is_hidden = row != 3 && row != 5;
    }
    timetable_list_read(&list, book.sheets, &(struct timetable_options){.finder = options}, &notes);
    assert_said(NOTE_WARNING, "rows 2 to 3 are hidden");
    assert_said(NOTE_WARNING, ":5: the row is hidden");
    assert_int_equal(notes.counts[NOTE_WARNING], 2);
}

static void a_day_in_the_corner_heads_no_column(void **state)
{
    static const char want[] = "5А 2.1 Химия|\n5А 2.2 Труд|\n5Б 2.1 Труд|\n";
    (void)state;
    assert_string_equal(lessons("Вторник;;5А;5Б\n;1;Химия;Труд\n;2;Труд\n", ""), want);
    assert_string_equal(lessons(";Вторник;Урок;5А;5Б\n;;1;Химия;Труд\n;;2;Труд\n", ""), want);
}

static void neighbouring_headings_of_one_class_make_one_lesson(void **state)
{
    static const char text[] =
        "День;Урок;1 класс Урок;1 класс Педагог;2Б предмет;2Б учитель\nПн;1;Чтение;Ким;Труд;Цой\n";
    (void)state;
    assert_string_equal(
        lessons(text, "all=none C1:F1=class A2=weekday B2=lesson C2:F2=value B1-each=teacher "),
        "1 1.1 Чтение Ким|\n2Б 1.1 Труд Цой|\n");
}

static void a_range_to_the_last_class_reaches_it_on_each_page(void **state)
{
    static const char text[] =
        "День;Урок;5А;5Б\nПн;1;Химия;Труд\nДень;Урок;6А;6Б;6В\nПн;1;;;Химия;черновик\n";
    (void)state;
    assert_string_equal(
        lessons(text, "all=none C1:D1-like=class C2:D2-like=value A:A=weekday B:B=lesson "),
        "5А 1.1 Химия|\n5Б 1.1 Труд|\n6В 1.1 Химия|\n");
}

static void a_heading_may_be_marked_before_or_after_the_values_beside_it(void **state)
{
    static const char text[] = ";;Пн\n;;1;2\nХимия;Ким А. А.;5А\n;Цой И. Л.;;5Б\n";
    static const char head[] = "all=none C1=weekday C2:D2=lesson B3:B=teacher ";
    static const char want[] = "5А 1.1 Химия Ким А. А.|\n5Б 1.2 Химия Цой И. Л.|\n";
    (void)state;
    assert_string_equal(lessons(text, TEXT("%sC3:=value A3=subject ", head)), want);
    assert_string_equal(lessons(text, TEXT("%sA3=subject C3:=value ", head)), want);
}

static void a_time_is_no_room(void **state)
{
    (void)state;
    assert_string_equal(
        lessons("Урок;Пн;Вт\n1;Хор Ли А.А... 8:00 - 8:40 101;ИЗО 12:00-12:40 каб. 7\n", ""),
        "5А 1.1 Хор Ли А.А...|101\n5А 2.1 ИЗО|7\n");
}

static void a_class_may_have_numbers_of_its_own(void **state)
{
    static const char head[] =
        "День;Урок;5А;;5Б\nПн;1;Хор;1;ИЗО\n;2;ИЗО;;\n;3;Хор;2;Труд\n;4;Хор;3;ИЗО\n;5;ИЗО;4;Хор\n";
    (void)state;
    (void)lessons(head, "");
    assert_int_equal(notes.counts[NOTE_WARNING], 0);
    (void)lessons(TEXT("%s;6;Хор;4;ИЗО\n", head), "");
    assert_said(NOTE_WARNING, "another number");
}

/* Any parts that a person writes come back, whatever the text of the cell is. */
static void a_split_is_read_as_it_is_written(void **state)
{
    static const char *const words[] = {
        "ОГЭ 2026", "С/к геометрия", "Труд (технология)", "12/14", "Цой И. Л.", "зал", "1"};
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct timetable_cell said = {0};
        struct timetable_cell read = {0};
        struct cell_parts *const fields[] = {
            &said.subjects, &said.teachers, &said.rooms, &said.groups};
        struct random_stream random = {seed};
        for (size_t i = 0; i < sizeof fields / sizeof *fields; i++) {
            for (size_t count = random_below(&random, CELL_PARTS_MAX + 1);
                 fields[i]->count < count;) {
                fields[i]->at[fields[i]->count++] =
                    words[random_below(&random, sizeof words / sizeof *words)];
            }
        }
        const char *split = timetable_cell_split(&said, &notes);
        timetable_cell_read_as(&read, words[seed % (sizeof words / sizeof *words)], split, &notes);
        assert_string_equal(timetable_cell_split(&read, &notes), split);
        assert_int_equal(read.subjects.count, said.subjects.count);
        assert_int_equal(read.rooms.count, said.rooms.count);
        assert_false(read.has_too_many);
    }
}

static void one_band_stands_for_all(void **state)
{
    static const char text[] = ";5а;5б\n;Пн\n1;Хор;ИЗО\n;;Вт\n1;ИЗО;Хор\n";
    (void)state;
    assert_string_equal(lessons(text, "all=none 1:1=class A:A=lesson B:C=value B2-like=weekday "),
        "5А 1.1 Хор|\n5А 2.1 ИЗО|\n5Б 1.1 ИЗО|\n5Б 2.1 Хор|\n");
}

static void a_markup_edit_within_lessons_moves_no_other(void **state)
{
    static const char text[] =
        "<table><tr><td>Класс<td colspan=2>Пн<tr><td>Класс<td>1<td>2"
        "<tr><td>5А<td>Хор<td>ИЗО<tr><td>5А<td>Цой<td rowspan=4>Ли<tr><td><td>Примечание"
        "<tr><td><td>Труд<tr><td><td>Ким</table>";
    static const char *const each[] = {"A2-each=teacher", "A3-each=none", "A5-each=teacher"};
    (void)state;
    for (size_t i = 0; i < 3; i++) {
        assert_string_equal(
            lessons(text,
                TEXT("all=none B:C=value 1:1=weekday 2:2=lesson A:A=class %s %s %s ", each[i],
                    each[(i + 1) % 3], each[(i + 2) % 3])),
            "5А 1.1 Труд2 Ким|\n5А 1.1 Хор1 Цой|\n5А 1.2 ИЗО Ли|\n");
    }
}

static void a_distant_heading_gives_way_to_one_that_is_pointed_at(void **state)
{
    (void)state;
    assert_string_equal(
        marks("ФИО;;09.09\nФИО;02.09\nКим Ян;5;4\n", "all=none B:C=value C1=day B2=day A:A=pupil "),
        "Ким 0902 5*0\nКим 0909 4*0\n");
    assert_string_equal(marks("ФИО;02.09\nФИО;;Год\nКим Ян;5;4\n",
                            "all=none B:C=value B1=day C2=period A:A=pupil "),
        "Ким 0000 4*0\nКим 0902 5*0\n");
    assert_string_equal(marks("ФИО;Когда;02.09\nКим Ян;09.09;5;4\n",
                            "all=none C:D=value C1=day A:A=pupil B:B=day "),
        "Ким 0902 5*0\nКим 0909 4*0\n");
}

static void one_markup_edit_gives_all_days_their_rows(void **state)
{
    static const char *const texts[] = {";;5А;5Б\n;1;Хор\nПн;2;ИЗО\n;1;Труд\nВт;2;;Хор\n",
        ";;5А;5Б\nП;1;Хор\nН;2;ИЗО\nВ;1;Труд\nТ;2;;Хор\n"};
    static const char *const edits[] = {"A:A-like=weekday ",
        "all=none A:A-like=weekday B:B-like=lesson C1:D1-like=class C:D-like=value "};
    (void)state;
    for (size_t i = 0; i < 4; i++) {
        assert_string_equal(lessons(texts[i / 2], edits[i % 2]),
            "5А 1.1 Хор|\n5А 1.2 ИЗО|\n5А 2.1 Труд|\n5Б 2.2 Хор|\n");
    }
}

static void a_day_may_stand_among_classes_or_numbers(void **state)
{
    static const char *const cases[][2] = {
        {"Пн;5А\n1;Хор\nВт;5А\n1;ИЗО\n", "1:1-like=class A:A=lesson "},
        {";5А\nПн\n1;Хор\nВт\n1;ИЗО\n", "1:1=class A:A=lesson "},
        {"Пн;5А\n;Хор;1\nВт;5А\n;ИЗО;1\n", "B1-like=class C:C=lesson A:A=weekday "}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_string_equal(lessons(cases[i][0], TEXT("all=none B:B=value %s", cases[i][1])),
            "5А 1.1 Хор|\n5А 2.1 ИЗО|\n");
    }
}

static void a_word_that_repeats_between_classes_is_no_class(void **state)
{
    (void)state;
    assert_string_equal(lessons(";;5А;каб;5Б;каб\nПн;1;Хор;31;ИЗО;32\n",
                            "all=none A:A=weekday B:B=lesson C1:F1=class C:F=value B1-each=room "),
        "5А 1.1 Хор|31\n5Б 1.1 ИЗО|32\n");
}

static void a_margin_that_each_class_repeats_is_marked_once(void **state)
{
    (void)state;
    assert_string_equal(
        lessons("Расписание на вторник\n5А;;;5Б\n1;Хор;31;1;ИЗО;32\n2;;;2\n3;;;3;Хор;33\n",
            "all=none B:F-like=value 2:2-like=class A:A-like=lesson C1-each=room "),
        "5А 2.1 Хор|31\n5Б 2.1 ИЗО|32\n5Б 2.3 Хор|33\n");
}

static void a_column_reaches_lessons_that_were_taken_for_a_header(void **state)
{
    (void)state;
    assert_string_equal(
        lessons("<table><tr><td rowspan=4>Среда<td><td>5А<td>5Б"
                "<tr><td>1<td>Хор<td>ИЗО<tr><td>2<td>ИЗО<td>Хор<tr><td>3<tr><td><td>4</table>",
            "C:D-like=value "),
        "5А 3.1 Хор|\n5А 3.2 ИЗО|\n5Б 3.1 ИЗО|\n5Б 3.2 Хор|\n");
    assert_string_equal(
        lessons("<table><tr><td><td colspan=2>Пн<td>Вт<tr><td>Класс<td>1<td>2<td>1"
                "<tr><td rowspan=3>5А<td>Хор<td>ИЗО<tr><td>5А<td>5А<tr><td>31<td>32</table>",
            "B:D-like=value A2-each=none A3-each=room "),
        "5А 1.1 Хор|31\n5А 1.2 ИЗО|32\n");
}

static void a_like_page_may_be_longer_or_have_other_headings(void **state)
{
    (void)state;
    assert_string_equal(lessons("Урок;Пн\n1;Хор\n2;ИЗО\nУрок;Вт\n1\n2\n3;Труд\n",
                            "all=none B2:B3-like=value A2:A3-like=lesson B1-like=weekday "),
        "5А 1.1 Хор|\n5А 1.2 ИЗО|\n5А 2.3 Труд|\n");
    assert_string_equal(
        lessons("День;1;2\n;8:00-8:40;9:00-9:40\nПн;Хор\nДень;8:00-8:40;9:00-9:40\n;1;2\nВт;;ИЗО\n",
            "all=none B3:C3-like=value A:A=weekday B1:C1-like=lesson B5:C5-like=lesson "),
        "5А 1.1 Хор|\n5А 2.2 ИЗО|\n");
}

static void the_printed_ranges_change_nothing(void **state)
{
    static const char text[] =
        "№;ФИО;Сентябрь;;;Ср. балл\n;;2;;9\n;;оц;вс;оц\n1;Ким Ян;5;2;4;4,5\n2;Ли Ада;;;3\n";
    const char *edits = "";
    size_t i;
    json_t *range;
    (void)state;
    const char *proposed = marks(text, "");
    json_t *ranges = sheet_view_ranges(book.sheets, &notes);
    json_array_foreach(ranges, i, range)
    {
        edits = TEXT("%s%s=%s ", edits, json_string_value(json_array_get(range, 0)),
            json_string_value(json_array_get(range, 1)));
    }
    json_decref(ranges);
    assert_string_equal(proposed, "Ким 0902 5*2\nКим 0909 4*0\nЛи 0909 3*0\n");
    assert_string_equal(marks(text, edits), proposed);
    assert_string_equal(marks(text, TEXT("all=none %s", edits)), proposed);
}

static void a_table_is_misunderstood_from_five_values_and_five_percent_on(void **state)
{
    static const unsigned cases[][3] = {
        {4, 4, false}, {5, 5, true}, {5, 99, true}, {5, 100, false}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const char *text = "ФИО;02.09\n";
        for (unsigned row = 0; row < cases[i][1]; row++) {
            text = TEXT("%sКим Ян;%s\n", text, row < cases[i][0] ? "5?" : "5");
        }
        (void)marks(text, "all=none A:A=pupil B:B=value B1=day ");
        assert_int_equal(is_asked, cases[i][2]);
        assert_int_equal(notes.counts[NOTE_WARNING], cases[i][0]);
    }
}

/* ---- any layout ---- */

/* A sheet in the making, with its true markup and what it holds. Rows and columns count from 0. */
struct layout {
    struct random_stream random;
    const char *cells[ROWS][COLUMNS];
    const char *roles[ROWS][COLUMNS];
    size_t rows, columns;
    bool is_turned, has_days_in_middle;
    struct lines truth;
};

static unsigned below(struct layout *l, unsigned bound)
{
    return random_below(&l->random, bound);
}

static void put(struct layout *l, size_t row, size_t column, const char *text, const char *role)
{
    const size_t r = l->is_turned ? column : row;
    const size_t c = l->is_turned ? row : column;
    l->cells[r][c] = text;
    l->roles[r][c] = role;
    l->rows = r < l->rows ? l->rows : r + 1;
    l->columns = c < l->columns ? l->columns : c + 1;
}

static const char *file_of(const struct layout *l)
{
    const char *text = "";
    for (size_t row = 0; row < l->rows; row++) {
        const char *line = "";
        for (size_t column = 0; column < l->columns; column++) {
            line = TEXT("%s%s;", line, l->cells[row][column] != NULL ? l->cells[row][column] : "");
        }
        text = TEXT("%s%s\n", text, line);
    }
    return text;
}

/* A gesture for each run of cells in a row. Values come first, so that their rows are of data. */
static const char *true_markup(const struct layout *l)
{
    const char *edits[2] = {"all=none ", ""};
    for (uint32_t row = 0; row < l->rows; row++) {
        for (uint32_t left = 0, end; left < l->columns; left = end) {
            const char *role = l->roles[row][left];
            for (end = left + 1; end < l->columns && l->roles[row][end] == role;) {
                end++;
            }
            if (role != NULL) {
                const char **to = &edits[strcmp(role, "value") != 0];
                *to = TEXT("%s%s=%s ", *to,
                    range_text((struct range){row + 1, left + 1, row + 1, end}, &notes), role);
            }
        }
    }
    return TEXT("%s%s", edits[0], edits[1]);
}

/* Numbers that are no marks or rooms. Their heading may be known, unknown or missing. */
static void put_foreign(
    struct layout *l, size_t top, size_t first, size_t end, size_t column, bool needs_heading)
{
    static const char *const headings[] = {"Пропуски", "ЧДР", "Коэф.", "Всего", NULL};
    put(l, top, column, headings[below(l, needs_heading ? 4 : 5)], NULL);
    for (size_t row = first; row < end; row++) {
        put(l, row, column, TEXT("%u", 2 + below(l, 4)), NULL);
    }
}

static const char *const SURNAMES[] = {"Белкин", "Орлова", "Сомов", "Щукина", "Юн"};

struct marks_style {
    size_t margin, pupils;
    bool has_months, has_weights;
    unsigned day; /* Counts from 1 September. */
};

/* One printed page. Returns the row below it. */
static size_t lay_marks(struct layout *l, struct marks_style *style, size_t top)
{
    static const char *const months[] = {"Сентябрь", "Октябрь", "Ноябрь"};
    const size_t first = top + 1 + style->has_months + style->has_weights;
    size_t column = style->margin;
    unsigned last_month = 0;
    put(l, top, column - 1, below(l, 2) ? "ФИО" : "Обучающийся", NULL);
    for (size_t i = 0; i < style->pupils; i++) {
        put(l, first + i, 0, TEXT("%zu", i + 1), NULL);
        put(l, first + i, column - 1, TEXT("%s А. В.", SURNAMES[i]), "pupil");
    }
    for (unsigned days = 2 + below(l, 4); days-- > 0; column += 1 + style->has_weights) {
        if (column > style->margin && below(l, 4) == 0) {
            put_foreign(l, first - 1, first, first + style->pupils, column++, false);
        }
        style->day += 1 + below(l, 8);
        const unsigned month = 9 + style->day / 30;
        const unsigned day = 1 + style->day % 30;
        const unsigned weight = style->has_weights ? 1 + below(l, 3) : 0;
        if (style->has_months) {
            put(l, top, column, month != last_month ? months[month - 9] : NULL,
                month != last_month ? "month" : NULL);
        }
        last_month = month;
        put(l, top + style->has_months, column,
            style->has_months ? TEXT("%u", day) : TEXT("%02u.%02u", day, month), "day");
        for (size_t i = 0; i < style->pupils; i++) {
            const unsigned mark = below(l, 4) > 0 ? 2 + below(l, 4) : 0;
            put(l, first + i, column, mark != 0 ? TEXT("%u", mark) : NULL, "value");
            if (mark != 0) {
                l->truth.at[l->truth.count++] =
                    TEXT("%s %02u%02u %u*%u", SURNAMES[i], month, day, mark, weight);
            }
            if (style->has_weights) {
                put(l, first - 1, column, "оц", NULL);
                put(l, first - 1, column + 1, "вс", NULL);
                put(l, first + i, column + 1, mark != 0 ? TEXT("%u", weight) : NULL, "weight");
            }
        }
    }
    return first + style->pupils;
}

static void lay_out_marks(struct layout *l)
{
    struct marks_style style = {1 + below(l, 2), 2 + below(l, 4), below(l, 2), below(l, 3) == 0, 0};
    l->is_turned = !style.has_weights && below(l, 4) == 0;
    size_t row = l->is_turned ? 0 : below(l, 2);
    if (row > 0) {
        put(l, 0, 0, "Журнал 5А класса", "caption");
    }
    for (unsigned pages = l->is_turned ? 1 : 1 + below(l, 2); pages-- > 0;) {
        row = lay_marks(l, &style, row) + below(l, 2);
    }
}

enum { ROOMS_NONE, ROOMS_BESIDE, ROOMS_BELOW, DAYS_FIRST = 0, DAYS_MIDDLE, DAYS_BAND };

struct lessons_style {
    unsigned classes, slots, rooms, days_at;
    bool has_foreign;
};

/* The lessons of one time, for all classes. */
static void lay_lessons(
    struct layout *l, const struct lessons_style *style, size_t row, unsigned day, unsigned slot)
{
    static const char *const subjects[] = {"Алгебра", "Русский язык", "Хор", "Химия"};
    static const char *const classes[] = {"5А", "5Б", "10А", "1Ч"};
    put(l, row, 1, TEXT("%u", slot), "lesson");
    for (size_t i = 0, column = 2; i < style->classes; i++) {
        const char *subject = slot == 1 || below(l, 5) > 0 ? subjects[below(l, 4)] : NULL;
        const char *room =
            subject != NULL && style->rooms != ROOMS_NONE ? TEXT("%u", 31 + below(l, 60)) : "";
        put(l, 0, column, classes[i], "class");
        put(l, row, column, subject, "value");
        if (style->rooms != ROOMS_NONE) {
            column += style->rooms == ROOMS_BESIDE;
            put(l, row + (style->rooms == ROOMS_BELOW), column, room, "room");
        }
        if (style->has_foreign) {
            const char *heading = l->is_turned ? l->cells[column + 1][0] : l->cells[0][column + 1];
            put_foreign(l, 0, row, row + 1, ++column, true);
            put(l, 0, column, heading != NULL ? heading : "Сложн.", NULL);
        }
        column++;
        if (subject != NULL) {
            l->truth.at[l->truth.count++] =
                TEXT("%s %u.%u %s|%s", classes[i], day, slot, subject, room);
        }
    }
}

static void lay_out_lessons(struct layout *l)
{
    static const char *const days[] = {"Понедельник", "Вт", "СРЕДА"};
    struct lessons_style style = {
        2 + below(l, 3), 2 + below(l, 3), below(l, 3), below(l, 3), below(l, 2)};
    l->is_turned = style.days_at == DAYS_FIRST && style.rooms != ROOMS_BESIDE && below(l, 2);
    l->has_days_in_middle = style.days_at == DAYS_MIDDLE;
    const size_t height = 1 + (style.rooms == ROOMS_BELOW);
    size_t row = 1;
    for (unsigned day = 1; day <= 3; day++) {
        if (style.days_at == DAYS_BAND) {
            put(l, row++, below(l, 4), days[day - 1], "weekday");
        }
        for (unsigned slot = 1; slot <= style.slots; slot++, row += height) {
            lay_lessons(l, &style, row, day, slot);
            if (style.days_at != DAYS_BAND && slot == 1 + (style.days_at == DAYS_MIDDLE)) {
                put(l, row, 0, days[day - 1], style.days_at == DAYS_FIRST ? "weekday" : NULL);
            }
        }
    }
}

/* A mark may lose its weight and a lesson its room, if that cell is named as not read. */
static bool is_true(const char *line, const char *truth)
{
    const size_t size = strlen(line);
    const bool lacks_detail = line[size - 1] == '|' || strcmp(line + size - 2, "*0") == 0;
    return strstr(truth, TEXT("%s\n", line)) != NULL ||
        (lacks_detail && notes.counts[NOTE_NOT_READ] > 0 &&
            strstr(truth, TEXT("%.*s", (int)size - (line[size - 1] == '0'), line)) != NULL);
}

typedef struct lines reader(const char *text, const char *edits);

static void check_true_markup(struct layout *l, reader *read, unsigned seed)
{
    const char *edits =
        TEXT("%s%s", true_markup(l), l->has_days_in_middle ? "A:A-like=weekday " : "");
    struct lines lines = read(file_of(l), edits);
    if (strcmp(joined(&lines), joined(&l->truth)) != 0 || is_asked ||
        notes_status(&notes) != STATUS_OK) {
        fail_msg("seed %u, with the true markup: %s\n%s\ngives\n%s", seed, said(NOTE_FAULT),
            file_of(l), joined(&lines));
    }
}

/* Returns whether the proposed markup reads all. */
static bool check_proposal(struct layout *l, reader *read, unsigned seed)
{
    const char *truth = joined(&l->truth);
    struct lines lines = read(file_of(l), "");
    if (is_asked || notes_status(&notes) != STATUS_OK) {
        return false;
    }
    const char *wrong =
        lines.count < l->truth.count && notes.counts[NOTE_NOT_READ] == 0 ? "a loss" : NULL;
    for (size_t i = 0; i < lines.count; i++) {
        wrong = is_true(lines.at[i], truth) ? wrong : lines.at[i];
    }
    if (wrong != NULL) {
        fail_msg("seed %u: nothing warns of %s in\n%s", seed, wrong, file_of(l));
    }
    return strcmp(joined(&lines), truth) == 0;
}

static void check_layouts(void (*lay_out)(struct layout *), reader *read)
{
    static struct layout l;
    size_t whole = 0;
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        begin_anew();
        l = (struct layout){.random = {seed}};
        lay_out(&l);
        check_true_markup(&l, read, seed);
        whole += check_proposal(&l, read, seed);
    }
    assert_in_range(whole, SEEDS / 3, SEEDS - 1);
}

static void marks_in_any_layout(void **state)
{
    (void)state;
    check_layouts(lay_out_marks, read_marks);
}

static void lessons_in_any_layout(void **state)
{
    (void)state;
    check_layouts(lay_out_lessons, read_lessons);
}

/* Random bytes hardly ever make a header. These words make headers in every place and of every
 * size, which the readers of marks and of lessons must both survive. */
static void a_sheet_of_shuffled_words_gives_no_more_marks_than_it_has(void **state)
{
    static const char *const words[] = {"", "", "", "ФИО", "ФИО", "№", "Ким Ян", "Ли Ада", "02.09",
        "Вес", "Итог", "1", "5", "Учитель", "Урок", "Понедельник", "5А", "5Б", "Химия"};
    size_t values = 0;
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct random_stream random = {seed};
        const char *text = "";
        size_t numbers = 0;
        begin_anew();
        const unsigned width = 2 + random_below(&random, 5);
        const unsigned cells = width * (2 + random_below(&random, 4));
        for (unsigned cell = 1; cell <= cells; cell++) {
            const char *word = words[random_below(&random, sizeof words / sizeof *words)];
            numbers += strlen(word) == 1;
            text = TEXT("%s%s%c", text, cell == cells ? "Химия" : word, cell % width ? ';' : '\n');
        }
        const size_t marks = read_marks(text, "").count;
        if (marks > numbers) {
            fail_msg("seed %u: %zu marks are read from\n%s", (unsigned)seed, marks, text);
        }
        values += marks + read_lessons(text, "").count;
    }
    assert_true(values > 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(ranges_are_written_as_in_a_spreadsheet),
        TEST_WITH_FIXTURE(a_markup_edit_holds_for_like_pages),
        TEST_WITH_FIXTURE(a_row_that_is_read_after_all_keeps_its_pupil),
        TEST_WITH_FIXTURE(a_column_that_reaches_no_cell_says_why),
        TEST_WITH_FIXTURE(one_heading_among_empty_cells_holds_for_them),
        TEST_WITH_FIXTURE(no_value_goes_to_the_heading_beside_its_own),
        TEST_WITH_FIXTURE(a_band_above_a_header_holds_for_its_table),
        TEST_WITH_FIXTURE(hidden_rows_that_are_read_are_named),
        TEST_WITH_FIXTURE(a_day_in_the_corner_heads_no_column),
        TEST_WITH_FIXTURE(neighbouring_headings_of_one_class_make_one_lesson),
        TEST_WITH_FIXTURE(a_range_to_the_last_class_reaches_it_on_each_page),
        TEST_WITH_FIXTURE(a_heading_may_be_marked_before_or_after_the_values_beside_it),
        TEST_WITH_FIXTURE(a_time_is_no_room),
        TEST_WITH_FIXTURE(a_class_may_have_numbers_of_its_own),
        TEST_WITH_FIXTURE(a_split_is_read_as_it_is_written),
        TEST_WITH_FIXTURE(one_band_stands_for_all),
        TEST_WITH_FIXTURE(a_markup_edit_within_lessons_moves_no_other),
        TEST_WITH_FIXTURE(a_distant_heading_gives_way_to_one_that_is_pointed_at),
        TEST_WITH_FIXTURE(one_markup_edit_gives_all_days_their_rows),
        TEST_WITH_FIXTURE(a_day_may_stand_among_classes_or_numbers),
        TEST_WITH_FIXTURE(a_word_that_repeats_between_classes_is_no_class),
        TEST_WITH_FIXTURE(a_margin_that_each_class_repeats_is_marked_once),
        TEST_WITH_FIXTURE(a_column_reaches_lessons_that_were_taken_for_a_header),
        TEST_WITH_FIXTURE(a_like_page_may_be_longer_or_have_other_headings),
        TEST_WITH_FIXTURE(the_printed_ranges_change_nothing),
        TEST_WITH_FIXTURE(a_table_is_misunderstood_from_five_values_and_five_percent_on),
        TEST_WITH_FIXTURE(marks_in_any_layout),
        TEST_WITH_FIXTURE(lessons_in_any_layout),
        TEST_WITH_FIXTURE(a_sheet_of_shuffled_words_gives_no_more_marks_than_it_has),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
