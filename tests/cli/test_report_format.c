/* A report as CSV, JSON and a table. */
#include "cli/school/report_format.h"
#include "tests/lib/test.h"

#include <stdlib.h>
#include <string.h>

static char text_cell[] = "=1+1; \"5А\"";
static char first[] = "Класс";
static char second[] = "Среднее";
static char third[] = "Долгов";

static Zhurnal__V1__Value values[] = {
    {.base = PROTOBUF_C_MESSAGE_INIT(&zhurnal__v1__value__descriptor),
        .value_case = ZHURNAL__V1__VALUE__VALUE_TEXT,
        .text = text_cell},
    {.base = PROTOBUF_C_MESSAGE_INIT(&zhurnal__v1__value__descriptor),
        .value_case = ZHURNAL__V1__VALUE__VALUE_DECIMAL,
        .decimal = -5},
    {.base = PROTOBUF_C_MESSAGE_INIT(&zhurnal__v1__value__descriptor)},
};
static Zhurnal__V1__Value *cells[] = {&values[0], &values[1], &values[2]};
static char *columns[] = {first, second, third};

static void expect(enum report_format format, const char *wanted)
{
    Zhurnal__V1__RunReportResponse part = ZHURNAL__V1__RUN_REPORT_RESPONSE__INIT;
    Zhurnal__V1__Row row = ZHURNAL__V1__ROW__INIT;
    Zhurnal__V1__Row *rows[] = {&row};
    struct report_writer writer;
    char *text;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    assert_non_null(out);
    row.values = cells;
    row.n_values = 3;
    part.rows = rows;
    part.n_rows = 1;
    part.columns = columns;
    part.n_columns = 3;
    report_writer_init(&writer, format, out);
    assert_int_equal(report_writer_add(&writer, &part), STATUS_OK);
    part.n_columns = 0; /* Only the first message has them. */
    assert_int_equal(report_writer_add(&writer, &part), STATUS_OK);
    assert_int_equal(report_writer_end(&writer), STATUS_OK);
    assert_int_equal(fclose(out), 0);
    assert_string_equal(text, wanted);
    free(text);
}

/* A byte order mark, semicolons, a decimal comma; and no text becomes a formula. */
static void csv_opens_in_a_russian_excel(void **state)
{
    (void)state;
    expect(REPORT_CSV,
        "\xEF\xBB\xBF\"Класс\";\"Среднее\";\"Долгов\"\r\n"
        "\"'=1+1; \"\"5А\"\"\";-0,05;\r\n"
        "\"'=1+1; \"\"5А\"\"\";-0,05;\r\n");
}

static void json_has_an_object_for_each_row(void **state)
{
    (void)state;
    expect(REPORT_JSON,
        "{\"Класс\":\"=1+1; \\\"5А\\\"\",\"Среднее\":-0.05,\"Долгов\":null}\n"
        "{\"Класс\":\"=1+1; \\\"5А\\\"\",\"Среднее\":-0.05,\"Долгов\":null}\n");
}

static void numbers_are_aligned_to_the_right(void **state)
{
    (void)state;
    expect(REPORT_TABLE,
        "Класс       Среднее  Долгов\n"
        "=1+1; \"5А\"    -0,05\n"
        "=1+1; \"5А\"    -0,05\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(csv_opens_in_a_russian_excel),
        cmocka_unit_test(json_has_an_object_for_each_row),
        cmocka_unit_test(numbers_are_aligned_to_the_right),
    };
    return cmocka_run_group_tests_name("cli/school/report_format", tests, NULL, NULL);
}
