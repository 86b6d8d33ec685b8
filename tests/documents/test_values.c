/* Dates, times, classes, roles and names as people and spreadsheets write them. */
#include "base/civil_day.h"
#include "documents/tables/person_name.h"
#include "documents/tables/values.h"
#include "proto/words/fold.h"
#include "proto/words/words.h"
#include "tests/documents/reading.h"
#include "tests/lib/random.h"

/* Each case is a text and what the function makes of it. "" means that it refuses the text. */
#define CHECK(function, ...)                                                        \
    do {                                                                            \
        static const char *const cases[][2] = {__VA_ARGS__};                        \
        for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {                 \
            assert_string_equal(TEXT("%s: %s", cases[i][0], function(cases[i][0])), \
                TEXT("%s: %s", cases[i][0], cases[i][1]));                          \
        }                                                                           \
    } while (0)

static struct value_dates known;

static const char *date_of(const char *text)
{
    uint32_t day;
    enum value_date_result result = value_date(text, &known, &day);
    return result == VALUE_DATE_OK ? TEXT("%u", day) : result == VALUE_DATE_AMBIGUOUS ? "?" : "";
}

static void dates(void **state)
{
    (void)state;
    known = (struct value_dates){.near = 20261226};
    CHECK(date_of, {"07.03.15", "20150307"}, {"02.11.2015 0:00", "20151102"},
        {"25.12.2014 г.", "20141225"}, {"42156", "20150601"}, {"42156,5", "20150601"},
        {"2015-03-07T00:00:00.000Z", "20150307"}, {"20150307", "20150307"},
        {"«7» марта 2015 года", "20150307"}, {"07-Mar-15", "20150307"},
        {"March 7, 2015", "20150307"}, {"7,3,2015", "20150307"}, {"01.09.79", "19790901"},
        {"25/12/2014", "20141225"}, {"12/25/2014", "20141225"}, {"03/03/2015", "20150303"},
        {"01/02/2015", "?"}, {"102.11.2015", ""}, {"31.02.2015", ""}, {"12.25.2014", ""},
        {"2015", ""}, {"02.09", ""}, {"март 2015", ""}, {"1.2.215", ""}, {"", ""}, {"5А", ""});
    value_dates_learn(&known, "12/25/2014");
    CHECK(date_of, {"01/02/2015", "20150102"}, {"01.02.2015", "20150201"});
    value_dates_learn(&known, "25/12/2014");
    assert_int_equal(
        value_date_at("01/02/2015", &known, (struct place){"f", "5А", 7, 3}, &notes), 0);
    assert_said(NOTE_FAULT, "cell C7: the date 01/02/2015 may be 01.02.2015 or 02.01.2015");
    known = (struct value_dates){.year_begins = 20260901};
    CHECK(date_of, {"02.09", "20260902"}, {"12 янв", "20270112"}, {"пн 7.09", "20260907"});
}

static void every_day_in_every_form(void **state)
{
    (void)state;
    known = (struct value_dates){.near = 20261226, .order = VALUE_DAY_FIRST};
    struct random_stream random = {1};
    for (int i = 0; i < 2000; i++) {
        const int64_t number = (int64_t)random_below(&random, 30000) - 7000;
        const uint32_t day = civil_day_of_number(number);
        const unsigned d = day % 100;
        const unsigned m = day / 100 % 100;
        const unsigned y = day / 10000;
        const char *const forms[] = {TEXT("%02u.%02u.%u", d, m, y),
            TEXT("%u.%u.%02u", d, m, y % 100), TEXT("%u-%02u-%02u 00:00:00", y, m, d),
            TEXT("%u/%u/%u", d, m, y),
            TEXT("%u %s %u г.", d, words_of(WORDS_MONTH_IN_DATE, m)->screen, y),
            TEXT("%d", (int)number + 25569)};
        for (size_t k = 0; k < sizeof forms / sizeof *forms; k++) {
            assert_string_equal(date_of(forms[k]), TEXT("%u", day));
        }
    }
}

static const char *time_of(const char *text)
{
    unsigned minutes;
    return value_time(text, &minutes) ? TEXT("%u:%02u", minutes / 60, minutes % 60) : "";
}

static const char *range_of(const char *text)
{
    unsigned from;
    unsigned to;
    return value_range(text, &from, &to) ? TEXT("%u-%u", from, to) : "";
}

static const char *number_of(const char *text)
{
    unsigned number;
    return value_number(text, &number) ? TEXT("%u", number) : "";
}

static void numbers_times_and_ranges(void **state)
{
    (void)state;
    CHECK(number_of, {"5.0", "5"}, {"5,00", "5"}, {"1 200", "1200"}, {"4.2156E+04", "42156"},
        {"4.5", ""}, {"1,000", ""}, {"-1", ""}, {"99999999999", ""});
    CHECK(time_of, {"8:30:00", "8:30"}, {"9.20", "9:20"}, {"9.2", "9:20"}, {"10", "10:00"},
        {"9-20", "9:20"}, {"1:15 PM", "13:15"}, {"0.354166667", "8:30"}, {"09.окт", "9:10"},
        {"1899-12-30 08:30:00", "8:30"}, {"25:00", ""}, {"8:61", ""}, {"830", ""}, {"", ""});
    CHECK(range_of, {"3", "3-3"}, {"1 – 9", "1-9"}, {"с 1 по 4", "1-4"}, {"10-11 кл.", "10-11"},
        {"01.сен", "1-9"}, {"01.май", "1-5"}, {"2026-09-05", "5-9"}, {"9-Jan", "1-9"},
        {"46266", "1-9"}, {"9-1", ""}, {"1-", ""}, {"1,5", ""});
}

static const char *class_of(const char *text)
{
    struct class_title title;
    return value_class(text, &title) ? TEXT("%u%s", title.grade, title.letter) : "";
}

static const char *class_within(const char *text)
{
    struct class_title title;
    return value_class_within(text, &title) ? TEXT("%u%s", title.grade, title.letter) : "";
}

static const char *role_of(const char *text)
{
    Zhurnal__V1__Role role;
    return value_role(text, &role)
        ? protobuf_c_enum_descriptor_get_value(&zhurnal__v1__role__descriptor, (int)role)->name
        : "";
}

static const char *period_of(const char *text)
{
    struct value_period period;
    return value_period(text, &period)
        ? TEXT("%s %u", words_of(WORDS_PERIOD_KIND, period.kind)->name, period.number)
        : "";
}

static void words_of_a_school(void **state)
{
    (void)state;
    CHECK(class_of, {"5A", "5А"}, {"5a", "5А"}, {"5 б", "5Б"}, {"5-В", "5В"}, {"5 «Г»", "5Г"},
        {"5\"е\" класс", "5Е"}, {"5-й класс", "5"}, {"10 ИТ", "10ИТ"}, {"5-1", "5-1"}, {"5.0", "5"},
        {"13А", ""}, {"А5", ""}, {"5А, 5Б", ""}, {"2026-01-05", ""}, {"1 четверть", ""});
    CHECK(class_within, {"Список 5 \"А\" класса МБОУ СОШ № 3 на 01.09.2026", "5А"},
        {"Класс: 7б", "7Б"}, {"список_11А", "11А"}, {"Списки 5–7 классов", ""}, {"5А и 5Б", ""},
        {"Список на 1.09.2026 г.", ""}, {"Лист1", ""}, {"1 четверть", ""});
    CHECK(role_of, {"Student", "ROLE_PUPIL"}, {"УЧЕНИЦА", "ROLE_PUPIL"},
        {"parent", "ROLE_GUARDIAN"}, {"учитель химии", "ROLE_SUBJECT_TEACHER"},
        {"Зам. директора по УВР", "ROLE_DEPUTY"}, {"заместитель директора по АХЧ", ""},
        {"советник директора", ""}, {"педагог-психолог", ""});
    CHECK(period_of, {"II четв.", "QUARTER 2"}, {"2-й триместр", "TRIMESTER 2"},
        {"Итог за 1 полугодие", "HALF_YEAR 1"}, {"Годовая", "YEAR 0"}, {"Итог", "OVERALL 0"},
        {"III", "UNSPECIFIED 3"}, {"2", ""}, {"четверть", ""}, {"Пол", ""});
    assert_true(value_is("Ф.И.O.", "имя|фио"));
    assert_false(value_is("Фиона", "имя|фио"));
}

static const char *written(enum person_name_result result, const struct person_name *name)
{
    return result >= PERSON_NAME_ONE_WORD
        ? ""
        : TEXT("%s|%s|%s%s", name->surname, name->given, name->patronymic,
              result != PERSON_NAME_OK ? "?" : "");
}

static const char *name_of(const char *text)
{
    struct person_name name;
    return written(person_name_split(&arena, text, &name), &name);
}

static const char *joined(const char *surname, const char *given, const char *patronymic)
{
    struct person_name name;
    return written(person_name_join(&arena, surname, given, patronymic, &name), &name);
}

static void names(void **state)
{
    (void)state;
    CHECK(name_of, {"2. 1алиев Хьасан", "Ӏалиев|Хьасан|"},
        {"Г1азиев 1иса Ах1мадович", "ГӀазиев|Ӏиса|АхӀмадович"}, {"ГIАЗИЕВ IИСА", "ГӀазиев|Ӏиса|"},
        {"Д'АРТАНЬЯН АННА-МАРИЯ", "Д'Артаньян|Анна-Мария|"}, {"Eжова Aлёна", "Ежова|Алёна|"},
        {"Асан уулу Бакыт", "Асан уулу|Бакыт|"}, {"Бакыт Асан уулу", "Асан уулу|Бакыт|"},
        {"ГАСАНОВ ЭМИН РАШИД ОГЛЫ", "Гасанов|Эмин|Рашид оглы"},
        {"Алиева Лейла Тофик-кызы", "Алиева|Лейла|Тофик-кызы"}, {"Нгуен Ван Ань", "Нгуен|Ван|Ань"},
        {"фон Берг Ада", "фон Берг|Ада|"}, {"петрова - водкина анна", "Петрова-Водкина|Анна|"},
        {"Анна Петровна Иванова", "Иванова|Анна|Петровна"},
        {"Мицкевич Иван Ильич", "Мицкевич|Иван|Ильич"}, {"Ким Ян -", "Ким|Ян|"},
        {"McDonald, Ian", "McDonald|Ian|"}, {"Коваль Iван", "Коваль|Іван|"},
        {"И.И. Иванов", "Иванов|И.|И.?"}, {"Иванова (Петрова) Анна", "Иванова|Анна|?"},
        {"0рлов Глеб", "0рлов|Глеб|?"}, {"Нгуен Тхи Ван Ань", "Нгуен|Тхи Ван|Ань?"}, {"Иванов", ""},
        {"???? ????", ""}, {"-", ""});
    assert_string_equal(joined("Белкин Артём Денисович", "", ""), "Белкин|Артём|Денисович");
    assert_string_equal(joined("Жуков", "Пётр Ильич", ""), "Жуков|Пётр|Ильич");
    assert_string_equal(joined("Жуков Пётр", "", "Ильич"), "Жуков|Пётр|Ильич");
    assert_string_equal(joined("Сомова", "Анна Мария", "нет"), "Сомова|Анна Мария|");
    assert_string_equal(joined("", "Анна", ""), "");
}

static void folding(void **state)
{
    static const char *const same[][2] = {{"Ёлкина  Майя", "елкина маи\xCC\x86я"},
        {"ГӀазиев", "Г1АЗИЕВ"}, {"ГIазиев", "Гlазиев"}, {"Eжова", "Ежова"},
        {"Д’Анджело", "Д'Анджело"}, {"Петрова – Водкина", "Петрова-Водкина"},
        {"Ива\xCC\x81нов", "Иванов"}};
    static const char *const other[][2] = {
        {"Газиев", "ГӀазиев"}, {"Lila", "Ilia"}, {"Майя", "Маия"}};
    char a[FOLD_SIZE];
    char b[FOLD_SIZE];
    (void)state;
    for (size_t i = 0; i < sizeof same / sizeof *same; i++) {
        assert_string_equal(fold_name(same[i][0], a), fold_name(same[i][1], b));
    }
    for (size_t i = 0; i < sizeof other / sizeof *other; i++) {
        assert_string_not_equal(fold_name(other[i][0], a), fold_name(other[i][1], b));
    }
    assert_true(fold_begins("ГӀазиев Ӏиса", "ГIаз") && fold_begins("ГӀазиев Ӏиса", "г1аз") &&
        fold_begins("ГӀазиев Ӏиса", "Газиев иса"));
    assert_true(fold_begins("Ёлкина", "елк") && fold_begins("Ӏиса", "Ӏ") && fold_begins("Ким", ""));
    assert_false(fold_begins("Иса", "Ӏ") || fold_begins("Газиев", "азиев"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(dates),
        TEST_WITH_FIXTURE(every_day_in_every_form),
        TEST_WITH_FIXTURE(numbers_times_and_ranges),
        TEST_WITH_FIXTURE(words_of_a_school),
        TEST_WITH_FIXTURE(names),
        TEST_WITH_FIXTURE(folding),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
