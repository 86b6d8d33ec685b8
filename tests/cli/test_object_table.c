/* JSON objects as tables. */
#include "cli/common/object_table.h"
#include "tests/lib/test.h"

#include <jansson.h>

#include <stdio.h>
#include <stdlib.h>

enum { WIDTH = 30 };

static void assert_table(const char *json, const char *wanted)
{
    char *text = NULL;
    size_t size;
    json_t *object = json_loads(json, 0, NULL);
    FILE *out = open_memstream(&text, &size);
    assert_non_null(object);
    assert_non_null(out);
    assert_int_equal(object_table_write(object, WIDTH, out), STATUS_OK);
    assert_int_equal(fclose(out), 0);
    assert_string_equal(text, wanted);
    free(text);
    json_decref(object);
}

static void fields_stand_above_lists(void **state)
{
    (void)state;
    assert_table(
        "{\"index\": \"12\", \"pupils\": [{\"person\": \"9\", \"name\": \"Анна\"},"
        " {\"person\": \"10\", \"left\": true}], \"days\": [1, 2], \"school\": {\"id\": 3}}",
        "field      value\n"
        "index      12\n"
        "days       [1,2]\n"
        "school.id  3\n"
        "\n"
        "pupils:\n"
        "person  name  left\n"
        "9       Анна\n"
        "10            true\n");
}

/* Otherwise a page with its lessons would be a thousand columns wide. */
static void a_list_that_is_too_wide_has_a_line_for_each_value(void **state)
{
    (void)state;
    assert_table(
        "{\"lessons\": [{\"topic\": \"Дроби\", \"marks\": [{\"mark\": {\"number\": 5}, \"of\": 41},"
        " {\"mark\": {\"number\": 4}, \"of\": 42}]}, {\"topic\": \"Проценты\"}]}",
        "field  value\n"
        "\n"
        "lessons 1\n"
        "topic                Дроби\n"
        "marks.1.mark.number  5\n"
        "marks.1.of           41\n"
        "marks.2.mark.number  4\n"
        "marks.2.of           42\n"
        "\n"
        "lessons 2\n"
        "topic      Проценты\n");
}

static void tabs_and_control_characters_become_spaces(void **state)
{
    (void)state;
    assert_table("{\"a\": \"x\\ty\\nz\\u009b\", \"b\": [{\"c\": \"\\t\\u001b[2J\"}]}",
        "field  value\n"
        "a      x y z \n"
        "\n"
        "b:\n"
        "c\n"
        "  [2J\n");
}

static void an_empty_object_has_no_rows(void **state)
{
    (void)state;
    assert_table("{}", "field  value\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(fields_stand_above_lists),
        cmocka_unit_test(a_list_that_is_too_wide_has_a_line_for_each_value),
        cmocka_unit_test(tabs_and_control_characters_become_spaces),
        cmocka_unit_test(an_empty_object_has_no_rows),
    };
    return cmocka_run_group_tests_name("cli/common/object_table", tests, NULL, NULL);
}
