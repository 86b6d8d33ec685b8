/* Each read of a file with checksums is checked, however the version of SQLite cuts its reads. */
#include "journal/reports/checked_pages.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <fcntl.h>
#include <unistd.h>

enum { PAGE = CHECKED_PAGE_SIZE, LONG_ROW_AT = 3 * PAGE };

struct fixture {
    struct tmpdir dir;
    sqlite3 *db;
    int fd;
};

static int set_up(void **state)
{
    static struct fixture f;
    const char *fill = "CREATE TABLE t (a); INSERT INTO t VALUES (printf('%.20000c', 'x'))";
    tmpdir_make(&f.dir);
    const char *path = tmpdir_path(&f.dir, "tables");
    assert_int_equal(
        checked_pages_open(path, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, &f.db), SQLITE_OK);
    assert_int_equal(sqlite3_exec(f.db, fill, NULL, NULL, NULL), SQLITE_OK);
    assert_int_equal(sqlite3_db_release_memory(f.db), SQLITE_OK); /* Pages must come from disk. */
    f.fd = open(path, O_RDWR);
    assert_true(f.fd >= 0);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    assert_int_equal(sqlite3_close(f->db), SQLITE_OK);
    assert_int_equal(close(f->fd), 0);
    tmpdir_remove(&f->dir);
    return 0;
}

static int read_as_sqlite(const struct fixture *f, uint8_t *bytes, int size, int offset)
{
    sqlite3_file *file;
    assert_int_equal(
        sqlite3_file_control(f->db, "main", SQLITE_FCNTL_FILE_POINTER, &file), SQLITE_OK);
    return file->pMethods->xRead(file, bytes, size, offset);
}

static void a_part_of_a_page_is_read_and_the_whole_page_is_checked(void **state)
{
    static const struct {
        int from, size;
    } parts[] = {{0, PAGE}, {0, PAGE - 4}, {0, 1}, {100, 1000}, {PAGE - 8, 8}};
    const struct fixture *f = *state;
    uint8_t page[PAGE], got[PAGE];
    assert_int_equal(pread(f->fd, page, PAGE, LONG_ROW_AT), PAGE);
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        const int from = parts[i].from, size = parts[i].size;
        assert_int_equal(read_as_sqlite(f, got, size, LONG_ROW_AT + from), SQLITE_OK);
        assert_memory_equal(got, page + from, (size_t)size);
    }
    assert_int_equal(pwrite(f->fd, "y", 1, LONG_ROW_AT + PAGE / 2), 1);
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        assert_int_equal(
            read_as_sqlite(f, got, parts[i].size, LONG_ROW_AT + parts[i].from), SQLITE_CORRUPT);
    }
}

static void a_read_across_two_pages_is_damage(void **state)
{
    uint8_t got[2 * PAGE];
    assert_int_equal(read_as_sqlite(*state, got, 2 * PAGE, 2 * PAGE), SQLITE_CORRUPT);
    assert_int_equal(read_as_sqlite(*state, got, 2, LONG_ROW_AT - 1), SQLITE_CORRUPT);
}

static void a_long_row_is_read_until_it_is_damaged(void **state)
{
    const struct fixture *f = *state;
    const char *query = "SELECT upper(a) FROM t";
    assert_int_equal(sqlite3_exec(f->db, query, NULL, NULL, NULL), SQLITE_OK);
    assert_int_equal(pwrite(f->fd, "y", 1, LONG_ROW_AT + PAGE / 2), 1);
    assert_int_equal(sqlite3_db_release_memory(f->db), SQLITE_OK);
    assert_int_equal(sqlite3_exec(f->db, query, NULL, NULL, NULL), SQLITE_CORRUPT);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_part_of_a_page_is_read_and_the_whole_page_is_checked),
        TEST(a_read_across_two_pages_is_damage),
        TEST(a_long_row_is_read_until_it_is_damaged),
    };
    return cmocka_run_group_tests_name("journal/reports/checked_pages", tests, NULL, NULL);
}
