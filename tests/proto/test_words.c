/* The tables of words and scales. */
#include "proto/words/scales.h"
#include "proto/words/words.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

enum { TEXT_SIZE = 1024, MONTHS = 12, WEEKDAYS = 7, TEN = 10 };

#define COLUMN(name) offsetof(struct words_row, name)

static const char *cell(enum words_list list, uint32_t value, size_t column)
{
    const char *word;
    memcpy(&word, (const char *)words_of(list, value) + column, sizeof word);
    return word;
}

/* Compares the words of the values from 1 on, each followed by '|'. Later values may be added. */
static void assert_column(enum words_list list, size_t column, const char *expected)
{
    char text[TEXT_SIZE] = "";
    uint32_t value = 1;
    for (const char *bar = expected; (bar = strchr(bar, '|')) != NULL; bar++) {
        size_t used = strlen(text);
        snprintf(text + used, sizeof text - used, "%s|", cell(list, value++, column));
    }
    assert_string_equal(text, expected);
}

/* Journals hold the hashes of printouts with these words. If this fails, put the word back. */
static void the_printed_words_never_change(void **state)
{
    (void)state;
    assert_column(WORDS_MARK_KIND, COLUMN(printout), "|||долг|||");
    assert_column(WORDS_MARK_KIND, COLUMN(printout_short), "|зач|нез|•|н/а|осв|");
    assert_column(WORDS_ATTENDANCE_CODE, COLUMN(printout), "не был на уроке|опоздал|");
    assert_column(WORDS_ATTENDANCE_CODE, COLUMN(printout_short), "Н|ОП|");
    assert_column(
        WORDS_CORRECTION_REASON, COLUMN(printout), "ошибка при вводе|пересдача|пришёл позже||");
    assert_column(WORDS_WORK_KIND, COLUMN(printout_short), "|к/р|дикт|изл|соч|л/р|с/р|");
    assert_column(
        WORDS_PERIOD_KIND, COLUMN(printout), "четверть|триместр|полугодие|год|экзамен|итог|");
    assert_column(WORDS_PERIOD_KIND, COLUMN(printout_short), "четв.|трим.|пол.|Год|Экз.|Итог|");
    assert_column(WORDS_SUBJECT_KIND, COLUMN(printout), "Внеурочная деятельность|Кружок|ГПД|");
    /* A seventh period is printed without its number. */
    assert_column(WORDS_PERIOD_NUMBER, COLUMN(printout), "I|II|III|IV|V|VI||");
    assert_column(WORDS_MONTH, COLUMN(printout),
        "январь|февраль|март|апрель|май|июнь|"
        "июль|август|сентябрь|октябрь|ноябрь|декабрь|");
    assert_column(WORDS_WEEKDAY, COLUMN(printout),
        "Понедельник|Вторник|Среда|Четверг|"
        "Пятница|Суббота|Воскресенье|");
    for (enum words_list list = 0; list < WORDS_LISTS; list++) {
        assert_string_equal(words_of(list, 0)->printout, "");
        assert_string_equal(words_of(list, 0)->printout_short, "");
    }
}

static void the_words_of_reports_stay_as_programs_know_them(void **state)
{
    (void)state;
    assert_column(WORDS_MARK_KIND, COLUMN(report_short), "|зач|незач|.|н/а|осв.|");
    assert_column(WORDS_ATTENDANCE_CODE, COLUMN(report_short), "Н|ОП|");
    assert_column(WORDS_CORRECTION_REASON, COLUMN(report),
        "описка|работа переоценена|ученик пришёл позже|другая|");
    assert_column(
        WORDS_PERIOD_KIND, COLUMN(report), "четверть|триместр|полугодие|год|экзамен|итог|");
}

static void assert_filled(enum words_list list, uint32_t value, const size_t *columns)
{
    for (; *columns != 0; columns++) {
        if (cell(list, value, *columns)[0] == '\0') {
            fail_msg(
                "words.def: the row %s of list %d lacks a word", words_of(list, value)->name, list);
        }
    }
}

static void assert_row(enum words_list list, const ProtobufCEnumValue *value)
{
    const struct words_row *row = words_of(list, (uint32_t)value->value);
    if (row->name[0] == '\0') {
        fail_msg("words.def has no row for %s", value->name);
    }
    assert_ptr_equal(words_named(list, row->name), row);
}

static void every_value_of_the_contract_has_its_row(void **state)
{
    static const struct {
        enum words_list list;
        int first; /* The values before this one have a row without words. */
        const ProtobufCEnumDescriptor *type;
        size_t columns[TEN]; /* Those that the programs show for every value. */
    } enums[] = {
        {WORDS_MARK_KIND, ZHURNAL__V1__MARK_KIND__MARK_KIND_PASSED,
            &zhurnal__v1__mark_kind__descriptor,
            {COLUMN(screen), COLUMN(screen_short), COLUMN(printout_short), COLUMN(notification),
                COLUMN(report_short)}},
        {WORDS_ATTENDANCE_CODE, 1, &zhurnal__v1__attendance_code__descriptor,
            {COLUMN(screen), COLUMN(screen_short), COLUMN(printout_short), COLUMN(notification),
                COLUMN(report), COLUMN(report_short)}},
        {WORDS_ABSENCE_REASON, 1, &zhurnal__v1__absence_reason__descriptor,
            {COLUMN(screen), COLUMN(screen_short)}},
        {WORDS_CORRECTION_REASON, 1, &zhurnal__v1__correction_reason__descriptor,
            {COLUMN(screen), COLUMN(report)}},
        {WORDS_YEAR_DECISION, 1, &zhurnal__v1__year_decision__descriptor,
            {COLUMN(screen), COLUMN(report)}},
        {WORDS_LEAVING_REASON, 1, &zhurnal__v1__leaving_reason__descriptor,
            {COLUMN(screen), COLUMN(report)}},
        {WORDS_SUBJECT_KIND, 1, &zhurnal__v1__subject_kind__descriptor,
            {COLUMN(screen), COLUMN(printout)}},
        {WORDS_WORK_KIND, 1, &zhurnal__v1__work_kind__descriptor,
            {COLUMN(screen), COLUMN(screen_short), COLUMN(report)}},
        {WORDS_PERIOD_KIND, 1, &zhurnal__v1__period_kind__descriptor,
            {COLUMN(screen), COLUMN(printout), COLUMN(printout_short), COLUMN(report)}},
    };
    (void)state;
    for (size_t i = 0; i < sizeof enums / sizeof *enums; i++) {
        for (unsigned k = 0; k < enums[i].type->n_values; k++) {
            const ProtobufCEnumValue *value = &enums[i].type->values[k];
            assert_row(enums[i].list, value);
            if (value->value >= enums[i].first) {
                assert_filled(enums[i].list, (uint32_t)value->value, enums[i].columns);
            }
        }
    }
}

static void every_month_and_weekday_has_its_row(void **state)
{
    (void)state;
    for (uint32_t n = 1; n <= MONTHS; n++) {
        assert_filled(WORDS_MONTH, n, (size_t[]){COLUMN(screen), COLUMN(screen_short), 0});
        assert_filled(WORDS_MONTH_IN_DATE, n,
            (size_t[]){COLUMN(screen), COLUMN(screen_short), COLUMN(notification), 0});
    }
    for (uint32_t n = 1; n <= WEEKDAYS; n++) {
        assert_filled(WORDS_WEEKDAY, n, (size_t[]){COLUMN(screen), COLUMN(screen_short), 0});
    }
}

static void an_unknown_value_has_no_words(void **state)
{
    (void)state;
    assert_string_equal(words_of(WORDS_MONTH, MONTHS + 1)->printout, "");
    assert_string_equal(words_of(WORDS_WEEKDAY, UINT32_MAX)->printout, "");
    assert_string_equal(words_named(WORDS_MARK_KIND, "QUARTER")->report, "");
    assert_string_equal(words_named(WORDS_MARK_KIND, NULL)->report, "");
}

static void periods_and_marks_are_written_for_print(void **state)
{
    char text[WORDS_SIZE];
    Zhurnal__V1__PeriodDefined period = {
        .period_kind = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_HALF_YEAR, .number = 2};
    Zhurnal__V1__Mark mark = {.mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER, .number = 4};
    (void)state;
    assert_string_equal(words_period(&period, text), "II полугодие");
    period.number = TEN;
    assert_string_equal(words_period(&period, text), "полугодие");
    period = (Zhurnal__V1__PeriodDefined){
        .period_kind = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR, .number = 1};
    assert_string_equal(words_period(&period, text), "год");
    assert_string_equal(words_mark(&mark, text), "4");
    mark.mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_FAILED;
    assert_string_equal(words_mark(&mark, text), "нез");
    assert_string_equal(words_mark(NULL, text), "");
}

/* ---- scales ---- */

static void every_scale_of_the_contract_has_its_row(void **state)
{
    const ProtobufCEnumDescriptor *type = &zhurnal__v1__scale__descriptor;
    (void)state;
    assert_null(scales_find(ZHURNAL__V1__SCALE__SCALE_UNSPECIFIED, UINT32_MAX));
    for (unsigned i = 1; i < type->n_values; i++) {
        const struct scale *scale = scales_find((uint32_t)type->values[i].value, UINT32_MAX);
        if (scale == NULL) {
            fail_msg("scales.def has no row for %s", type->values[i].name);
            return;
        }
        assert_true(scale->has_pass || scales_has_number(scale, scale->lowest));
        assert_in_range(scale->highest, scale->lowest, UINT8_MAX - 1); /* Facts keep one byte. */
        assert_ptr_equal(scales_find(scale->value, scale->level), scale);
        assert_null(scales_find(scale->value, scale->level - 1));
    }
}

/* Stored entries were judged by these rows, and must get the same verdicts again. */
static void the_released_scales_never_change(void **state)
{
    enum { LAST_OF_TWO_SCALES = 9, FAR = 60 };
    const struct scale *five = scales_find(ZHURNAL__V1__SCALE__SCALE_FIVE, 1);
    const struct scale *pass = scales_find(ZHURNAL__V1__SCALE__SCALE_PASS, 1);
    (void)state;
    for (uint32_t n = 0; n <= UINT8_MAX; n++) {
        assert_int_equal(scales_has_number(five, n), n >= 2 && n <= 5);
        assert_false(scales_has_number(pass, n));
        assert_int_equal(scales_find(n, LAST_OF_TWO_SCALES) != NULL, n == 1 || n == 2);
    }
    assert_true(pass->has_pass && !five->has_pass);
    assert_int_equal(five->far_hundredths, FAR);
    assert_ptr_equal(five, &scales[0]);
    assert_string_equal(five->import_name, "five");
    assert_string_equal(pass->import_name, "pass");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_printed_words_never_change),
        cmocka_unit_test(the_words_of_reports_stay_as_programs_know_them),
        cmocka_unit_test(every_value_of_the_contract_has_its_row),
        cmocka_unit_test(every_month_and_weekday_has_its_row),
        cmocka_unit_test(an_unknown_value_has_no_words),
        cmocka_unit_test(periods_and_marks_are_written_for_print),
        cmocka_unit_test(every_scale_of_the_contract_has_its_row),
        cmocka_unit_test(the_released_scales_never_change),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
