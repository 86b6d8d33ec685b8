/* Tables of marks in the shapes that schools and other journals keep. */
#include "documents/tables/marks_list.h"
#include "proto/words/words.h"
#include "tests/documents/reading.h"

static const char *const subjects[] = {"Математика", "Русский язык", "Труд"};
static const struct finder_options options = {.subjects = {subjects, 3}};
static struct found_tables found;
static struct marks_table table; /* The last one that was read. */

static const char *line_of(const struct listed_mark *m, const struct title_facts *facts)
{
    const struct class_title class = m->pupil != NULL && m->pupil->class_title.grade != 0
        ? m->pupil->class_title
        : facts->class_title;
    const struct value_period period = value_has_period(m->period) ? m->period : facts->period;
    const char *subject = m->subject != NULL ? m->subject : facts->subject;
    const char *pupil = m->pupil != NULL ? m->pupil->name.surname : facts->person;
    return TEXT("%s %u%s %s %s %s%s%s%s\n", pupil != NULL ? pupil : "?", class.grade, class.letter,
        subject != NULL ? subject : "?",
        m->day != 0 ? TEXT("%u", m->day)
                    : TEXT("%s-%u", words_of(WORDS_PERIOD_KIND, period.kind)->name, period.number),
        m->number != 0     ? TEXT("%u", m->number)
            : m->kind != 0 ? words_of(WORDS_MARK_KIND, m->kind)->name
                           : words_of(WORDS_ATTENDANCE_CODE, m->attendance)->name,
        m->reason != 0 ? words_of(WORDS_ABSENCE_REASON, m->reason)->screen_short : "", m->work,
        m->weight != 0 ? TEXT("*%u", m->weight) : "");
}

/* A line for each mark. */
static const char *marks(const char *file, const char *text)
{
    const char *all = "";
    struct walk walk = {&options, .notes = &notes};
    found = (struct found_tables){0};
    assert_int_equal(read_bytes(file, bytes_of_text(text)), STATUS_OK);
    if (!marks_list_fits(&book.sheets[0], &notes)) {
        fail_msg("this is not taken for a table of marks:\n%s", text);
    }
    marks_list_find(&found, &book.sheets[0], &options, &notes);
    for (size_t i = 0; i < found.count; i++) {
        marks_table_begin(&table, &walk, &found.at[i]);
        table.year_begins = 20260901;
        marks_table_read(&table, &notes);
        all = table.has_odd_months ? TEXT("%sodd months\n", all) : all;
        for (size_t k = 0; k < table.count; k++) {
            all = TEXT("%s%s", all, line_of(&table.at[k], &found.at[i].facts));
        }
    }
    markup_name_unread(&book.sheets[0], &notes);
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
        "Белкин 5А Математика 20261202 5\nБелкин 5А Математика 20261209 ABSENT\nБелкин 5А "
        "Математика 20270112 4\n"
        "Белкин 5А Математика 20270112 3\nБелкин 5А Математика 20270112 5\nБелкин 5А "
        "Математика QUARTER-2 4\n"
        "Ёлкина 5А Математика 20261202 ABSENTБ\nЁлкина 5А Математика 20270112 DEBT\nЁлкина 5А "
        "Математика QUARTER-2 NOT_ASSESSED\n"
        "Белкин 5А Русский язык 20260902 5\nБелкин 5А Русский язык 20260903 3к/р\n");
    assert_said(NOTE_NOT_READ, "'Ср. балл' is not read");
    assert_said(NOTE_NOT_READ, "f.csv:7: the row is not read");
    assert_said(NOTE_WARNING, "f.csv:6, column F: 'зачем' is not read");
    assert_said(NOTE_WARNING, "without their plus or minus");
}

static void a_cell_that_is_merged_over_days_is_named(void **state)
{
    (void)state;
    assert_string_equal(marks("5А Труд.html",
                            "<table><tr><td>ФИО<td colspan=2>02.09<td>03.09<td>04.09"
                            "<tr><td>Жуков Пётр<td colspan=2>5<td colspan=2>н</table>"),
        "Жуков 5А Труд 20260902 5\nЖуков 5А Труд 20260903 ABSENT\n");
    assert_said(NOTE_WARNING, "'н' is merged");
    assert_int_equal(notes.counts[NOTE_WARNING], 1);
}

static void a_word_keeps_its_slash_beside_a_mark(void **state)
{
    (void)state;
    assert_string_equal(marks("5А Труд.csv", "ФИО;02.09\nЖуков Пётр;н/з 4/3\n"),
        "Жуков 5А Труд 20260902 FAILED\nЖуков 5А Труд 20260902 4\nЖуков 5А Труд 20260902 3\n");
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
        "Жуков 5А Алгебра 20260902 5Диктант\nЖуков 5А Алгебра 20260902 4\nКим 5А Алгебра "
        "20260902 3\n"
        "Жуков 5А Алгебра 20260902 2\nЖуков 5Б Алгебра 20260902 3\n");
}

static void columns_in_any_order(void **state)
{
    (void)state;
    assert_string_equal(marks("5А.csv", "Оценка;Дата;Предмет;ФИО\n5;02.09.2026;Труд;Ким Ян\n"),
        "Ким 5А Труд 20260902 5\n");
    assert_string_equal(
        marks("school-7/3m/Труд.csv", "ФИО;02.09\nКим Ян;5\n"), "Ким 0 Труд 20260902 5\n");
}

static void what_is_not_said_is_not_guessed(void **state)
{
    (void)state;
    assert_string_equal(marks("f.csv", "ФИО;02.09\nКим Ян;5\n"), "Ким 0 ? 20260902 5\n");
    assert_string_equal(marks("f.csv", "1 четверть\nФИО;Дата;Оценка\nКим Ян;;5\n"), "");
    assert_said(NOTE_FAULT, "nothing names the day or the period");
    assert_string_equal(
        marks("Труд.csv", "ФИО;02/10;03.10;04.10;05.10;06.10\nКим Ян;3;2026-04-05;4,5;5;5\n"),
        "Ким 0 Труд 20261005 5\nКим 0 Труд 20261006 5\n");
    assert_said(NOTE_FAULT, "the date 02/10 may be");
    assert_said(NOTE_WARNING, "Excel has made a date of two marks");
}

static void a_number_that_no_scale_has_is_kept_for_its_column(void **state)
{
    static const char *const odd[] = {"", "4,33", "10,5", "0", "4.00", ""};
    (void)state;
    assert_string_equal(marks("5А Труд.csv",
                            "ФИО;01.09;02.09;03.09;04.09;05.09\nКим Ян;4,33;10,5;0;4.00;5/4\n"
                            "Ли Ада;3,5\n"),
        "Ким 5А Труд 20260905 5\nКим 5А Труд 20260905 4\n");
    for (size_t i = 0; i < sizeof odd / sizeof *odd; i++) {
        assert_string_equal(table.odd[i].text != NULL ? table.odd[i].text : "", odd[i]);
    }
    assert_int_equal(notes.counts[NOTE_WARNING], 0);
}

static void a_month_begins_where_the_days_fall(void **state)
{
    static const char *const cases[][2] = {
        {"ФИО;Сентябрь;;Октябрь\n;30;7;14", "0930 1007 1014 "},
        {"ФИО;;Сентябрь;Октябрь\n;23;30;7", "0923 0930 1007 "},
        {"ФИО;Сентябрь;Октябрь;\n;2;7;14", "0902 1007 1014 "},
        {";;Октябрь;\nФИО;2;7;14", "1002 1007 1014 "},
        {"Октябрь\nФИО;2;7;14", "1002 1007 1014 "},
        {"Сентябрь\nФИО;30;7;14", "odd 0930 1007 1014 "},
        {"ФИО;Сентябрь;;Ноябрь\n;30;7;14", "odd 0930 1007 1114 "},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const char *all = marks("f.csv", TEXT("%s\nКим Ян;5;4;3\n", cases[i][0]));
        const char *days = strstr(all, "odd") != NULL ? "odd " : "";
        for (const char *at = all; (at = strstr(at + 1, "2026")) != NULL;) {
            days = TEXT("%s%.4s ", days, at + 4);
        }
        assert_string_equal(days, cases[i][1]);
    }
}

static void weights_reports_and_tables_side_by_side(void **state)
{
    (void)state;
    assert_string_equal(
        marks("5А Труд.csv", "2 четверть\nФИО;02.12;03.12;Итог\nВес;1;3;\nКим Ян;5;4;4\n"),
        "Ким 5А Труд 20261202 5*1\nКим 5А Труд 20261203 4*3\nКим 5А Труд QUARTER-2 4\n");
    assert_string_equal(
        marks("5А Труд.csv", "ФИО;03.12 к/р (вес 2)\nКим Ян;4\n"), "Ким 5А Труд 20261203 4к/р*2\n");
    assert_string_equal(
        marks("5А.csv",
            "Ученик:;Ким Ян\nПредмет;Дата;Оценка\nТруд;02.09;5\n;03.09;4\nЛи Ада Львовна\n"
            "Предмет;I\nТруд;3\n"),
        "Ким Ян 5А Труд 20260902 5\nКим Ян 5А Труд 20260903 4\n"
        "Ли Ада Львовна 5А Труд UNSPECIFIED-1 3\n");
    assert_string_equal(marks("f.csv",
                            "5А Труд;;;5Б Математика\nФИО;02.09;;№;ФИО;03.09\nКим Ян;5;;1;Ли "
                            "Ада;x\n;;;2;Юн Лев;3\n"),
        "Ким 5А Труд 20260902 5\nЮн 5Б Математика 20260903 3\n");
    assert_said(NOTE_WARNING, "f.csv:3, column F: 'x' is not read");
}

static void names_without_marks_may_stand_before_a_table(void **state)
{
    static const char *const heads[] = {"ФИО;;ФИО;02.09\n", "ФИО;№;ФИО;02.09\n"};
    (void)state;
    for (size_t i = 0; i < sizeof heads / sizeof *heads; i++) {
        const char *rows = TEXT("%sКим Ян;;Ли Ада;5\nЮн Лев;;Цой Ия;3\n", heads[i]);
        const char *wanted = "Ли 5А Труд 20260902 5\nЦой 5А Труд 20260902 3\n";
        assert_string_equal(marks("5А Труд.csv", rows), wanted);
        assert_string_equal(marks("f.csv", TEXT("5А класс\nПредмет: Труд\n%s", rows)), wanted);
        assert_string_equal(marks("f.csv", TEXT(";;5А класс\n;;Предмет: Труд\n%s", rows)), wanted);
    }
}

static void a_heading_may_stand_above_the_middle_of_its_columns(void **state)
{
    static const char *const cases[][2] = {
        {"Труд\nФИО;;2025/26;;;2026/27;\n;I;II;III;I;II;III\nКим Ян;2;;;5;;\n",
            "Ким 5А Труд UNSPECIFIED-1 5\n"},
        {"Труд\n;;2025/26 учебный год;;2026/27 учебный год\nФИО;III;IV;I;II\nКим Ян;2;;5;\n",
            "Ким 5А Труд UNSPECIFIED-1 5\n"},
        {"ФИО;;1 четверть;;2 четверть\n;Труд;Музыка;Труд;Музыка\nКим Ян;3;;4;\n",
            "Ким 5А Труд QUARTER-1 3\nКим 5А Труд QUARTER-2 4\n"},
        {"ФИО;Труд;;;Музыка;\n;I;II;I;II;III\nКим Ян;3;;4;;\n",
            "Ким 5А Труд UNSPECIFIED-1 3\nКим 5А Музыка UNSPECIFIED-1 4\n"},
        {"ФИО;Труд;;;Музыка\n;30.10;02.09;03.09;04.09\nКим Ян;;3;;\n", "Ким 5А Труд 20260902 3\n"},
        {"Труд\nФИО;1 четверть;;2 четверть;\n;02.09;Итог;02.12;Итог\nКим Ян;;3;;4\n",
            "Ким 5А Труд QUARTER-1 3\nКим 5А Труд QUARTER-2 4\n"},
        {"Труд\nФИО;Четверть;;Год\n;1;2;\nКим Ян;;3;\n", "Ким 5А Труд QUARTER-2 3\n"},
        {"ФИО;;1 четверть;2 четверть\n;Труд;Музыка;Химия\nКим Ян;3;4;5\n", ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_string_equal(marks("5А.csv", cases[i][0]), cases[i][1]);
    }
    assert_said(NOTE_WARNING, "it is not clear which heading");
}

static void weights_stand_above_the_header_or_below_the_pupils(void **state)
{
    static const char *const cases[] = {
        "Вес;2\nФИО;02.09\nКим Ян;5\n\nВес;3\nФИО;03.09\nКим Ян;4\n",
        "ФИО;02.09\nКим Ян;5\nВес;2\n\nФИО;03.09\nКим Ян;4\nВес;3\n",
        "ФИО;02.09\nКим Ян;5\nВес;2\nФИО;03.09\nКим Ян;4\nСредний балл;4\nВес;3\n"};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_string_equal(
            marks("5А Труд.csv", cases[i]), "Ким 5А Труд 20260902 5*2\nКим 5А Труд 20260903 4*3\n");
    }
    assert_said(NOTE_WARNING, ":3: this line is read with the table above it");
}

static void tables_of_other_journals(void **state)
{
    static const char *const cases[][2] = {
        {"ФИО;сен;;\n;2;3;\n;ср;чт;Ср\nКим Ян;5;;5\n", "Ким 5А Труд 20260902 5\n"},
        {"ФИО;1 четверть;\n;Оценка;Ср\nКим Ян;5;4\n", "Ким 5А Труд QUARTER-1 5\n"},
        {"ФИО;02.09;03.09\nКим Ян;4×2;5₃\nКол-во «5»;0;1\n",
            "Ким 5А Труд 20260902 4*2\nКим 5А Труд 20260903 5*3\n"},
        {"ФИО;Период;Труд\nКим Ян;1 четверть;5\n;2 четверть;3\n",
            "Ким 5А Труд QUARTER-1 5\nКим 5А Труд QUARTER-2 3\n"},
        {"ФИО;Сентябрь\n;2\nКим Ян;5\n;Октябрь\n;7\nЛи Ада;3\n",
            "Ким 5А Труд 20260902 5\nЛи 5А Труд 20261007 3\n"},
        {"ФИО;02.09;09.09\nКим Ян;5\nДата;16.09;23.09\nЛи Ада;3\n",
            "Ким 5А Труд 20260902 5\nЛи 5А Труд 20260916 3\n"},
        {"ФИО;Предмет;Дата;Оценка\nКим Ян;Труд;02.09;5\n;Музыка;03.09;4\nЛи Ада;Труд;02.09;3\n",
            "Ким 5А Труд 20260902 5\nКим 5А Музыка 20260903 4\nЛи 5А Труд 20260902 3\n"},
        {"ФИО;Предмет;I\nКим Ян;Труд;5\n;Музыка;зач\nЛи Ада;Труд;3\n",
            "Ким 5А Труд UNSPECIFIED-1 5\nКим 5А Музыка UNSPECIFIED-1 PASSED\nЛи 5А Труд "
            "UNSPECIFIED-1 3\n"},
        {"ФИО;1 четверть;\n;Сентябрь;\n;2;9\nКим Ян;;4\n", "Ким 5А Труд 20260909 4\n"},
        {"ФИО;02.09\nКим Ян;5\nОсновы Религий\nКим Ян;3\n",
            "Ким 5А Труд 20260902 5\nКим 0 ? 20260902 3\n"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_string_equal(marks("5А Труд.csv", cases[i][0]), cases[i][1]);
    }
}

/* The pupil stands in the first row, between others, or without marks. */
static void assert_keeps_marks(const char *name, const char *initials)
{
    const char *const cases[][2] = {
        {TEXT("№;Ученик;08.09\n1;Ким Ян;3\n2;%s;4\n3;Ли Ада;5\n", name), "20260908"},
        {TEXT("ФИО;1 четверть\nКим Ян;3\n%s;4\nЛи Ада;5\n", name), "QUARTER-1"},
        {TEXT("Ученик;Дата;Оценка\nКим Ян;08.09;3\n%s;08.09;4\nЛи Ада;08.09;5\n", name),
            "20260908"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const char *when = cases[i][1];
        const char *all = marks("5А Труд.csv", cases[i][0]);
        assert_string_equal(TEXT("%s: %s%s", name, all, said(NOTE_NOT_READ)),
            TEXT("%s: Ким 5А Труд %s 3\nСомов 5А Труд %s 4\nЛи 5А Труд %s 5\n", name, when, when,
                when));
    }
    const char *first = marks("5А Труд.csv", TEXT(";08.09\n%s;4\n", name));
    assert_string_equal(TEXT("%s: %s", name, first), TEXT("%s: Сомов 5А Труд 20260908 4\n", name));
    const struct person_name *read = &table.at[0].pupil->name;
    if (!value_is(TEXT("%s%s", read->given, read->patronymic), initials) ||
        strlen(read->given) > strlen("В.")) {
        fail_msg("'%s' is read as '%s'", name, person_name_text(&notes, read));
    }
    const char *below = marks("5А Труд.csv", TEXT("ФИО;08.09\nКим Ян;3\n%s\nЛи Ада;5\n", name));
    assert_string_equal(TEXT("%s: %s", name, below),
        TEXT("%s: Ким 5А Труд 20260908 3\nЛи 5А Труд 20260908 5\n", name));
}

static void every_letter_may_be_an_initial(void **state)
{
    (void)state;
    for (size_t i = 0; i < CAPITAL_COUNT; i++) {
        begin_anew();
        const char *x = capital(i);
        const char *const one[] = {
            TEXT("Сомов %s.", x), TEXT("Сомов %s", x), TEXT("%s. Сомов", x), TEXT("%s Сомов", x)};
        for (size_t k = 0; k < sizeof one / sizeof *one; k++) {
            assert_keeps_marks(one[k], x);
        }
        for (size_t turn = 0; turn < 2; turn++) {
            const char *a = turn == 0 ? x : "Л";
            const char *b = turn == 0 ? "Л" : x;
            const char *const two[] = {TEXT("Сомов %s. %s.", a, b), TEXT("Сомов %s.%s.", a, b),
                TEXT("Сомов %s.%s", a, b), TEXT("Сомов %s %s", a, b), TEXT("Сомов %s%s", a, b),
                TEXT("СОМОВ %s %s", a, b), TEXT("%s.%s.Сомов", a, b), TEXT("%s %s Сомов", a, b)};
            for (size_t k = 0; k < sizeof two / sizeof *two; k++) {
                assert_keeps_marks(two[k], TEXT("%s%s", a, b));
            }
        }
    }
    assert_keeps_marks("Сомов НА", "НА");
    assert_keeps_marks("Сомов ПО", "ПО");
    assert_string_equal(
        marks("5А Труд.csv", "ФИО;08.09\nсомов в. в.;4\n"), "Сомов 5А Труд 20260908 4\n");
}

static void a_row_with_marks_is_no_heading(void **state)
{
    (void)state;
    assert_string_equal(marks("5А Труд.csv",
                            "ФИО;08.09\nСомов Лев (обучение на дому);4\nЛи На;3\n"
                            "Юн Лев Ильич переведён в 5Б;2\nКим Ян;5\n"),
        "Сомов 5А Труд 20260908 4\nЛи 5А Труд 20260908 3\nКим 5А Труд 20260908 5\n");
    assert_said(NOTE_NOT_READ, "csv:4: the row is not read");
    /* These numbers belong to their labels, although they stand below the marks. */
    assert_string_equal(
        marks("5А Труд.csv", "1 четверть\nФИО;Итог\nКим Ян;4\nЧетверть:;2\nФИО;Итог\nКим Ян;5\n"),
        "Ким 5А Труд QUARTER-1 4\nКим 5А Труд QUARTER-2 5\n");
    assert_string_equal(marks("Труд.csv", "5А класс\nФИО;08.09\nКим Ян;4\n5Б класс;25\nЛи Ада;5\n"),
        "Ким 5А Труд 20260908 4\nЛи 5Б Труд 20260908 5\n");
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
        assert_false(marks_list_fits(&book.sheets[0], &notes));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(days_below_months),
        TEST_WITH_FIXTURE(a_cell_that_is_merged_over_days_is_named),
        TEST_WITH_FIXTURE(a_word_keeps_its_slash_beside_a_mark),
        TEST_WITH_FIXTURE(subjects_or_periods_in_columns),
        TEST_WITH_FIXTURE(a_row_for_each_mark),
        TEST_WITH_FIXTURE(columns_in_any_order),
        TEST_WITH_FIXTURE(what_is_not_said_is_not_guessed),
        TEST_WITH_FIXTURE(a_number_that_no_scale_has_is_kept_for_its_column),
        TEST_WITH_FIXTURE(a_month_begins_where_the_days_fall),
        TEST_WITH_FIXTURE(weights_reports_and_tables_side_by_side),
        TEST_WITH_FIXTURE(names_without_marks_may_stand_before_a_table),
        TEST_WITH_FIXTURE(a_heading_may_stand_above_the_middle_of_its_columns),
        TEST_WITH_FIXTURE(weights_stand_above_the_header_or_below_the_pupils),
        TEST_WITH_FIXTURE(tables_of_other_journals),
        TEST_WITH_FIXTURE(every_letter_may_be_an_initial),
        TEST_WITH_FIXTURE(a_row_with_marks_is_no_heading),
        TEST_WITH_FIXTURE(a_list_of_people_is_no_table_of_marks),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
