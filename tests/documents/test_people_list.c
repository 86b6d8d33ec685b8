/* A secretary's list in the shapes that schools keep. */
#include "documents/tables/people_list.h"
#include "tests/documents/reading.h"
#include "tests/lib/random.h"

static struct people_list list;
static struct people_options options = {.today = 20261226};

/* A line for each person: the name, and what else is known. */
static const char *people(void)
{
    const char *all = "";
    list = (struct people_list){0};
    for (size_t i = 0; i < book.count; i++) {
        people_list_read(&list, &book.sheets[i], &options, &notes);
    }
    for (size_t i = 0; i < list.count; i++) {
        const struct listed_person *p = &list.at[i];
        all = TEXT("%s%s|%s|%s", all, p->name.surname, p->name.given, p->name.patronymic);
        all = p->born != 0 ? TEXT("%s %u", all, p->born) : all;
        all = p->class_title.grade != 0
            ? TEXT("%s %u%s", all, p->class_title.grade, p->class_title.letter)
            : all;
        for (int role = 1; role <= ZHURNAL__V1__ROLE__ROLE_GUARDIAN; role++) {
            if (role != ZHURNAL__V1__ROLE__ROLE_PUPIL && (p->roles >> role & 1) != 0) {
                all = TEXT("%s %s", all,
                    protobuf_c_enum_descriptor_get_value(&zhurnal__v1__role__descriptor, role)
                            ->name +
                        strlen("ROLE_"));
            }
        }
        for (size_t k = 0; k < p->parent_count; k++) {
            all = p->parents[k].uncertainty != NULL
                ? TEXT("%s <%s?>", all, p->parents[k].uncertainty)
                : TEXT("%s <%s%s>", all, person_name_text(&notes, &p->parents[k].name),
                      p->parents[k].is_barred ? "!" : "");
        }
        all = TEXT("%s\n", all);
    }
    return all;
}

static void assert_people(const char *text, const char *expected)
{
    assert_int_equal(read_bytes(NULL, bytes_of_text(text)), STATUS_OK);
    const char *found = people();
    assert_string_equal(said(NOTE_FAULT), "");
    assert_string_equal(found, expected);
}

static void pasted_tables(void **state)
{
    static const char *const cases[][2] = {
        {"Список учащихся\n№\tФИО\tДата рождения\n1\tОрлов Глеб Максимович\t03.04.2015\nКлассный "
         "руководитель Лапина Вера Сергеевна\n",
            "Орлов|Глеб|Максимович 20150403\n"},
        {"№\tФИО\tПол\tДата рождения\n2\tСомова Ада\tж\t05.06.2015\n", "Сомова|Ада| 20150605\n"},
        {"Класс\tФИО\n5А\tТитов Марк\n5Б\tУварова Инна\n", "Титов|Марк| 5А\nУварова|Инна| 5Б\n"},
        {"Фомин Ян Кириллович\t01.02.2015\t5А\n", "Фомин|Ян|Кириллович 20150201 5А\n"},
        {"Магомедов Али\t01.02.2015\nМагомедов Али\t17.09.2015\n",
            "Магомедов|Али| 20150201\nМагомедов|Али| 20150917\n"},
        {"Д'Анджело Марко\t07.03.15\n", "Д'Анджело|Марко| 20150307\n"},
        {"Цой Вера Львовна\t07.03.2015\tЦой Инна\n", "Цой|Вера|Львовна 20150307 <Цой Инна>\n"},
        {"Имя\tОтчество\tФамилия\nЕгор\tПавлович\tШубин\n", "Шубин|Егор|Павлович\n"},
        {"1\tАлиева Анна Адамовна\t01.02.2015\tж\n", "Алиева|Анна|Адамовна 20150201\n"},
        {"5 б класс\n1. Ким Ян 01.02.2015\n2. 1алиев Хьасан\n3) ли ада 5В\n",
            "Ким|Ян| 20150201 5Б\nӀалиев|Хьасан| 5Б\nЛи|Ада| 5В\n"},
        {"Шубин\tЕгор\tПавлович\tМ\nСомова\tАда\t\tЖ\n", "Шубин|Егор|Павлович\nСомова|Ада|\n"},
        {"РОГОВ ЛЕВ\nГӀАЗИ ХЬАСАН\nПАК СУН\n", "Рогов|Лев|\nГӀази|Хьасан|\nПак|Сун|\n"},
        {"Ким Ян\tучитель\nЛи Ада\tсекретарь\n", "Ким|Ян| SUBJECT_TEACHER\nЛи|Ада| SECRETARY\n"},
        {"SURNAME,Name,Date of birth,Grade,Section\nSmith,Ann,3/25/2015,5,a\nLee,Bo,3/4/2015,5,a\n",
            "Smith|Ann| 20150325 5А\nLee|Bo| 20150304 5А\n"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_people(cases[i][0], cases[i][1]);
    }
}

static void a_workbook_with_pupils_and_staff(void **state)
{
    (void)state;
    assert_int_equal(read_bytes("f", saved_file("libreoffice.xlsx")), STATUS_OK);
    assert_string_equal(people(),
        "ГӀазиев|Ӏиса|АхӀмадович 20150307 5А <Газиева Хеда> <Газиев Ахмад>\n"
        "Ежова|Алёна| 20150601 5А <Ежова Ирина> <Ежов Игорь Петрович>\nД'Артаньян|Анна| 20150601 "
        "5А\n"
        "Лапина|Вера|Сергеевна 5А SUBJECT_TEACHER CLASS_TEACHER\nЛи|Ада| DEPUTY SUBJECT_TEACHER\n");
    assert_said(NOTE_NOT_READ, "column G: the column 'Отец Дата рождения' is not read");
    assert_said(NOTE_NOT_READ, "row 7: a row of totals");
    assert_said(NOTE_NOT_READ, "row 8: the row is not read");
    assert_said(NOTE_NOT_READ, "\"тайна\": the sheet is not read: it is hidden");
    assert_said(NOTE_NOT_READ, "\"пусто\": not read: it is empty");
    assert_said(NOTE_WARNING, "row 7: the total is 4, but the list above it has 3 people");
    assert_said(NOTE_WARNING, "row 6: the row is hidden");
    assert_said(NOTE_WARNING, "cell D3: Ким Ян is left out: the journal has no role 'завхоз'");
    assert_string_equal(
        people_list_shown(&list.tables[0], 3, 1, &options, &notes), "ГӀазиев · Ӏиса АхӀмадович");
    assert_string_equal(people_list_shown(&list.tables[0], 5, 2, &options, &notes), "01.06.2015");
}

static void every_letter_may_be_an_initial(void **state)
{
    (void)state;
    for (size_t i = 0; i < CAPITAL_COUNT; i++) {
        const char *x = capital(i);
        const char *names = TEXT("Ким Ян\nСомов %s. Л.\nОрлова Л.%s.\nЦой %s\nЛи Ада\n", x, x, x);
        const char *expected = TEXT(
            "Ким|Ян| 5А\nСомов|%s.|Л. 5А\nОрлова|Л.|%s. 5А\nЦой|%s| 5А\nЛи|Ада| 5А\n", x, x, x);
        assert_people(TEXT("5А\n%s", names), expected);
        assert_people(TEXT("5А\nФИО\n%s", names), expected);
        assert_people(TEXT("Класс;ФИО\n5А;Сомов %s. Л.\n", x), TEXT("Сомов|%s.|Л. 5А\n", x));
    }
    assert_people("5А\nКим ЯН\nЛи На\nЕдут В Лагерь\n", "Ким|Ян| 5А\nЛи|На| 5А\n");
}

static void classes_between_the_rows(void **state)
{
    (void)state;
    assert_people("Класс:;5А;Учитель:;Лапина Вера\n№;ФИО;Д.р.\n1;2;3\n1;Ким Ян;1.2.15\nИтого;1\n5 "
                  "Б класс\n№;ФИО;Д.р.\n1;Ли Ада;\n2;;\n",
        "Ким|Ян| 20150201 5А\nЛи|Ада| 5Б\n");
    assert_people("5Б класс\n№;ФИО\n1;Ким Ян\nКласс: 6а;Кл. руководитель: Лапина В.С.\n№;ФИО\n"
                  "1;Ли Ада\n2 группа\n2;Юн Лев\nКадетский класс\n1;Цой Ия\n",
        "Ким|Ян| 5Б\nЛи|Ада| 6А\nЮн|Лев| 6А\nЦой|Ия|\n");
    assert_people("5А\n№;ФИО\n1;Ким Ян\nСтароста: Ли Ада\n1;Ли Ада\nНа подвозе\n2;Юн Лев\n"
                  "Кадетский класс\n3;Цой Ия\n",
        "Ким|Ян| 5А\nЛи|Ада| 5А\nЮн|Лев| 5А\nЦой|Ия|\n");
    assert_people("Класс;ФИО\n5А;Ким Ян\n;Ли Ада\n5Б;Цой Вера\n;Юн Лев\n",
        "Ким|Ян| 5А\nЛи|Ада| 5А\nЦой|Вера| 5Б\nЮн|Лев| 5Б\n");
    assert_said(NOTE_WARNING, "read as the class above");
}

static void lists_side_by_side_or_stacked(void **state)
{
    static const char *const cases[][2] = {
        {"5А класс;;;5Б класс\n№;ФИО;;№;ФИО\n1;Ким Ян;;1;Ли Ада\n;;;2;Юн Лев\n",
            "Ким|Ян| 5А\nЛи|Ада| 5Б\nЮн|Лев| 5Б\n"},
        {"Список 5А класса\n№;ФИО;№;ФИО\n1;Ким Ян;2;Ли Ада\n", "Ким|Ян| 5А\nЛи|Ада| 5А\n"},
        {"Учителя\nФИО;;ФИО\nКим Ян;;Ли Ада\n",
            "Ким|Ян| SUBJECT_TEACHER\nЛи|Ада| SUBJECT_TEACHER\n"},
        {"5А;5Б;6А\nКим Ян;Ким Ада;Юн Лев\n", "Ким|Ян| 5А\nКим|Ада| 5Б\nЮн|Лев| 6А\n"},
        {"ФИО;Подпись\nЦой Ия\nЮн Лев\n5А\nФИО;Д.р.\nКим Ян\nФИО;подпись\nЛи Ада\n",
            "Ким|Ян| 5А\n"},
        {"Мальчики;Девочки\nКим Ян;Ким Ада\n", "Ким|Ян|\nКим|Ада|\n"},
        {"1;Ким Ян;3;Ким Ада\n2;Ли Ян;4;Ли Ада\n", "Ким|Ян|\nЛи|Ян|\nКим|Ада|\nЛи|Ада|\n"},
        {"Фамилия;Имя\nКим;Ян\nИмя;Фамилия\nАда;Ли\n", "Ким|Ян|\nЛи|Ада|\n"},
        {"5А\nФИО\nКим Ян\nЛи Ада\n5Б\n№;ФИО;Д.р.\n1;Юн Лев;1.2.15\nУчителя\nФИО;Адрес\nЦой "
         "Ия;Мира 1\n",
            "Ким|Ян| 5А\nЛи|Ада| 5А\nЮн|Лев| 20150201 5Б\nЦой|Ия| SUBJECT_TEACHER\n"},
        {"ФИО\nКим Ян\n5А класс\nФИО\nЛи Ада\n5Б класс\n", "Ким|Ян| 5А\nЛи|Ада| 5Б\n"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_people(cases[i][0], cases[i][1]);
    }
}

static void parents(void **state)
{
    (void)state;
    assert_people(
        "Ученик;;Мать;;Отец;\nФамилия;Имя;Фамилия;Имя;Фамилия;Имя\nКим;Ян;Ким;Ада;Ким;Лев\n",
        "Ким|Ян| <Ким Ада> <Ким Лев>\n");
    assert_people("ФИО;Родители (законные представители)\nКим Ян;мать: Ким Ада Львовна 89001234567 "
                  "отец: Ким Лев Ильич\nЛи Ада;нет\nЮн Лев;не указаны сведения\n",
        "Ким|Ян| <Ким Ада Львовна> <Ким Лев Ильич>\nЛи|Ада|\nЮн|Лев| <не указаны сведения?>\n");
    assert_people("ФИО;Д.р.;Родитель\nКим Ян;1.2.15;Ким Ада\nКим Ян;1.2.15;Ким Лев\nЛи Ада;;Ли "
                  "Инна\n;;Ли Олег\n",
        "Ким|Ян| 20150201 <Ким Ада> <Ким Лев>\nЛи|Ада| <Ли Инна> <Ли Олег>\n");
    assert_said(
        NOTE_WARNING, "row 5: the row names no pupil, so its parent is read as that of Ли Ада");
    /* Without a date of birth they may be namesakes, and neither mother may get the other's child.
     */
    assert_people("ФИО;Класс;Мать\nКим Ян;5А;Ким Ада\nКим Ян;5А;Ким Инна\n",
        "Ким|Ян| 5А <Ким Ада>\nКим|Ян| 5А <Ким Инна>\n");
    assert_int_equal(
        read_bytes("Ученики.csv", bytes_of_text("ФИО;Д.р.;Класс\nКим Ян;1.2.15;5А\n")), STATUS_OK);
    assert_int_equal(workbook_read(&book, "Родители.csv",
                         bytes_of_text("ФИО;Ребёнок;Класс\nКим Ада;Ким Ян;5а\n"), &notes),
        STATUS_OK);
    assert_string_equal(people(), "Ким|Ян| 20150201 5А <Ким Ада>\n");
}

static void only_a_parent_gains_a_diary(void **state)
{
    static const char *const cases[][2] = {
        {"ФИО;Родители\nКим Ян;Ким Ада, Почта России, г. Нижний Новгород, Цой Лев Ильич, ИП Цой\n",
            "Ким|Ян| <Ким Ада> <Цой Лев Ильич>\n"},
        {"ФИО;ФИО матери, место работы, телефон\nКим Ян;Ли Ада, Красный Октябрь, 89001234567\n",
            "Ким|Ян| <Ли Ада>\n"},
        {"ФИО;Мать\nКим Ян;та же\nЛи Ада;Детский дом\nЮн Лев;Анна Петровна\nЦой Ия;Анна Орлова\n",
            "Ким|Ян| <та же?>\nЛи|Ада| <Детский дом?>\nЮн|Лев| <Анна Петровна?>\n"
            "Цой|Ия| <Орлова Анна>\n"},
        {"ФИО;Мать;Отец\nКим Ян;Ким Ада;Ким Лев Ильич, лишён род. прав\n", "Ким|Ян| <Ким Ада>\n"},
        {"ФИО;Отец;Примечание\nКим Ян;Ким Лев;отец ограничен в правах\nЛи Ада;Ли Ян;ограничен "
         "слух\n",
            "Ким|Ян| <Ким Лев!>\nЛи|Ада| <Ли Ян>\n"},
        {"ФИО;Д.р.;Мать;Д.р.;Отец;Д.р.\nКим Ян;1.2.15;Ким Ада;1.1.85;Ким Лев;2.2.84\n",
            "Ким|Ян| 20150201 <Ким Ада> <Ким Лев>\n"},
        {"Горский Ян;Горская Ада\nЛи Ада;Цой Инна\n",
            "Горский|Ян| <Горская Ада>\nЛи|Ада| <Цой Инна>\n"},
        /* The list goes on in a second column, or has the class teacher there. */
        {"1;Ким Ян;16;Сомова Ада\n2;Ли Ада;17;Юн Лев\n", "Ким|Ян|\nЛи|Ада|\n"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_people(cases[i][0], cases[i][1]);
    }
    assert_said(NOTE_NOT_READ, "It has 'Сомова Ада' in row 1");
    assert_people("ФИО;Мать;Отец\nКим Ян;Почта России;лишён прав\n", "Ким|Ян| <Почта России?>\n");
    assert_said(NOTE_WARNING, "column C: no parent is read from the cell");
}

static void a_text_without_a_sign_of_a_name_is_uncertain(void **state)
{
    static const char *const uncertain[] = {"Сведения отсутствуют", "со слов матери",
        "СВЕДЕНИЯ ОТСУТСТВУЮТ", "Не Установлен", "Иванова умерла", "Рогов Илья погиб", "ИП Иванов",
        "ИП Орлов Глеб Ильич", "МБОУ Сосновская", "ООО Ромашка", "ул. Ленина", "Органы Опеки",
        "в разводе", "Проживает Отдельно"};
    static const char *const names[][2] = {{"рогова анна", "Рогова Анна"}, {"ЦОЙ ИННА", "Цой Инна"},
        {"Рогова Нуржигуль", "Рогова Нуржигуль"}, {"Цой И.Л.", "Цой И. Л."},
        {"цой ён ильинична", "Цой Ён Ильинична"}, {"Алиса Панина", "Панина Алиса"},
        {"Цой Карина", "Цой Карина"}};
    (void)state;
    for (size_t i = 0; i < sizeof uncertain / sizeof *uncertain; i++) {
        assert_people(TEXT("ФИО;Отец\nРогов Лев;%s\n", uncertain[i]),
            TEXT("Рогов|Лев| <%s?>\n", uncertain[i]));
    }
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        assert_people(
            TEXT("ФИО;Мать\nРогов Лев;%s\n", names[i][0]), TEXT("Рогов|Лев| <%s>\n", names[i][1]));
    }
    assert_people("ФИО;Фамилия отца;Имя отца\nЛи Ян;Нет таких;данных\nЛи Ада;Нгуен;Ван\n",
        "Ли|Ян| <Нет таких данных?>\nЛи|Ада| <Нгуен Ван>\n");
}

static void a_column_has_one_order_of_names(void **state)
{
    static const char *const cases[][2] = {
        {"ФИО;Класс\nАлиса Панина;5Б\n", "Панина|Алиса| 5Б\n"},
        {"Имя\nАлиса Цой\nМарк Ли\nСюань Ван\nАнна Мария Шмидт\nКим Ян Ильич\nЛев Орлов\n",
            "Цой|Алиса|\nЛи|Марк|\nВан|Сюань|\nШмидт|Анна Мария|\nКим|Ян|Ильич\nОрлов|Лев|\n"},
        {"Имя Фамилия;Мать\nСюань Ван;Мэй Ван\n", "Ван|Сюань| <Ван Мэй>\n"},
        {"Имя Фамилия\nОрлов Глеб\nПанина Алиса\n", "Орлов|Глеб|\nПанина|Алиса|\n"},
        {"ФИО;Отчество\nАлиса Панина;Львовна\n", "Панина|Алиса|Львовна\n"},
        {"Алиса;Панина;5Б\nМарк;Рогов;5Б\n", "Панина|Алиса| 5Б\nРогов|Марк| 5Б\n"},
        {"ФИО\nЦой Эвелина\n", "Цой|Эвелина|\n"},
        {"ФИО\nМарат Айсулу\n", "Марат|Айсулу|\n"},
        {"ФИО\nАлиса Панина\nМарк Рогов\nИя Цой\n", "Панина|Алиса|\nРогов|Марк|\nЦой|Ия|\n"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_people(cases[i][0], cases[i][1]);
    }
    assert_int_equal(notes.counts[NOTE_WARNING], 1);
    assert_said(NOTE_WARNING, "column A: the given name seems to come before the surname");
    assert_string_equal(
        people_list_shown(&list.tables[0], 1, 0, &options, &notes), "Панина · Алиса");
}

static void only_a_pupil_is_enrolled(void **state)
{
    static const char *const cases[][3] = {
        {"5А.csv", "ФИО\nКим Ян\nВыбывшие\nЛи Ада\n5Б класс\nЮн Лев\n", "Ким|Ян| 5А\nЮн|Лев| 5Б\n"},
        {"Выбывшие.csv", "ФИО\n5А класс\nЛи Ада\n", ""},
        {"f.csv", "Список без выбывших\nФИО\nЛи Ада\n", "Ли|Ада|\n"},
        {"f.csv",
            "ФИО;Дата выбытия;Примечание\nКим Ян;10.10.2026;\nЛи Ада;;выбыла\nЮн Лев выбыл;;\n"
            "Цой Ия;31.05.2027;\nПак Ия;;выбыла из лицея и прибыла к нам\n",
            "Цой|Ия|\nПак|Ия|\n"},
        {"f.csv", "ФИО;Родитель\nКим Ян;Ким Ада\nЛи Ада (выбыла);Ли Ия\n;Ли Лев\n",
            "Ким|Ян| <Ким Ада>\n"},
        {"f.csv", "ФИО\nПервая группа\nКим Ян\nРодительский комитет\nКим Ада\n", "Ким|Ян|\n"},
        {"f.csv", "Список родителей учащихся 5А класса\nФИО;Телефон\nКим Ада;1\n", ""},
        {"Родители.csv", "ФИО;Мать\nКим Ян;Ким Ада\n", "Ким|Ян| <Ким Ада>\n"},
        {"f.csv", "ФИО\nКим Ян\nКлассный руководитель\nЛапина Вера\n", "Ким|Ян|\n"},
        {"f.csv", "Список классных руководителей\nКласс;ФИО\n5В;Цой Ия\n",
            "Цой|Ия| 5В CLASS_TEACHER\n"},
        {"f.csv", "Классный руководитель\nЛапина Вера\nКим Ян\n", "Ким|Ян|\n"},
        {"5А.csv", "№;ФИО;Д.р.\nГруппа 1;;Цой И.Л.\n1;Ким Ян\n;Гр. 2\n;Английский язык\n1;Ли Ада\n",
            "Ким|Ян| 5А\nЛи|Ада| 5А\n"},
        {"f.html",
            "<table><tr><td>НАШИ УЧИТЕЛЯ<tr><td>ГОСТЕВАЯ КНИГА<tr><td>ДОСТУПНАЯ СРЕДА</table>"
            "<table><tr><td><td>Цой Ия Львовна<td>химия, высшая категория</table>",
            "Цой|Ия|Львовна SUBJECT_TEACHER\n"},
        {"f.csv", "ФИО;Предмет;Пед. стаж\nЦой Ия;химия;20\n", "Цой|Ия| SUBJECT_TEACHER\n"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_equal(read_bytes(cases[i][0], bytes_of_text(cases[i][1])), STATUS_OK);
        assert_string_equal(people(), cases[i][2]);
        assert_string_equal(said(NOTE_FAULT), "");
    }
}

static void headers_and_headings_with_more_in_them(void **state)
{
    (void)state;
    assert_people("Список 5А\n№;ФИО;Пол;Адрес;Телефон\n1;Ким Ян;м;Мира 1;2\n", "Ким|Ян| 5А\n");
    assert_people("Список 5А\n№;Ученик;Пол;Адрес\n1;Ким Ян;м;Мира 1\n", "Ким|Ян| 5А\n");
    assert_people("ФИО;1 смена;2 смена\nКим Ян;да;\n", "Ким|Ян|\n");
    assert_people("ФИО;Дата рождения / возраст;Класс, в котором обучается\nКим Ян;1.2.15;5А\n",
        "Ким|Ян| 20150201 5А\n");
    assert_people("№;ФИО;Д.р.\n5 «А» класс;;кл. рук. Лапина В.С.\n1;Ким Ян;\n;5Б класс;20 чел.\n"
                  "1;Ли Ада;\n",
        "Ким|Ян| 5А\nЛи|Ада| 5Б\n");
    assert_people("ФИО;Год рождения\nКим Ян;2015\n", "Ким|Ян|\n");
    assert_said(NOTE_NOT_READ, "'Год рождения' is not read");
    assert_people(
        "ФИО\nГлеб Орлов\nОрлов Максимович\nКим Ян\n", "Глеб|Орлов|\nОрлов|Максимович|\nКим|Ян|\n");
    assert_said(NOTE_WARNING, "'Глеб Орлов' is read as the surname 'Глеб'");
    assert_said(NOTE_WARNING, "the given name 'Максимович'");
    assert_int_equal(read_bytes("5Б.csv", bytes_of_text("5А класс\nФИО\nКим Ян\n")), STATUS_OK);
    assert_string_equal(people(), "Ким|Ян| 5А\n");
    assert_said(NOTE_WARNING, "is called '5Б', but this title says 5А");
}

static void what_is_uncertain_names_its_cell(void **state)
{
    static const char *const cases[][2] = {
        {"ФИО;Дата рождения\nКим Ян;01/02/2015\n", "row 2, column B: the date 01/02/2015 may be"},
        {"ФИО;Дата рождения\nКим;01.02.2015\n", "row 2, column A: 'Ким' does not have"},
        {"ФИО;Дата рождения;Класс\n;01.02.2015;5А\n", "row 2, column A: the surname is missing"},
        {"ФИО;Класс\nКим Ян;пятый\n", "row 2, column B: 'пятый' is not a class"},
        {"ФИО;Д.р.;;ФИО;Телефон\nКим Ян;;;Ким Ада\n", "column D: two columns"},
        {"ФИО;Класс;ФИО\nКим Ян;5А;Ким Ада\n", "column C: two columns"},
        {"ФИО учителя\nЦой Ия\nЮн Лев\nФИО;Д.р.\nЛи Ада;\n", "row 4: another list begins here"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_equal(read_bytes(NULL, bytes_of_text(cases[i][0])), STATUS_OK);
        (void)people();
        assert_said(NOTE_FAULT, cases[i][1]);
    }
    assert_people("День;Урок;Предмет\nпн;1;Русский язык\n", "");
    assert_said(NOTE_NOT_READ, "no column has the names");
}

static void a_person_may_say_what_columns_and_rows_mean(void **state)
{
    (void)state;
    assert_int_equal(
        read_bytes(NULL,
            bytes_of_text("ФИО;Д.р.;Кто приводит\nКим Ян;1.2.15;Ким Ада\nИтого Лев;;\nЛи Ада;;\n")),
        STATUS_OK);
    const struct sheet *sheet = &book.sheets[0];
    const struct table_choice chosen[] = {
        {sheet, 2, 0, ""}, {sheet, 3, 0, "parent"}, {sheet, 0, 3, "read"}, {sheet, 0, 4, ""}};
    const struct table_choices choices = {chosen, 4};
    options.finder.choices = &choices;
    const char *found = people();
    options.finder.choices = NULL;
    assert_string_equal(found, "Ким|Ян| <Ким Ада>\nИтого|Лев|\n");
    assert_said(NOTE_NOT_READ, "row 4: the row is not read");
}

#define PICK(random, ...)                              \
    ((const char *const[]){__VA_ARGS__})[random_below( \
        random, sizeof((const char *const[]){__VA_ARGS__}) / sizeof(char *))]

enum { COLUMNS = 6 };

static const char *line_of(
    const char *const cells[COLUMNS], const unsigned order[COLUMNS], const char *separator)
{
    const char *line = "";
    for (unsigned i = 0; i < COLUMNS; i++) {
        line = TEXT("%s%s%s", line, cells[order[i]], i + 1 < COLUMNS ? separator : "\r\n");
    }
    return line;
}

static void any_layout_gives_the_same_people(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 300; seed++) {
        struct random_stream r = {seed};
        unsigned order[COLUMNS] = {0};
        begin_anew();
        for (unsigned i = 1; i < COLUMNS; i++) {
            const unsigned other = random_below(&r, i + 1);
            order[i] = order[other];
            order[other] = i;
        }
        const char *separator = PICK(&r, ";", "\t", ",");
        const char *const head[] = {PICK(&r, "№ п/п", "N", ""),
            PICK(&r, "ФИО", "Ф.И.О. ученика", "фамилия имя отчество", "Full Name"),
            PICK(&r, "Дата рождения", "Д. р.", "ДАТА РОЖД.", "birth_date"),
            PICK(&r, "Класс", "Кл.", "class"), PICK(&r, "ФИО родителя", "Мать / отец", "Parent"),
            PICK(&r, "Пол", "Телефон родителя", "Дата зачисления")};
        const char *const first[] = {"1",
            PICK(&r, "ГӀазиев Ӏиса", "Г1азиев 1иса", " ГIАЗИЕВ  IИСА "),
            PICK(&r, "07.03.2015", "7.3.15", "42070", "2015-03-07"), PICK(&r, "5А", "5 а", "5-A"),
            "Газиева Хеда", "01.09.2026"};
        const char *const second[] = {"2",
            PICK(&r, "Ежова Алёна Игоревна", "Eжова Алёна Игоревна", "ежова алёна игоревна"),
            "01.06.2015", "5Б", PICK(&r, "", "-"), ""};
        const char *title = PICK(&r, "", "Список учащихся на 01.09.2026\n\n",
            "МБОУ СОШ № 3\nУтверждаю: директор Воронцова Н. П.\n");
        assert_people(TEXT("%s%s%s%s%s", title, line_of(head, order, separator),
                          line_of(first, order, separator), line_of(second, order, separator),
                          PICK(&r, "", "Итого: 2", "\n\nВсего учащихся 2\nДиректор ____")),
            "ГӀазиев|Ӏиса| 20150307 5А <Газиева Хеда>\nЕжова|Алёна|Игоревна 20150601 5Б\n");
        assert_string_equal(said(NOTE_WARNING), "");
    }
}

/* One class as lines of three cells. */
static size_t class_lines(struct random_stream *r, const char *lines[16], const char *class,
    bool is_below, const char **expected)
{
    static const char *const surnames[] = {"Рогов", "Панин", "Шубин", "Титов"};
    const bool is_turned = random_below(r, 2) == 0;
    const char *caption = TEXT(";%s%s", class, PICK(r, "", " класс", " класс (24 чел.)"));
    size_t count = 0;
    if (!is_below) {
        lines[count++] = TEXT("%s;", caption);
    }
    lines[count++] = is_turned ? "№;ФИО;Пол" : "№;ФИО;Дата рождения";
    for (unsigned i = 0, pupils = 2 + random_below(r, 3); i < pupils; i++) {
        if (random_below(r, 4) == 0) {
            lines[count++] = PICK(r, ";Группа 1;", "2 группа;;", "Гр. 2;;Цой И.Л.");
        }
        lines[count++] = TEXT("%u;%s Ян;%s", i + 1, surnames[i], is_turned ? "м" : "1.2.15");
        *expected =
            TEXT("%s%s|Ян|%s %s\n", *expected, surnames[i], is_turned ? "" : " 20150201", class);
    }
    if (is_below) {
        lines[count++] = TEXT("%s;", caption);
    }
    return count;
}

static void classes_stand_beside_or_below_each_other(void **state)
{
    static const char *const classes[] = {"5А", "5Б", "6А"};
    (void)state;
    for (uint64_t seed = 1; seed <= 200; seed++) {
        struct random_stream r = {seed};
        const bool is_beside = random_below(&r, 2) == 0;
        const bool is_below = !is_beside && random_below(&r, 2) == 0;
        const char *lines[3][16] = {{NULL}};
        const char *expected = "";
        const char *text = "";
        begin_anew();
        for (size_t k = 0; k < 3; k++) {
            const size_t count = class_lines(&r, lines[k], classes[k], is_below, &expected);
            for (size_t i = 0; i < count && !is_beside; i++) {
                text = TEXT("%s%s\n", text, lines[k][i]);
            }
        }
        const char *gap = PICK(&r, ";", ";;");
        for (unsigned i = 0; i < 16 * 3 && is_beside; i++) {
            const char *line = lines[i % 3][i / 3];
            text = TEXT("%s%s%s", text, line != NULL ? line : ";;", i % 3 == 2 ? "\n" : gap);
        }
        assert_people(text, expected);
    }
}

static void each_telephone_goes_to_its_parent(void **state)
{
    /* The headings and cells behind the pupil's, the parents' numbers, and a warning. */
    static const char *const cases[][4] = {
        {"Мать;Телефон", "Ким Ада;8 (900) 123-45-67", "+7 900 123-45-67;"},
        {"Мать;Тел.", "Ким Ада;+7\u00a0900\u00a0123–45–67", "+7 900 123-45-67;"},
        {"Мать;Тел.", "Ким Ада;900.120.00.00", "+7 900 120-00-00;"},
        {"Мать;Тел.", "Ким Ада;(8712) 22-33-45", "+7 871 222-33-45;"},
        {"Мать;Тел.", "Ким Ада;23456", "2-34-56;"},
        {"Мать;Тел.", "Ким Ада;+375 29 123-45-67", "+375291234567;"},
        {"Мать;Тел.", "Ким Ада;2-34-56, 89001234567 89007654321", "+7 900 123-45-67;"},
        {"Мать;Тел.", "Ким Ада;8 900 000-00-00", ";"},
        {"Мать;Тел.", "Ким Ада;8900123456", ";", "too few"},
        {"Мать;Тел.", "Ким Ада;890012345678901234567890", ";", "too many"},
        {"Мать;Тел.", "Ким Ада;8,90012E+10", ";", "too few"},
        {"Мать;Тел.", "Ким Ада;89001234567 (бабушка)", ";"},
        {"Мать;Телефон ученика", "Ким Ада;89001234567", ";"},
        {"Телефон;Мать", "89001234567;Ким Ада", ";"},
        {"Телефон родителя;Мать", "89001234567;Ким Ада", "+7 900 123-45-67;"},
        {"Мать;Тел.;Отец;Тел.", "Ким Ада;;Ким Лев;23456", ";2-34-56;"},
        {"Мать;Тел.;Отец;Тел.", "Ким Ада;;;23456", ";", "whose"},
        {"Мать;Отец;Тел. матери;Тел. отца", "Ким Ада;Ким Лев;;23456", ";2-34-56;"},
        {"Родитель 1;Родитель 2;Телефон родителя 2", "Ким Ада;Ким Лев;23456", ";2-34-56;"},
        {"Мать;Отец;Тел.", "Ким Ада;Ким Лев;23456", "2-34-56;;"},
        {"Мать;Отец;Тел.", "Ким Ада;Ким Лев;23456, 65432", "2-34-56;6-54-32;"},
        {"Мать;Отец;Тел.", "Ким Ада;Ким Лев;папа 23456 мама 65432", "6-54-32;2-34-56;"},
        {"Родители;Тел.", "Ким Ада Львовна, Ким Лев Ильич;23456 (папа)", ";2-34-56;"},
        {"Родители", "Ким Ада, Ким Лев, тел. 9001234567", ";+7 900 123-45-67;"},
        {"Родители", "мать: Ким Ада 8-900-123-45-67, Ким Лев", "+7 900 123-45-67;;"},
        {"Мать;Отец;Телефон 1;Телефон 2", "Ким Ада;Ким Лев;23456;65432", "2-34-56;6-54-32;"},
        {"Мать;Отец;Тел.", "Ким Ада (лишена прав);Ким Лев;23456, 65432", ";", "whose"},
        {"Родители", "Ким Ада Львовна, Пётр 89001234567", ";", "whose"},
        {"Мать;Тел.", "Ким Ада;89001234567 няня", ";"},
        {"Мать", "Ким Ада, 01.02.1985, 4510 123456", ";"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const char *text = TEXT("ФИО;%s\nКим Ян;%s\n", cases[i][0], cases[i][1]);
        const char *phones = "";
        assert_int_equal(read_bytes(NULL, bytes_of_text(text)), STATUS_OK);
        (void)people();
        assert_int_equal(list.count, 1);
        for (size_t k = 0; k < list.at[0].parent_count; k++) {
            const char *phone = list.at[0].parents[k].phone;
            phones = TEXT("%s%s;", phones, phone != NULL ? phone : "");
        }
        if (strcmp(phones, cases[i][2]) != 0 ||
            (cases[i][3] != NULL && strstr(said(NOTE_WARNING), cases[i][3]) == NULL)) {
            fail_msg("%s gives %s %s", text, phones, said(NOTE_WARNING));
        }
    }
}

static void any_way_to_type_a_number_gives_that_number(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 300; seed++) {
        struct random_stream r = {seed};
        begin_anew();
        const char *digits = TEXT("9%09u", random_below(&r, 1000000000));
        const char *typed = PICK(&r, "", "8", "7", "+7", "тел. 8");
        for (const char *at = digits; *at != '\0'; at++) {
            typed =
                TEXT("%s%s%c", typed, PICK(&r, "", "", " ", "-", "–", " (", ") ", "\u00a0"), *at);
        }
        const char *text = TEXT("ФИО;Мать;Телефон\nКим Ян;Ким Ада;%s\n", typed);
        assert_int_equal(read_bytes(NULL, bytes_of_text(text)), STATUS_OK);
        (void)people();
        assert_non_null(list.at[0].parents[0].phone);
        assert_string_equal(list.at[0].parents[0].phone,
            TEXT("+7 %.3s %.3s-%.2s-%s", digits, digits + 3, digits + 6, digits + 8));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(pasted_tables),
        TEST_WITH_FIXTURE(a_workbook_with_pupils_and_staff),
        TEST_WITH_FIXTURE(every_letter_may_be_an_initial),
        TEST_WITH_FIXTURE(classes_between_the_rows),
        TEST_WITH_FIXTURE(lists_side_by_side_or_stacked),
        TEST_WITH_FIXTURE(parents),
        TEST_WITH_FIXTURE(only_a_parent_gains_a_diary),
        TEST_WITH_FIXTURE(a_text_without_a_sign_of_a_name_is_uncertain),
        TEST_WITH_FIXTURE(a_column_has_one_order_of_names),
        TEST_WITH_FIXTURE(only_a_pupil_is_enrolled),
        TEST_WITH_FIXTURE(headers_and_headings_with_more_in_them),
        TEST_WITH_FIXTURE(what_is_uncertain_names_its_cell),
        TEST_WITH_FIXTURE(a_person_may_say_what_columns_and_rows_mean),
        TEST_WITH_FIXTURE(any_layout_gives_the_same_people),
        TEST_WITH_FIXTURE(classes_stand_beside_or_below_each_other),
        TEST_WITH_FIXTURE(each_telephone_goes_to_its_parent),
        TEST_WITH_FIXTURE(any_way_to_type_a_number_gives_that_number),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
