/* A teacher's plan of topics (КТП), in the shapes that teachers have. */
#include "documents/import/columns.h"
#include "documents/import/model/markups.h"
#include "documents/tables/lessons/topics.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { YEAR_BEGINS = 20260901, TOPICS = 68, SEEDS = 300 };

static struct arena arena;
static struct notes notes;
static struct topics_list list;
static unsigned grade;

static int set_up(void **state)
{
    (void)state;
    grade = 0;
    arena_init(&arena, WORKBOOK_ARENA_LIMIT);
    notes_init(&notes, &arena, NOTES_RUSSIAN);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    arena_reset(&arena);
    return 0;
}

#define ADD(text, ...) \
    ((text) = notes_format(&notes, "%s%s", text, notes_format(&notes, __VA_ARGS__)))

/* Returns a line "number|topic|hours|day|homework" for each topic. `answers` is JSON. */
static const char *read_with(const char *text, const char *answers)
{
    static struct workbook book;
    static struct table_choices choices;
    json_t *json = json_loads(answers, 0, NULL);
    book = (struct workbook){0};
    notes_init(&notes, &arena, NOTES_RUSSIAN);
    assert_int_equal(topics_open(&book, NULL, bytes_of(text, strlen(text)), &notes), STATUS_OK);
    choices = columns_choices(json, &book, &notes);
    struct markups markups = {0};
    assert_true(markups_take(&markups, json, &book, &notes));
    topics_read(&list, &book, YEAR_BEGINS, grade,
        &(struct finder_options){.choices = &choices, .edits = &markups.edits}, &notes);
    markups_deinit(&markups);
    json_decref(json);
    const char *lines = "";
    for (size_t i = 0; i < list.count; i++) {
        const struct listed_topic *at = &list.at[i];
        ADD(lines, "%u|%s|%u|%u|%s\n", at->number, at->topic, at->hours, at->day, at->homework);
    }
    return lines;
}

static const char *read_plan(const char *text)
{
    return read_with(text, "{}");
}

static void assert_noted(enum note_kind kind, uint32_t row, const char *words)
{
    for (size_t i = 0; i < notes.count; i++) {
        const struct note *note = &notes.at[i];
        if (note->kind == kind && note->place.row == row && strstr(note->text, words) != NULL) {
            return;
        }
    }
    fail_msg("no note of row %u says: %s", row, words);
}

static void test_numbers_need_no_heading(void **state)
{
    (void)state;
    assert_string_equal(read_plan(";Тема;Дата\n41;Циклы;15.01.2027\n42;Графы;20.01.2027\n"),
        "41|Циклы|1|20270115|\n42|Графы|1|20270120|\n");
}

static void test_rows_without_hours_may_share_those_above(void **state)
{
    (void)state;
    assert_string_equal(
        read_plan("№;Тема;Часы\n1;Доли;2\n2;Доли;\n3;Углы;2\n4;Шар;\n;Итого;4 часа, к/р 1\n"),
        "1|Доли|1|0|\n2|Доли|1|0|\n3|Углы|1|0|\n4|Шар|1|0|\n");
    assert_int_equal(list.hours, list.stated_hours);
    assert_string_equal(read_plan("№;Тема;Часы\n1;Доли;2\n2;Круг;\n3;Углы;3\n4;Шар;2\n"),
        "1|Доли|2|0|\n2|Круг|1|0|\n3|Углы|3|0|\n4|Шар|2|0|\n");
}

static void test_a_date_is_not_taken_for_hours(void **state)
{
    (void)state;
    const char *text = "";
    for (unsigned i = 1; i <= TOPICS; i++) {
        ADD(text, "%u\tТема\t%02u.09\n", i, i % 28 + 1);
    }
    (void)read_plan(text);
    assert_int_equal(notes_status(&notes), STATUS_OK);
    assert_int_equal(list.count, TOPICS);
    assert_int_equal(list.hours, TOPICS);
    assert_int_equal(list.at[0].day, 20260902);
}

static void test_heads_sections_and_totals_are_no_topics(void **state)
{
    (void)state;
    const char *text = "Календарно-тематическое планирование, 5 класс\n"
                       "№ п/п\tТема урока\tКоличество часов\t\tДата\t\tДомашнее задание\n"
                       "\t\tВсего\tКонтрольные работы\tплан\tфакт\t\n"
                       "Раздел 1. Числа (3 ч)\n"
                       "1\tМодуль числа\t1\t\t02.09\t03.09\t§ 1, № 5\n"
                       "2\tИтоги и выводы\t2\t1\t07.09, 09.09\t\t-\n"
                       "\tДроби\t4\n"
                       "3\tУчитель и ученик\t3\t\t12.01\t\tупр. 3\n"
                       "4\tИтоговая контрольная работа\t1\t1\t\t\t\n"
                       "\tОБЩЕЕ КОЛИЧЕСТВО ЧАСОВ ПО ПРОГРАММЕ\t7\t2\n";
    assert_string_equal(read_plan(text),
        "1|Модуль числа|1|20260902|§ 1, № 5\n2|Итоги и выводы|2|20260907|\n"
        "3|Учитель и ученик|3|20270112|упр. 3\n4|Итоговая контрольная работа|1|0|\n");
    assert_int_equal(list.stated_hours, 7);
    assert_int_equal(notes.counts[NOTE_FAULT] + notes.counts[NOTE_WARNING], 0);
}

/* Word leaves the merged cells out when a table is copied, so the second line begins at the left.
 */
static void test_a_head_that_word_has_shifted(void **state)
{
    (void)state;
    assert_string_equal(read_plan("№\tНаименование разделов и тем\tКол-во часов\nВсего\tТеория\n"
                                  "1-2\tДроби\t\n3\tПроценты\t1 ч\nВсего: 3 часа\n"),
        "1|Дроби|2|0|\n3|Проценты|1|0|\n");
    assert_int_equal(list.stated_hours, 3);
}

static void test_between_numbered_lessons_a_row_without_a_number_is_a_heading(void **state)
{
    char text[1024] = "";
    FILE *file = fopen("tests/cli/grids/plan.csv", "rb");
    (void)state;
    assert_non_null(file);
    assert_in_range(fread(text, 1, sizeof text - 1, file), 1, sizeof text - 2);
    assert_int_equal(fclose(file), 0);
    (void)read_plan(text);
    assert_int_equal(notes_status(&notes), STATUS_OK);
    assert_true(list.count == 5 && list.hours == 5 && list.stated_hours == 5);
    assert_noted(NOTE_NOT_READ, 6, "Измерение углов");
}

static void test_lines_of_a_document(void **state)
{
    (void)state;
    assert_string_equal(read_plan("Глава I. Дроби\n1. Сложение, вычитание, 2 ч\n2) Сутки: 24 часа\n"
                                  "5. Объём куба (3 часа)\nПовторение\n"),
        "1|Сложение, вычитание|2|0|\n2|Сутки: 24 часа|1|0|\n5|Объём "
        "куба|3|0|\n6|Повторение|1|0|\n");
    assert_string_equal(read_plan("Сложение, вычитание\nУмножение, деление\n"),
        "1|Сложение, вычитание|1|0|\n2|Умножение, деление|1|0|\n");
}

static void test_what_is_wrong_names_its_row(void **state)
{
    (void)state;
    (void)read_plan("№\tТема\tЧасы\tДата\n1\tДроби\t0,5\t\n2\t***\t1\t\n3\tКуб\t1\tосенью\n"
                    "\tИтого\t9\t\n");
    assert_noted(NOTE_FAULT, 2, "«0,5» – не число часов");
    assert_noted(NOTE_FAULT, 3, "нет темы");
    assert_noted(NOTE_WARNING, 4, "«осенью» – не дата");
    assert_noted(NOTE_WARNING, 0, "в строке итога – 9");
    (void)read_plan("1\t2\n3\t4\n");
    assert_noted(NOTE_FAULT, 0, "ни одной темы");
}

static void test_a_person_corrects_columns_and_rows(void **state)
{
    (void)state;
    const char *text = "1\tДроби\t2\tрисунок\n\tПовторение\t3\t\n2\tКуб\t1\tмодель\n3\tШар\t1\t\n";
    assert_string_equal(read_plan(text), "1|Дроби|2|0|\n2|Куб|1|0|\n3|Шар|1|0|\n");
    assert_string_equal(
        read_with(text,
            "{\"column-1-4\": \"homework\", \"row-1-2\": \"read\", \"row-1-4\": \"\", "
            "\"column-9-1\": \"topic\", \"row-1-0\": \"\", \"sheet-1-1\": \"\"}"),
        "1|Дроби|2|0|рисунок\n2|Повторение|3|0|\n3|Куб|1|0|модель\n");
}

static void test_a_merged_cell_counts_once(void **state)
{
    (void)state;
    const char *text = "<table><tr><td>№<td colspan=2>Тема<td>Часы<td>Заметки"
                       "<tr><td>1<td colspan=2>Доли<td>1"
                       "<tr><td>2<td>Круг<td><td>1"
                       "<tr><td rowspan=2>3<td colspan=2 rowspan=2>Углы<td rowspan=2>1<tr><td>устно"
                       "<tr><td>4<td colspan=2 rowspan=2>Шар<td rowspan=2>2<tr><td>5</table>";
    const char *topics = "1|Доли|1|0|\n2|Круг|1|0|\n3|Углы|1|0|\n4|Шар|1|0|\n5|Шар|1|0|\n";
    assert_string_equal(read_with(text, "{\"mark-1-B2:C7\": \"value\"}"), topics);
    assert_int_equal(notes_status(&notes), STATUS_OK);
    assert_string_equal(read_plan(text), topics);
    assert_int_equal(list.hours, 5);
}

static void test_prose_beside_an_unread_table_is_a_warning(void **state)
{
    (void)state;
    const char *text = "";
    for (unsigned i = 1; i <= TOPICS; i++) {
        ADD(text, "Курс учит играть в команде\n");
    }
    for (unsigned i = 1; i <= 5; i++) {
        ADD(text, "%u\tПередача мяча\t1\n", i);
    }
    (void)read_plan(text);
    assert_noted(NOTE_WARNING, TOPICS + 1, "строки с номерами");
}

static void test_a_programme_gives_the_lessons_of_one_grade(void **state)
{
    (void)state;
    const char *text = "Рабочая программа для обучающихся 5-6 классов\nТЕМАТИЧЕСКОЕ ПЛАНИРОВАНИЕ\n"
                       "5 КЛАСС\n№\tНаименование разделов и тем\tЧасы\n1\tЧисла\t2\n"
                       "6 КЛАСС\n№\tНаименование разделов и тем\tЧасы\n1\tПроценты\t2\n"
                       "ПОУРОЧНОЕ ПЛАНИРОВАНИЕ\n5 КЛАСС\n№\tТема урока\tЧасы\n1\tРяд чисел\t1\n"
                       "Раздел 2. Дроби\n№\tТема урока\tЧасы\n2\tДоли\t1\n\tИтого\t2\n"
                       "6 КЛАСС\n№\tТема урока\tЧасы\nПовторение курса 5 класса\n1\tПроцент\t2\n";
    grade = 5;
    assert_string_equal(read_plan(text), "1|Ряд чисел|1|0|\n2|Доли|1|0|\n");
    assert_noted(NOTE_NOT_READ, 17, "другого класса");
    assert_int_equal(notes.counts[NOTE_FAULT] + notes.counts[NOTE_WARNING], 0);
    grade = 6;
    assert_string_equal(read_plan(text), "1|Процент|2|0|\n");
    grade = 7;
    (void)read_plan(text);
    assert_noted(NOTE_FAULT, 0, "выберите один");
    assert_int_equal(list.grades, 1 << 5 | 1 << 6);
    assert_string_equal(read_plan("5 класс\n№\tТема\n1\tДоли\n"), "1|Доли|1|0|\n");
    assert_noted(NOTE_WARNING, 0, "стоит 5 класс");
}

static void test_hours_of_a_section_name_no_grade(void **state)
{
    (void)state;
    const char *text =
        "2 класс\n№\tТема урока\n1\tБег\nПодвижные игры- 4ч\n№\tТема урока\n2\tСалки\n"
        "3 класс\n№\tТема урока\n1\tПрыжки\n";
    grade = 2;
    assert_string_equal(read_plan(text), "1|Бег|1|0|\n2|Салки|1|0|\n");
    assert_int_equal(list.grades, 1 << 2 | 1 << 3);
    /* Whoever marks a programme anew chooses its rows herself, whatever its grades are. */
    for (grade = 3; grade <= 4; grade++) {
        assert_string_equal(read_with(text, "{\"mark-1-all\": \"none\", \"mark-1-B6\": \"value\"}"),
            "1|Салки|1|0|\n");
        assert_int_equal(notes.counts[NOTE_FAULT], 0);
    }
}

static void test_missing_numbers_of_lessons_are_named(void **state)
{
    (void)state;
    (void)read_plan("№\tТема\n46\tБег\n47\tСалки\n");
    assert_noted(NOTE_WARNING, 2, "номером 46");
    (void)read_plan("№\tТема\tЧасы\n1\tБег\t2\n3\tСалки\t1\n5\tПрыжки\t1\n");
    assert_noted(NOTE_WARNING, 4, "номером 5");
    assert_int_equal(notes.counts[NOTE_WARNING], 1);
    (void)read_plan("№\tТема\n1\tБег\n1\tСалки\n2\tПрыжки\n");
    assert_noted(NOTE_WARNING, 3, "номер 1 уже был");
    assert_int_equal(notes.counts[NOTE_WARNING], 1);
}

static void test_the_shape_of_a_plan_does_not_change_its_topics(void **state)
{
    (void)state;
    static const char *const heads[][4] = {{"№", "Тема", "Часы", "Дата"},
        {"№ УРОКА", "ТЕМА УРОКА", "КОЛ-ВО ЧАСОВ", "ДАТА ПРОВЕДЕНИЯ"},
        {"Number", "Topic", "Hours", "Date"}};
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        unsigned chance = seed;
        const char *const *head = heads[rand_r(&chance) % 3];
        const char by = "\t;"[rand_r(&chance) % 2];
        const int first = rand_r(&chance) % 2; /* Hours before the date, or after it. */
        const char *text = rand_r(&chance) % 2 ? "Поурочное планирование\n\n" : "";
        const char *expected = "";
        unsigned sum = 0;
        if (rand_r(&chance) % 3 != 0) {
            ADD(text, "%s%c%s%c%s%c%s\n", head[0], by, head[1], by, head[2 + first], by,
                head[3 - first]);
        }
        for (unsigned i = 1; i <= 12; i++) {
            const unsigned hours = 1 + (unsigned)rand_r(&chance) % 3;
            const char *cells[] = {notes_format(&notes, "%u", hours),
                notes_format(&notes, "%02u.10%s", i, seed % 2 ? "" : ".2026")};
            if (rand_r(&chance) % 5 == 0) {
                ADD(text, "%sРаздел %u. Числа (17 ч)\n", seed % 3 ? "" : (char[]){by, '\0'}, i);
            }
            ADD(text, "%u%cЗадачи, часть %u%c%s%c%s\n", i, by, i, by, cells[first], by,
                cells[1 - first]);
            ADD(expected, "%u|Задачи, часть %u|%u|%u|\n", i, i, hours, 20261000 + i);
            sum += hours;
        }
        ADD(text, "%cИтого%c%u\n", by, by, sum);
        if (strcmp(read_plan(text), expected) != 0 || list.stated_hours != sum) {
            fail_msg("seed %u:\n%s\ngives\n%s", seed, text, read_plan(text));
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(test_numbers_need_no_heading),
        TEST_WITH_FIXTURE(test_rows_without_hours_may_share_those_above),
        TEST_WITH_FIXTURE(test_a_date_is_not_taken_for_hours),
        TEST_WITH_FIXTURE(test_heads_sections_and_totals_are_no_topics),
        TEST_WITH_FIXTURE(test_a_head_that_word_has_shifted),
        TEST_WITH_FIXTURE(test_between_numbered_lessons_a_row_without_a_number_is_a_heading),
        TEST_WITH_FIXTURE(test_lines_of_a_document),
        TEST_WITH_FIXTURE(test_what_is_wrong_names_its_row),
        TEST_WITH_FIXTURE(test_a_person_corrects_columns_and_rows),
        TEST_WITH_FIXTURE(test_a_merged_cell_counts_once),
        TEST_WITH_FIXTURE(test_prose_beside_an_unread_table_is_a_warning),
        TEST_WITH_FIXTURE(test_a_programme_gives_the_lessons_of_one_grade),
        TEST_WITH_FIXTURE(test_hours_of_a_section_name_no_grade),
        TEST_WITH_FIXTURE(test_missing_numbers_of_lessons_are_named),
        TEST_WITH_FIXTURE(test_the_shape_of_a_plan_does_not_change_its_topics),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
