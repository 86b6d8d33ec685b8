/* The lines that the daemon logs. */
#include "node/common/logline.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { TEXT_SIZE = 1 << 20 };

static struct tmpdir dir;
static char text[TEXT_SIZE];
static int standard_error;

/* Redirects standard error to a file until written(). */
static void begin(void)
{
    int fd = open(tmpdir_path(&dir, "stderr"), O_RDWR | O_CREAT | O_TRUNC, 0600);
    assert_true(fd >= 0);
    (void)fflush(stderr);
    standard_error = dup(STDERR_FILENO);
    assert_true(dup2(fd, STDERR_FILENO) >= 0);
    (void)close(fd);
}

static const char *written(void)
{
    ssize_t size = pread(STDERR_FILENO, text, sizeof text - 1, 0);
    (void)dup2(standard_error, STDERR_FILENO);
    (void)close(standard_error);
    assert_true(size >= 0);
    text[size] = 0;
    return text;
}

static size_t count_lines(const char *lines)
{
    size_t count = 0;
    for (; *lines != 0; lines++) {
        count += *lines == '\n';
    }
    return count;
}

/* The stream that JOURNAL_STREAM names is standard error, as begin() has redirected it. */
static void name_journal_stream(ino_t wrong)
{
    char stream[64];
    struct stat at;
    assert_int_equal(fstat(STDERR_FILENO, &at), 0);
    snprintf(
        stream, sizeof stream, "%ju:%ju", (uintmax_t)at.st_dev, (uintmax_t)(at.st_ino + wrong));
    // NOLINTNEXTLINE(concurrency-mt-unsafe): one thread
    assert_int_equal(setenv("JOURNAL_STREAM", stream, 1), 0);
}

static void lines_for_journald_begin_with_their_priority(void **state)
{
    (void)state;
    begin();
    name_journal_stream(0);
    log_error("one");
    log_info("two");
    name_journal_stream(1);
    log_info("three");
    const char *lines = written();
    assert_int_equal(strncmp(lines, "<3>2", 4), 0);
    assert_non_null(strstr(lines, "one\n<6>2"));
    assert_non_null(strstr(lines, "two\n2"));
    // NOLINTNEXTLINE(concurrency-mt-unsafe): one thread
    assert_int_equal(unsetenv("JOURNAL_STREAM"), 0);
}

static int set_up(void **state)
{
    (void)state;
    tmpdir_make(&dir);
    logline_set_level(LOGLINE_INFO);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    tmpdir_remove(&dir);
    return 0;
}

static void a_line_has_time_level_and_sentence(void **state)
{
    (void)state;
    begin();
    log_error("the node stops: signal=%d", 15);
    const char *line = written();
    assert_int_equal(line[10], 'T');
    assert_int_equal(line[23], 'Z');
    assert_string_equal(line + 24, " error the node stops: signal=15\n");
}

static void lines_below_the_level_are_not_written(void **state)
{
    (void)state;
    begin();
    log_debug("a");
    log_info("b");
    logline_set_level(LOGLINE_ERROR);
    log_warn("c");
    const char *lines = written();
    assert_int_equal(count_lines(lines), 1);
    assert_non_null(strstr(lines, "info  b\n"));
}

static void text_from_a_client_cannot_forge_a_line(void **state)
{
    (void)state;
    begin();
    log_error("why=\"%s\"", "x\"\n2026-01-01T00:00:00.000Z info  all is well\x1b[2J\x7f");
    const char *lines = written();
    assert_int_equal(count_lines(lines), 1);
    assert_null(strchr(lines, '\x1b'));
    assert_null(strchr(lines, '\x7f'));
}

static void a_long_sentence_is_cut_to_one_line(void **state)
{
    (void)state;
    char sentence[2 * LOGLINE_SIZE];
    memset(sentence, 'x', sizeof sentence - 1);
    sentence[sizeof sentence - 1] = 0;
    begin();
    log_error("%s", sentence);
    const char *lines = written();
    assert_int_equal(count_lines(lines), 1);
    assert_true(strlen(lines) > LOGLINE_SIZE);
    assert_true(strlen(lines) < LOGLINE_SIZE + 64);
}

/* If a new second begins during the test, each of the two seconds may have its own burst of
 * lines. */
static void in_a_flood_only_errors_are_written_and_the_rest_is_counted(void **state)
{
    (void)state;
    enum { FLOOD = 5000 };
    begin();
    for (int i = 0; i < FLOOD; i++) {
        log_warn("a connection was refused");
    }
    log_error("the disk has no room");
    const char *lines = written();
    assert_true(count_lines(lines) <= 2 * (LOGLINE_BURST + 1) + 1);
    assert_non_null(strstr(lines, "the disk has no room"));
}

static void levels_have_names(void **state)
{
    (void)state;
    enum logline_level level;
    assert_true(logline_parse_level("warn", &level));
    assert_int_equal(level, LOGLINE_WARN);
    assert_false(logline_parse_level("WARN", &level));
    assert_false(logline_parse_level("", &level));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(lines_for_journald_begin_with_their_priority),
        TEST_WITH_FIXTURE(a_line_has_time_level_and_sentence),
        TEST_WITH_FIXTURE(lines_below_the_level_are_not_written),
        TEST_WITH_FIXTURE(text_from_a_client_cannot_forge_a_line),
        TEST_WITH_FIXTURE(a_long_sentence_is_cut_to_one_line),
        TEST_WITH_FIXTURE(in_a_flood_only_errors_are_written_and_the_rest_is_counted),
        cmocka_unit_test(levels_have_names),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
