/* A workbook has all its cells, or it is an error. */
#include "documents/export/spreadsheet.h"
#include "tests/documents/reading.h"
#include "tests/lib/random.h"

#include <signal.h>
#include <sys/resource.h>

enum { ROWS = 300, BOOK_SIZE = 1 << 20 };

static const char *const titles[] = {"Тема", "Отметка"};

static int finish_and_read(struct spreadsheet *written)
{
    FILE *file;
    int status = spreadsheet_finish(written, &file, NULL);
    if (status == STATUS_OK) {
        uint8_t *data = arena_alloc(&arena, BOOK_SIZE);
        assert_int_equal(fseek(file, 0, SEEK_SET), 0);
        size_t size = fread(data, 1, BOOK_SIZE, file);
        assert_int_equal(fclose(file), 0);
        assert_int_equal(read_bytes("f", bytes_of(data, size)), STATUS_OK);
    }
    return status;
}

/* The disk takes nothing while one row is written. Within a long text, that leaves good XML. */
static void a_disk_that_was_full_for_a_moment_is_an_error(void **state)
{
    struct rlimit usual;
    (void)state;
    (void)signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &usual), 0);
    const struct rlimit none = {0, usual.rlim_max};
    const struct spreadsheet_value row[] = {
        spreadsheet_text(TEXT("%09000d", 1)), spreadsheet_number(5)};
    for (unsigned full = 1; full < 10; full++) {
        FILE *file;
        struct spreadsheet *written = spreadsheet_create();
        struct spreadsheet_tab *tab = spreadsheet_add_tab(written, "Уроки", titles, 2);
        for (unsigned i = 0; i <= 10; i++) {
            (void)setrlimit(RLIMIT_FSIZE, i == full ? &none : &usual);
            spreadsheet_add_row(tab, row, 2);
        }
        assert_int_equal(spreadsheet_finish(written, &file, NULL), STATUS_IO);
    }
}

static void no_text_or_number_costs_a_row(void **state)
{
    static const char *const pieces[] = {"я", " ", "\r", "\n", "\t", "\x01", "\x7F", "\xC2\x85",
        "<", "&", "]]>", "<r>", "</r>", "_x0041", "_", "\xEF\xBF\xBE", "\xEF\xBF\xBF",
        "\xF0\x9F\x98\x80", "\xED\xA0\x80", "\xD1", "\xFF"};
    struct random_stream random = {41};
    (void)state;
    struct spreadsheet *written = spreadsheet_create();
    struct spreadsheet_tab *tab = spreadsheet_add_tab(written, "Уроки", titles, 2);
    for (unsigned i = 0; i < ROWS; i++) {
        const char *text = "";
        for (unsigned k = 0; k < i % 6; k++) {
            text =
                TEXT("%s%s", text, pieces[random_next(&random) % (sizeof pieces / sizeof *pieces)]);
        }
        const int64_t number = (int64_t)(random_next(&random) >> i % 64);
        const struct spreadsheet_value row[] = {spreadsheet_text(text),
            i % 5 < 2 ? spreadsheet_hundredths(number) : spreadsheet_number(number)};
        spreadsheet_add_row(tab, row, 2);
    }
    assert_int_equal(finish_and_read(written), STATUS_OK);
    assert_int_equal(book.sheets[0].row_count, 1 + ROWS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_disk_that_was_full_for_a_moment_is_an_error),
        TEST_WITH_FIXTURE(no_text_or_number_costs_a_row),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
