/* docs/api/events.md is what zhurnalctl prints. Run from the project's root, as make does. */
#include "cli/other/events_table.h"
#include "tests/lib/test.h"

#include <stdlib.h>
#include <string.h>

static char *read_file(FILE *file)
{
    char *text = NULL;
    size_t size = 0;
    assert_non_null(file);
    assert_true(getdelim(&text, &size, '\0', file) > 0);
    (void)fclose(file);
    return text;
}

static void the_document_is_the_table_of_the_validator(void **state)
{
    (void)state;
    char *printed = NULL;
    size_t size;
    FILE *out = open_memstream(&printed, &size);
    assert_non_null(out);
    assert_int_equal(events_table_write_markdown(out), STATUS_OK);
    (void)fclose(out);
    char *document = read_file(fopen("docs/api/events.md", "r"));
    if (strcmp(printed, document) != 0) {
        fail_msg("write it anew: zhurnalctl events -o markdown > docs/api/events.md");
    }
    free(document);
    free(printed);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_document_is_the_table_of_the_validator),
    };
    return cmocka_run_group_tests_name("cli/other/events", tests, NULL, NULL);
}
