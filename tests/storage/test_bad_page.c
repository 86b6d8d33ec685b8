/* A page of a mapped file that cannot be read ends the process with a sentence. So does a crash
 * inside a write transaction. */
#include "storage/bad_page.h"
#include "storage/env.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

enum { PAGE = 4096, SAID = 16384, BY_HANDLER = 7 };

/* A page of the file that is behind its end. */
static const volatile char *map_behind_the_end(const char *path)
{
    int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    const volatile char *map = mmap(NULL, PAGE, PROT_READ, MAP_SHARED, fd, 0);
    return fd < 0 || map == MAP_FAILED ? NULL : map;
}

/* In a child. */
static void read_behind_the_end(const char *path)
{
    const volatile char *map = map_behind_the_end(path);
    _exit(map == NULL ? 2 : map[0] == 0 ? 4 : 5);
}

static void handler_from_before(int number)
{
    (void)number;
    _exit(BY_HANDLER);
}

/* The child's exit code, or minus its signal. */
static int run_child(
    void (*work)(const char *path), const char *path, bool is_node, char said[SAID])
{
    int ends[2];
    int status;
    assert_int_equal(pipe(ends), 0);
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        (void)dup2(ends[1], STDERR_FILENO);
        (void)setrlimit(RLIMIT_CORE, &(struct rlimit){0});
        (void)signal(SIGBUS, SIG_DFL);
        (void)signal(SIGABRT, SIG_DFL);
        (void)signal(SIGSEGV, handler_from_before);
        bad_page_catch("zhurnald", is_node);
        work(path);
        _exit(0);
    }
    (void)close(ends[1]);
    size_t total = 0;
    for (ssize_t size = 1; size > 0; total += (size_t)size) {
        size = read(ends[0], said + total, SAID - 1 - total);
        assert_true(size >= 0);
    }
    said[total] = 0;
    (void)close(ends[0]);
    assert_int_equal(waitpid(child, &status, 0), child);
    return WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
}

static int run(const char *path, bool is_node, char said[SAID])
{
    return run_child(read_behind_the_end, path, is_node, said);
}

static void assert_says(const char *said, const char *words)
{
    if (strstr(said, words) == NULL) {
        fail_msg("«%s» does not say «%s»", said, words);
    }
}

static void the_file_and_what_to_do_are_named(void **state)
{
    struct tmpdir dir;
    char said[SAID];
    (void)state;
    tmpdir_make(&dir);
    assert_int_equal(run(tmpdir_path(&dir, "data.mdb"), false, said), BAD_PAGE_REFUSED);
    assert_says(said, "zhurnald: cannot read /");
    assert_says(said, "/data.mdb: the disk fails or the file is damaged");
    assert_says(said, "Keep its data directory");
    assert_int_equal(mkdir(tmpdir_path(&dir, "views"), 0700), 0);
    assert_int_equal(run(tmpdir_path(&dir, "views/data.mdb"), false, said), BAD_PAGE_REFUSED);
    assert_says(said, "delete the directory views/");
    tmpdir_remove(&dir);
}

static bool exists(struct tmpdir *dir, const char *name)
{
    return access(tmpdir_path(dir, name), F_OK) == 0;
}

/* The directory of the node is called views, too. */
static void a_node_deletes_its_views_and_never_its_log(void **state)
{
    struct tmpdir dir;
    char said[SAID];
    (void)state;
    tmpdir_make(&dir);
    for (const char *const *name = (const char *const[]){"views", "views/log", "views/1", NULL};
         *name != NULL; name++) {
        assert_int_equal(mkdir(tmpdir_path(&dir, *name), 0700), 0);
    }
    assert_int_equal(run(tmpdir_path(&dir, "views/log/data.mdb"), true, said), BAD_PAGE_AGAIN);
    assert_says(said, "The next start checks whether the log can be used");
    assert_true(exists(&dir, "views/log/data.mdb") && exists(&dir, "views/log/" BAD_PAGE_FILE));
    assert_int_equal(run(tmpdir_path(&dir, "views/1/data.mdb"), true, said), BAD_PAGE_AGAIN);
    assert_says(said, "The next start rebuilds the views");
    assert_false(exists(&dir, "views/1/data.mdb"));
    assert_int_equal(run(tmpdir_path(&dir, "views/program"), true, said), BAD_PAGE_REFUSED);
    assert_true(exists(&dir, "views/program"));
    tmpdir_remove(&dir);
}

static void read_it(void *arg)
{
    const volatile char *map = arg;
    (void)map[0];
}

static void who_tries_goes_on(void **state)
{
    struct tmpdir dir;
    char good = 0;
    (void)state;
    tmpdir_make(&dir);
    bad_page_catch("test", false);
    void *bad = (void *)map_behind_the_end(tmpdir_path(&dir, "file"));
    assert_non_null(bad);
    for (int i = 0; i < 3; i++) {
        assert_false(bad_page_try(read_it, bad));
        assert_true(bad_page_try(read_it, &good));
    }
    tmpdir_remove(&dir);
}

/* ---- crashes ---- */

/* What the child does with its database. */
static struct {
    enum { READING, WRITING, AFTER_COMMIT, AFTER_ABORT } when;
    void (*happen)(void);
} crash;

static void touch_nothing(void)
{
    const volatile char *map = mmap(NULL, PAGE, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    (void)map[0];
}

/* The kernel says so of a wild pointer into [vvar], whose pages differ between its versions. */
static void get_sigbus_without_a_file(void)
{
    siginfo_t info = {.si_signo = SIGBUS, .si_code = BUS_ADRERR};
    info.si_addr = mmap(NULL, PAGE, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    (void)syscall(SYS_rt_tgsigqueueinfo, getpid(), gettid(), SIGBUS, &info);
}

static void crash_in(const char *path)
{
    static struct env env;
    static struct txn txn;
    if (env_open(&env, path, &(struct env_options){.map_size = 1 << 20, .tables_max = 1}, NULL)) {
        _exit(2);
    }
    (crash.when == READING ? txn_begin_read : txn_begin_write)(&txn, &env);
    if (crash.when == AFTER_COMMIT) {
        (void)txn_commit(&txn);
    } else if (crash.when == AFTER_ABORT) {
        txn_abort(&txn);
    }
    crash.happen();
}

static void a_crash_inside_a_write_transaction_blames_its_file(void **state)
{
    struct tmpdir dir;
    char said[SAID];
    void (*const crashes[])(void) = {touch_nothing, abort, get_sigbus_without_a_file};
    (void)state;
    for (size_t i = 0; i < sizeof crashes / sizeof *crashes; i++) {
        crash.when = WRITING;
        crash.happen = crashes[i];
        tmpdir_make(&dir);
        assert_int_equal(run_child(crash_in, tmpdir_path(&dir, "log"), true, said), BAD_PAGE_AGAIN);
        assert_says(said, "/log/data.mdb: the file may be damaged");
        assert_true(exists(&dir, "log/data.mdb") && exists(&dir, "log/" BAD_PAGE_FILE));
        assert_int_equal(
            run_child(crash_in, tmpdir_path(&dir, "views/1"), true, said), BAD_PAGE_AGAIN);
        assert_false(exists(&dir, "views/1/data.mdb"));
        tmpdir_remove(&dir);
    }
}

static void assert_blames_nothing(bool is_node, int end)
{
    struct tmpdir dir;
    char said[SAID];
    tmpdir_make(&dir);
    assert_int_equal(run_child(crash_in, tmpdir_path(&dir, "log"), is_node, said), end);
    assert_string_equal(said, "");
    assert_false(exists(&dir, "log/" BAD_PAGE_FILE));
    tmpdir_remove(&dir);
}

static void any_other_crash_goes_to_the_handler_from_before(void **state)
{
    (void)state;
    for (crash.when = READING; crash.when <= AFTER_ABORT; crash.when++) {
        bool is_node = crash.when != WRITING; /* A tool heals nothing. */
        crash.happen = touch_nothing;
        assert_blames_nothing(is_node, BY_HANDLER);
        crash.happen = abort;
        assert_blames_nothing(is_node, -SIGABRT);
    }
}

static int sent;

static void get_killed(void)
{
    pid_t victim = getpid();
    int ends[2];
    char byte = 0;
    assert_int_equal(pipe(ends), 0);
    /* The signal must come after fork() has returned: in there a sanitizer holds its locks. */
    if (fork() == 0) {
        _exit(read(ends[0], &byte, 1) != 1 || kill(victim, sent) != 0);
    }
    assert_int_equal(write(ends[1], &byte, 1), 1);
    for (;;) {
        (void)pause();
    }
}

/* systemd's watchdog sends SIGABRT. */
static void a_kill_never_counts(void **state)
{
    const int numbers[] = {SIGKILL, SIGABRT, SIGBUS, SIGSEGV};
    (void)state;
    crash.when = WRITING;
    crash.happen = get_killed;
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        sent = numbers[i];
        assert_blames_nothing(true, sent == SIGSEGV ? BY_HANDLER : -sent);
    }
}

/* On btrfs a page of a map that finds no room gives the same signal as one behind the end. */
static void a_fault_in_a_lock_file_is_a_full_disk(void **state)
{
    struct tmpdir dir;
    char said[SAID];
    (void)state;
    tmpdir_make(&dir);
    assert_int_equal(run(tmpdir_path(&dir, "lock.mdb"), true, said), BAD_PAGE_AGAIN);
    assert_says(said, "/lock.mdb: the disk is full");
    assert_int_equal(run(tmpdir_path(&dir, "lock.mdb"), false, said), BAD_PAGE_REFUSED);
    assert_says(said, "Make room on the disk, and try again");
    tmpdir_remove(&dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_file_and_what_to_do_are_named),
        cmocka_unit_test(a_node_deletes_its_views_and_never_its_log),
        cmocka_unit_test(who_tries_goes_on),
        cmocka_unit_test(a_crash_inside_a_write_transaction_blames_its_file),
        cmocka_unit_test(any_other_crash_goes_to_the_handler_from_before),
        cmocka_unit_test(a_kill_never_counts),
        cmocka_unit_test(a_fault_in_a_lock_file_is_a_full_disk),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
