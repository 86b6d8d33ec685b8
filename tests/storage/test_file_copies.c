/* The files of homework on a disk: a node's copies, and those beside backups. */
#include "base/wall_clock.h"
#include "storage/files/backup_copies.h"
#include "storage/files/file_store.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

enum { SIZE = 40, HOUR_MS = 3600 * 1000 };

struct fixture {
    struct tmpdir dir;
    uint8_t data[SIZE];
    struct stored_file file;
    struct backup_head head;
    uint8_t private_key[BACKUP_CIPHER_KEY_SIZE];
    struct backup_copies copies;
    uint8_t sealed[SIZE + 200];
    size_t sealed_size;
};

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    tmpdir_make(&f->dir);
    memset(f->data, 'x', SIZE);
    f->file = (struct stored_file){.school = 77, .size = SIZE};
    sha256_of(bytes_of(f->data, SIZE), f->file.sha256);
    f->head = (struct backup_head){.node = 0xa1, .made_at_ms = 5, .sealed = true};
    const char *key = tmpdir_path(&f->dir, "key");
    assert_int_equal(backup_cipher_key_create(key, f->head.recipient, NULL), STATUS_OK);
    assert_int_equal(backup_cipher_key_read(key, f->private_key, NULL), STATUS_OK);
    assert_int_equal(
        backup_copies_init(&f->copies, tmpdir_path(&f->dir, "b"), &f->head, NULL), STATUS_OK);
    f->sealed_size = backup_copy_size(true, SIZE);
    assert_int_equal(
        backup_copy_seal(&f->file, bytes_of(f->data, SIZE), f->head.recipient, f->sealed, NULL),
        STATUS_OK);
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    tmpdir_remove(&f->dir);
    free(f);
    return 0;
}

static void put_copy(struct fixture *f, const struct stored_file *file, size_t size)
{
    assert_int_equal(
        backup_copies_write(&f->copies, file, bytes_of(f->sealed, size), 0, NULL), STATUS_OK);
}

static void a_deletion_removes_one_generation_and_no_new_copy(void **state)
{
    struct fixture *f = *state;
    struct file_store store;
    struct stored_files found = {0};
    struct stored_file later = f->file;
    later.generation = 500;
    assert_int_equal(file_store_init(&store, f->dir.path, NULL), STATUS_OK);
    assert_int_equal(file_store_check(&store, &f->file, false), STATUS_NOT_FOUND);
    assert_int_equal(file_store_write(&store, &f->file, bytes_of(f->data, SIZE), NULL), STATUS_OK);
    assert_int_equal(file_store_write(&store, &later, bytes_of(f->data, SIZE), NULL), STATUS_OK);
    assert_true(file_store_remove(&store, &f->file, INT64_MAX));
    assert_false(file_store_remove(&store, &later, wall_clock_ms() - HOUR_MS));
    assert_true(blob_files(store.path, later.school, &found));
    assert_int_equal(found.count, 1);
    assert_true(stored_file_compare(found.at, &later) == 0 && found.at->generation == 500);
    free(found.at);
    f->data[0]++;
    assert_int_equal(file_store_write(&store, &later, bytes_of(f->data, SIZE), NULL), STATUS_OK);
    assert_int_equal(file_store_check(&store, &later, true), STATUS_CORRUPT);
    assert_false(file_store_renew(&store, &later));
}

static void a_write_that_would_take_the_reserve_leaves_nothing(void **state)
{
    struct fixture *f = *state;
    const char *path = tmpdir_path(&f->dir, "one");
    assert_int_equal(blob_write(path, bytes_of(f->data, SIZE), INT64_MAX, NULL), STATUS_FULL);
    assert_int_not_equal(access(path, F_OK), 0);
}

static void a_copy_opens_only_with_the_key_and_under_its_name(void **state)
{
    struct fixture *f = *state;
    struct stored_file other = f->file;
    uint8_t *data = NULL;
    other.school++;
    assert_null(memmem(f->sealed, f->sealed_size, f->data, SIZE / 4));
    assert_int_equal(backup_copies_read(&f->copies, &f->file, NULL, NULL), COPY_MISSING);
    put_copy(f, &f->file, f->sealed_size);
    put_copy(f, &other, f->sealed_size);
    assert_int_equal(backup_copies_read(&f->copies, &f->file, f->private_key, &data), COPY_GOOD);
    assert_memory_equal(data, f->data, SIZE);
    free(data);
    assert_int_equal(backup_copies_read(&f->copies, &other, f->private_key, NULL), COPY_DAMAGED);
    f->private_key[1]++;
    assert_int_equal(backup_copies_read(&f->copies, &f->file, f->private_key, NULL), COPY_DAMAGED);
    assert_true(backup_copies_purge(f->dir.path, &f->file));
    assert_int_equal(backup_copies_read(&f->copies, &f->file, NULL, NULL), COPY_DELETED);
    assert_int_equal(backup_copies_read(&f->copies, &other, NULL, NULL), COPY_GOOD);
}

static void each_changed_bit_and_each_cut_shows_without_the_key(void **state)
{
    struct fixture *f = *state;
    assert_true(backup_copy_is_whole(true, &f->file, bytes_of(f->sealed, f->sealed_size)));
    for (size_t bit = 0; bit < 8 * f->sealed_size; bit++) {
        f->sealed[bit / 8] ^= (uint8_t)(1 << bit % 8);
        assert_false(backup_copy_is_whole(true, &f->file, bytes_of(f->sealed, f->sealed_size)));
        f->sealed[bit / 8] ^= (uint8_t)(1 << bit % 8);
        assert_false(backup_copy_is_whole(true, &f->file, bytes_of(f->sealed, bit / 8)));
    }
}

static void a_changed_list_is_never_believed(void **state)
{
    enum { TRIALS = 40 };
    struct fixture *f = *state;
    struct random_stream random = {1};
    struct stored_files list = {.at = &f->file, .count = 1};
    struct stored_files read = {0};
    uint8_t *data;
    size_t size;
    assert_int_equal(backup_copies_write_list(&f->copies, &list, NULL), STATUS_OK);
    assert_int_equal(backup_copies_read_list(&f->copies, &read), STATUS_OK);
    assert_int_equal(read.count, 1);
    assert_memory_equal(read.at, &f->file, sizeof f->file);
    assert_int_equal(blob_read(f->copies.list, SIZE_MAX, false, &data, &size), STATUS_OK);
    for (unsigned i = 0; i < TRIALS; i++) {
        size_t at = random_below(&random, (unsigned)size);
        data[at]++;
        assert_int_equal(
            blob_write(f->copies.list, bytes_of(data, i % 2 == 0 ? size : at), 0, NULL), STATUS_OK);
        assert_int_equal(backup_copies_read_list(&f->copies, &read), STATUS_CORRUPT);
        data[at]--;
    }
    free(data);
    free(read.at);
}

static void cleaning_spares_strangers_and_stops_at_an_unreadable_backup(void **state)
{
    struct fixture *f = *state;
    char stranger[DIRECTORY_PATH_SIZE];
    put_copy(f, &f->file, f->sealed_size);
    assert_int_equal(directory_join(stranger, f->copies.root, "77/notes.txt"), STATUS_OK);
    assert_int_equal(blob_write(stranger, bytes_of("x", 1), 0, NULL), STATUS_OK);
    const char *damaged = tmpdir_path(&f->dir, "old.backup");
    assert_int_equal(blob_write(damaged, bytes_of("x", 1), 0, NULL), STATUS_OK);
    assert_int_equal(backup_copies_clean(&f->copies), 0);
    assert_int_equal(unlink(damaged), 0);
    assert_int_equal(backup_copies_clean(&f->copies), 1);
    assert_int_equal(access(stranger, F_OK), 0);
}

/* The head is all that the cleaning reads of a backup. */
static void put_backup_head(const char *path, const struct backup_head *head)
{
    struct backup_writer writer;
    uint8_t *data;
    size_t size;
    backup_begin(&writer, head, NULL);
    assert_int_equal(backup_make(&writer, &data, &size, NULL), STATUS_OK);
    assert_int_equal(blob_write(path, bytes_of(data, size), 0, NULL), STATUS_OK);
    free(data);
}

static void cleaning_spares_what_the_backup_of_another_node_lists(void **state)
{
    struct fixture *f = *state;
    const struct stored_files list = {.at = &f->file, .count = 1};
    const char *path = tmpdir_path(&f->dir, "other.backup");
    struct backup_head head = f->head;
    struct backup_copies other;
    head.node = 0xa2;
    head.last_index = head.last_term = head.epoch = head.group = 1;
    put_backup_head(path, &head);
    assert_int_equal(backup_copies_init(&other, path, &head, NULL), STATUS_OK);
    assert_int_equal(backup_copies_write_list(&other, &list, NULL), STATUS_OK);
    put_copy(f, &f->file, f->sealed_size);
    assert_int_equal(backup_copies_clean(&f->copies), 0);
    assert_int_equal(unlink(path), 0);
    assert_int_equal(backup_copies_clean(&f->copies), 1);
}

static void nothing_is_cleaned_while_another_node_writes_its_list(void **state)
{
    struct fixture *f = *state;
    put_copy(f, &f->file, f->sealed_size);
    int writer = open(f->copies.directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    assert_int_equal(flock(writer, LOCK_SH), 0);
    size_t removed = backup_copies_clean(&f->copies);
    assert_int_equal(close(writer), 0);
    assert_int_equal(removed, 0);
    assert_int_equal(backup_copies_clean(&f->copies), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_deletion_removes_one_generation_and_no_new_copy),
        TEST_WITH_FIXTURE(a_write_that_would_take_the_reserve_leaves_nothing),
        TEST_WITH_FIXTURE(a_copy_opens_only_with_the_key_and_under_its_name),
        TEST_WITH_FIXTURE(each_changed_bit_and_each_cut_shows_without_the_key),
        TEST_WITH_FIXTURE(a_changed_list_is_never_believed),
        TEST_WITH_FIXTURE(cleaning_spares_strangers_and_stops_at_an_unreadable_backup),
        TEST_WITH_FIXTURE(cleaning_spares_what_the_backup_of_another_node_lists),
        TEST_WITH_FIXTURE(nothing_is_cleaned_while_another_node_writes_its_list),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
