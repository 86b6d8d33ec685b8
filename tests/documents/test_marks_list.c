/* Tables of marks in the shapes that schools and other journals keep. */
#include "documents/tables/marks_list.h"
#include "proto/words/words.h"
#include "tests/documents/reading.h"

static const char *const subjects[] = {"Математика", "Русский язык", "Труд"};
static const struct marks_options options = {
    .year_begins = 20260901, .subjects = subjects, .subject_count = 3};

/* A line for each mark. */
static const char *marks(const char *file, const char *text)
{
    struct marks_list list = {0};
    const char *all = "";
    assert_int_equal(read_bytes(file, bytes_of_text(text)), STATUS_OK);
    assert_true(marks_list_fits(&book.sheets[0], &options, &notes));
    assert_true(marks_list_read(&list, &book.sheets[0], &options, &notes));
    for (size_t i = 0; i < list.count; i++) {
        const struct listed_mark *m = &list.at[i];
        all = TEXT("%s%s %u%s %s %s %s%s%s\n", all, m->pupil->name.surname,
            m->pupil->class_title.grade, m->pupil->class_title.letter, m->subject,
            m->day != 0 ? TEXT("%u#%u", m->day, m->position)
                        : TEXT("%s-%u", words_of(WORDS_PERIOD_KIND, m->period.kind)->name,
                              m->period.number),
            m->number != 0     ? TEXT("%u", m->number)
                : m->kind != 0 ? words_of(WORDS_MARK_KIND, m->kind)->name
                               : words_of(WORDS_ATTENDANCE_CODE, m->attendance)->name,
            m->reason != 0 ? words_of(WORDS_ABSENCE_REASON, m->reason)->screen_short : "", m->work);
    }
    return all;
}

static void days_below_months(void **state)
{
    (void)state;
    assert_string_equal(
        marks("f.csv",
            "Журнал 5А класса\nПредмет: Математика\n№;ФИО;Декабрь;;Январь;;Ср. балл;II "
            "четверть\n;;2;9;12;12;;\n"
            "1;Белкин Артём;5;н;4/3;5-;4,25;4\n2;Ёлкина М.;б;;.;зачем;;н/а\n;Средний балл;5;;4\n"
            "Русский язык\n№;ФИО;02.09;03.09 к/р\n1;Белкин Артём;5;3\n"),
        "Белкин 5А Математика 20261202#0 5\nБелкин 5А Математика 20261209#0 ABSENT\nБелкин 5А "
        "Математика 20270112#0 4\n"
        "Белкин 5А Математика 20270112#1 3\nБелкин 5А Математика 20270112#2 5\nБелкин 5А "
        "Математика QUARTER-2 4\n"
        "Ёлкина 5А Математика 20261202#0 ABSENTБ\nЁлкина 5А Математика 20270112#0 DEBT\nЁлкина 5А "
        "Математика QUARTER-2 NOT_ASSESSED\n"
        "Белкин 5А Русский язык 20260902#0 5\nБелкин 5А Русский язык 20260903#0 3к/р\n");
    assert_said(NOTE_NOT_READ, "'Ср. балл' is not read");
    assert_said(NOTE_NOT_READ, "f.csv:7: the row is not read");
    assert_said(NOTE_WARNING, "f.csv:6, column F: 'зачем' is not read");
    assert_said(NOTE_WARNING, "without their plus or minus");
}

static void subjects_or_periods_in_columns(void **state)
{
    (void)state;
    assert_string_equal(marks("f.csv",
                            "Ведомость 5 Б класса за 2 четверть 2026/27 учебного "
                            "года\nФамилия,Имя,Математика,Физ-ра,Пропущено\nЖуков,Пётр,5,осв,3\n"),
        "Жуков 5Б Математика QUARTER-2 5\nЖуков 5Б Физ-ра QUARTER-2 EXEMPT\n");
    assert_string_equal(marks("5А Труд.txt", "\t1 четв\tГод\nЖуков Пётр\tзач\t5\n"),
        "Жуков 5А Труд QUARTER-1 PASSED\nЖуков 5А Труд YEAR-0 5\n");
    assert_string_equal(marks("5А.csv", "ФИО;Математика;;Труд;\n;I;II;I;II\nЖуков Пётр;5;4;;3\n"),
        "Жуков 5А Математика UNSPECIFIED-1 5\nЖуков 5А Математика UNSPECIFIED-2 4\nЖуков 5А Труд "
        "UNSPECIFIED-2 3\n");
}

static void a_row_for_each_mark(void **state)
{
    (void)state;
    assert_string_equal(
        marks("f.csv",
            "Класс,Ученик,Предмет,Дата,Оценка,Вид работы\n5а,Жуков "
            "Пётр,Алгебра,02.09.2026,5,Диктант\n5а,Жуков Пётр,Алгебра,02.09.2026,4,\n"
            "5а,Ким Ян,Алгебра,02.09.2026,3,\n5а,Жуков Пётр,Алгебра,02.09.2026,2,\n5б,Жуков "
            "Пётр,Алгебра,02.09.2026,3,\n"),
        "Жуков 5А Алгебра 20260902#0 5Диктант\nЖуков 5А Алгебра 20260902#1 4\nКим 5А Алгебра "
        "20260902#0 3\n"
        "Жуков 5А Алгебра 20260902#2 2\nЖуков 5Б Алгебра 20260902#0 3\n");
}

static void columns_in_any_order(void **state)
{
    (void)state;
    assert_string_equal(marks("5А.csv", "Оценка;Дата;Предмет;ФИО\n5;02.09.2026;Труд;Ким Ян\n"),
        "Ким 5А Труд 20260902#0 5\n");
    assert_string_equal(
        marks("school-7/3m/Труд.csv", "ФИО;02.09\nКим Ян;5\n"), "Ким 0 Труд 20260902#0 5\n");
}

static void what_is_not_said_is_not_guessed(void **state)
{
    (void)state;
    assert_string_equal(marks("f.csv", "ФИО;02.09\nКим Ян;5\n"), "");
    assert_said(NOTE_FAULT, "f.csv:2, column B: nothing names the subject");
    assert_string_equal(marks("f.csv", "ФИО;Математика\nКим Ян;5\n"), "");
    assert_said(NOTE_FAULT, "nothing names the day or the period");
    assert_string_equal(
        marks("Труд.csv", "ФИО;02/10;03.10;04.10;05.10;06.10\nКим Ян;;2026-04-05;4,5;5;5\n"),
        "Ким 0 Труд 20261005#0 5\nКим 0 Труд 20261006#0 5\n");
    assert_said(NOTE_FAULT, "the date 02/10 may be");
    assert_said(NOTE_WARNING, "Excel has made a date of two marks");
    assert_said(NOTE_WARNING, "'4,5' is not read");
}

static void a_list_of_people_is_no_table_of_marks(void **state)
{
    static const char *const lists[] = {
        "№;ФИО;Класс;Группа здоровья;Детей в семье\n1;Ким Ян;5;2;3\n", "Ким Ян\t01.02.2015\t5\n",
        "ФИО;Класс;Литера;Дата\nКим Ян;5;Б;01.09.2026\n",
        "ФИО;Предмет;Часов\nЛи Ада;Математика;18\n", "ФИО;Иностранный язык\nКим Ян;английский\n"};
    (void)state;
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
        assert_int_equal(read_bytes("f.csv", bytes_of_text(lists[i])), STATUS_OK);
        assert_false(marks_list_fits(&book.sheets[0], &options, &notes));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(days_below_months),
        TEST_WITH_FIXTURE(subjects_or_periods_in_columns),
        TEST_WITH_FIXTURE(a_row_for_each_mark),
        TEST_WITH_FIXTURE(columns_in_any_order),
        TEST_WITH_FIXTURE(what_is_not_said_is_not_guessed),
        TEST_WITH_FIXTURE(a_list_of_people_is_no_table_of_marks),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
