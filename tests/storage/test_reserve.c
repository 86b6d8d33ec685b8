/* Disk space kept ahead of a file. The full disk is a small tmpfs, and needs the right to mount
 * one. */
#include "base/integer.h"
#include "storage/disk/reserve.h"
#include "storage/log.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

enum { DISK_SIZE = 8 << 20, BALLAST_SIZE = 3 << 20, AHEAD = 1 << 20, RECORD_SIZE = 64 << 10 };
enum { PAGE = 4096 };
static const uint32_t SCATTER = 0x9E3779B1;

static void room_is_allocated_without_growing_the_file(void **state)
{
    (void)state;
    struct tmpdir dir;
    struct reserve reserve;
    struct stat st;
    tmpdir_make(&dir);
    const char *path = tmpdir_path(&dir, "file");
    assert_int_equal(reserve_open(&reserve, path, AHEAD, NULL), STATUS_IO);
    reserve_close(&reserve);
    int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    assert_int_equal(write(fd, "data", 4), 4);
    assert_int_equal(close(fd), 0);

    assert_int_equal(reserve_open(&reserve, path, AHEAD, NULL), STATUS_OK);
    assert_int_equal(reserve_extend(&reserve, 4), STATUS_OK);
    assert_int_equal(stat(path, &st), 0);
    assert_int_equal(st.st_size, 4);
    if (reserve.reserved > 0) { /* This filesystem can allocate ahead. */
        assert_true(st.st_blocks * 512 >= AHEAD);
        assert_int_equal(reserve.reserved, 4 + AHEAD);
        assert_int_equal(reserve_extend(&reserve, 4 + AHEAD / 2), STATUS_OK);
        assert_int_equal(reserve.reserved, 4 + AHEAD);
        assert_int_equal(reserve_extend(&reserve, 5 + AHEAD / 2), STATUS_OK);
        assert_int_equal(reserve.reserved, 5 + AHEAD / 2 + AHEAD);
    }
    reserve_close(&reserve);
    reserve_close(&reserve);
    tmpdir_remove(&dir);
}

static void only_pages_that_are_reserved_and_unused_are_warmed(void **state)
{
    (void)state;
    enum { USED = 3 * PAGE, SMALL = 20 * PAGE };
    struct tmpdir dir;
    char last = 'x';
    tmpdir_make(&dir);
    struct reserve reserve = {
        .fd = open(tmpdir_path(&dir, "file"), O_RDWR | O_CREAT | O_CLOEXEC, 0600),
        .reserved = SMALL,
        .is_mapped = true};
    assert_int_equal(pwrite(reserve.fd, &last, 1, USED - 1), 1);
    reserve_warm(&reserve, USED);
    assert_in_range(lseek(reserve.fd, 0, SEEK_END), USED + 1, SMALL);
    assert_int_equal(pread(reserve.fd, &last, 1, USED - 1), 1);
    assert_int_equal(last, 'x');
    reserve_close(&reserve);
    tmpdir_remove(&dir);
}

struct disk {
    struct tmpdir dir;
    struct log_files files;
    struct log log;
    uint64_t last;
};

static void make_ballast(struct disk *disk)
{
    int fd = open(tmpdir_path(&disk->dir, "ballast"), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    assert_int_equal(posix_fallocate(fd, 0, BALLAST_SIZE), 0);
    assert_int_equal(close(fd), 0);
}

static void leave_no_room(struct disk *disk)
{
    static const uint8_t page[PAGE];
    int fd = open(tmpdir_path(&disk->dir, "more"), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    while (write(fd, page, sizeof page) == sizeof page) {
    }
    assert_int_equal(close(fd), 0);
}

static void open_log(struct disk *disk)
{
    const struct log_options options = {
        .map_size = (size_t)4 * DISK_SIZE, .ahead = AHEAD, .ahead_size = AHEAD};
    const char *path = tmpdir_path(&disk->dir, "log");
    assert_int_equal(log_files_open(&disk->files, path, &options, NULL), STATUS_OK);
    assert_int_equal(log_open(&disk->log, &disk->files, 1, NULL), STATUS_OK);
}

/* Writes until the log reports a full disk. It must do so before a write: no write may fail. */
static void fill(struct disk *disk)
{
    static uint8_t payload[RECORD_SIZE];
    int status = STATUS_OK;
    for (int i = 0; i < DISK_SIZE / RECORD_SIZE; i++) {
        struct log_batch batch;
        status = log_batch_begin(&batch, &disk->files);
        if (status != STATUS_OK) {
            break;
        }
        struct record record = {
            .index = disk->last + 1,
            .term = 1,
            .kind = RECORD_COMMAND,
            .payload = bytes_of(payload, sizeof payload),
        };
        const struct log_write write = {.records = &record, .count = 1};
        assert_true(log_batch_add(&batch, &disk->log, &write));
        assert_int_equal(log_batch_commit(&batch), STATUS_OK);
        disk->last++;
    }
    assert_int_equal(status, STATUS_FULL);
}

static void mount_disk(struct disk *disk)
{
    char options[32];
    *disk = (struct disk){0};
    tmpdir_make(&disk->dir);
    (void)snprintf(options, sizeof options, "size=%d", DISK_SIZE);
    if (mount("zhurnal-test", disk->dir.path, "tmpfs", 0, options) != 0) {
        tmpdir_remove(&disk->dir);
        print_message("skipped: may not mount a tmpfs here\n");
        skip();
    }
    make_ballast(disk);
}

static void unmount_disk(struct disk *disk)
{
    assert_int_equal(umount(disk->dir.path), 0);
    tmpdir_remove(&disk->dir);
}

static void a_full_disk_is_seen_before_a_write_fails_and_recovered_from(void **state)
{
    (void)state;
    static struct disk disk;
    mount_disk(&disk);
    open_log(&disk);
    fill(&disk);
    uint64_t before = disk.last;
    assert_true(before > 0);
    struct log_batch batch;
    assert_int_equal(log_batch_begin(&batch, &disk.files), STATUS_FULL); /* Still full. */
    assert_int_equal(unlink(tmpdir_path(&disk.dir, "ballast")), 0);
    fill(&disk);
    assert_true(disk.last > before + BALLAST_SIZE / RECORD_SIZE / 2);

    log_files_close(&disk.files);
    unmount_disk(&disk);
}

/* In one transaction. Returns its status. */
static int write_rows(struct env *env, struct env_table table, uint32_t count)
{
    static const uint8_t value[PAGE / 3];
    struct txn txn;
    txn_begin_write(&txn, env);
    for (uint32_t i = 1; i <= count; i++) {
        uint8_t key[sizeof i];
        put_u32_be(key, i * SCATTER);
        txn_put(&txn, table, bytes_of(key, sizeof key), bytes_of(value, sizeof value));
    }
    return txn_commit(&txn);
}

/* A write through the map to a page without disk space would end this process with SIGBUS. */
static void a_transaction_through_the_map_finds_room_for_each_page_or_fails(void **state)
{
    (void)state;
    static struct disk disk;
    struct env env;
    struct env_table table;
    const struct env_options options = {
        .map_size = (size_t)4 * DISK_SIZE, .tables_max = 1, .ahead = AHEAD};
    mount_disk(&disk);
    assert_int_equal(env_open(&env, tmpdir_path(&disk.dir, "views"), &options, NULL), STATUS_OK);
    assert_int_equal(env_table(&env, "rows", &table, NULL), STATUS_OK);
    assert_true(env.reserve.is_mapped);
    assert_int_equal(write_rows(&env, table, 2 * DISK_SIZE / PAGE), STATUS_FULL);
    assert_int_equal(write_rows(&env, table, 10), STATUS_OK);
    env_close(&env);

    /* A table that is there can be opened on a full disk. */
    leave_no_room(&disk);
    assert_int_equal(env_open(&env, tmpdir_path(&disk.dir, "views"), &options, NULL), STATUS_OK);
    assert_int_equal(env_table(&env, "rows", &table, NULL), STATUS_OK);
    env_close(&env);
    unmount_disk(&disk);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(room_is_allocated_without_growing_the_file),
        cmocka_unit_test(only_pages_that_are_reserved_and_unused_are_warmed),
        cmocka_unit_test(a_full_disk_is_seen_before_a_write_fails_and_recovered_from),
        cmocka_unit_test(a_transaction_through_the_map_finds_room_for_each_page_or_fails),
    };
    return cmocka_run_group_tests_name("storage/disk/reserve", tests, NULL, NULL);
}
