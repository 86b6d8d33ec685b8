/* The scrub of a log: what the copy keeps, what leaves the disk, and what a kill or a failure
 * leaves. */
#include "storage/log_scrub.h"
#include "tests/lib/killed.h"
#include "tests/storage/log_fixture.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

enum { LAST = 40, COMMITTED = 30, MEMBERSHIP = 7, SCRUBBED = 25, TERM = 2, PAYLOAD_MAX = 9000 };

static const char secret[] = "Petrov-Vodkin";
static const struct log_bounds bounds = {.last_index = LAST,
    .last_term = TERM,
    .committed = COMMITTED,
    .membership_index = MEMBERSHIP,
    .last_stamp_ms = 1234,
    .write_term = TERM + 3};

/* ---- a log with secrets ---- */

static bool has_secret(uint64_t index)
{
    return index < SCRUBBED && index % 3 == 0;
}

/* Some records are larger than a page. The payload is valid until the next call. */
static struct record record_at(uint64_t index, bool is_scrubbed)
{
    static char text[PAYLOAD_MAX];
    const bool is_erased = has_secret(index) && is_scrubbed;
    const size_t size = index % 4 == 0 ? sizeof text : 100 + index;
    memset(text, 'a' + (int)(index % 26), size);
    if (has_secret(index) && !is_scrubbed) {
        memcpy(text + 1, secret, sizeof secret);
    }
    return (struct record){.index = index,
        .term = index <= MEMBERSHIP ? 1 : TERM,
        .kind = index == MEMBERSHIP ? RECORD_MEMBERSHIP
            : is_erased             ? RECORD_ERASED
                                    : RECORD_COMMAND,
        .payload = bytes_of(text, size - is_erased)};
}

/* The first half is in the database, and the second only in the write-ahead file. */
static void write_secrets(struct fixture *f)
{
    for (uint64_t index = 1; index <= LAST; index++) {
        const struct record record = record_at(index, false);
        assert_int_equal(
            write_log(f, &(struct log_write){.records = &record, .count = 1}), STATUS_OK);
        if (index == LAST / 2) {
            fault_settle(&f->log);
        }
    }
    const struct log_write write = {.committed = bounds.committed,
        .membership_index = bounds.membership_index,
        .last_stamp_ms = bounds.last_stamp_ms,
        .write_term = bounds.write_term};
    assert_int_equal(write_log(f, &write), STATUS_OK);
}

static int erase(void *arg, struct record *record, struct error *err)
{
    (void)arg, (void)err;
    if (has_secret(record->index)) {
        *record = record_at(record->index, true);
    }
    return STATUS_OK;
}

static const struct log_scrub usual = {.scrubbed = SCRUBBED, .change = erase};

static void scrub(struct fixture *f)
{
    struct error err;
    assert_int_equal(log_scrub_copy(&f->log, &usual, &err), STATUS_OK);
    log_files_close(&f->files);
    assert_int_equal(log_scrub_install(f->dir.path, &err), STATUS_OK);
    assert_int_equal(reopen(f, &err), STATUS_OK);
}

/* ---- looking ---- */

static bool file_has_secret(int directory, const char *name)
{
    struct stat st;
    int fd = openat(directory, name, O_RDONLY | O_CLOEXEC);
    assert_true(fd >= 0);
    assert_int_equal(fstat(fd, &st), 0);
    const size_t size = S_ISREG(st.st_mode) ? (size_t)st.st_size : 0;
    void *bytes = size > 0 ? mmap(NULL, size, PROT_READ, MAP_PRIVATE, fd, 0) : MAP_FAILED;
    const bool found = bytes != MAP_FAILED && memmem(bytes, size, secret, strlen(secret)) != NULL;
    if (bytes != MAP_FAILED) {
        (void)munmap(bytes, size);
    }
    (void)close(fd);
    return found;
}

static bool disk_has_secret(const struct fixture *f)
{
    bool found = false;
    DIR *directory = opendir(f->dir.path);
    assert_non_null(directory);
    // NOLINTNEXTLINE(concurrency-mt-unsafe): one thread
    for (const struct dirent *entry; directory != NULL && (entry = readdir(directory)) != NULL;) {
        found |= strcmp(entry->d_name, "lock.mdb") != 0 &&
            file_has_secret(dirfd(directory), entry->d_name);
    }
    if (directory != NULL) {
        (void)closedir(directory);
    }
    return found;
}

static bool exists(struct fixture *f, const char *name)
{
    return access(tmpdir_path(&f->dir, name), F_OK) == 0;
}

/* All records are as they were written, or all are scrubbed. Returns true in the second case. */
static bool assert_whole(struct fixture *f)
{
    struct log_reader reader;
    struct record record;
    const struct log_bounds found = bounds_of(f);
    assert_memory_equal(&found, &bounds, sizeof bounds);
    assert_false(log_is_uncertain(&f->log));
    assert_int_equal(log_files_check_writable(&f->files, NULL), STATUS_OK);
    log_reader_open(&reader, &f->log);
    const bool is_scrubbed = log_read(&reader, 3, &record) && record.kind == RECORD_ERASED;
    for (uint64_t index = 1; index <= LAST; index++) {
        const struct record wanted = record_at(index, is_scrubbed);
        assert_true(log_read(&reader, index, &record));
        assert_int_equal(record.term, wanted.term);
        assert_int_equal(record.kind, wanted.kind);
        assert_true(bytes_equal(record.payload, wanted.payload));
    }
    assert_int_equal(log_reader_close(&reader), STATUS_OK);
    return is_scrubbed;
}

static void assert_scrubbed(struct fixture *f)
{
    assert_true(assert_whole(f));
    assert_int_equal(log_scrubbed(&f->log), SCRUBBED);
    assert_false(disk_has_secret(f));
    assert_false(exists(f, LOG_SCRUB_FOLDER));
}

static void assert_fails(
    struct fixture *f, const struct log_scrub *plan, int status, const char *words)
{
    struct error err;
    assert_int_equal(log_scrub_copy(&f->log, plan, &err), status);
    assert_non_null(strstr(err.text, words));
    assert_int_equal(log_scrubbed(&f->log), 0);
    assert_false(exists(f, LOG_SCRUB_FOLDER));
}

/* ---- the copy ---- */

static void the_secrets_leave_all_files_and_the_rest_stays(void **state)
{
    struct fixture *f = *state;
    write_secrets(f);
    assert_true(file_has_secret(AT_FDCWD, tmpdir_path(&f->dir, "data.mdb")));
    assert_true(file_has_secret(AT_FDCWD, tmpdir_path(&f->dir, "ahead")));
    assert_int_equal(log_scrubbed(&f->log), 0);
    scrub(f);
    assert_scrubbed(f);
}

static void a_scrubbed_log_takes_writes_and_keeps_its_scrubbed_index(void **state)
{
    struct fixture *f = *state;
    write_secrets(f);
    scrub(f);
    assert_int_equal(write_log(f, &(struct log_write){.truncate_from = COMMITTED + 1}), STATUS_OK);
    append_range(f, COMMITTED + 1, 300, TERM + 3);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    assert_true(holds(f, COMMITTED + 1, TERM + 3) && holds(f, 300, TERM + 3));
    assert_int_equal(log_scrubbed(&f->log), SCRUBBED);
}

/* LMDB goes back by one transaction if its newer meta page is damaged. */
static void both_meta_pages_of_the_copy_have_everything(void **state)
{
    struct fixture *f = *state;
    write_secrets(f);
    scrub(f);
    const size_t page_size = f->files.log_env.page_size;
    log_files_close(&f->files);
    assert_true(fault_undo(tmpdir_path(&f->dir, "data.mdb"), page_size));
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    assert_scrubbed(f);
}

static void note_progress(void *arg, uint64_t done, uint64_t total)
{
    uint64_t *told = arg; /* How often, and how far. */
    assert_true(done > told[1] && done <= total);
    told[0]++;
    told[1] = done;
}

static void a_long_log_is_copied_in_pieces(void **state)
{
    enum { MANY = 1500 };
    struct fixture *f = *state;
    uint64_t told[2] = {0};
    write_secrets(f);
    for (uint64_t index = LAST + 1; index <= MANY; index++) {
        struct record record = record_at(LAST, false);
        record.index = index;
        assert_int_equal(
            write_log(f, &(struct log_write){.records = &record, .count = 1}), STATUS_OK);
    }
    const struct log_scrub plan = {
        .scrubbed = SCRUBBED, .change = erase, .progress = note_progress, .arg = told};
    assert_int_equal(log_scrub_copy(&f->log, &plan, NULL), STATUS_OK);
    assert_true(told[0] > 1);
    assert_int_equal(told[1], MANY);
}

static void the_directory_may_be_a_link_but_no_file_in_it(void **state)
{
    struct fixture *f = *state;
    struct tmpdir other;
    char link[PATH_MAX];
    write_secrets(f);
    log_files_close(&f->files);
    tmpdir_make(&other);
    (void)snprintf(link, sizeof link, "%s", tmpdir_path(&other, "ahead"));
    assert_int_equal(rename(tmpdir_path(&f->dir, "ahead"), link), 0);
    assert_int_equal(symlink(link, tmpdir_path(&f->dir, "ahead")), 0);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    assert_fails(f, &usual, STATUS_PRECONDITION, "ahead is a symbolic link");
    log_files_close(&f->files);
    assert_int_equal(rename(link, tmpdir_path(&f->dir, "ahead")), 0);

    const struct tmpdir real = f->dir;
    assert_true(snprintf(f->dir.path, sizeof f->dir.path, "%s/log", other.path) < TMPDIR_SIZE);
    assert_int_equal(symlink(real.path, f->dir.path), 0);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    scrub(f);
    f->dir = real;
    assert_scrubbed(f);
    tmpdir_remove(&other);
}

/* ---- the scrubbed index ---- */

static void a_repair_deletes_the_scrubbed_index(void **state)
{
    struct fixture *f = *state;
    write_secrets(f);
    scrub(f);
    const struct record old = record_at(3, false);
    assert_int_equal(log_repair(&f->log, &old, 1), STATUS_OK);
    assert_scrubbed(f); /* A record that can be read is not stored again. */

    fault_in_log(&f->log, 3, bytes_of("garbage", strlen("garbage")));
    const struct record again = record_at(3, false);
    assert_int_equal(log_repair(&f->log, &again, 1), STATUS_OK);
    assert_true(disk_has_secret(f));
    assert_int_equal(log_scrubbed(&f->log), 0);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    assert_int_equal(log_scrubbed(&f->log), 0);
    scrub(f);
    assert_scrubbed(f);
    assert_int_equal(log_repaired(&f->log), 0);
}

/* A node whose database is gone fills a new one in the same directory, from any member. */
static void the_scrubbed_index_of_a_lost_database_does_not_count_for_the_next(void **state)
{
    struct fixture *f = *state;
    write_secrets(f);
    scrub(f);
    log_files_close(&f->files);
    assert_int_equal(unlink(tmpdir_path(&f->dir, "data.mdb")), 0);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    write_secrets(f);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    assert_int_equal(log_scrubbed(&f->log), 0);
}

static void copy_file(const char *from, const char *to)
{
    int source = open(from, O_RDONLY | O_CLOEXEC);
    int target = open(to, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    ssize_t size = source >= 0 && target >= 0 ? 1 : -1;
    while (size > 0) {
        size = sendfile(target, source, NULL, INT_MAX);
    }
    assert_int_equal(close(source), 0);
    assert_int_equal(close(target), 0);
    assert_int_equal(size, 0);
}

/* The copy has no scrubbed index, so unpacking it over the directory leaves the newer scrubbed
 * index there. */
static void the_scrubbed_index_does_not_count_for_an_old_copy_of_the_files(void **state)
{
    static const char *const names[] = {"data.mdb", "ahead"};
    struct fixture *f = *state;
    struct tmpdir old;
    write_secrets(f);
    log_files_close(&f->files);
    tmpdir_make(&old);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        copy_file(tmpdir_path(&f->dir, names[i]), tmpdir_path(&old, names[i]));
    }
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    scrub(f);
    log_files_close(&f->files);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        copy_file(tmpdir_path(&old, names[i]), tmpdir_path(&f->dir, names[i]));
    }
    tmpdir_remove(&old);
    assert_true(disk_has_secret(f));
    for (int start = 0; start < 3; start++) { /* Each start counts the frames on. */
        assert_int_equal(reopen(f, NULL), STATUS_OK);
        assert_int_equal(log_scrubbed(&f->log), 0);
        assert_int_equal(log_renew(&f->log), STATUS_OK);
    }
    scrub(f);
    assert_scrubbed(f);
}

static void a_scrubbed_index_with_any_wrong_bit_counts_as_none(void **state)
{
    enum { SCRUBBED_BITS = 24 * 8 };
    struct fixture *f = *state;
    write_secrets(f);
    scrub(f);
    int fd = open(tmpdir_path(&f->dir, LOG_SCRUBBED_FILE), O_RDWR | O_CLOEXEC);
    for (unsigned bit = 0; bit < SCRUBBED_BITS; bit++) {
        uint8_t right = 0;
        assert_int_equal(pread(fd, &right, 1, bit / 8), 1);
        const uint8_t wrong = right ^ (uint8_t)(1U << bit % 8);
        assert_int_equal(pwrite(fd, &wrong, 1, bit / 8), 1);
        assert_int_equal(reopen(f, NULL), STATUS_OK);
        assert_int_equal(log_scrubbed(&f->log), 0);
        assert_int_equal(pwrite(fd, &right, 1, bit / 8), 1);
    }
    (void)close(fd);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    assert_int_equal(log_scrubbed(&f->log), SCRUBBED);
}

/* ---- failures ---- */

static int refuse_late(void *arg, struct record *record, struct error *err)
{
    return record->index < LAST ? erase(arg, record, err)
                                : error_set(err, STATUS_MALFORMED, "an odd entry");
}

static void what_cannot_be_done_is_said_and_changes_nothing(void **state)
{
    struct fixture *f = *state;
    write_secrets(f);
    assert_fails(f, &(struct log_scrub){.scrubbed = COMMITTED + 1, .change = erase},
        STATUS_PRECONDITION, "committed");
    assert_fails(f, &(struct log_scrub){.scrubbed = SCRUBBED, .change = refuse_late},
        STATUS_MALFORMED, "an odd entry");
    f->files.reserve.ahead = UINT64_C(1) << 60;
    assert_fails(f, &usual, STATUS_FULL, "Make room");
    f->files.reserve.ahead = 0;
    assert_false(assert_whole(f));
    fault_in_log(&f->log, 11, bytes_of("garbage", strlen("garbage")));
    assert_fails(f, &usual, STATUS_CORRUPT, "index 11 is damaged");
}

static void a_failure_at_any_step_leaves_the_log_as_it_was(void **state)
{
    struct fixture *f = *state;
    int steps = 0;
    write_secrets(f);
    do {
        f->fault = (struct fault){.delay = steps++, .repeat = 1};
        const bool is_copied = log_scrub_copy(&f->log, &usual, NULL) == STATUS_OK;
        assert_int_equal(exists(f, LOG_SCRUB_FOLDER), is_copied);
        f->fault.repeat = 0;
        assert_false(assert_whole(f));
    } while (f->fault.hits > 0);
    assert_true(steps > LAST);
    scrub(f);
    assert_scrubbed(f);
}

/* As a node's start does it, with real flushes. */
static void start_and_scrub(void *arg)
{
    struct fixture *f = arg;
    const struct log_options options = {
        .map_size = MAP_SIZE, .ahead_size = SMALL_AHEAD, .must_exist = true};
    bool works = log_files_open(&f->files, f->dir.path, &options, NULL) == STATUS_OK &&
        log_open(&f->log, &f->files, GROUP, NULL) == STATUS_OK && log_renew(&f->log) == STATUS_OK &&
        log_scrub_copy(&f->log, &usual, NULL) == STATUS_OK;
    log_files_close(&f->files);
    if (works) {
        (void)log_scrub_install(f->dir.path, NULL);
    }
}

static void begin_anew(struct fixture *f)
{
    log_files_close(&f->files);
    tmpdir_remove(&f->dir);
    tmpdir_make(&f->dir);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    write_secrets(f);
    log_files_close(&f->files);
}

/* Returns true if the kill has left the new database with the old write-ahead file. */
static bool assert_survived(struct fixture *f)
{
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    const bool is_scrubbed = assert_whole(f);
    const bool keeps_secret = disk_has_secret(f);
    assert_true(log_scrubbed(&f->log) == 0 || !keeps_secret);
    log_files_close(&f->files);
    return is_scrubbed && keeps_secret;
}

/* The second kill meets what the first has left. */
static void kills_at_any_step_lose_nothing(void **state)
{
    struct fixture *f = *state;
    unsigned kills = 0;
    unsigned between = 0;
    enum killed killed = KILLED;
    for (unsigned n = 1; killed == KILLED; n++) {
        begin_anew(f);
        killed = killed_at(n, start_and_scrub, f);
        if (killed == KILLED_CANNOT) {
            skip();
        }
        between += assert_survived(f);
        kills += killed == KILLED;
        kills += killed_at(n, start_and_scrub, f) == KILLED;
        (void)assert_survived(f);
        assert_int_equal(reopen(f, NULL), STATUS_OK);
        scrub(f);
        assert_scrubbed(f);
    }
    print_message("%u kills, %u of them between the two files\n", kills, between);
    assert_true(kills >= 200 && between > 0);
}

int main(void)
{
    tmpdir_use_memory(); /* A kill loses nothing that was written, and flushes take long. */
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(the_secrets_leave_all_files_and_the_rest_stays),
        TEST_WITH_FIXTURE(a_scrubbed_log_takes_writes_and_keeps_its_scrubbed_index),
        TEST_WITH_FIXTURE(both_meta_pages_of_the_copy_have_everything),
        TEST_WITH_FIXTURE(a_long_log_is_copied_in_pieces),
        TEST_WITH_FIXTURE(the_directory_may_be_a_link_but_no_file_in_it),
        TEST_WITH_FIXTURE(a_repair_deletes_the_scrubbed_index),
        TEST_WITH_FIXTURE(the_scrubbed_index_of_a_lost_database_does_not_count_for_the_next),
        TEST_WITH_FIXTURE(the_scrubbed_index_does_not_count_for_an_old_copy_of_the_files),
        TEST_WITH_FIXTURE(a_scrubbed_index_with_any_wrong_bit_counts_as_none),
        TEST_WITH_FIXTURE(what_cannot_be_done_is_said_and_changes_nothing),
        TEST_WITH_FIXTURE(a_failure_at_any_step_leaves_the_log_as_it_was),
        TEST_WITH_FIXTURE(kills_at_any_step_lose_nothing),
    };
    return cmocka_run_group_tests_name("storage/log_scrub", tests, NULL, NULL);
}
