/* The views on a disk that loses what was not flushed (torn_disk.h). They become calm and busy at
 * random. At a random step the process is killed or the power fails, and the next start goes on
 * with what is left. Views that it trusts must have exactly the rows of their index, and calm ones
 * must be trusted.
 *
 *     ZHURNAL_VIEWS_SEED=n   the first seed
 *     ZHURNAL_VIEWS_LIVES=n  so many seeds
 *
 * This file takes the place of the C library's flushes, also for LMDB. */
#include "storage/views.h"
#include "tests/lib/environment.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"
#include "tests/lib/torn_disk.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

enum { MAP = 1 << 20, SECTOR = 512, KEYS = 300, CHANGES = 5, VALUE_MAX = 6000, AT_CLEAN = 32 };
enum { LIVES = 30, STARTS = 20, STEPS_MAX = 40, SWITCH_ONCE_IN = 3, FAILS_ONCE_IN = 30 };

/* What the name `stamp` leads to. Its file is flushed before it gets that name. */
struct stamp_file {
    uint8_t bytes[128];
    ssize_t size; /* -1: there is none. */
};

static struct world {
    struct tmpdir dir;
    struct views views;
    struct env_table table;
    struct random_stream random;
    struct fault no_fault;
    struct torn_disk disk; /* Under data.mdb. */
    struct stamp_file stamp, flushed_stamp;
    unsigned seed, boots;
    unsigned steps;     /* So many are left. */
    bool has_ended;     /* What the process still does never reaches the disk. */
    uint64_t committed; /* The last index. */
    uint64_t promised;  /* The next start must find it. 0: it may drop the views. */
    /* The stamp has the clean flag. Damage that the start happens to see might also have been
     * unseen. */
    bool must_be_sound;
    unsigned kept, dropped, torn;
} w;

/* ---- the disk ---- */

static int open_file(const char *name, int flags)
{
    char path[DIRECTORY_PATH_SIZE];
    assert_int_equal(directory_join(path, w.dir.path, name), STATUS_OK);
    return open(path, flags | O_CLOEXEC, 0600);
}

static struct stamp_file read_stamp(void)
{
    struct stamp_file stamp;
    int fd = open_file("stamp", O_RDONLY);
    stamp.size = read(fd, stamp.bytes, sizeof stamp.bytes);
    (void)close(fd);
    return stamp;
}

/* Writes through a map cannot be seen, so the file is compared. */
static void note_writes(size_t from, size_t to)
{
    static uint8_t file[MAP];
    const struct file_io io = torn_disk_io(&w.disk);
    int fd = open_file("data.mdb", O_RDONLY);
    ssize_t size = pread(fd, file, to, 0);
    (void)close(fd);
    for (size_t at = from; (ssize_t)at < size; at += SECTOR) {
        if (memcmp(file + at, w.disk.written + at, SECTOR) != 0) {
            assert_int_equal(io.write(io.arg, at, file + at, SECTOR), STATUS_OK);
        }
    }
}

static void step(void)
{
    if (w.steps > 0 && --w.steps == 0) {
        note_writes(0, MAP);
        w.stamp = read_stamp();
        w.has_ended = true;
    }
}

static int flush_database(size_t from, size_t to)
{
    const struct file_io io = torn_disk_io(&w.disk);
    step();
    if (w.has_ended) {
        return 0;
    }
    note_writes(from, to);
    return io.flush(io.arg) == STATUS_OK ? 0 : -1;
}

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): libc's names are reserved

/* LMDB flushes the whole map, or one meta page. A page begins with its number. */
int msync(void *start, size_t size, int flags)
{
    uint64_t page;
    (void)flags;
    memcpy(&page, start, sizeof page);
    errno = EIO;
    const size_t from = page * w.views.env.page_size;
    return flush_database(from, from + size);
}

/* The same where the file is not written through the map. */
int fdatasync(int fd)
{
    (void)fd;
    errno = EIO;
    return flush_database(0, MAP);
}

int fsync(int fd)
{
    struct stat st;
    step();
    if (!w.has_ended && fstat(fd, &st) == 0 && S_ISDIR(st.st_mode)) {
        w.flushed_stamp = read_stamp();
    }
    return 0;
}

/* It promises nothing. */
int sync_file_range(int fd, off_t offset, off_t size, unsigned flags)
{
    (void)fd, (void)offset, (void)size, (void)flags;
    return 0;
}

// NOLINTEND(readability-inconsistent-declaration-parameter-name)

static void cut_power(void)
{
    w.torn += memcmp(w.disk.written, w.disk.flushed, MAP) != 0;
    /* With garbage in a meta page LMDB does not open the file. */
    w.disk.garbage_permille = random_below(&w.random, 3) == 0 ? 300 : 0;
    const bool has_whole_meta = w.disk.garbage_permille == 0 ||
        memcmp(w.disk.written, w.disk.flushed, PAGES_META * w.views.env.page_size) == 0;
    w.promised = has_whole_meta ? w.promised : 0;
    torn_disk_cut_power(&w.disk);
    w.stamp = w.flushed_stamp = random_below(&w.random, 2) == 0 ? w.stamp : w.flushed_stamp;
    w.must_be_sound = has_whole_meta && w.stamp.size > AT_CLEAN && w.stamp.bytes[AT_CLEAN] == 1;
    w.boots++;
}

/* In place, because the stamp names the inode. */
static void put_files_back(void)
{
    int fd = open_file("data.mdb", O_WRONLY);
    assert_int_equal(pwrite(fd, w.disk.written, MAP, 0), MAP);
    (void)close(fd);
    (void)unlink(tmpdir_path(&w.dir, "stamp"));
    if (w.stamp.size >= 0) {
        fd = open_file("stamp", O_WRONLY | O_CREAT);
        assert_int_equal(write(fd, w.stamp.bytes, (size_t)w.stamp.size), w.stamp.size);
        (void)close(fd);
    }
}

/* ---- the rows ---- */

static uint32_t key_of(uint64_t index, unsigned change)
{
    struct random_stream random = {.state = index * KEYS + change};
    return index == 1 ? change : random_below(&random, KEYS);
}

static unsigned changes_of(uint64_t index)
{
    return index == 1 ? KEYS : CHANGES;
}

/* Some take pages of their own. */
static struct bytes value_of(uint32_t key, uint64_t index, uint8_t room[VALUE_MAX])
{
    struct random_stream random = {.state = index << 32 | key};
    size_t size = random_below(&random, 50) == 0 ? VALUE_MAX : 20 + random_below(&random, 200);
    memset(room, (int)(index + key), size);
    memcpy(room, &index, sizeof index);
    return bytes_of(room, size);
}

static int apply(uint64_t index)
{
    struct txn txn;
    uint8_t room[VALUE_MAX];
    txn_begin_write(&txn, &w.views.env);
    for (unsigned i = 0; i < changes_of(index); i++) {
        const uint32_t key = key_of(index, i);
        txn_put(&txn, w.table, bytes_of(&key, sizeof key), value_of(key, index, room));
    }
    step();
    return views_commit(&txn, &w.views, index);
}

static void check_rows(uint64_t applied)
{
    uint64_t newest[KEYS] = {0};
    uint8_t room[VALUE_MAX];
    struct txn txn;
    struct bytes value;
    for (uint64_t index = 1; index <= applied; index++) {
        for (unsigned i = 0; i < changes_of(index); i++) {
            newest[key_of(index, i)] = index;
        }
    }
    txn_begin_read(&txn, &w.views.env);
    for (uint32_t key = 0; key < KEYS; key++) {
        if (!txn_get(&txn, w.table, bytes_of(&key, sizeof key), &value) ||
            !bytes_equal(value, value_of(key, newest[key], room))) {
            fail_msg("seed %u: the views are trusted, and row %u is wrong", w.seed, key);
        }
    }
    txn_abort(&txn);
}

/* ---- a life ---- */

static void start(void)
{
    char boot_id[VIEWS_BOOT_ID_SIZE];
    (void)snprintf(boot_id, sizeof boot_id, "boot %u", w.boots);
    const struct views_options options = {
        .map_size = MAP, .schema = 1, .tables_max = 1, .boot_id = boot_id};
    uint64_t index;
    w.has_ended = false;
    assert_int_equal(views_open(&w.views, w.dir.path, &options, &index, NULL), STATUS_OK);
    w.views.env.reserve.ahead = MAP; /* On tmpfs the usual reserve takes long at each start. */
    assert_int_equal(env_table(&w.views.env, "rows", &w.table, NULL), STATUS_OK);
    if (index < w.promised || (w.must_be_sound && w.views.why_dropped != NULL)) {
        fail_msg("seed %u: calm views are lost: %s", w.seed, w.views.why_dropped);
    }
    if (index > 0) {
        check_rows(index);
    } else { /* The file is new. */
        torn_disk_close(&w.disk);
        torn_disk_open(&w.disk, MAP, &w.random, &w.no_fault);
    }
    w.committed = index;
    w.must_be_sound = false;
}

/* The flush that fails is not the step at which the process ends: only the scans would find that.
 */
static void become_flushed(void)
{
    const unsigned steps = w.steps;
    const bool fails = random_below(&w.random, FAILS_ONCE_IN) == 0;
    w.disk.flush_fails = fails;
    w.steps = fails ? 0 : steps;
    w.promised = fails ? 0 : w.promised;
    assert_int_equal(views_make_flushed(&w.views), fails ? STATUS_VIEWS_DAMAGED : STATUS_OK);
    if (fails) {
        w.steps = 1;
        step();
    }
}

static void run_until_the_end(void)
{
    bool wants_full_flush = false;
    w.steps = 1 + random_below(&w.random, STEPS_MAX);
    w.promised = 0;
    while (!w.has_ended) {
        if (random_below(&w.random, SWITCH_ONCE_IN) == 0) {
            wants_full_flush = !wants_full_flush;
            w.promised = 0;
            wants_full_flush ? become_flushed() : views_hurry(&w.views);
        }
        if (!w.has_ended) {
            assert_int_equal(apply(++w.committed), STATUS_OK);
        }
        /* Without the map LMDB flushes the meta page by O_DSYNC, which this disk does not see. */
        if (!w.has_ended && wants_full_flush) {
            w.promised = w.committed - !w.views.env.reserve.is_mapped;
        }
        step();
    }
    env_close(&w.views.env);
}

static void live(unsigned seed)
{
    w.seed = seed;
    w.random.state = seed;
    w.promised = 0;
    tmpdir_make(&w.dir);
    torn_disk_open(&w.disk, MAP, &w.random, &w.no_fault);
    start();
    for (unsigned i = 0; i < STARTS; i++) {
        run_until_the_end();
        const bool is_cut = random_below(&w.random, 2) == 0;
        if (is_cut) {
            cut_power();
        }
        put_files_back();
        start();
        w.kept += is_cut && w.committed > 0;
        w.dropped += is_cut && w.committed == 0;
    }
    env_close(&w.views.env);
    torn_disk_close(&w.disk);
    tmpdir_remove(&w.dir);
}

static void views_are_right_or_are_dropped(void **state)
{
    (void)state;
    const unsigned first = (unsigned)from_environment("ZHURNAL_VIEWS_SEED", 1);
    const unsigned lives = (unsigned)from_environment("ZHURNAL_VIEWS_LIVES", LIVES);
    for (unsigned i = 0; i < lives; i++) {
        live(first + i);
    }
    print_message(
        "power cuts: %u kept, %u dropped, %u with sectors in flight\n", w.kept, w.dropped, w.torn);
    assert_true(w.kept > lives && w.dropped > lives && w.torn > lives);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(views_are_right_or_are_dropped)};
    return cmocka_run_group_tests_name("storage/views_power", tests, NULL, NULL);
}
