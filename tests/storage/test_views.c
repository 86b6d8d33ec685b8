/* Which views are trusted after a clean stop, a kill, a power cut or a copy. */
#include "storage/bad_page.h"
#include "storage/views.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

struct fixture {
    struct tmpdir dir;
    struct views views;
    struct env_table table;
};

static const char first_boot[] = "11111111-1111-1111-1111-111111111111";
static const char second_boot[] = "22222222-2222-2222-2222-222222222222";

static int set_up(void **state)
{
    static struct fixture f;
    f = (struct fixture){0};
    tmpdir_make(&f.dir);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    views_close(&f->views, false);
    tmpdir_remove(&f->dir);
    return 0;
}

static uint64_t open_schema(struct fixture *f, const char *boot_id, uint32_t schema)
{
    struct views_options options = {
        .map_size = 1 << 20, .schema = schema, .tables_max = 1, .boot_id = boot_id};
    uint64_t index = 99;
    const char *path = tmpdir_path(&f->dir, "views/1");
    assert_int_equal(views_open(&f->views, path, &options, &index, NULL), STATUS_OK);
    assert_int_equal(env_table(&f->views.env, "table", &f->table, NULL), STATUS_OK);
    return index;
}

static uint64_t open_views(struct fixture *f, const char *boot_id)
{
    return open_schema(f, boot_id, 1);
}

static void write_index(struct fixture *f, uint64_t index)
{
    struct txn txn;
    txn_begin_write(&txn, &f->views.env);
    txn_put(&txn, f->table, bytes_of("key", 3), bytes_of(&index, sizeof index));
    assert_int_equal(views_commit(&txn, &f->views, index), STATUS_OK);
}

/* True if the table holds what write_index(index) put there. */
static bool holds(struct fixture *f, uint64_t index)
{
    struct txn txn;
    struct bytes value;
    txn_begin_read(&txn, &f->views.env);
    bool same = txn_get(&txn, f->table, bytes_of("key", 3), &value) &&
        bytes_equal(value, bytes_of(&index, sizeof index));
    txn_abort(&txn);
    return same;
}

/* Runs in a child process, which is killed during its next transaction. */
static void write_in_a_process_that_is_killed(
    struct fixture *f, const char *boot_id, uint64_t index)
{
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        (void)open_views(f, boot_id);
        write_index(f, index);
        struct txn txn;
        txn_begin_write(&txn, &f->views.env);
        txn_put(&txn, f->table, bytes_of("key", 3), bytes_of("half", 4));
        (void)raise(SIGKILL);
    }
    int how;
    assert_int_equal(waitpid(child, &how, 0), child);
    assert_true(WIFSIGNALED(how) && WTERMSIG(how) == SIGKILL);
}

static void new_views_begin_at_nothing(void **state)
{
    struct fixture *f = *state;
    assert_int_equal(open_views(f, first_boot), 0);
    assert_null(f->views.why_dropped);
}

static void views_of_a_killed_process_are_trusted(void **state)
{
    struct fixture *f = *state;
    write_in_a_process_that_is_killed(f, first_boot, 7);
    assert_int_equal(open_views(f, first_boot), 7);
    assert_true(holds(f, 7));
    assert_null(f->views.why_dropped);
}

static void views_of_another_boot_are_dropped(void **state)
{
    struct fixture *f = *state;
    write_in_a_process_that_is_killed(f, first_boot, 7);
    assert_int_equal(open_views(f, second_boot), 0);
    assert_false(holds(f, 7));
    assert_non_null(strstr(f->views.why_dropped, "the machine went down"));
}

static void views_closed_cleanly_are_trusted_under_another_boot(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, first_boot);
    write_index(f, 7);
    views_close(&f->views, false);
    assert_int_equal(open_views(f, second_boot), 7);
    assert_true(holds(f, 7));
    /* The clean flag stays until the first write. */
    views_close(&f->views, false);
    assert_int_equal(open_views(f, first_boot), 7);
}

static void the_clean_flag_is_gone_with_the_first_write(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, first_boot);
    write_index(f, 7);
    views_close(&f->views, false);
    write_in_a_process_that_is_killed(f, second_boot, 8);
    assert_int_equal(open_views(f, first_boot), 0);
    assert_false(holds(f, 8));
}

static int fail_at(void *arg, enum env_op op)
{
    return op == *(const enum env_op *)arg ? STATUS_IO : STATUS_OK;
}

static void let_fail(struct fixture *f, enum env_op op)
{
    static enum env_op failing;
    failing = op;
    f->views.env.options.fault = fail_at;
    f->views.env.options.fault_arg = &failing;
}

static void the_clean_flag_is_gone_before_the_first_write_commits(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, first_boot);
    write_index(f, 7);
    views_close(&f->views, false);
    (void)open_views(f, second_boot);
    assert_true(f->views.may_be_clean);
    struct txn txn;
    txn_begin_write(&txn, &f->views.env);
    let_fail(f, ENV_OP_COMMIT);
    assert_int_equal(views_commit(&txn, &f->views, 8), STATUS_IO);
    env_close(&f->views.env); /* Like a process that is killed. */
    assert_int_equal(open_views(f, first_boot), 0);
}

static void flushed_views_are_trusted_under_another_boot_and_busy_ones_are_not(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, first_boot);
    write_index(f, 7);
    assert_false(views_are_flushed(&f->views));
    assert_int_equal(views_make_flushed(&f->views), STATUS_OK);
    write_index(f, 8);
    assert_true(views_are_flushed(&f->views));
    env_close(&f->views.env); /* Like a process that is killed. */
    assert_int_equal(open_views(f, second_boot), 8);
    assert_int_equal(views_make_flushed(&f->views), STATUS_OK);
    views_hurry(&f->views);
    write_index(f, 9);
    assert_false(views_are_flushed(&f->views));
    env_close(&f->views.env);
    assert_int_equal(open_views(f, first_boot), 0);
}

/* A second flush would succeed, although the pages have never reached the disk. */
static void views_are_dropped_after_a_flush_that_has_failed(void **state)
{
    struct fixture *f = *state;
    for (int at_close = 0; at_close < 2; at_close++) {
        assert_int_equal(open_views(f, first_boot), 0);
        write_index(f, 7);
        let_fail(f, ENV_OP_SYNC);
        if (!at_close) {
            assert_int_equal(views_make_flushed(&f->views), STATUS_VIEWS_DAMAGED);
            f->views.env.options.fault = NULL;
        }
        views_close(&f->views, false);
    }
    assert_int_equal(open_views(f, first_boot), 0);
}

static void no_stamp_comes_back_to_views_that_are_distrusted(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, first_boot);
    write_index(f, 7);
    assert_int_equal(views_make_flushed(&f->views), STATUS_OK);
    views_distrust(&f->views);
    views_hurry(&f->views);
    write_index(f, 8);
    assert_int_not_equal(views_make_flushed(&f->views), STATUS_OK);
    views_close(&f->views, false);
    assert_int_equal(open_views(f, first_boot), 0);
}

/* A directory in the place of the new stamp does what a full disk does. */
static void views_are_written_although_the_stamp_cannot_change(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, first_boot);
    assert_int_equal(mkdir(tmpdir_path(&f->dir, "views/1/stamp.new"), 0700), 0);
    assert_int_equal(views_make_flushed(&f->views), STATUS_IO);
    write_index(f, 7);
    assert_false(views_are_flushed(&f->views) || f->views.flushes);
    assert_int_equal(rmdir(tmpdir_path(&f->dir, "views/1/stamp.new")), 0);
    assert_int_equal(views_make_flushed(&f->views), STATUS_OK);
    assert_int_equal(mkdir(tmpdir_path(&f->dir, "views/1/stamp.new"), 0700), 0);
    views_hurry(&f->views);
    write_index(f, 8);
    assert_true(f->views.flushes);
}

static void a_copied_file_is_dropped(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, first_boot);
    write_index(f, 7);
    views_close(&f->views, false);
    char from[sizeof f->dir.joined];
    memcpy(from, tmpdir_path(&f->dir, "views/1/data.mdb"), sizeof from);
    const char *to = tmpdir_path(&f->dir, "copy");
    static uint8_t bytes[1 << 20];
    int in = open(from, O_RDONLY | O_CLOEXEC);
    int out = open(to, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    ssize_t n = read(in, bytes, sizeof bytes);
    assert_true(n > 0);
    assert_int_equal(write(out, bytes, (size_t)n), n);
    assert_int_equal(close(in), 0);
    assert_int_equal(close(out), 0);
    assert_int_equal(rename(to, from), 0);
    assert_int_equal(open_views(f, first_boot), 0);
    assert_false(holds(f, 7));
}

static void another_schema_is_dropped(void **state)
{
    struct fixture *f = *state;
    (void)open_schema(f, first_boot, 1);
    write_index(f, 7);
    views_close(&f->views, false);
    assert_int_equal(open_schema(f, first_boot, 2), 0);
    assert_non_null(strstr(f->views.why_dropped, "another version"));
    assert_false(holds(f, 7));
}

static void broken_views_are_dropped(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, first_boot);
    write_index(f, 7);
    views_close(&f->views, true);
    assert_int_equal(open_views(f, first_boot), 0);
    assert_string_equal(f->views.why_dropped, "they were damaged");
    write_index(f, 7);
    views_close(&f->views, false);
    assert_int_equal(unlink(tmpdir_path(&f->dir, "views/1/stamp")), 0);
    assert_int_equal(open_views(f, first_boot), 0); /* The old damage is forgotten. */
    assert_string_equal(f->views.why_dropped, "they were left in an unknown state");
}

static void views_that_are_distrusted_are_read_on_and_dropped_by_the_next(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, first_boot);
    write_index(f, 7);
    views_distrust(&f->views);
    assert_true(holds(f, 7));
    env_close(&f->views.env); /* Like a process that is killed. */
    assert_int_equal(open_views(f, first_boot), 0);
    assert_string_equal(f->views.why_dropped, "they were damaged");
}

/* Makes the root of the table `stamp` an impossible page. The process ends when LMDB reads one. */
static void bend_the_root(struct fixture *f)
{
    enum { PAGE = 4096, ROOT = 5 + 40 };
    static uint8_t page[PAGE];
    int fd = open(tmpdir_path(&f->dir, "views/1/data.mdb"), O_RDWR | O_CLOEXEC);
    for (off_t at = 0; pread(fd, page, PAGE, at) == PAGE; at += PAGE) {
        uint8_t *name = memmem(page, PAGE, "stamp", 5);
        if (name != NULL) {
            memset(name + ROOT, 0, 8);
            assert_int_equal(pwrite(fd, page, PAGE, at), PAGE);
        }
    }
    assert_int_equal(close(fd), 0);
}

static void views_that_kill_who_opens_them_do_so_once(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, first_boot);
    write_index(f, 7);
    views_close(&f->views, false);
    bend_the_root(f);
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        if (freopen("/dev/null", "w", stderr) != NULL) {
            (void)open_views(f, first_boot);
        }
        _exit(0);
    }
    int how;
    assert_int_equal(waitpid(child, &how, 0), child);
    assert_true(WIFEXITED(how) && WEXITSTATUS(how) == BAD_PAGE_REFUSED);
    assert_int_equal(open_views(f, first_boot), 0);
}

static void looking_into_views_leaves_their_clean_flag(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, first_boot);
    write_index(f, 7);
    views_close(&f->views, false);
    assert_int_equal(open_views(f, second_boot), 7);
    assert_true(f->views.may_be_clean);
    env_close(&f->views.env); /* Like a process that is killed. */
    assert_int_equal(open_views(f, first_boot), 7);
}

static void views_that_are_cut_short_are_dropped(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, first_boot);
    write_index(f, 7);
    views_close(&f->views, false);
    assert_int_equal(truncate(tmpdir_path(&f->dir, "views/1/data.mdb"), 8192), 0);
    assert_int_equal(open_views(f, first_boot), 0);
}

static void every_flipped_bit_of_the_stamp_drops_the_views(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, first_boot);
    write_index(f, 7);
    views_close(&f->views, false);
    struct stat st;
    assert_int_equal(stat(tmpdir_path(&f->dir, "views/1/stamp"), &st), 0);
    for (off_t at = 0; at < st.st_size; at++) {
        int fd = open(tmpdir_path(&f->dir, "views/1/stamp"), O_RDWR | O_CLOEXEC);
        uint8_t byte;
        assert_int_equal(pread(fd, &byte, 1, at), 1);
        byte ^= (uint8_t)(1U << (at % 8));
        assert_int_equal(pwrite(fd, &byte, 1, at), 1);
        assert_int_equal(close(fd), 0);
        assert_int_equal(open_views(f, first_boot), 0);
        write_index(f, 7);
        views_close(&f->views, false);
    }
    assert_int_equal(open_views(f, first_boot), 7);
}

static void a_database_that_is_none_is_dropped(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, first_boot);
    write_index(f, 7);
    views_close(&f->views, false);
    int fd = open(tmpdir_path(&f->dir, "views/1/data.mdb"), O_WRONLY | O_CLOEXEC);
    static const uint8_t zeros[8192];
    assert_int_equal(pwrite(fd, zeros, sizeof zeros, 0), sizeof zeros);
    assert_int_equal(close(fd), 0);
    assert_int_equal(open_views(f, first_boot), 0);
}

static void the_machines_boot_id_is_known(void **state)
{
    struct fixture *f = *state;
    (void)open_views(f, NULL);
    assert_int_equal(strlen(f->views.boot_id), 36);
    write_index(f, 7);
    env_close(&f->views.env); /* Like a process that is killed. */
    assert_int_equal(open_views(f, NULL), 7);
}

static void without_a_boot_id_only_the_clean_flag_is_trusted(void **state)
{
    struct fixture *f = *state;
    write_in_a_process_that_is_killed(f, "", 7);
    assert_int_equal(open_views(f, ""), 0);
    write_index(f, 8);
    views_close(&f->views, false);
    assert_int_equal(open_views(f, ""), 8);
}

/* Behind a damaged page the index may be gone, and rows may be left. */
static void views_without_an_index_begin_empty(void **state)
{
    struct tmpdir dir;
    const struct views_options options = {.map_size = 64 << 20, .schema = 1, .tables_max = 1};
    (void)state;
    tmpdir_make(&dir);
    for (int start = 0; start < 2; start++) {
        struct views views;
        struct env_table table;
        struct txn txn;
        uint64_t index;
        assert_int_equal(views_open(&views, dir.path, &options, &index, NULL), STATUS_OK);
        assert_int_equal(env_table(&views.env, "rows", &table, NULL), STATUS_OK);
        txn_begin_write(&txn, &views.env);
        assert_int_equal(txn_count(&txn, table), 0);
        txn_put(&txn, table, bytes_of("key", 3), bytes_of("row", 3));
        assert_int_equal(txn_commit(&txn), STATUS_OK);
        views_close(&views, false);
    }
    tmpdir_remove(&dir);
}

enum { REWRITTEN = 1 << 20, REWRITES = 40, SMALL_MAP = 16 << 20 };

static atomic_int rewrites, failed_rewrites;

static void *rewrite(void *arg)
{
    static uint8_t row[REWRITTEN];
    struct fixture *f = arg;
    for (; rewrites < REWRITES; rewrites++) {
        struct txn txn;
        views_begin_write(&txn, &f->views);
        txn_put(&txn, f->table, bytes_of("key", 3), bytes_of(row, sizeof row));
        failed_rewrites += views_commit(&txn, &f->views, 1) != STATUS_OK;
    }
    return NULL;
}

static void slow_scans_do_not_take_the_last_room(void **state)
{
    struct fixture *f = *state;
    const struct views_options options = {.map_size = SMALL_MAP, .schema = 1, .tables_max = 1};
    struct views_scan scan;
    pthread_t writer;
    uint64_t index;
    const char *path = tmpdir_path(&f->dir, "views/1");
    assert_int_equal(views_open(&f->views, path, &options, &index, NULL), STATUS_OK);
    assert_int_equal(env_table(&f->views.env, "table", &f->table, NULL), STATUS_OK);
    views_begin_scan(&scan, &f->views);
    assert_int_equal(pthread_create(&writer, NULL, rewrite, f), 0);
    while (rewrites < REWRITES) {
        if (f->views.awaits_scan) {
            views_end_scan(&scan, &f->views);
            views_begin_scan(&scan, &f->views);
        }
        (void)sched_yield();
    }
    views_end_scan(&scan, &f->views);
    assert_int_equal(pthread_join(writer, NULL), 0);
    assert_int_equal(failed_rewrites, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(views_without_an_index_begin_empty),
        TEST_WITH_FIXTURE(new_views_begin_at_nothing),
        TEST_WITH_FIXTURE(views_of_a_killed_process_are_trusted),
        TEST_WITH_FIXTURE(views_of_another_boot_are_dropped),
        TEST_WITH_FIXTURE(views_closed_cleanly_are_trusted_under_another_boot),
        TEST_WITH_FIXTURE(the_clean_flag_is_gone_with_the_first_write),
        TEST_WITH_FIXTURE(the_clean_flag_is_gone_before_the_first_write_commits),
        TEST_WITH_FIXTURE(flushed_views_are_trusted_under_another_boot_and_busy_ones_are_not),
        TEST_WITH_FIXTURE(views_are_dropped_after_a_flush_that_has_failed),
        TEST_WITH_FIXTURE(no_stamp_comes_back_to_views_that_are_distrusted),
        TEST_WITH_FIXTURE(views_are_written_although_the_stamp_cannot_change),
        TEST_WITH_FIXTURE(a_copied_file_is_dropped),
        TEST_WITH_FIXTURE(another_schema_is_dropped),
        TEST_WITH_FIXTURE(slow_scans_do_not_take_the_last_room),
        TEST_WITH_FIXTURE(broken_views_are_dropped),
        TEST_WITH_FIXTURE(views_that_are_distrusted_are_read_on_and_dropped_by_the_next),
        TEST_WITH_FIXTURE(views_that_kill_who_opens_them_do_so_once),
        TEST_WITH_FIXTURE(looking_into_views_leaves_their_clean_flag),
        TEST_WITH_FIXTURE(views_that_are_cut_short_are_dropped),
        TEST_WITH_FIXTURE(every_flipped_bit_of_the_stamp_drops_the_views),
        TEST_WITH_FIXTURE(a_database_that_is_none_is_dropped),
        TEST_WITH_FIXTURE(the_machines_boot_id_is_known),
        TEST_WITH_FIXTURE(without_a_boot_id_only_the_clean_flag_is_trusted),
    };
    return cmocka_run_group_tests_name("storage/views", tests, NULL, NULL);
}
