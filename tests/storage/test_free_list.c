/* LMDB's list of free pages, with one flipped bit. A node must refuse it at its start, or work, or
 * end in a way that gives the log up (node/common/store.c). Anything else would happen at each
 * start.
 *
 *   ZHURNAL_FREE_STEP=n   flips each n-th bit of a long list; 1: all. A short list gets all. */
#include "base/directory.h"
#include "storage/bad_page.h"
#include "storage/log.h"
#include "tests/lib/environment.h"
#include "tests/lib/fault.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

enum {
    AHEAD = 256 << 10,
    STEP = 29,
    STARTS = 3,
    FREE_RECORD_AT = 44, /* In a meta page, behind the size of a page. */
    FREE_RECORD_END = 88,
    HANG_S = 120,
};

enum end { WORKS, MARKED = BAD_PAGE_AGAIN, REFUSED = 10, DAMAGE_LATER, UNREADABLE, FAILS, ENDS };

struct saved {
    char path[DIRECTORY_PATH_SIZE];
    uint8_t *data;
    size_t size;
};

static struct fixture {
    struct tmpdir dir;
    char path[DIRECTORY_PATH_SIZE];
    struct log_files files;
    struct log log;
    struct saved data, ahead, note;
    struct pages_file file;
    struct pages_meta meta;
    bool is_changed; /* More than the bit, since the files were put back. */
    unsigned ends[ENDS], kinds;
} f;

static int open_files(void)
{
    const struct log_options options = {
        .no_flush = true, .ahead_size = AHEAD, .map_size = 256 << 20};
    return log_files_open(&f.files, f.path, &options, NULL);
}

static int write_records(unsigned count)
{
    static const uint8_t payload[6000];
    struct log_bounds bounds;
    int status = log_flushed(&f.log, &bounds);
    for (uint64_t i = bounds.last_index + 1; i <= bounds.last_index + count && status == 0; i++) {
        const struct record record = {.index = i,
            .term = 1,
            .kind = RECORD_COMMAND,
            .payload = bytes_of(payload, i % 23 != 0 ? 700 : sizeof payload)};
        status = log_write(&f.log, &(struct log_write){.records = &record, .count = 1});
    }
    return status;
}

static void save(struct saved *saved, const char *name)
{
    assert_int_equal(directory_join(saved->path, f.path, name), STATUS_OK);
    int fd = open(saved->path, O_RDONLY | O_CLOEXEC);
    assert_true(fd >= 0);
    saved->size = (size_t)lseek(fd, 0, SEEK_END);
    saved->data = malloc(saved->size);
    assert_int_equal(pread(fd, saved->data, saved->size, 0), saved->size);
    (void)close(fd);
}

static void put_back(const struct saved *saved)
{
    int fd = open(saved->path, O_WRONLY | O_CLOEXEC);
    assert_int_equal(pwrite(fd, saved->data, saved->size, 0), saved->size);
    assert_int_equal(ftruncate(fd, (off_t)saved->size), 0);
    (void)close(fd);
}

/* A reader keeps pages from being used again. The list then has a branch, and a row that is larger
 * than a page. */
static void lengthen_the_list(void)
{
    enum { COMMITS = 120, MANY = 1400 };
    struct txn reader;
    struct log_bounds bounds;
    assert_int_equal(write_records(MANY), STATUS_OK);
    fault_settle(&f.log);
    txn_begin_read(&reader, &f.files.log_env);
    assert_int_equal(log_flushed(&f.log, &bounds), STATUS_OK);
    const struct log_write shorten = {.truncate_from = bounds.last_index - MANY};
    assert_int_equal(log_write(&f.log, &shorten), STATUS_OK);
    for (int i = 0; i < COMMITS; i++) {
        fault_settle(&f.log);
    }
    txn_abort(&reader);
}

static void make_log(bool is_long)
{
    f = (struct fixture){0};
    tmpdir_use_memory(); /* The files are put back a thousand times. */
    tmpdir_make(&f.dir);
    (void)snprintf(f.path, sizeof f.path, "%s", tmpdir_path(&f.dir, "log"));
    assert_int_equal(open_files(), STATUS_OK);
    assert_int_equal(log_open(&f.log, &f.files, 1, NULL), STATUS_OK);
    assert_int_equal(write_records(300), STATUS_OK);
    if (is_long) {
        lengthen_the_list();
    }
    uint64_t txn = f.files.log_env.last_commit;
    f.file.page_size = f.files.log_env.page_size;
    log_files_close(&f.files);
    save(&f.data, "data.mdb");
    save(&f.ahead, "ahead");
    save(&f.note, FREE_LIST_NOTE);
    f.file.fd = open(f.data.path, O_RDWR | O_CLOEXEC);
    assert_true(pages_read_meta(f.file, txn, &f.meta));
}

static int tear_down(void **state)
{
    (void)state;
    (void)close(f.file.fd);
    free(f.data.data);
    free(f.ahead.data);
    free(f.note.data);
    tmpdir_remove(&f.dir);
    return 0;
}

/* ---- a start ---- */

/* In a child. */
static enum end live(void)
{
    (void)dup2(open("/dev/null", O_WRONLY | O_CLOEXEC), STDERR_FILENO);
    (void)alarm(HANG_S);
    bad_page_catch("zhurnald", true);
    int status = open_files();
    status = status == STATUS_OK ? log_open(&f.log, &f.files, 1, NULL) : status;
    status = status == STATUS_OK ? log_renew(&f.log) : status;
    status = status == STATUS_OK ? write_records(40) : status;
    if (status != STATUS_OK && status != STATUS_CORRUPT) {
        (void)dprintf(STDOUT_FILENO, "the start fails: %s\n", status_text(status));
    }
    if (status != STATUS_OK) {
        return status == STATUS_CORRUPT ? DAMAGE_LATER : FAILS;
    }
    return log_find_damaged(&f.log) != 0 ? UNREADABLE : WORKS;
}

static enum end start(void)
{
    int status = open_files();
    bool is_refused = status == STATUS_CORRUPT || f.files.log_env.is_free_list_damaged;
    log_files_close(&f.files);
    if (is_refused) {
        return REFUSED;
    }
    f.is_changed = true;
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        _exit((int)live());
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    int code = WIFEXITED(status) ? WEXITSTATUS(status) : FAILS;
    return code == WORKS || code == MARKED || (code > REFUSED && code < ENDS) ? (enum end)code
                                                                              : FAILS;
}

static void put_all_back(void)
{
    put_back(&f.data);
    put_back(&f.ahead);
    put_back(&f.note);
    f.is_changed = false;
}

static void flip(size_t from, size_t to, size_t step)
{
    for (size_t bit = from * 8; bit < to * 8; bit += step) {
        uint8_t byte = f.data.data[bit / 8] ^ (uint8_t)(1U << bit % 8);
        assert_int_equal(pwrite(f.file.fd, &byte, 1, (off_t)(bit / 8)), 1);
        enum end end = start();
        for (int i = 1; i < STARTS && end == FAILS; i++) {
            end = start(); /* LMDB may spoil the heap, and the crash come after its commit. */
        }
        if (end == FAILS) {
            fail_msg("bit %zu of byte %zu makes each start fail", bit % 8, bit / 8);
        }
        f.ends[end]++;
        assert_int_equal(pwrite(f.file.fd, &f.data.data[bit / 8], 1, (off_t)(bit / 8)), 1);
        if (f.is_changed) {
            put_all_back();
        }
    }
}

/* The bytes that are in use, of this page and those below it. */
// NOLINTNEXTLINE(misc-no-recursion): as deep as the tree
static void flip_pages(uint64_t number, unsigned depth, size_t step)
{
    struct page page;
    struct page_node node;
    enum pages_kind kind = depth > 1 ? PAGES_BRANCH : PAGES_LEAF;
    size_t at = number * f.file.page_size;
    uint8_t *room = malloc(f.file.page_size);
    assert_true(page_read(&page, f.file, number, kind, room));
    f.kinds |= kind;
    flip(at, at + page.lower, step);
    flip(at + page.upper, at + f.file.page_size, step);
    for (size_t i = 0; i < page.count; i++) {
        assert_true(page_node(&page, i, &node));
        at = node.below * f.file.page_size;
        if (depth > 1) {
            flip_pages(node.below, depth - 1, step);
        } else if (node.below != 0) {
            f.kinds |= PAGES_OVERFLOW;
            flip(at, at + PAGES_HEAD + node.value.size, step);
        }
    }
    free(room);
}

static unsigned report(void)
{
    print_message("refused %u, harmless %u, crashes %u, damage later %u, records to mend %u\n",
        f.ends[REFUSED], f.ends[WORKS], f.ends[MARKED], f.ends[DAMAGE_LATER], f.ends[UNREADABLE]);
    return f.ends[MARKED] + f.ends[DAMAGE_LATER] + f.ends[UNREADABLE];
}

/* ---- tests ---- */

static void every_bit_of_a_short_list_is_refused(void **state)
{
    (void)state;
    make_log(false);
    assert_int_equal(start(), WORKS);
    put_all_back();
    flip_pages(f.meta.free.root, f.meta.free.depth, 1);
    assert_int_equal(report() + f.ends[WORKS], 0);
    assert_true(f.ends[REFUSED] > 500);
}

static void every_bit_of_a_long_list_is_refused(void **state)
{
    (void)state;
    make_log(true);
    assert_int_equal(start(), WORKS);
    put_all_back();
    flip_pages(f.meta.free.root, f.meta.free.depth, from_environment("ZHURNAL_FREE_STEP", STEP));
    assert_int_equal(report() + f.ends[WORKS], 0);
    assert_int_equal(f.kinds, PAGES_BRANCH | PAGES_LEAF | PAGES_OVERFLOW);
}

static void every_bit_of_its_record_in_the_meta_page_is_refused_or_harmless(void **state)
{
    (void)state;
    make_log(false);
    size_t at = f.meta.txn % PAGES_META * f.file.page_size;
    flip(at + FREE_RECORD_AT, at + FREE_RECORD_END, 1);
    assert_int_equal(report(), 0);
}

/* A power cut may take free.sum. */
static void without_the_checksum_no_bit_makes_each_start_fail(void **state)
{
    (void)state;
    make_log(false);
#if defined __SANITIZE_ADDRESS__ || defined __SANITIZE_THREAD__
    skip(); /* The sanitizer would end LMDB's wild writes in its own way. */
#endif
    f.note.size = 0;
    put_all_back();
    flip_pages(f.meta.free.root, f.meta.free.depth, 1);
    assert_true(f.ends[REFUSED] > 4 * report());
}

static void a_list_whose_write_was_lost_is_refused(void **state)
{
    (void)state;
    make_log(false);
    size_t size = f.file.page_size;
    uint8_t *stale = f.data.data + f.meta.free.root * size;
    assert_int_equal(start(), WORKS);
    struct pages_meta metas[PAGES_META];
    assert_true(pages_read_meta(f.file, 0, &metas[0]) && pages_read_meta(f.file, 1, &metas[1]));
    uint64_t root = metas[metas[1].txn > metas[0].txn].free.root;
    memcpy(stale, &root, sizeof root);
    assert_int_equal(pwrite(f.file.fd, stale, size, (off_t)(root * size)), size);
    assert_int_equal(truncate(f.note.path, 0), 0);
    assert_int_equal(start(), REFUSED);
}

static void a_log_with_a_damaged_list_is_read_and_never_written(void **state)
{
    (void)state;
    make_log(false);
    assert_int_equal(
        pwrite(f.file.fd, "x", 1, (off_t)(f.meta.free.root * f.file.page_size + 7)), 1);
    assert_int_equal(open_files(), STATUS_OK);
    assert_int_equal(log_open(&f.log, &f.files, 1, NULL), STATUS_OK);
    assert_int_equal(log_find_damaged(&f.log), 0);
    assert_int_equal(log_renew(&f.log), STATUS_CORRUPT);
    log_files_close(&f.files);
}

/* The database will come to that transaction again, with another list. */
static void the_checksum_of_a_transaction_that_was_undone_is_removed(void **state)
{
    (void)state;
    make_log(false);
    assert_int_equal(start(), WORKS);
    put_back(&f.data);
    put_back(&f.ahead);
    assert_int_equal(open_files(), STATUS_OK);
    assert_false(f.files.log_env.is_free_list_damaged);
    log_files_close(&f.files);
    int fd = open(f.note.path, O_RDONLY | O_CLOEXEC);
    assert_int_equal(lseek(fd, 0, SEEK_END), 0);
    (void)close(fd);
}

#define TEST(name) cmocka_unit_test_teardown(name, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(every_bit_of_a_short_list_is_refused),
        TEST(every_bit_of_a_long_list_is_refused),
        TEST(every_bit_of_its_record_in_the_meta_page_is_refused_or_harmless),
        TEST(without_the_checksum_no_bit_makes_each_start_fail),
        TEST(a_list_whose_write_was_lost_is_refused),
        TEST(a_log_with_a_damaged_list_is_read_and_never_written),
        TEST(the_checksum_of_a_transaction_that_was_undone_is_removed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
