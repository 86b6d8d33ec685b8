/* Whole files, on a disk whose flushes are noted and can fail. */
#include "base/file.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <errno.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

enum { NOBODY = 65534 };

static struct tmpdir dir;
static char path[sizeof dir.joined];
static struct {
    char flushed[64]; /* In their order: f for a file, d for a directory. */
    size_t count;
    int file_error, directory_error;
} disk;

int fsync(int fd)
{
    struct stat file;
    const bool is_directory = fstat(fd, &file) == 0 && S_ISDIR(file.st_mode);
    assert_true(disk.count + 1 < sizeof disk.flushed);
    disk.flushed[disk.count++] = is_directory ? 'd' : 'f';
    errno = is_directory ? disk.directory_error : disk.file_error;
    return errno != 0 ? -1 : 0;
}

static int set_up(void **state)
{
    (void)state;
    (void)umask(027);
    tmpdir_make(&dir);
    (void)snprintf(path, sizeof path, "%s", tmpdir_path(&dir, "file"));
    memset(&disk, 0, sizeof disk);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    tmpdir_remove(&dir);
    return 0;
}

static struct bytes text(const char *string)
{
    return bytes_of(string, strlen(string));
}

static void assert_file(const char *contents, mode_t mode)
{
    struct buffer there = {0};
    struct stat file;
    assert_int_equal(file_read(path, strlen(contents), &there, NULL), STATUS_OK);
    assert_true(bytes_equal(buffer_bytes(&there), text(contents)));
    buffer_deinit(&there);
    assert_int_equal(stat(path, &file), 0);
    assert_int_equal(file.st_mode & ALLPERMS, mode);
    assert_int_equal(access(tmpdir_path(&dir, "file.new"), F_OK), -1);
}

static void a_new_file_is_flushed_with_its_name_and_not_overwritten(void **state)
{
    (void)state;
    assert_int_equal(file_create(path, text("one"), FILE_PRIVATE, NULL), STATUS_OK);
    assert_string_equal(disk.flushed, "fd");
    assert_int_equal(file_create(path, text("two"), FILE_PUBLIC, NULL), STATUS_EXISTS);
    assert_file("one", 0600);
}

static void a_failed_creation_can_be_repeated(void **state)
{
    (void)state;
    struct error err;
    disk.file_error = ENOSPC;
    assert_int_equal(file_create(path, text("one"), FILE_PRIVATE, &err), STATUS_FULL);
    assert_non_null(strstr(err.text, "/file: No space left"));
    disk.file_error = 0;
    disk.directory_error = EIO;
    assert_int_equal(file_create(path, text("two"), FILE_PRIVATE, NULL), STATUS_IO);
    disk.directory_error = 0;
    assert_int_equal(file_create(path, text(""), FILE_BY_UMASK, NULL), STATUS_OK);
    assert_file("", 0640);
}

static void a_file_system_may_have_no_flush_for_directories(void **state)
{
    (void)state;
    disk.directory_error = EINVAL;
    assert_int_equal(file_create(path, text("one"), FILE_PRIVATE, NULL), STATUS_OK);
    assert_int_equal(file_replace(path, text("two"), FILE_PRIVATE, NULL), STATUS_OK);
    disk.file_error = EINVAL;
    assert_int_equal(file_replace(path, text("three"), FILE_PRIVATE, NULL), STATUS_IO);
}

static void a_directory_that_we_cannot_read_takes_a_new_file(void **state)
{
    (void)state;
    disk.directory_error = EACCES;
    assert_int_equal(file_create(path, text("one"), FILE_PRIVATE, NULL), STATUS_OK);
}

static void replacing_leaves_the_old_file_or_the_new_one(void **state)
{
    (void)state;
    assert_int_equal(
        file_write_unflushed(tmpdir_path(&dir, "file.new"), text("of a crash"), NULL), STATUS_OK);
    assert_int_equal(file_replace(path, text("one"), FILE_PUBLIC, NULL), STATUS_OK);
    assert_string_equal(disk.flushed, "fd");
    disk.file_error = EDQUOT;
    assert_int_equal(file_replace(path, text("two"), FILE_PRIVATE, NULL), STATUS_FULL);
    assert_file("one", 0644);
}

static void only_other_contents_or_another_mode_are_a_change(void **state)
{
    (void)state;
    assert_int_equal(file_replace_if_changed(path, text("one"), FILE_PUBLIC, NULL), STATUS_OK);
    assert_int_equal(file_replace_if_changed(path, text("one"), FILE_PUBLIC, NULL), STATUS_OK);
    assert_string_equal(disk.flushed, "fdd");
    assert_int_equal(file_replace_if_changed(path, text("one"), FILE_PRIVATE, NULL), STATUS_OK);
    assert_file("one", 0600);
    assert_int_equal(file_replace_if_changed(path, text("on"), FILE_PRIVATE, NULL), STATUS_OK);
    assert_file("on", 0600);
}

static void root_gives_a_file_away_only_when_asked(void **state)
{
    (void)state;
    struct stat file;
    const uid_t owner = chown(dir.path, NOBODY, NOBODY) == 0 ? NOBODY : geteuid();
    assert_int_equal(file_replace(path, text("one"), FILE_OF_DIRECTORY_OWNER, NULL), STATUS_OK);
    assert_true(stat(path, &file) == 0 && file.st_uid == owner);
    assert_file("one", 0600);
    assert_int_equal(file_replace(path, text("one"), FILE_PRIVATE, NULL), STATUS_OK);
    assert_true(stat(path, &file) == 0 && file.st_uid == geteuid());
}

static void a_new_tail_and_a_removal_are_flushed(void **state)
{
    (void)state;
    assert_int_equal(file_replace_tail(path, 0, text("one, torn"), NULL), STATUS_OK);
    assert_int_equal(file_replace_tail(path, 3, text(" two"), NULL), STATUS_OK);
    assert_file("one two", 0640);
    assert_int_equal(file_remove(path, NULL), STATUS_OK);
    assert_int_equal(file_remove(path, NULL), STATUS_OK);
    assert_string_equal(disk.flushed, "fdfd");
}

static void reading_appends_and_keeps_its_limit(void **state)
{
    (void)state;
    static const uint8_t data[2 * FILE_READ_PIECE + 1] = {[FILE_READ_PIECE] = 7};
    struct buffer out = {0};
    assert_int_equal(file_read(path, 1, &out, NULL), STATUS_NOT_FOUND);
    assert_int_equal(file_read(dir.path, 1, &out, NULL), STATUS_IO);
    assert_int_equal(file_write_unflushed(path, bytes_of(data, sizeof data), NULL), STATUS_OK);
    assert_int_equal(file_read_part(path, FILE_READ_PIECE, 1, &out, NULL), STATUS_OK);
    assert_int_equal(file_read_part(path, sizeof data + 1, SIZE_MAX, &out, NULL), STATUS_OK);
    assert_true(bytes_equal(buffer_bytes(&out), text("\7")));
    assert_int_equal(file_read(path, sizeof data, &out, NULL), STATUS_OK);
    buffer_consume(&out, 1);
    assert_true(bytes_equal(buffer_bytes(&out), bytes_of(data, sizeof data)));
    assert_int_equal(file_read(path, sizeof data - 1, &out, NULL), STATUS_TOO_LARGE);
    buffer_deinit(&out);
}

static void a_pipe_is_read(void **state)
{
    (void)state;
    int ends[2];
    struct buffer out = {0};
    assert_int_equal(pipe(ends), 0);
    assert_true(file_write_all(ends[1], text("one")));
    (void)close(ends[1]);
    (void)snprintf(path, sizeof path, "/proc/self/fd/%d", ends[0]);
    assert_int_equal(file_read(path, 3, &out, NULL), STATUS_OK);
    assert_true(bytes_equal(buffer_bytes(&out), text("one")));
    (void)close(ends[0]);
    buffer_deinit(&out);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_new_file_is_flushed_with_its_name_and_not_overwritten),
        TEST_WITH_FIXTURE(a_failed_creation_can_be_repeated),
        TEST_WITH_FIXTURE(a_file_system_may_have_no_flush_for_directories),
        TEST_WITH_FIXTURE(a_directory_that_we_cannot_read_takes_a_new_file),
        TEST_WITH_FIXTURE(replacing_leaves_the_old_file_or_the_new_one),
        TEST_WITH_FIXTURE(only_other_contents_or_another_mode_are_a_change),
        TEST_WITH_FIXTURE(root_gives_a_file_away_only_when_asked),
        TEST_WITH_FIXTURE(a_new_tail_and_a_removal_are_flushed),
        TEST_WITH_FIXTURE(reading_appends_and_keeps_its_limit),
        TEST_WITH_FIXTURE(a_pipe_is_read),
    };
    return cmocka_run_group_tests_name("base/file", tests, NULL, NULL);
}
